/** Names the cause of a mistake: the step at which a script's fault began, and the command that did harm. */
import type { CardCause, Witness } from '../data/card.ts';
import type { Violation } from '../finding.ts';
import { reworded } from '../former-messages.ts';
import type { Hold } from './calls.ts';
import type { Harm } from './harms.ts';
import type { AimedStep, CardRun } from './run-facts.ts';
import type { Terms } from './terms.ts';

export interface Circumstances {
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

/** @param holds those that overlap. The last one is entering */
export function isLate(holds: readonly Hold[], { unitUs }: Terms): boolean {
  const [entering, before] = holds.toReversed();
  return (
    entering !== undefined && before !== undefined && entering.enteredUs - before.enteredUs >= unitUs / 2
  );
}

export function withCause(violation: Violation, circumstances: Circumstances): Violation {
  const { run, isCalm, adapter } = circumstances;
  const harm = circumstances.harm?.isSure === true ? circumstances.harm : undefined;
  const suspect = harm === undefined ? circumstances.harm : undefined;
  const line = harm && run.lines?.[harm.step];
  const needsNoFault = circumstances.step?.calmMistakes.includes(signatureOf(violation.rule, harm?.step));
  const step = needsNoFault === true ? undefined : circumstances.step;
  const witness = witnessOf(step, run.aim !== undefined, isCalm);
  const card: CardCause = {
    row: run.row.id,
    witness,
    ...(harm && { harm: harm.step }),
    ...(suspect && { suspect: suspect.step }),
    ...(step && { steps: step.ends }),
    isLate: circumstances.isLate,
    isScripted: run.aim !== undefined,
    adapter,
  };
  const opening = [
    ...(step === undefined ? [] : [`${step.sentence}.`]),
    ...(harm === undefined ? [] : [harmSentence(harm, line, step !== undefined)]),
  ];
  return {
    ...violation,
    ...reworded([...opening, violation.message].join(' '), violation.message),
    place: violation.place ?? line ?? (step?.line || adapter),
    topic: harm?.step ?? step?.ends.join(', ') ?? '',
    variant: witness,
    card,
  };
}

function witnessOf(step: AimedStep | undefined, isScripted: boolean, isCalm: boolean): Witness {
  if (step !== undefined) return step.isPause ? 'pause' : 'other-fault';
  if (!isCalm) return 'sample';
  return isScripted ? 'calm-scene' : 'calm-sample';
}

function harmSentence({ how, by, of, command }: Harm, line: string | undefined, isSecond: boolean): string {
  const where = line === undefined ? '' : ` (${line})`;
  const whose = of.firstAskedUs > by.firstAskedUs ? 'the next holder' : 'another holder';
  return `${isSecond ? 'Then the' : 'The'} ${command}${where} of caller ${by.caller} ${how} the lock of ${whose}, caller ${of.caller}.`;
}
