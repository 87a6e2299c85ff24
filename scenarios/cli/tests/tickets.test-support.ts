/**
 * A scenario that sells one ticket twice, with later versions of its code: one is mended, one only has
 * another timing.
 */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { installPackage } from './installed-package.test-support.ts';

const tickets = `
import { property, scenario } from 'stormglass';

/** Two buyers ask n0 whether the ticket is free, and take it a little later. */
export const tickets = ({ nodes = 3, sells = () => true, laterUs = 0, properties = [], at = () => {}, ticks }) => scenario({
  name: 'tickets', nodes, durationMs: 2000,
  process: (ports) => {
    const wakeIn = (key, us) => ports.timers.set(key, ports.clock.monotonicUs() + us);
    let isSold = false;
    return {
      start() {
        if (ticks) wakeIn(2, 5_000);
        if (ports.node > 0) wakeIn(0, ports.random.between(0, 400_000) + (ports.node === 2 ? laterUs : 0));
      },
      wake(key) {
        if (key === 2) return void (ticks(), wakeIn(2, 5_000));
        at(ports);
        ports.transport.send(0, { type: key === 0 ? 'ask' : 'take' });
      },
      receive(from, { type }) {
        if (type === 'ask' && !isSold) ports.transport.send(from, { type: 'free' });
        if (type === 'free') wakeIn(1, 100_000);
        if (type !== 'take' || !sells(isSold)) return;
        isSold = true;
        ports.emit({ kind: 'sold', to: from });
      },
    };
  },
  properties: [
    ...properties,
    property('sold-once', { start: () => false, on: { sold: (isSold, o, fail) => (isSold ? fail('sold twice') : true) } }),
  ],
});
`;

/** Versions of the scenario, by file. Each is a file of its own, because Node loads a file only once. */
const versions: { readonly [file: string]: string } = {
  'twice.mjs': '',
  'mended.mjs': 'sells: (isSold) => !isSold',
  'moved.mjs': 'laterUs: 150_000',
  // Another property is violated first.
  'other.mjs':
    "properties: [property('never-sold', { start: () => 0, on: { sold: (n, o, fail) => fail('sold') } })]",
  'random.mjs': "at: (ports) => ports.emit({ kind: 'rolled', value: Math.floor(Math.random() * 1e9) })",
  // Needs a fourth host, and never ends without it.
  'spins.mjs':
    "nodes: [3, 4], at: (ports) => { try { ports.transport.send(3, { type: 'hello' }); } catch { for (;;); } }",
  'busy.mjs':
    'at: () => (woken += 1) === 5 && Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2_100)',
  // This program's first 1,000 wake-ups compute for a millisecond each, and come every 5 ms.
  'heavy.mjs': `ticks: () => {
    for (const end = performance.now() + ((woken += 1) < 1_000 ? 1 : 0); performance.now() < end;);
  }`,
  // Becomes slow after some runs, and says so with a file: then a test can interrupt it.
  'slow.mjs': `at: () => {
    woken += 1;
    if (woken === 40) writeFileSync('slow', '');
    for (const end = Date.now() + 300; woken >= 40 && Date.now() < end;);
  }`,
};

/** Writes all versions into a new folder, beside the built package; returns the folder. */
export function ticketsFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'stormglass-'));
  writeFileSync(join(folder, 'package.json'), '{"name": "tickets", "private": true}');
  writeFileSync(join(folder, 'tickets.mjs'), tickets);
  for (const [file, changes] of Object.entries(versions)) {
    const lines = [
      "import { writeFileSync } from 'node:fs';",
      "import { property } from 'stormglass';",
      "import { tickets } from './tickets.mjs';",
      'let woken = 0;',
      `export default tickets({ ${changes} });`,
    ];
    writeFileSync(join(folder, file), `${lines.join('\n')}\n`);
  }
  installPackage(folder);
  return folder;
}

/** A seed with the violation. */
export const failingSeed = 3;
