import { test } from 'vitest';
import { catalogued } from '../../bugs/catch.ts';
import { expectTrueMarks, expectTrueTotals, tracedRun } from './true-to-trace.test-support.ts';

const seeds = Array.from({ length: 8 }, (_, i) => i + 1);

test.each(['leader-crash', 'lock-storm', 'barrier-churn', 'zombie-holder', 'crash-during-fsync'])(
  'the marks and the totals of %s are those of its traces',
  (name) => {
    // Most runs end amid their faults, as a failing run does. The last seed runs to its end.
    const endOf = (seed: number): number | undefined => (seed < seeds.length ? seed * 1_700_000 : undefined);
    const runs = seeds.map((seed) => tracedRun(catalogued(name), seed, endOf(seed)));
    for (const run of runs) expectTrueMarks(run);
    expectTrueTotals(runs);
  },
);
