/** Searches for a bug with `production()` and `healthy()`, and then tries its mended version. */
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Campaign, campaign } from '../campaign.ts';
import { prepare, type Versions, withoutOwnChecks } from '../folders.ts';
import type { UnaidedBug } from './list.ts';
import { type Search, sighting } from './outcome.ts';

/** The first five seeds of `production()` have each kind of run. */
const BATCH_LEAST = 5;
/** The mended version runs so many seeds more than the bad one needed. */
const MORE_SEEDS = 20;

type Run = (first: number, count: number) => Promise<Campaign>;

/** All that the commands print is kept in `output.txt` of the folder. */
function runnerOf(bug: UnaidedBug, version: string, versions: Versions, stop: AbortSignal): Run {
  const out = prepare(bug.name, `production-${version}`, versions);
  const file = bug.hasOwnChecks ? withoutOwnChecks(out, bug.name) : join(out, bug.name, 'scenario.ts');
  return async (first, count) => {
    const options = ['--first', String(first), '--seeds', String(count), '--no-shrink', '--no-what-if'];
    const result = await campaign({ file, out, options, isMended: version === 'mended' }, stop);
    appendFileSync(join(out, 'output.txt'), result.output);
    return result;
  };
}

/** `--fail-fast` would stop at another violation, and not at a warning. So seeds run in growing batches. */
export async function searchBad(bug: UnaidedBug, seedsMax: number, stop: AbortSignal): Promise<Search> {
  const run = runnerOf(bug, 'bad', bug.bad, stop);
  let [seeds, cpuSeconds] = [0, 0];
  for (;;) {
    const affordable = seeds === 0 ? BATCH_LEAST : Math.ceil((bug.budgetSeconds / cpuSeconds - 1) * seeds);
    const count = Math.min(Math.max(BATCH_LEAST, seeds), affordable, seedsMax - seeds);
    const batch = await run(seeds + 1, count);
    const found = sighting(bug, batch);
    // One command up to that seed is what a user would have paid.
    if (found !== undefined) return { ...(await run(1, found.seed)), seeds: found.seed, found };
    [seeds, cpuSeconds] = [seeds + count, cpuSeconds + batch.cpuSeconds];
    const isOver = seeds === seedsMax || cpuSeconds >= bug.budgetSeconds;
    if (isOver || !['held', 'violated'].includes(batch.verdict))
      return { verdict: batch.verdict, seeds, cpuSeconds };
  }
}

/** @returns undefined if there is no mended version, or no finding to compare */
export async function searchMended(
  bug: UnaidedBug,
  bad: Search,
  stop: AbortSignal,
): Promise<Search | undefined> {
  if (bug.mended === undefined || bad.found === undefined) return undefined;
  const seeds = bad.seeds + MORE_SEEDS;
  const result = await runnerOf(
    bug,
    'mended',
    bug.mended === 'MENDED=1' ? bug.bad : bug.mended,
    stop,
  )(1, seeds);
  return { ...result, seeds, found: sighting(bug, result) };
}
