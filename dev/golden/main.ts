/**
 * `npm run golden`: compares the committed hashes of plans, runs and packages with those of this build, on
 * the current version of Node. Exit code 0: all are the same; 3: some differ. `npm run golden -- --renew`
 * replaces the committed hashes. `npm run golden -- packages` takes only that file.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { differences, planHashes, runHashes } from './hashes.ts';
import { ownFile } from '../../scenarios/engine/input/own-files.ts';

/** Relative to the package folder, which `npm run` makes the current one. */
const files = [
  {
    path: 'dev/golden/plans.txt',
    hashes: planHashes,
    means:
      'The plans of seeds have changed: increase seedEpoch (scenarios/engine/author/draw-plan.ts) and say why in CHANGELOG.md.',
  },
  {
    path: 'dev/golden/runs.txt',
    hashes: runHashes,
    means: 'The same plans now run differently: is that intended?',
  },
  {
    path: 'dev/golden/packages.txt',
    // By its path, because the testbed also builds without the lower layers.
    hashes: async (committed: string): Promise<string> =>
      (await import(ownFile('dev/golden/programs/hashes').href)).packageHashes(committed),
    means: 'Ordinary programs now run differently: is that intended, or the effect of a newer package?',
  },
] as const;

const named = files.filter(({ path }) => process.argv.includes(basename(path, '.txt')));
let differ = false;
for (const { path, hashes, means } of named.length > 0 ? named : files) {
  const committed = readFileSync(path, 'utf8');
  const now = await hashes(committed);
  if (process.argv.includes('--renew')) {
    writeFileSync(path, now);
    console.log(`Written: ${path}`);
    continue;
  }
  const lines = differences(committed, now);
  if (lines.length === 0) continue;
  differ = true;
  console.log(`${path} differs on Node ${process.versions.node}. ${means} Then: npm run golden -- --renew`);
  for (const line of lines) console.log(`  ${line}`);
}
const checked =
  named.length > 0
    ? `The hashes in ${named.map(({ path }) => path).join(' and ')}`
    : 'Plans, runs and packages';
if (!differ && !process.argv.includes('--renew'))
  console.log(`${checked} are as committed, on Node ${process.versions.node}.`);
process.exitCode = differ ? 3 : 0;
