/** The modules of Node's library of which each program has its own instance, because they keep state, or ask the operating system for something. */
import { internals } from './internals.ts';

const modules = new Set([
  ...['dgram', 'dns', 'dns/promises', 'http', 'http2', 'https', 'net', 'timers', 'timers/promises', 'tls'],
  ...['blocklist', 'dgram', 'freelist', 'http', 'js_stream_socket', 'net', 'socketaddress'].map(inner),
  ...['stream_base_commons', 'timers'].map(inner),
  ...['readline', 'readline/promises', inner('util/debounce'), inner('util/throttle')],
  ...['hkdf', 'pbkdf2', 'random', 'scrypt'].map((name) => inner(`crypto/${name}`)),
]);
const families = /^(_http_|_tls_|internal\/(dns|http|http2|perf|readline|tls)\/)/;
const files = /^(fs|fs\/promises|internal\/fs\/.*|internal\/webstreams\/adapters)$/;
const processes = /^(child_process|internal\/(child_process(\/.*)?|cluster\/.*))$/;

function inner(name: string): string {
  return `internal/${name}`;
}

export function isOwn(id: string): boolean {
  return modules.has(id) || families.test(id) || isForFiles(id) || isForProcesses(id);
}

/** Whether it runs with the program's own `process`. */
export function isForFiles(id: string): boolean {
  return files.test(id);
}

/** Whether it changes the program's own `process`, or listens to it. */
export function isForProcesses(id: string): boolean {
  return processes.test(id);
}

/** The module that holds the code of `id`. Newer versions have moved `_http_agent` to `internal/http/agent`, and its siblings with it. */
export function sourceOf(id: string, sources = internals().sources): string {
  const moved = id.replace(/^_http_/, 'internal/http/');
  return moved in sources ? moved : id;
}
