import { expect, test } from 'vitest';
import { kindsOfProcesses } from '../../../reports/words/observation-words.ts';
import { scenario } from '../author/define.ts';
import { protocol } from '../author/protocol.ts';
import { runSeed } from './run-seed.ts';

/** Both servers emit the kind with a field of their own, and the property fails at the second. */
function failingAt(kind: string) {
  const own = protocol<string, { kind: string; tx: number }>();
  return scenario({
    name: 'own-kind',
    nodes: 2,
    durationMs: 100,
    network: { lossPpm: 0 },
    process: own.process(({ emit, node, transport }) => ({
      start() {
        if (node !== 0) return;
        emit({ kind, tx: 1 });
        transport.send(1, 'go');
      },
      receive: () => emit({ kind, tx: 2 }),
      wake() {},
    })),
    properties: [
      own.property('first-only', {
        scope: 'world',
        start: () => 0,
        on: {
          [kind]: (_: number, { tx }: { tx: number }, fail: (why: string) => never) =>
            tx === 2 ? fail('A second one came.') : 0,
        },
      }),
    ],
  });
}

test.each(kindsOfProcesses)("a user's observation may be called %s, as one of ours is", (kind) => {
  const { findings, timeline } = runSeed(failingAt(kind), 1);
  expect(findings.map(({ message }) => message)).toEqual(['A second one came.']);
  expect(timeline!.map(({ text }) => text).join()).not.toMatch(/undefined|NaN/);
});
