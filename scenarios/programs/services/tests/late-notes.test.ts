/** Programs whose code has both early and late notes. */
import { expect, test } from 'vitest';
import { barrierProperties, inMacrotask, lockProperties, runSeed } from '../../../backends/index.ts';
import { noting, resultOf } from './noting.test-support.ts';

const program = (text: string): string =>
  `import { barrier, lock } from './notes.cjs'; ${text}; await sleep(60_000);`;

function barrierWith(lastNote: string, durationMs: number, options = {}) {
  const programs = {
    'a.js': program("await sleep(100); barrier.arriving('x', { parties: 2 }); barrier.released('x')"),
    'b.js': program(`await sleep(300); ${lastNote}('x', { parties: 2 })`),
  };
  const world = noting(programs, barrierProperties, { durationMs });
  return inMacrotask(() => runSeed(world, 1, { withTimeline: false, ...options }));
}

test.each([2_000, 150])('in a run of %i ms, the last note decides about a release', async (durationMs) => {
  const late = await barrierWith('barrier.arrived', durationMs);
  expect([late.findings, late.warnings?.length]).toEqual([[], 1]);
  const plain = await barrierWith('barrier.arriving', durationMs);
  const mixed = await barrierWith("barrier[process.env.NOTE ?? 'arriving']", durationMs);
  expect(plain.findings).toHaveLength(1);
  expect([mixed.findings, mixed.hash]).toEqual([plain.findings, plain.hash]);
});

test('a replay that stops at a wrong release reports it', async () => {
  const mixed = "barrier[process.env.NOTE ?? 'arriving']";
  const { findings, events } = await barrierWith(mixed, 2_000);
  expect((await barrierWith(mixed, 2_000, { until: events })).findings).toEqual(findings);
  expect((await barrierWith(mixed, 2_000, { until: events - 1 })).findings).toEqual([]);
  expect((await barrierWith('barrier.arrived', 2_000, { until: events })).findings).toEqual([]);
});

test.each([
  ["lock.released('x')", 0],
  ["const { released: done } = lock; done('x')", 0],
  ["lock.releasing('x'); barrier.released('y') /* lock.released() */", 1],
])('a holder dies before %s', async (release, findings) => {
  const programs = {
    'a.js': program(
      "lock.acquired('x'); lock.releasing('x'); await sleep(200); lock.acquired('x'); lock.releasing('x')",
    ),
    'b.js': program(`await sleep(100); lock.acquired('x'); await sleep(150); process.exit(0); ${release}`),
  };
  expect((await resultOf(noting(programs, lockProperties, { durationMs: 300 }))).findings).toHaveLength(
    findings,
  );
});
