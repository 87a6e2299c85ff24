/** Runs one trial of `atomicCalls()` on restored data. The programs keep running, and keep their memory. */
import type { Outcome } from '../../../../properties/backends/atomic/outcome.ts';
import { kindOf } from '../kinds/index.ts';
import type { Trial } from '../plan/trial.ts';
import type { Script } from '../world/harness.ts';
import { perform, type Bench, type Performed } from '../world/moves.ts';
import type { SavedData } from '../world/server-data.ts';
import { waitOrThrow } from '../world/starts.ts';

/**
 * Each message of a repeat takes so much longer. A duration in milliseconds then differs, and shows as noise.
 */
const SLOWER_US = 2_000;

/** @param saved the data that is in place */
export function* performTrial(bench: Bench, trial: Trial, saved: SavedData): Script<Performed> {
  const { hosts, steering, crashes } = bench.harness;
  crashes.begin(trial);
  const { parties, quietUs, quickUs = quietUs } = trial.case;
  const moves = kindOf(trial).moves(trial, hosts);
  // Repeats get a slower network, so that a stored duration changes and is recognised as noise.
  const slowerUs = trial.repeat * SLOWER_US;
  if (slowerUs > 0) steering.slowNetwork(slowerUs);
  const performed = yield* perform(
    bench,
    moves,
    { parties, quietUs: trial.isQuick === true ? quickUs : quietUs },
    saved,
  );
  if (slowerUs > 0) steering.slowNetwork(-slowerUs);
  return performed;
}

/** Call it before the data of a trial is put in place. */
export function* beginTrial(bench: Bench, trial: Trial): Script {
  const { heldTimers, hasInexactLines } = trial.case;
  if (hasInexactLines === true) bench.harness.timers?.findInexact(heldTimers ?? []);
  if (heldTimers !== undefined) bench.harness.timers?.close(heldTimers);
  const script = kindOf(trial).beforeData?.(trial, bench);
  if (script !== undefined) yield* script;
}

/** Lists the changes of a trial, and puts the data back. @throws Obstacle */
export function* undo(bench: Bench, { run, looked }: Performed, saved: SavedData): Script<Outcome> {
  yield* waitOrThrow(bench.harness, () => saved.obstacle());
  const changes = saved.undo(run.answeredMs);
  return looked ?? run.outcome(changes, bench.comparesBody);
}
