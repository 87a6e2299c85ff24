/**
 * In a scripted test of a user's lock, one fault hits one worker process, the *victim*. The *rivals* are the
 * callers in the other workers, which compete for the lock meanwhile. These generators make their calls, and
 * yield what they wait for (`stage.ts`). A `Part` is one call. Times are in leases.
 */
import { least } from 'd3-array';
import { VICTIM } from '../../../../properties/programs/card/run-facts.ts';
import { FREE_AFTER_LEASES } from '../../../../properties/programs/card/wait-bound.ts';
import type { CardCall } from '../load.ts';
import { isLasting, rivalsWithinUs, waitsForRivals, type Mode, type ScriptFault } from './script.ts';
import { allOver, leases, untilTime, type Part, type Playing, type Stage, type Wait } from './stage.ts';

export const BRIEF = 0.05;
/** If a lease is not renewed, holders wait this long for the last permit. */
const PATIENCE = 0.6;
/**
 * A rival is *fresh* if it asked at most this long ago. For an older call, the checkers cannot tell when its
 * lease began, so they would excuse any overlap with it. Such rivals leave and ask again.
 */
const FRESH = 0.2;
/** How often rivals that are not fresh ask again. After that they stay, so a slow library is still tested. */
const STALE_MAX = 2;
/** After this time without a holder, every lease has run out. */
const IDLE = 1.1;

export function lockNamesOf({ stated }: Stage): readonly string[] {
  return stated.severalNames === true ? ['a', 'b'] : ['orders'];
}

export function callOf(mode: Mode, names: readonly string[]): Pick<CardCall, 'names' | 'reads'> {
  return { names, ...(mode === 'read' && { reads: true }) };
}

export function hasBegunWork(part: Part): Wait {
  return { until: () => part.hasEntered || part.isOver };
}

/** Asks on another worker than the victim's. Callers share a worker only if the permits need that. */
export function* askAsRival(
  stage: Stage,
  mode: Mode,
  names = lockNamesOf(stage).toReversed(),
): Playing<Part> {
  const { permits, workerHosts } = stage.setting;
  const workers = [...workerHosts.keys()].filter((worker) => worker !== VICTIM);
  const most = Math.ceil((permits + 1) / workers.length);
  const callsOn = (worker: number): number =>
    stage.parts.filter((part) => part.worker === worker && !part.isOver).length;
  yield { until: () => workers.some((worker) => callsOn(worker) < most) };
  return stage.ask(least(workers, callsOn) ?? VICTIM, callOf(mode, names));
}

/** The caller leaves soon after it has got in. */
export function* visit(stage: Stage, part: Part): Playing {
  yield hasBegunWork(part);
  yield { forUs: leases(stage, BRIEF) };
  part.leave();
  yield allOver([part]);
}

export function* visitAsRival(stage: Stage, mode: Mode, names?: string[]): Playing {
  yield* visit(stage, yield* askAsRival(stage, mode, names));
}

/**
 * Lets rivals take all permits, each with a lease that has only just begun.
 * @param untilUs no new attempt begins after this time
 * @param idles whether the lock rests after a failed attempt. Some semaphores free a permit only then
 * @returns the holders, or null if they never were inside together
 */
export function* fill(
  stage: Stage,
  mode: Mode,
  untilUs: number,
  idles = false,
): Playing<readonly Part[] | null> {
  let stale = 0;
  for (;;) {
    const wave = yield* askForAllPermits(stage, mode, untilUs);
    const isFull = wave.length === stage.setting.permits && wave.every(({ isInside }) => isInside);
    const isFresh = wave.every(({ askedUs }) => stage.nowUs <= askedUs + leases(stage, FRESH));
    if (isFull && (isFresh || isLasting(stage.setting) || stale === STALE_MAX)) return wave;
    for (const part of wave) part.leave();
    yield allOver(wave);
    if (isFull) stale += 1;
    else if (stage.nowUs >= untilUs) return null;
    // A release that goes on in the background must not meet the next call of its own worker.
    yield { forUs: leases(stage, idles && !isFull ? IDLE : BRIEF) };
  }
}

/** The faults during which the victim cannot renew its lease. */
const SILENCING: readonly (ScriptFault | undefined)[] = ['pause', 'kill', 'cut'];

/**
 * As `fill`, once the script's fault has begun. For a semaphore, it also checks that the permit of a victim
 * that cannot renew is freed. The check of long waits would miss that, because the other permits still work.
 */
export function* fillAfterFault(stage: Stage): Playing<readonly Part[] | null> {
  const { script, setting, hitUs } = stage;
  const { scene, fault, aim } = script;
  const idles = waitsForRivals(fault);
  const mustExpire = aim.fills && setting.ttlUs !== Infinity && SILENCING.includes(fault);
  if (setting.permits === 1 || !mustExpire)
    return yield* fill(stage, scene.rivals, hitUs + rivalsWithinUs(scene, setting), idles);
  const soon = yield* fill(stage, scene.rivals, hitUs + leases(stage, FREE_AFTER_LEASES), idles);
  if (soon !== null) return soon;
  // After a rest, nobody sleeps in a queue, so the first attempt of each caller must succeed.
  yield { until: () => stage.parts.every(({ worker, isOver }) => isOver || worker === VICTIM) };
  yield { forUs: leases(stage, IDLE) + setting.expiresLateUs };
  const late = yield* fill(stage, scene.rivals, stage.nowUs + leases(stage, PATIENCE));
  if (late === null) stage.emit({ kind: 'cardStuck', goal: 'all-permits', waitedUs: stage.nowUs - hitUs });
  return late;
}

/** One after the other, because callers that ask at once may make each other try again. */
function* askForAllPermits(stage: Stage, mode: Mode, untilUs: number): Playing<readonly Part[]> {
  const first = yield* askAsRival(stage, mode);
  yield hasBegunWork(first);
  const patientUntilUs = stage.nowUs + leases(stage, PATIENCE);
  const endUs = isLasting(stage.setting) ? Math.max(untilUs, patientUntilUs) : patientUntilUs;
  const wave = [first];
  while (wave.length < stage.setting.permits && wave.every(({ isInside }) => isInside)) {
    const next = yield* askAsRival(stage, mode);
    wave.push(next);
    yield { ...hasBegunWork(next), ...untilTime(stage, endUs) };
  }
  return wave;
}
