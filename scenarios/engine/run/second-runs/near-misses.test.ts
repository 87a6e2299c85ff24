import { describe, expect, test } from 'vitest';
import type { Property } from '../../../../properties/property.ts';
import { plantedScenario } from '../../../bugs/planted-scenario.ts';
import { catalogued } from '../../../bugs/catch.ts';
import type { Scenario } from '../../author/scenario.ts';
import { misfit } from '../../replay/repro-fit.ts';
import { ignoring } from '../ignoring.ts';
import { runSeed } from '../run-seed.ts';

const figure8 = plantedScenario('commit-prior-term-by-count');
/** Its first run has a near miss. */
const seed = 5;
const quiet = { withTimeline: false };

describe('a seed of figure 8 that passes', () => {
  const first = runSeed(figure8, seed, { ...quiet, secondRuns: false });
  const result = runSeed(figure8, seed);
  const { plan, hash, nearMiss } = result.secondRun!;

  test('keeps its hash, and gets the violation of a second run with its timeline', () => {
    expect(first.findings).toEqual([]);
    expect(result).toMatchObject({ hash: first.hash, findings: [{ property: 'leader-completeness' }] });
    expect(nearMiss).toMatch(/^n0 committed entry 331, but n2 does not have that entry/);
    expect(result.timeline?.at(-1)?.text).toContain('was elected leader');
  });

  test('has an ordinary plan for that run, although its scenario has no such partition', () => {
    expect(figure8.faults.map(({ id }) => id)).not.toContain('partition');
    expect(misfit(figure8, { plan, decisions: [], resolutions: [] })).toBeNull();
    const again = runSeed(figure8, seed, { ...quiet, plan: JSON.parse(JSON.stringify(plan)) });
    expect(again).toMatchObject({ hash, findings: result.findings });
  });

  test('gets no warning if the user ignores what that run finds', () => {
    const { findings, warnings, counters } = runSeed(ignoring(figure8, [':']), seed, quiet);
    expect([findings, warnings]).toEqual([[], undefined]);
    expect(counters?.['ignored']?.[':']).toBeGreaterThan(0);
  });

  test('gets no second run if the caller names the plan, or listens to the run', () => {
    expect(runSeed(figure8, seed, { plan: figure8.plan(seed) }).findings).toEqual([]);
    expect(runSeed(figure8, seed, { listener: {} }).findings).toEqual([]);
  });
});

describe('a near miss that no second run confirms', () => {
  const noPartition: Property = {
    id: 'no-partition',
    sentence: 'It relies on the faults of its scenario.',
    assumes: [],
    needs: 'nothing',
    watch: (context) => ({
      on: { faultStarted: ({ fault }) => fault.startsWith('partition') && context.fail('A partition.') },
    }),
  };
  const stopped: Scenario = { ...figure8, properties: [...figure8.properties, noPartition] };

  test('is a warning with its evidence, and another property does not fail the seed', () => {
    const { findings, warnings, counters } = runSeed(stopped, seed, quiet);
    expect(findings).toEqual([]);
    expect(warnings).toMatchObject([
      { finding: { property: 'leader-completeness', rule: 'near-miss', evidence: [{ node: 0 }] } },
    ]);
    expect(counters?.['near-misses']).toEqual({ seen: 1, 'second runs': 2 });
  });

  test('can be ignored', () => {
    const { warnings, counters } = runSeed(ignoring(stopped, ['near-miss']), seed, quiet);
    expect([warnings, counters?.['ignored']]).toEqual([undefined, { 'near-miss': 1 }]);
  });
});

test.each(['leader-churn', 'members-replaced', 'corrupt-minority'])(
  'the core has no near miss in %s',
  (name) => {
    const { findings, counters } = runSeed(catalogued(name), 1, quiet);
    expect([findings, counters?.['near-misses']]).toEqual([[], undefined]);
  },
);
