/**
 * Checks that a user's barrier releases everybody once all participants have arrived. `barrierNotEarly`
 * checks the opposite, that nobody is released too soon, and this file only sorts its findings into a column
 * of the report card. A verdict with an `excuse` is a limit of the design, and not a mistake.
 */
import { side, type Violation } from '../../finding.ts';
import { listed } from '../../listed.ts';
import { seconds } from '../../words.ts';
import { callerName, citing, citingWait, type Call } from './calls.ts';
import type { Verdict } from './cells.ts';
import { sleepOf, sleepWords } from './sleep.ts';
import { deadlineUs, excuseForWaiting, type VerdictAt, type Waits } from './stalls.ts';

/** The calls of one generation of one barrier. */
export type Round = readonly Call[];

export function roundKey({ names, generation }: Call): string {
  return `${generation} ${names[0]}`;
}

/** The calls that still wait although all parties have arrived. */
export function dueIn(round: Round, { open, terms }: Waits): readonly Call[] {
  return round.length < terms.permits ? [] : round.filter((call) => open.has(call));
}

/**
 * An early release after the first round has a column of its own, because it suggests another bug: the
 * barrier may have counted the arrivals or the release of an earlier round.
 */
export function earlyRelease(violation: Violation, run: Waits): Verdict {
  const column = violation.about?.generation === 0 ? 'early' : 'generations';
  return { ...violation, column, excuse: run.troubles.anyLoss };
}

export function stalledRound(round: Round, nowUs: number, run: Waits): Verdict | null {
  const waiting = dueIn(round, run);
  const isLate = waiting.length > 0 && nowUs > deadlineUs(round.at(-1)!.askedUs, waiting, run);
  return isLate ? notReleased(round, waiting, nowUs, run)(nowUs) : null;
}

/**
 * Checks a call that has rejected. If a participant misses its wake-up, the library's own timeout may end the
 * wait long before our deadline does. So without a fault, a rejection well after the last arrival counts as a
 * failure to release.
 */
export function timedOut(call: Call, round: Round, error: string, nowUs: number, run: Waits): Verdict | null {
  const { unitUs, retryMaxUs } = run.terms;
  const arrivedUs = round.at(-1)!.askedUs;
  const sleepsUs = retryMaxUs === null ? arrivedUs - call.askedUs : 2 * retryMaxUs;
  const isUndisturbed = run.deaths === 0 && run.troubles.all.every(({ effect }) => effect === 'delay');
  const isLate = dueIn(round, run).includes(call) && nowUs > arrivedUs + sleepsUs + unitUs / 2;
  if (!isUndisturbed || !isLate) return null;
  const verdict = notReleased(round, [call], nowUs, run)(nowUs);
  return { ...verdict, message: `${verdict.message} Its call then rejected with ${error}` };
}

/** Captures the state of these waiting calls now, and returns a function that words the verdict later. */
export function notReleased(round: Round, waiting: readonly Call[], nowUs: number, run: Waits): VerdictAt {
  const [first] = waiting as [Call];
  const arrivedUs = round.at(-1)!.askedUs;
  const names = listed(waiting.map(callerName));
  const excuse = excuseForWaiting(waiting, run);
  const sleep = sleepOf(waiting, arrivedUs, nowUs, run);
  return (endUs) => ({
    column: 'progress',
    rule: 'not-released',
    excuse,
    message: `All ${round.length} participants had arrived at the barrier "${first.names[0]}" by ${seconds(arrivedUs)}, but ${names} still waited at ${seconds(endUs)}.`,
    about: { barrier: first.names[0]!, generation: first.generation },
    expected: side('all are released', 'All had arrived, and no fault was active.'),
    observed: side(`${waiting.length} still waited`, `That was ${seconds(endUs - arrivedUs)} later.`),
    details: sleepWords(sleep, endUs, run),
    evidence: [
      ...round.map((call) => citing(call, 'cardAsked', call.askedUs, 'arrived at the barrier')),
      ...waiting.map((call) => citingWait(call, endUs)),
    ],
  });
}
