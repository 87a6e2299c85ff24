/**
 * The modules of Node's library of which each program has its own instance, because they keep state, or ask
 * the operating system for something.
 */
import { internals } from './internals.ts';

const modules = new Set([
  ...['dgram', 'dns', 'dns/promises', 'http', 'http2', 'https', 'net', 'timers', 'timers/promises', 'tls'],
  ...['blocklist', 'dgram', 'freelist', 'http', 'js_stream_socket', 'net', 'socketaddress'].map(inner),
  ...['constants', 'path', 'path/posix', 'path/win32'],
  ...['stream_base_commons', 'timers'].map(inner),
  ...['readline', 'readline/promises', inner('util/debounce'), inner('util/throttle')],
  ...['hkdf', 'pbkdf2', 'random', 'scrypt'].map((name) => inner(`crypto/${name}`)),
]);
const families = /^(_http_|_tls_|internal\/(dns|http|http2|perf|readline|tls)\/)/;
const files = /^(fs|fs\/promises|internal\/fs\/.*|internal\/webstreams\/adapters)$/;
const processes = /^(child_process|internal\/(child_process(\/.*)?|cluster\/.*))$/;
/**
 * Modules that the program's own ones import from the thread. They keep no state of a program, or are changed
 * for programs elsewhere.
 */
const shared = new RegExp(
  `^(${[
    'assert|async_hooks|buffer|crypto|events|stream|string_decoder|util|util/types|v8',
    'internal/(abort_controller|assert|async_context_frame|async_hooks|buffer|encoding|errors|event_target|histogram)',
    'internal/(trace_events|url|validators|webidl|crypto/(keys|util|x509)|process/(permission|task_queues))',
    'internal/(repl/history|v8/startup_snapshot|worker/js_transferable)',
    'internal/(deps|events|streams(?!/fast-utf8)|util|webstreams)(/.*)?',
  ].join('|')})$`,
);

function inner(name: string): string {
  return `internal/${name}`;
}

export function isOwn(id: string): boolean {
  return modules.has(id) || families.test(id) || isForFiles(id) || isForProcesses(id);
}

const checked = new Map<string, boolean>();

/**
 * Whether a module that the program's library imports is the program's own, too. Node moves code to new
 * modules, so one that no list names is checked by its source: it is the program's own if it uses a binding,
 * or imports such a module.
 */
export function needsOwn(id: string): boolean {
  if (!checked.has(id)) checked.set(id, reachesOutside(id, new Set()));
  return checked.get(id)!;
}

function reachesOutside(id: string, seen: Set<string>): boolean {
  if (isOwn(id)) return true;
  if (shared.test(id) || seen.has(id)) return false;
  seen.add(id);
  const source = internals().sources[id] ?? '';
  const imports = [...source.matchAll(/\brequire\('([^']+)'\)/g)].map(([, imported]) => imported!);
  return source.includes('internalBinding(') || imports.some((one) => reachesOutside(one, seen));
}

/** Whether it runs with the program's own `process`. */
export function isForFiles(id: string): boolean {
  return files.test(id);
}

/** Whether it changes the program's own `process`, or listens to it. */
export function isForProcesses(id: string): boolean {
  return processes.test(id);
}

/**
 * The module that holds the code of `id`. Newer versions have moved `_http_agent` to `internal/http/agent`,
 * and its siblings with it.
 */
export function sourceOf(id: string, sources = internals().sources): string {
  const moved = id.replace(/^_http_/, 'internal/http/');
  return moved in sources ? moved : id;
}
