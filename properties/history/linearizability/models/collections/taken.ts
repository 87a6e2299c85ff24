/**
 * When each value was taken out of a queue or a stack. If a value was put in once, the answer that shows it
 * tells when. This excludes orders of puts that contradict later answers, so the search need not try them.
 */
import { countAt } from '../../../../map-entries.ts';
import type { Operation } from '../../../history.ts';
import { isSameValue, nameOfValue, shownValue, comparableJson } from '../json-value.ts';
import type { Keyed } from '../keyed.ts';

/** A put, with the time at which its value was taken, as far as responses show it. Written by `foresee`. */
export interface Put extends Keyed {
  readonly value: unknown;
  /** The value was not taken before this; Infinity: never taken. Absent: at any time. */
  readonly takenFrom?: number;
  /** The value was taken by this time. Absent: it may never have been taken. */
  readonly takenBy?: number;
}

/** A value in a queue or a stack. Values that are never taken are interchangeable. */
export interface Item {
  readonly value: unknown;
  readonly takenFrom: number;
  readonly takenBy: number;
}

export function itemOf({ value, takenFrom = -Infinity, takenBy = Infinity }: Put): Item {
  return { value: value ?? null, takenFrom, takenBy };
}

export function isNeverTaken({ takenFrom }: { readonly takenFrom?: number }): boolean {
  return takenFrom === Infinity;
}

/**
 * Equal for two lists of items if and only if they allow the same answers. Joined JSON texts are unambiguous.
 */
export function identityOfItems(items: readonly Item[]): string {
  return items.map((item) => (isNeverTaken(item) ? '-' : comparableJson(item.value))).join(' ');
}

export function shownItems(items: readonly Item[]): string {
  return items.map(({ value }) => shownValue(value)).join(', ');
}

/** Whether a take that found `item` (`undefined`: nothing) may have been answered `value`. */
export function mayTake(item: Item | undefined, value: unknown): boolean {
  return item === undefined ? value === null : value === undefined || isSameValue(item.value, value);
}

/**
 * Adds to each put when its value was taken. Skips values that were put in or shown more than once.
 *
 * @param putName the name of the operation that puts in; every other one takes
 * @param doubted position of an operation whose answer must not be used; −1: none
 */
export function foreseeTakes(
  operations: readonly Operation[],
  putName: string,
  doubted: number,
): readonly Operation[] {
  const puts = new Map<string | number, number>();
  const takes = new Map<string | number, { count: number; from: number; by: number }>();
  /** The earliest take of unknown result, and the takes of each value. */
  let anythingFrom = Infinity;
  const maybeFrom = new Map<string | number, number>();
  operations.forEach((o, position) => {
    const op = o.op as { readonly f: string; readonly value?: unknown };
    if (op.f === putName) countAt(puts, nameOfValue(op.value ?? null));
    else if (o.value === undefined || position === doubted) {
      anythingFrom = Math.min(anythingFrom, o.invokedAt);
    } else if (o.outcome !== 'ok') {
      const name = nameOfValue(o.value);
      maybeFrom.set(name, Math.min(maybeFrom.get(name) ?? Infinity, o.invokedAt));
    } else {
      const name = nameOfValue(o.value);
      takes.set(name, { count: (takes.get(name)?.count ?? 0) + 1, from: o.invokedAt, by: o.completedAt });
    }
  });
  return operations.map((o) => {
    const op = o.op as Put & { readonly f: string };
    if (op.f !== putName || op.value === null || op.value === undefined) return o;
    const name = nameOfValue(op.value);
    const take = takes.get(name);
    if (puts.get(name) !== 1 || (take !== undefined && take.count > 1)) return o;
    const takenFrom = take?.from ?? Math.min(anythingFrom, maybeFrom.get(name) ?? Infinity);
    return { ...o, op: { ...op, takenFrom, takenBy: take?.by ?? Infinity } };
  });
}
