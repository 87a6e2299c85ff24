/** Selects the part of a history that a page shows for a violation. Its size is bounded for any history. */
import { writeHistory } from '../../../properties/history/formats/write-history.ts';
import { faultsAround, type HistoryFault } from '../../../properties/history/history-fault.ts';
import type { Operation } from '../../../properties/history/history.ts';
import { keyOfOperation } from '../../../properties/history/linearizability/bad-model.ts';
import type { NotLinearizable } from '../../../properties/history/linearizability/check.ts';
import { shortSidesOf } from '../../../properties/history/linearizability/explain/compare-response.ts';
import {
  describeInFull,
  faultText,
  interval,
  timeOfFault,
} from '../../../properties/history/linearizability/explain/explain.ts';
import type { AnyModel } from '../../../properties/history/linearizability/model.ts';
import { describeOperation, describeState } from '../../../properties/history/linearizability/model.ts';
import { timesFor, type Times } from '../../../properties/history/linearizability/explain/times.ts';
import { verdictSentence } from '../../../reports/page/data/verdict-sentence.ts';
import type { DrawnFault } from '../../../reports/page/html/fault-lane.ts';
import type {
  HistoryPage,
  HistoryViolation,
  ShownOperation,
} from '../../../reports/page/history/history-page.ts';

/** Most operations shown: the last ones invoked before the wrong answer, and the first ones after it. */
const beforeMax = 36;
const afterMax = 4;
const smallestMax = 40;
const textMax = 20_000;
const faultsMax = 40;
const faultTextMax = 240;

/** @param operations the history, or the part that was kept */
export function historyViolation(
  model: AnyModel,
  operations: readonly Operation[],
  result: NotLinearizable,
  faults: readonly HistoryFault[] = [],
): HistoryViolation {
  const { operation: odd, key, history, prefix, possible, comparison } = result;
  const around = aroundOf(model, operations, result);
  const smallest = inOrder(result.wrongElement?.operations ?? history).filter(
    (one, i, all) => i >= all.length - smallestMax || one.id === odd.id,
  );
  const shown = [...around.shown, ...smallest, odd];
  const order = placesOf(model, prefix?.operations ?? [], new Set(shown.map((one) => one.id)));
  const times = timesOf(shown);
  const report = (one: Operation): ShownOperation => ({
    ...shownOperation(model, one, times),
    ...(one.id === odd.id ? { text: describeInFull(model, one, comparison) } : order.get(one.id)),
  });
  return {
    key: key === null ? null : String(key),
    odd: report(odd),
    possible,
    ...(comparison && { response: { ...shortSidesOf(comparison), fields: comparison.fields } }),
    ...(result.wrongElement !== undefined && { namesElement: true }),
    smallest: smallest.map(report),
    smallestSize: Math.max(history.length, smallest.length),
    smallestText: textOf(model, history),
    around: around.shown.map(report),
    leftOut: around.leftOut,
    ...(faults.length > 0 && {
      faults: {
        smallest: drawnFaults(faults, smallest, times),
        around: drawnFaults(faults, around.shown, times),
      },
    }),
  };
}

/** The headline of a violation, and the rest of its message, for the top of a page. */
export function headingOf(result: NotLinearizable): Pick<HistoryPage, 'sentence' | 'message'> {
  const { sentence, rest } = verdictSentence(result);
  return { sentence, message: rest.join(' ') };
}

export function timesOf(shown: readonly Operation[]): Times {
  return timesFor(shown.flatMap((one) => [one.invokedUs, one.completedUs].filter((us) => us !== undefined)));
}

/** The operation without a place in an order. */
export function shownOperation(model: AnyModel, one: Operation, times: Times): ShownOperation {
  const isOk = one.outcome === 'ok';
  const text = describeOperation(model, one.op, isOk ? one.value : undefined);
  return shownAs(isOk ? text : `${text} → ${one.outcome === 'fail' ? 'failed' : 'unknown'}`, one, times);
}

export function shownAs(text: string, one: Operation, times: Times): ShownOperation {
  const { id, process, outcome, invokedAt, completedAt } = one;
  return {
    id,
    process,
    host: -1,
    when: interval(one, times),
    place: 0,
    state: '',
    text,
    outcome: outcome === 'ok' ? 'ok' : outcome === 'fail' ? 'failed' : 'unknown',
    fromUs: invokedAt,
    toUs: Number.isFinite(completedAt) && outcome !== 'info' ? completedAt : -1,
  };
}

/** The faults that a drawing of these operations shows. */
export function drawnFaults(
  faults: readonly HistoryFault[],
  shown: readonly Operation[],
  times: Times,
): readonly DrawnFault[] {
  const instants = shown.flatMap((one) => [one.invokedAt, one.completedAt]).filter(Number.isFinite);
  const near = faultsAround(faults, Math.min(...instants), Math.max(...instants), faultsMax);
  // Between two events of clients, and in their own order.
  const placed = near.map((fault, i) => ({ fault, at: fault.after + (i + 1) / (near.length + 1) }));
  return placed.map(({ fault, at }) => ({
    at,
    until: placed[fault.endedBy ?? Infinity]?.at ?? null,
    name: fault.name,
    text: faultText(fault, faultTextMax),
    when: timeOfFault(fault, times),
  }));
}

export function inOrder(operations: readonly Operation[]): readonly Operation[] {
  return operations.toSorted((a, b) => a.invokedAt - b.invokedAt || a.id - b.id);
}

/** The last operations on the same object before the wrong answer, and a few after it. */
function aroundOf(
  model: AnyModel,
  operations: readonly Operation[],
  { operation: odd, key }: NotLinearizable,
): { readonly shown: readonly Operation[]; readonly leftOut: HistoryViolation['leftOut'] } {
  const onKey = inOrder(
    (model.prepare?.(operations) ?? operations).filter(
      ({ op }) => model.handles?.(op) !== false && keyOfOperation(model, op) === key,
    ),
  );
  const before = onKey.filter((one) => one.invokedAt <= odd.completedAt);
  const shown = before.filter((one, i) => i >= before.length - beforeMax || one.id === odd.id);
  const after = onKey.slice(before.length, before.length + afterMax);
  return {
    shown: [...shown, ...after],
    leftOut: { before: before.length - shown.length, after: onKey.length - before.length - after.length },
  };
}

/** Position of the shown operations in the order that explains them, and the state after each. */
function placesOf(
  model: AnyModel,
  order: readonly Operation[],
  shown: ReadonlySet<number>,
): ReadonlyMap<number, { readonly place: number; readonly state: string }> {
  const places = new Map<number, { readonly place: number; readonly state: string }>();
  let state: unknown = model.init();
  for (const [i, { id, op, value }] of order.entries()) {
    if (state !== null) state = model.step(state, op, value);
    if (!shown.has(id)) continue;
    places.set(id, { place: i + 1, state: state === null ? '' : describeState(model, state, op) });
  }
  return places;
}

/**
 * The smallest history as text; null if it is too long, or if no format can express an operation of a user's
 * model.
 */
function textOf(model: AnyModel, history: readonly Operation[]): string | null {
  if (history.length > smallestMax) return null;
  try {
    const text = writeHistory(history, 'json-lines', { model: model.name });
    return text.length > textMax ? null : text;
  } catch {
    return null;
  }
}
