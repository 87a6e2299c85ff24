/**
 * Adds the cause to a mistake that a report card has found in a user's lock. It can name three things:
 *
 * - The *step* of the library at which a scripted run (a *script*) injected its fault: "caller 1 was paused
 *   between GET and DEL".
 * - The *harm*, which is a command that destroyed another holder's key: "its DEL deleted the lock of caller
 *   3".
 * - The *blocker*, which is a key or a transaction that keeps waiting callers out.
 *
 * Reports also use these facts to merge the failures of many runs into one finding.
 */
import type { CardCause, Witness } from '../data/card.ts';
import type { Violation } from '../../finding.ts';
import { seconds } from '../../words.ts';
import type { Blocker } from './blockers.ts';
import type { Hold } from './calls.ts';
import type { Traces } from './cells.ts';
import type { Harm } from './harms.ts';
import type { Command } from './record-uses.ts';
import type { AimedStep, CardRun } from './run-facts.ts';
import type { Terms } from './terms.ts';

export interface Circumstances extends Traces {
  readonly run: CardRun;
  /** Undefined unless the fault of a script has begun at its step. */
  readonly step: AimedStep | undefined;
  readonly harm: Harm | undefined;
  readonly isLate: boolean;
  /** Whether the run has had no fault so far. */
  readonly isCalm: boolean;
  /** The adapter's file. */
  readonly adapter: string;
}

/** Two mistakes with different signatures have different causes. */
export function signatureOf(rule: string | undefined, harm: CardCause['harm']): string {
  return JSON.stringify([rule, harm]);
}

/**
 * Whether the last holder entered half a lease or more after the one before it. If so, the two did not race
 * for a free lock.
 * @param holds the holders that overlap, of which the last one is entering
 */
export function isLate(holds: readonly Hold[], { unitUs }: Terms): boolean {
  const [entering, before] = holds.toReversed();
  return (
    entering !== undefined && before !== undefined && entering.enteredUs - before.enteredUs >= unitUs / 2
  );
}

/** These rules fail in the same way at whichever step the fault begins, so their findings name no step. */
const OF_NO_STEP = ['silent-signal', 'needs-all-servers'];

export function withCause(violation: Violation, circumstances: Circumstances): Violation {
  const { run, blocker, isCalm, adapter } = circumstances;
  const harm = circumstances.harm?.isSure === true ? circumstances.harm : undefined;
  const suspect = harm === undefined ? circumstances.harm : undefined;
  // Seed 1 runs before the library's source lines are learnt, so only a later seed names the blocker.
  const blocking = run.lines === undefined ? undefined : blocker?.last.step;
  const culprit = harm?.command.step ?? blocking;
  const line = culprit === undefined ? undefined : run.lines?.[culprit];
  const needsNoFault = circumstances.step?.calmMistakes.includes(
    signatureOf(violation.rule, harm?.command.step),
  );
  const isOfStep = needsNoFault !== true && !OF_NO_STEP.includes(violation.rule ?? '');
  const step = isOfStep ? circumstances.step : undefined;
  const witness = witnessOf(step, run.aim !== undefined, isCalm);
  const gist = gistOf(harm, blocker, step, circumstances);
  const card: CardCause = {
    row: run.row.id,
    witness,
    ...(harm && { harm: harm.command.step }),
    ...(suspect && { suspect: suspect.command.step }),
    ...(blocking !== undefined && { blocker: blocking }),
    ...(step && { steps: step.ends }),
    ...(gist !== undefined && { gist }),
    isLate: circumstances.isLate,
    isScripted: run.aim !== undefined,
    adapter,
  };
  const opening = [
    ...(step === undefined ? [] : [`${step.sentence}.`]),
    ...(harm === undefined ? [] : [harmSentence(harm, run, step !== undefined)]),
  ];
  const traced = blocker === undefined ? [] : [blockerSentence(blocker, run)];
  return {
    ...violation,
    message: [...opening, ...traced, violation.message].join(' '),
    place: violation.place ?? line ?? (step?.line || adapter),
    topic: culprit ?? step?.ends.join(', ') ?? '',
    variant: witness,
    detail: { kind: 'card', card },
  };
}

/** Returns the cause as a clause that can follow the failure: "There are two holders at once, because …". */
function gistOf(
  harm: Harm | undefined,
  blocker: Blocker | undefined,
  step: AimedStep | undefined,
  { run, isCalm, haveOverslept }: Circumstances,
): string | undefined {
  if (harm !== undefined) {
    const does = harm.how === 'deleted' ? 'deletes' : 'overwrites';
    return `because the ${commandWords(harm.command, run)} ${does} the lock of another caller`;
  }
  if (blocker === undefined) {
    if (haveOverslept === true) return 'because they sleep for long between two attempts';
    if (step?.event !== undefined) return `after ${step.event}`;
    return isCalm ? 'without any fault' : undefined;
  }
  const { record, last } = blocker;
  const command = commandWords(last, run);
  if (record === undefined)
    return `because a caller that is paused or cut off keeps the transaction of its ${command} open`;
  return last.phase === 'releasing'
    ? `because the ${command} keeps the lock after the work has ended`
    : `because the lock that the ${command} writes outlasts its holder`;
}

function witnessOf(step: AimedStep | undefined, isScripted: boolean, isCalm: boolean): Witness {
  if (step !== undefined) return step.isPause ? 'pause' : 'other-fault';
  if (!isCalm) return 'sample';
  return isScripted ? 'calm-scene' : 'calm-sample';
}

/** `DEL (lock.js:44)` */
function commandWords({ name, step }: Command, { lines, names }: CardRun): string {
  const line = lines?.[step];
  return `${names?.[step] ?? name}${line === undefined ? '' : ` (${line})`}`;
}

function harmSentence({ how, command, of }: Harm, run: CardRun, isSecond: boolean): string {
  const { call: by } = command;
  const whose = of.firstAskedUs > by.firstAskedUs ? 'the next holder' : 'another holder';
  return `${isSecond ? 'Then the' : 'The'} ${commandWords(command, run)} of caller ${by.caller} ${how} the lock of ${whose}, caller ${of.caller}.`;
}

function blockerSentence({ record, first, last }: Blocker, run: CardRun): string {
  const { caller, hasDied, hasSettled } = first.call;
  const took = commandWords(first, run);
  if (record === undefined) return `The transaction of caller ${caller} stayed open after its ${took}.`;
  const what =
    record.kind === 'table' ? `a row of the table ${record.name}` : `the ${record.kind} "${record.name}"`;
  const renewed =
    last === first ? '' : `, and its ${commandWords(last, run)} renewed that until ${seconds(last.atUs)}`;
  if (first.phase === 'releasing') {
    const ended = hasSettled ? 'had returned' : 'had ended its work';
    const kept = last !== first && last.step === first.step ? ', and kept renewing it' : renewed;
    return `Caller ${caller} ${ended}, but its ${took} took ${what} again at ${seconds(first.atUs)}${kept}.`;
  }
  const state = hasDied ? 'had died' : hasSettled ? 'had returned' : 'did not work';
  return `Caller ${caller} ${state}, but still had ${what}. Its ${took} had taken that at ${seconds(first.atUs)}${renewed}.`;
}
