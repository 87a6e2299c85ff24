/**
 * Scenario files such as users write, for tests of the command line: laid out in a folder of their own beside
 * the built package.
 */
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** A server that is asked to read, and what its clients do about it, checked by a model. */
const asked = (name: string, invoke: string, model: string, atStart = ''): string => `
import { scenario, linearizable } from 'stormglass';
const mine = { name: 'mine', init: () => 7, step: (n, op, value) => (value === undefined || value === 7 ? n : null) };
export default scenario({
  name: '${name}', nodes: 1, clients: 1, durationMs: 2000, minSeeds: 50,
  process: {
    name: 'asked',
    process: (ports) => ({ start() { ${atStart} }, receive() {}, wake() {} }),
    client: (ports, _configuration, done) => ({ invoke(id) { ${invoke} }, receive() {}, wake() {} }),
  },
  workload: { draw: () => ({ mode: 'closed', operations: [{ waitUs: 5000, op: { f: 'read' } }] }) },
  properties: [linearizable(${model})],
});
`;

/** A process that only ticks, with a line of its own at each wake. */
const ticking = (name: string, line: string): string => `
import { scenario, property } from 'stormglass';
export default scenario({
  name: '${name}', nodes: 2, durationMs: 2000, minSeeds: 50, summary: 'Ticks.',
  process: (ports) => ({
    start() { ports.timers.set(0, ports.clock.monotonicUs() + 100_000); },
    receive() {},
    wake(key) {
      ports.timers.set(key, ports.clock.monotonicUs() + 100_000);
      ports.transport.send(1 - ports.node, { tick: 1 });
      ${line}
    },
  }),
  properties: [property('seen', { mayNeverRun: true, start: () => 0, on: { seen: (n, o, fail) => (o.n > 5 ? fail('saw ' + o.n) : o.n) } })],
});
`;

const files: { readonly [name: string]: string } = {
  // A package of its own, whatever lies above it.
  'package.json': '{"name": "own-scenarios", "private": true}',
  // These campaigns are over before a second worker has loaded.
  'stormglass.config.mjs': 'export default { workers: 1 };',
  'own/holds.mjs': ticking('own/holds', ''),
  'own/violates.mjs': ticking('own/violates', "ports.emit({ kind: 'seen', n: 9 });"),
  'own/typed.ts': `const typed: number = 9;\n${ticking('own/typed', "ports.emit({ kind: 'seen', n: typed });")}`,
  'own/throws.mjs': ticking('own/throws', "throw new Error('out of ideas');"),
  // Workers send what processes print to standard error: a test sees that runs are under way.
  'own/loud.mjs': ticking('own/loud', '').replace('start() {', "start() { console.log('started');"),
  'own/endless.mjs': ticking('own/endless', 'for (;;);'),
  // The server tells of an operation of its own: no client is answered.
  'own/silent.mjs': asked(
    'own/silent',
    '',
    "'cas-register'",
    `const own = { process: 0, id: 99 };
    ports.emit({ kind: 'invoked', ...own, op: { f: 'write', value: 7 } });
    ports.emit({ kind: 'completed', ...own, outcome: 'ok', value: null, place: 0, session: 0, number: 0 });`,
  ),
  'own/unfit.mjs': asked('own/unfit', "done(id, 'ok', 7);", "'register'"),
  'own/modelled.mjs': asked('own/modelled', "done(id, 'ok', 7);", 'mine'),
  'own/variant.mjs': asked('own/variant', "done(id, 'ok', 7);", "{ ...mine, name: 'cas-register' }"),
  'own/spaced.mjs': asked('own/spaced', "done(id, 'ok', 7);", "{ ...mine, name: 'cas register' }"),
  'own/nowhere.mjs': ticking('own/nowhere', "ports.transport.send(99, 'hello');"),
  'own/outside.mjs': ticking(
    'own/outside',
    'ports.timers.set(1, ports.clock.monotonicUs() + 1 + Math.floor(Math.random() * 1e6));',
  ),
  // Two files that share state, of which one changes it.
  'sharing/stormglass.config.mjs': "export default { scenarios: ['first.mjs', 'second.mjs'] };",
  'sharing/settings.mjs': 'export const settings = { n: 0 };',
  'sharing/first.mjs': `import { settings } from './settings.mjs';\n${ticking('sharing/first', "ports.emit({ kind: 'seen', n: settings.n });")}`,
  'sharing/second.mjs': `import { settings } from './settings.mjs';\nsettings.n = 9;\n${ticking('sharing/second', '')}`,
  'bad/loads-for-ever.mjs': 'for (;;);',
  // As if the machine were busy, or the file waited for another process.
  'bad/waits.mjs': 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1_500);',
  'bad/throws.mjs': "throw new Error('not today');",
  'bad/empty.mjs': 'export const nothing = 1;',
  'bad/cut.json': '{"schema": 1, "ver',
  'bad/newer.json': '{"schema": 99}',
  'bad/empty.json': '',
  'bad/file': '',
};

/**
 * Writes the files into a new folder that finds `stormglass` as an installed package would be found; returns
 * the folder.
 */
export function layOut(): string {
  const folder = mkdtempSync(join(tmpdir(), 'stormglass-'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(join(folder, name, '..'), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}
