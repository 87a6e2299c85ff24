/** Runs the scenario that was written for a bug, with one version of its package. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { campaign } from './campaign.ts';
import { folderOf, prepare } from './folders.ts';
import type { RealBug } from './list.ts';
import type { Outcome } from './outcome.ts';

/** Stops at the first violation. All that the command prints is kept in the outcome's `log`. */
export async function runVersion(
  bug: RealBug,
  version: string,
  seeds: number,
  stop: AbortSignal,
): Promise<Outcome> {
  const out = prepare(bug.name, version, { [bug.package]: version });
  // With one worker, the first violation is that of the lowest seed.
  const options = ['--seeds', String(seeds), '--fail-fast', '--no-shrink'];
  const file = join(out, bug.name, 'scenario.ts');
  const { verdict, violations, output, cpuSeconds } = await campaign({ file, out, options }, stop);
  const log = join(out, 'output.txt');
  writeFileSync(log, output);
  return { verdict, violation: violations[0], cpuSeconds, log };
}

/**
 * Shrinks and explains a seed of the bad version, after `runVersion`.
 * @returns what the command prints, which is also kept in `timeline.txt`
 */
export async function explainSeed(bug: RealBug, seed: number, stop: AbortSignal): Promise<string> {
  const folder = folderOf(bug.name, bug.bad);
  const [file, out] = [join(folder, bug.name, 'scenario.ts'), join(folder, 'shrunk')];
  const { output } = await campaign({ file, out, options: ['--seed', String(seed)] }, stop);
  writeFileSync(join(folder, 'timeline.txt'), output);
  return output;
}
