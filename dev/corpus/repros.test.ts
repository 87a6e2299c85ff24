/** Replays the repros of the corpus. Each test is the guard of an entry, and has the name of its file. */
import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { catalogue } from '../../scenarios/catalogue/index.ts';
import { openRepro } from '../../scenarios/engine/replay/open-repro.ts';
import { pinnedOf } from '../../scenarios/engine/replay/repro-file.ts';
import { runSeed } from '../../scenarios/engine/run/run-seed.ts';

const folder = fileURLToPath(new URL('./', import.meta.url));

test.each(readdirSync(folder).filter((name) => name.endsWith('.json')))('%s', (name) => {
  const repro = openRepro(`${folder}${name}`);
  const known = catalogue.find((one) => one.name === repro.scenario.name);
  if (known === undefined) throw new Error(`The catalogue has no scenario "${repro.scenario.name}".`);
  const { findings } = runSeed(known.scenario, repro.seed, pinnedOf(repro));
  // proof.test.ts takes a failed assertion as a sign that the bug is back. Another violation is no such sign.
  const other = findings.find(({ property }) => property !== repro.violation.property);
  if (other !== undefined) throw new Error(`The run now violates ${other.property}: ${other.message}`);
  expect(findings).toEqual([]);
});
