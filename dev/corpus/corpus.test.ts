import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { catalogue } from '../../scenarios/catalogue/index.ts';
import { openRepro } from '../../scenarios/engine/replay/open-repro.ts';
import { pinnedOf } from '../../scenarios/engine/replay/repro-file.ts';
import { runSeed } from '../../scenarios/engine/run/run-seed.ts';

const folder = fileURLToPath(new URL('./', import.meta.url));
const names = readdirSync(folder).filter((name) => name.endsWith('.json'));

describe('repros of bugs that were fixed hold now', () => {
  test('there are some', () => {
    expect(names).not.toEqual([]);
  });

  test.each(names)('%s', (name) => {
    const repro = openRepro(`${folder}${name}`);
    const entry = catalogue.find((known) => known.name === repro.scenario.name);
    expect(entry, `the scenario "${repro.scenario.name}" is gone`).toBeDefined();
    const result = runSeed(entry!.scenario, repro.seed, pinnedOf(repro));
    expect(result.findings).toEqual([]);
    expect(result.events).toBeGreaterThan(1_000);
  });
});
