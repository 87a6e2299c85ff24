import { expect, test } from 'vitest';
import type { Nemesis } from '../../backends/index.ts';
import { clientFaults, crashes, exactly, pauses } from '../../backends/index.ts';
import { noting, resultOf } from './tests/noting.test-support.ts';

const times = { everyMs: 700, lastMs: 50 };
const program = (text: string) =>
  `import { barrier, lock, raft } from './notes.ts'; ${text}; setInterval(() => record('tick'), 100);`;

test.each<[string, Nemesis, string, string]>([
  ['the newest leader', pauses({ ...times, leader: 1 }), 'await sleep(5); raft.leads(1)', 'raft.leads(2)'],
  [
    'a holder',
    clientFaults({ ...times, holderPause: 1 }),
    "lock.acquired('x', { ttlMs: 0 }); lock.acquired('y', { holder: 1 }); lock.releasing('y')",
    "for (const _ of [1, 2]) lock.acquired('x', { reentrant: true }); lock.releasing('x')",
  ],
  [
    'a waiter',
    clientFaults({ ...times, waiterCrash: 1 }),
    "barrier.arriving('x', { parties: 1 }); barrier.released('x')",
    "barrier.arriving('y', { parties: 2 })",
  ],
  ['an election', crashes({ everyMs: 700, aimedAtElection: 1 }), '', 'await sleep(1_500); raft.leads(1)'],
])('a fault aims at %s', async (_, fault, a, b) => {
  const { resolutions } = await resultOf(
    noting({ 'a.js': program(a), 'b.js': program(b) }, [], { faults: [fault] }),
  );
  expect(new Set(resolutions.flatMap(({ hosts }) => hosts))).toEqual(new Set([1]));
});

test('an unknown role is refused', () => {
  const world = noting({ 'a.js': '' }, [], { faults: [crashes()] });
  const run = { servers: 1, untilMs: 100, faults: [{ atMs: 1, fault: 'crash', hosts: 'boss' }] };
  expect(() => exactly(world, run)).toThrow(
    '"boss" is no host, and the system "services" has only the selectors leader,',
  );
});
