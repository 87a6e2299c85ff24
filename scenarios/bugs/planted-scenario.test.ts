import { expect, test } from 'vitest';
import { scenarioImport } from '../engine/replay/vitest-text.ts';
import { runSeed } from '../engine/run/run-seed.ts';
import { loadRef, loadSource } from '../worker/load.ts';
import { bugs } from './all.ts';
import { catalogued } from './catch.ts';
import { plantedScenario } from './planted-scenario.ts';

test('each bug has a scenario, with the plans of one that is known to show it', () => {
  for (const { id } of bugs) expect(plantedScenario(id).name).toBe(`planted/${id}`);
  expect(plantedScenario('deposed-leader-expires').plan(1)).toEqual(catalogued('turns-under-lock').plan(1));
});

test('the catalogue has it only if it is named, and a repro finds it again', async () => {
  const planted = async (...names: string[]) =>
    (await loadSource({ from: 'catalogue', names })).filter(({ ref }) => ref.name.startsWith('planted/'));
  expect(await planted()).toEqual([]);
  expect(await planted('planted/nothing')).toEqual([]);
  const loaded = await planted('planted/no-fence', 'planted/no-fence');
  expect(loaded).toHaveLength(1);
  const { ref } = loaded[0]!;
  expect(runSeed(await loadRef(ref), 1, { withTimeline: false }).findings[0]?.property).toBe(
    'no-stale-write',
  );
  expect(scenarioImport(ref, '.').expression).toBe("plantedScenario('no-fence')");
});

test('an unknown id is refused', () => {
  expect(() => plantedScenario('no-fense')).toThrow(
    expect.objectContaining({ code: 'BAD_SCENARIO', next: expect.stringContaining('no-fence') }),
  );
});
