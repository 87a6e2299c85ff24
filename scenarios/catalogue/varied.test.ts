import { expect, test } from 'vitest';
import { splitName, variedName, type Variation } from '../engine/project/variation.ts';
import { reproName } from '../engine/replay/repro-file.ts';
import { scenarioImport } from '../engine/replay/vitest-text.ts';
import { runSeed } from '../engine/run/run-seed.ts';
import { catalogued } from '../bugs/catch.ts';
import { plantedScenario } from '../bugs/planted-scenario.ts';
import { catalogue } from './index.ts';
import { namedFaults } from './named-faults.ts';
import { variedScenario } from './varied.ts';

const chaos = catalogued('standard-chaos');

test('the plan has the given nodes, duration and faults, and no others', () => {
  const { world } = variedScenario(chaos, { nodes: 7, durationMs: 9_000, faults: ['pauses'] }).plan(1);
  expect(world).toMatchObject({ servers: 7, phases: { faultPhaseUs: 9_000_000 } });
  expect(new Set(world.episodes.map(({ fault }) => fault))).toEqual(new Set(['pause']));
  expect(variedScenario(chaos, { faults: [] }).plan(1).world.episodes).toEqual([]);
});

test('the values that a scenario has already change no plan', () => {
  expect(variedScenario(chaos, { nodes: 5, durationMs: 30_000 }).plan(3)).toEqual(chaos.plan(3));
});

test('the order and the spelling of faults do not matter', () => {
  const { name } = variedScenario(chaos, { faults: ['lossyLinks', 'partition', 'crashes', 'crash'] });
  expect(name).toBe('standard-chaos --faults crashes,partitions,lossy-links');
});

test('the core passes under all faults at once', () => {
  const all = variedScenario(chaos, { durationMs: 8_000, faults: [...namedFaults.keys()] });
  expect(runSeed(all, 1).findings).toEqual([]);
});

test('a planted bug stays, and fence-unordered breaks only the order of tokens', () => {
  const varied = variedScenario(plantedScenario('fence-unordered'), { durationMs: 8_000 });
  expect(runSeed(varied, 1).findings).toMatchObject([{ property: 'fencing-monotonic' }]);
  // The model of a lock expects rising tokens, too.
  const properties = varied.properties.filter(
    ({ id }) => !/^(fencing-monotonic|linearizable-lock)$/.test(id),
  );
  expect(runSeed({ ...varied, properties }, 1).findings).toEqual([]);
});

test.each<[string, Variation, string]>([
  ['standard-chaos', { nodes: 0 }, 'a group has 1 to 51 nodes'],
  ['standard-chaos', { nodes: 52 }, 'a group has 1 to 51 nodes'],
  ['standard-chaos', { durationMs: 7_200_000 }, 'at most an hour'],
  ['standard-chaos', { durationMs: 100 }, 'its faults would not start within 100 ms'],
  ['standard-chaos', { durationMs: 1_400, faults: ['crashes', 'full-disks'] }, 'full-disks would not start'],
  ['standard-chaos', { nodes: 2, faults: ['damage'] }, 'needs at least 3 nodes'],
  ['standard-chaos', { faults: ['partitons'] }, 'The nearest is partitions.'],
  ['one-node', { faults: ['partitions'] }, 'needs at least 2 nodes'],
  ['members-replaced', { nodes: 3 }, 'its group begins with 3 members'],
  ['falling-asleep', { faults: ['client-crashes'] }, 'it has no client'],
  ['one-link-down-asleep', { faults: ['crashes'] }, 'leader-stays holds only with its own'],
])('%s with %j is refused', (name, variation, reason) => {
  expect(() => variedScenario(catalogued(name), variation)).toThrow(reason);
});

test.each<Variation>([
  {},
  { faults: [] },
  { durationMs: 1_500 },
  { nodes: 5, durationMs: 2_000, faults: ['a', 'b'] },
])('a name keeps %j', (variation) => {
  expect(splitName(variedName('planted/x', variation))).toEqual({ base: 'planted/x', variation });
});

test('an emitted test keeps the variation', () => {
  const name = 'planted/no-fence --nodes 5 --faults crashes';
  const { imports, expression } = scenarioImport({ from: 'catalogue', name, file: '', exportName: '' }, '.');
  expect(imports[0]).toBe("import { expectHolds, plantedScenario, variedScenario } from 'stormglass';");
  expect(expression).toBe("variedScenario(plantedScenario('no-fence'), { nodes: 5, faults: ['crashes'] })");
});

test('without faults, nobody is cut off while the run heals', () => {
  const calm = variedScenario(catalogued('leader-crash'), { durationMs: 1_000, faults: [] });
  expect(calm.plan(1).world.episodes).toEqual([]);
  expect(runSeed(calm, 1).findings).toEqual([]);
});

test('a scenario takes each fault that it lists', () => {
  for (const { scenario } of catalogue) {
    if (scenario.properties.some(({ id }) => id === 'leader-stays')) continue;
    expect
      .soft(() => variedScenario(scenario, { faults: scenario.faults.map(({ id }) => id) }))
      .not.toThrow();
  }
  const { episodes } = variedScenario(chaos, { faults: ['isolated'] }).plan(1).world;
  expect(new Set(episodes.map(({ fault }) => fault))).toEqual(new Set(['isolated']));
});

test('only a name that is too long for a file is cut', () => {
  const all = [...namedFaults.keys()];
  const [a, b] = [all, all.slice(0, -1)].map((faults) => reproName(variedName('x', { faults }), 1));
  expect(a!.length).toBeLessThan(100);
  expect(a).not.toBe(b);
  expect(reproName('cli --fast', 1)).toBe('cli---fast-1.json');
});
