/** Lists the tests of the fault sweep: *pairs* of a step and a fault, such as `COMMIT` and a crash. */
import type { Fault } from '../../../sim/faults/faults.ts';
import {
  callerLeaves,
  lateAnswer,
  lostAnswer,
  overtakenAnswer,
  stuckAnswer,
} from '../../../sim/faults/nemesis/answers.ts';
import { crash } from '../../../sim/faults/nemesis/crashes.ts';
import { overtakenStatement, slowStatement } from '../../../sim/faults/nemesis/statements.ts';
import type { Episode, Pattern } from '../../../sim/plan.ts';
import { MATCHED, REQUEST, SERVER } from '../../../sim/faults/targets.ts';
import type { BaselineStep } from './baseline/baseline-steps.ts';

export type Draft = Omit<Episode, 'id'>;

export interface Pair {
  readonly step: BaselineStep;
  readonly how: 'lose' | 'hold' | 'pause' | 'leave' | 'crash' | 'stop' | 'restart';
  readonly fault: Fault;
  /** The target of the fault: `MATCHED`, `SERVER` or `REQUEST`. */
  readonly select: string;
  /** With `pause`, the statement gives way before this row. */
  readonly row?: number;
}

export interface FaultScope {
  /** The hosts of the user's own programs that faults may hit. */
  readonly programs: readonly number[];
  /** All hosts that faults may hit. */
  readonly hosts: readonly number[];
  /** Whether a client may make two calls at once. */
  readonly mayRepeat: boolean;
}

/** Time for the head of an answer to arrive. */
const HEAD_US = 2_000;
const LASTS_US = {
  lose: 1_000,
  hold: 600_000,
  pause: 600_000,
  leave: 100_000,
  crash: 300_000,
  stop: 1_000,
  restart: 300_000,
};
/** The time from the end of a fault until the system works again. */
const RECOVERS_US = {
  lose: 250_000,
  hold: 200_000,
  pause: 200_000,
  leave: 150_000,
  crash: 1_700_000,
  stop: 2_000_000,
  restart: 2_700_000,
};

/** Pairs with a lower rank find more, and come first. The rank of a pair is the sum of these parts. */
const RANK = {
  routineStep: 100,
  stepOfStart: 50,
  effect: { commits: 0, writes: 1, reads: 10 },
  how: { lose: 0, hold: 2, pause: 2, leave: 2, crash: 2, stop: 4, restart: 4 },
};

/** The steps of the usual work come first, and among them the steps that write. */
export function pairsOf(steps: readonly BaselineStep[], scope: FaultScope): readonly Pair[] {
  return steps.flatMap((step) => pairsWith(step, scope)).sort((a, b) => rankOf(a) - rankOf(b));
}

function rankOf({ step, how }: Pair): number {
  let rank = RANK.effect[step.effect] + RANK.how[how];
  if (step.isRoutine) rank += RANK.routineStep;
  if (step.gapUs === null) rank += RANK.stepOfStart;
  return rank;
}

function pairsWith(step: BaselineStep, { programs, hosts, mayRepeat }: FaultScope): readonly Pair[] {
  const { sender, server } = step;
  if (!hosts.includes(sender) && !hosts.includes(server)) return [];
  const lose: Pair = { step, how: 'lose', fault: lostAnswer, select: REQUEST };
  if (step.isRoutine) return [lose];
  const repeats = mayRepeat && step.calls.length > 0;
  const hold: Pair = { step, how: 'hold', fault: repeats ? overtakenAnswer : lateAnswer, select: REQUEST };
  const slow = repeats ? overtakenStatement : slowStatement;
  // Before its first row, a statement has only read. Before the second, it holds a lock.
  const pauses = [1, 2]
    .slice(0, step.rows)
    .map((row): Pair => ({ step, how: 'pause', fault: slow, select: REQUEST, row }));
  // Clients and balancers do not crash. The program that has just answered them does.
  const select = programs.includes(sender) ? MATCHED : programs.includes(server) ? SERVER : null;
  return [
    lose,
    hold,
    ...pauses,
    // Much clean-up waits for the end of an answer that is then never sent.
    ...(step.isFirstWait && programs.includes(sender)
      ? [{ step, how: 'leave', fault: callerLeaves, select: REQUEST } as const]
      : []),
    ...(select === null ? [] : [{ step, how: 'crash', fault: crash, select } as const]),
    // Many time limits end with the head of an answer.
    ...(step.streamsUs > HEAD_US && !step.waitsForEver
      ? [{ step, how: 'stop', fault: stuckAnswer, select: REQUEST } as const]
      : []),
  ];
}

export function episodeOf({ step, how, fault, select, row }: Pair, afterUs: number, nth = 1): Draft {
  const match: Pattern =
    row === undefined
      ? { on: 'request', step: step.step, ...(step.effect !== 'reads' && { kind: 'writes' }) }
      : { on: 'statement', step: step.step, row };
  return {
    fault: fault.id,
    when: { match, nth, afterUs, delayUs: how === 'stop' ? HEAD_US : 0 },
    durationUs: LASTS_US[how],
    target: { select },
    args: {},
  };
}

export function lastsUs({ how }: Pair): number {
  return LASTS_US[how];
}

export function recoversUs({ how }: Pair): number {
  return RECOVERS_US[how];
}

export function faultTimeOf(pair: Pair): number {
  return lastsUs(pair) + recoversUs(pair);
}

/** The time that a pair needs for itself, with the wait for its step under the usual load. */
export function timeOf(pair: Pair): number {
  return faultTimeOf(pair) + (pair.step.gapUs ?? 0);
}

export function isEpisodeOf({ step, fault, row }: Pair, { fault: id, when }: Draft): boolean {
  return id === fault.id && 'match' in when && when.match.step === step.step && when.match.row === row;
}

/** The key of a pair in `counters`: `lose the answer: shop → db: COMMIT after … (shop.ts:14)`. */
export function nameOfPair({ step: { step, place }, how, fault, row }: Pair): string {
  const what = {
    lose: 'lose the answer',
    hold: fault === overtakenAnswer ? 'hold the answer' : 'delay the answer',
    pause: row === 1 ? 'give way before the write' : 'give way between rows',
    leave: 'the caller hangs up',
    crash: 'crash just after',
    stop: 'stop the body',
    restart: 'restart the server just after',
  }[how];
  return `${what}: ${step}${place === '' ? '' : ` (${place})`}`;
}
