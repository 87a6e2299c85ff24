/** `run --until-covered`: finds the number of seeds that gives each pair its run. */
import { loadingFactor, unexpected } from '../engine/campaign/campaign.ts';
import { acquireWorker } from '../engine/campaign/worker-thread.ts';
import { InputError } from '../engine/input/input-error.ts';
import type { ScenarioDescription } from '../engine/project/scenario-ref.ts';
import type { ArgumentsOf } from './commands.ts';

/** @throws InputError BAD_SEEDS */
export function checkUntilCovered({ seed, first }: Pick<ArgumentsOf<'run'>, 'seed' | 'first'>): void {
  if (seed === undefined && first === undefined) return;
  throw new InputError(
    'BAD_SEEDS',
    `--until-covered begins at seed 1; it does not go with ${seed === undefined ? '--first' : '--seed'}.`,
    ['try: npx stormglass run --until-covered'],
  );
}

/** Makes the baseline run of each scenario. @returns 0 if none has pairs */
export async function seedsToCover(
  scenarios: readonly ScenarioDescription[],
  watchdogMs: number,
): Promise<number> {
  const worker = acquireWorker();
  try {
    const seeds: number[] = [];
    for (const { ref } of scenarios) {
      const reply = await worker.ask({ type: 'last-seed', ref }, watchdogMs * loadingFactor);
      if (reply.type !== 'last-seed') throw unexpected(reply);
      seeds.push(reply.seed);
    }
    // It keeps the baseline runs, which the campaign needs.
    worker.release();
    return Math.max(0, ...seeds);
  } catch (error) {
    await worker.stop();
    throw error;
  }
}
