/**
 * Says what has become of a known finding that no run has shown. `accept` removes one that is gone, with its
 * repro, so that needs more than one replay that passes.
 */
import { callsByFunction } from '../../../reports/result/counts/call-counts.ts';
import { whyIdle } from '../../../reports/result/idle-runs.ts';
import type { Repro } from '../../../reports/result/repro.ts';
import type { UnseenFinding } from '../../../reports/result/tally.ts';
import { seedEpoch } from '../author/draw-plan.ts';
import { tryOtherSeedsUntil } from '../campaign/other-seeds.ts';
import { replayOriginal } from '../campaign/replay-original.ts';
import { replayRun } from '../campaign/replay-run.ts';
import type { AcquireWorker } from '../campaign/worker-thread.ts';
import { InputError } from '../input/input-error.ts';
import { knownReproPath } from '../project/known-names.ts';
import type { ScenarioRef } from '../project/scenario-ref.ts';
import { openRepro } from '../replay/open-repro.ts';
import { pinnedOf } from '../replay/repro-file.ts';
import type { SeedResult } from '../run/run-contract.ts';
import { isSameViolation, soughtOf } from '../run/same-violation.ts';
import type { KnownFinding } from './known-file.ts';
import { detailOf } from '../../../properties/finding.ts';

type State = UnseenFinding['state'];

interface Replayer {
  readonly ref: ScenarioRef;
  readonly watchdogMs: number;
  readonly acquire: AcquireWorker;
  readonly stop: AbortSignal;
}

export async function stateOfRepro(known: KnownFinding, given: Replayer): Promise<State> {
  // The repro says what it ignores.
  const replayer = { ...given, ref: { ...given.ref, ignore: [] } };
  const { ref, watchdogMs, acquire } = replayer;
  try {
    const repro = openRepro(knownReproPath(known));
    const { result } = await replayRun({ ref, seed: repro.seed, repro, watchdogMs }, acquire);
    return await stateAfter(result, repro, replayer);
  } catch (error) {
    // The repro is missing, or no longer fits its scenario.
    if (error instanceof InputError) return 'not-seen';
    throw error;
  }
}

/** @param result of its replay */
async function stateAfter(result: SeedResult, repro: Repro, replayer: Replayer): Promise<State> {
  const ofReplay = stateInReplay(result, repro);
  if (ofReplay !== 'gone') return ofReplay;
  const original = await replayOriginal(repro, replayer, replayer.acquire);
  const ofOriginal = original === null ? 'gone' : stateInReplay(original.replayed.result, repro);
  if (ofOriginal !== 'gone') return ofOriginal;
  const ofOthers = await stateWithOtherTimings(repro, replayer);
  // In another epoch, Stormglass itself may have changed the run, so its pass proves no fix.
  return ofOthers === 'gone' && repro.seedEpoch !== seedEpoch ? 'not-seen' : ofOthers;
}

function stateInReplay(result: SeedResult, { violation }: Repro): State {
  const { property, rule, raftRule } = violation;
  const sought = { property, rule, raftRule, frame: undefined };
  const shown = result.findings.flatMap((finding) => [
    finding,
    detailOf(finding, 'lost-folder')?.consequence ?? finding,
  ]);
  if (shown.some((one) => isSameViolation(soughtOf(one), sought))) return 'still-fails';
  const wasChecked = result.undecided.length === 0 && !result.switchedOff.includes(property);
  const wasReached = result.wentPast === undefined || hasSucceeded(result, violation);
  return result.findings.length === 0 && wasChecked && wasReached ? 'gone' : 'not-seen';
}

/** Any change of the code may only have moved the instant at which the bug shows. */
async function stateWithOtherTimings(
  repro: Repro,
  { ref, watchdogMs, acquire, stop }: Replayer,
): Promise<State> {
  // A trial holds its requests at their steps, so no timing decides it.
  if (repro.plan.trials !== undefined) return 'gone';
  if (stop.aborted) return 'not-seen';
  const task = { ref, pinned: pinnedOf(repro), found: repro.violation, watchdogMs };
  const { tried, unfinished } = await tryOtherSeedsUntil(stop, task, acquire);
  if (tried.violated > 0) return 'still-fails';
  return unfinished === null ? 'gone' : 'not-seen';
}

/** Another mistake may end all calls before they reach the known one, or all calls of its function. */
function hasSucceeded({ counts, counters }: SeedResult, { topic }: Repro['violation']): boolean {
  const own = callsByFunction(counters).find(({ name }) => name === topic);
  return whyIdle(counts) === null && (own === undefined || own.ok > 0);
}
