/**
 * When callers have waited too long for a lock, this file tells whether they were asleep between two
 * attempts, and words that for the finding. A library that polls slowly by design can state `retryMaxMs`.
 */
import { seconds } from '../../words.ts';
import type { Call } from './calls.ts';
import type { Run } from './cover.ts';

/** A time in which the callers that wait have sent nothing. It may go on after `toUs`. */
export interface Sleep {
  readonly calls: readonly Call[];
  readonly fromUs: number;
  readonly toUs: number;
}

interface Stepping extends Run {
  /** By worker: when it last sent something, or used a file. */
  readonly stepsUs: ReadonlyMap<number, number>;
}

/**
 * Returns the sleep of these calls, if they have sent nothing for at least the second half of their wait.
 * Returns null otherwise, and also if all of them have entered already, and hang in a release or a nested
 * call.
 */
export function sleepOf(calls: readonly Call[], fromUs: number, nowUs: number, run: Stepping): Sleep | null {
  const lastUs = Math.max(fromUs, ...calls.map(({ worker }) => run.stepsUs.get(worker) ?? 0));
  const areAsleep = nowUs - lastUs >= (nowUs - fromUs) / 2 && calls.some(({ hold }) => hold === null);
  return areAsleep ? { calls, fromUs: lastUs, toUs: nowUs } : null;
}

export function haveEntered(calls: readonly Call[], atUs: number): boolean {
  return calls.some(({ hold }) => hold?.enteredUs === atUs);
}

/** Whether a caller has got in at the end, although no fault has ended meanwhile that could have woken it. */
export function hasOverslept(sleep: Sleep | null, endUs: number, { troubles }: Run): boolean {
  if (sleep === null || !haveEntered(sleep.calls, endUs)) return false;
  return troubles.all.every(({ toUs }) => toUs <= (sleep.fromUs + sleep.toUs) / 2 || toUs > endUs);
}

/**
 * Returns the sentences on the sleep. They suggest `retryMaxMs` only if the library always sleeps this long.
 * If it was woken sooner at other times, the option could hide a lost wake-up.
 */
export function sleepWords(sleep: Sleep | null, endUs: number, run: Run): readonly string[] {
  const { retryMaxUs } = run.terms;
  if (retryMaxUs !== null)
    return [`The scenario states that the library tries again within ${seconds(retryMaxUs)}.`];
  if (sleep === null) return [];
  const slept = `The callers that waited sent nothing from ${seconds(sleep.fromUs)} to ${seconds(sleep.toUs)}.`;
  if (!hasOverslept(sleep, endUs, run)) return [slept];
  const wasWokenSooner = run.holds.some(
    ({ call, enteredUs }, i) =>
      call.firstAskedUs < (run.holds[i - 1]?.leftUs ?? 0) &&
      enteredUs - call.firstAskedUs < (sleep.toUs - sleep.fromUs) / 2,
  );
  const advice =
    run.troubles.all.length === 0 && !wasWokenSooner
      ? ' If the library always polls this slowly, state that time as retryMaxMs.'
      : '';
  return [`${slept} Then one of them got in at once.${advice}`];
}
