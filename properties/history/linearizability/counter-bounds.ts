/**
 * Refutes a counter without a search. A read sees each add that had returned before it began, and none that
 * began after it had returned. Each other add may count or not, which gives the least and the greatest count.
 */
import { countWhile } from '../../../core/text/count-while.ts';
import type { Operation } from '../history.ts';
import type { NotLinearizable } from './check.ts';
import { interval } from './explain/explain.ts';
import { counted } from './explain/for-people.ts';
import { timesFor } from './explain/times.ts';
import { describeOperation, type AnyModel } from './model.ts';
import { counter, type CounterOp } from './models/counter.ts';
import type { Component } from './search/components.ts';
import { table } from '../../../core/text/table.ts';

/** More adds are only summed up. */
const ADDS_SHOWN_MAX = 10;

export interface OutOfBounds {
  readonly component: Component;
  /** The first response that is outside its bounds. */
  readonly failed: Operation;
  readonly least: number;
  readonly most: number;
  /** Whether all responses would be within their bounds if the counter had started with another value. */
  readonly mayHaveBegunOtherwise: boolean;
}

export const isCounter = (model: AnyModel): boolean => model.step === counter.step;

const amountOf = ({ op }: Operation): number =>
  (op as CounterOp).f === 'read' ? 0 : (op as { value: number }).value;

/** The sums of the positive and of the negative amounts of the first so many of these. */
function sumsOf(adds: readonly Operation[]): readonly (readonly number[])[] {
  return [Math.max, Math.min].map((pick) => {
    const sums = [0];
    for (const add of adds) sums.push(sums.at(-1)! + pick(0, amountOf(add)));
    return sums;
  });
}

/** Null if each response of a counter is within its bounds. */
export function outOfBounds(model: AnyModel, component: Component): OutOfBounds | null {
  const { operations } = component;
  const byEnd = operations
    .filter(({ outcome }) => outcome === 'ok')
    .sort((a, b) => a.completedAt - b.completedAt);
  const byStart = operations.toSorted((a, b) => a.invokedAt - b.invokedAt);
  const [[endedUp = [], endedDown = []], [begunUp = [], begunDown = []]] = [sumsOf(byEnd), sumsOf(byStart)];
  // Beyond this, sums are rounded. The search refuses such a history.
  const first = model.init() as number;
  if (!Number.isSafeInteger(Math.abs(first) + begunUp.at(-1)! - begunDown.at(-1)!)) return null;
  let found: Pick<OutOfBounds, 'failed' | 'least' | 'most'> | null = null;
  let [shiftMin, shiftMax] = [-Infinity, Infinity];
  for (const one of byEnd) {
    if ((one.op as CounterOp).f === 'add' || typeof one.value !== 'number') continue;
    const ended = countWhile(byEnd.length, (i) => byEnd[i]!.completedAt < one.invokedAt);
    const begun = countWhile(byStart.length, (i) => byStart[i]!.invokedAt <= one.completedAt);
    // The amount of an `addAndGet` itself certainly counts.
    const least = first + endedUp[ended]! + begunDown[begun]! + Math.max(0, amountOf(one));
    const most = first + endedDown[ended]! + begunUp[begun]! + Math.min(0, amountOf(one));
    if (one.value < least || one.value > most) found ??= { failed: one, least, most };
    shiftMin = Math.max(shiftMin, one.value - most);
    shiftMax = Math.min(shiftMax, one.value - least);
  }
  return found && { ...found, component, mayHaveBegunOtherwise: shiftMin <= shiftMax };
}

export function boundsViolation(
  model: AnyModel,
  { component, failed, least, most }: OutOfBounds,
  states: number,
): NotLinearizable {
  const adds = component.operations.filter(
    (one) => one !== failed && amountOf(one) !== 0 && one.invokedAt <= failed.completedAt,
  );
  const certain = adds.filter(
    ({ outcome, completedAt }) => outcome === 'ok' && completedAt < failed.invokedAt,
  );
  const sum = certain.reduce((before, one) => before + amountOf(one), 0);
  const range = least === most ? String(least) : `${least} to ${most}`;
  const bound = (failed.value as number) < least ? `at least ${least}` : `at most ${most}`;
  const asked = describeOperation(model, failed.op, undefined);
  const headline = `Process ${failed.process}’s “${asked}” returned ${String(failed.value)}, though the count was ${bound}`;
  const open = adds.length - certain.length;
  const others =
    open === 0
      ? ''
      : ` With or without the ${counted(open, 'add')} whose effect was still open, the count was ${range}.`;
  const shown = [...(adds.length <= ADDS_SHOWN_MAX ? adds : []), failed];
  const times = timesFor(shown.flatMap((one) => [one.invokedUs ?? NaN, one.completedUs ?? NaN]));
  const rowOf = (one: Operation): string[] => [
    `${one === failed ? '✗' : '•'} ${interval(one, times)}`,
    `process ${one.process}  ${describeOperation(model, one.op, one.value)}`,
  ];
  return {
    verdict: 'violation',
    states,
    key: component.key,
    operation: failed,
    possible: [range],
    prefix: null,
    history: [...adds, failed],
    reason: headline,
    headline,
    message: `${headline}. Before it began, ${counted(certain.length, 'add')} with a sum of ${sum} had returned.${others}`,
    details: table(shown.map(rowOf)),
  };
}
