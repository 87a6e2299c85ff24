/** Compares two states of a process, down to the values in them that differ. */
import { leftOut } from '../../../core/text/left-out.ts';
import { isRecord } from '../../../core/text/plain-data.ts';
import {
  changedFields,
  fieldOf,
  type RecordedState,
  type StateFields,
} from '../../../properties/run/states.ts';

/**
 * How a value changed. A list `grew` if its items kept their places, is `trimmed` if it lost its first
 * ones, as a queue does, `shrank` if it lost others, and is `overwritten` if new items took their place.
 */
export type Movement =
  | 'set'
  | 'rose'
  | 'grew'
  | 'replaced'
  | 'fell'
  | 'removed'
  | 'trimmed'
  | 'shrank'
  | 'overwritten';

export interface Difference {
  /** The field, and the keys and indexes within it. */
  readonly path: readonly (string | number)[];
  /** Undefined: there was no such key, or there is none now. */
  readonly before: unknown;
  readonly after: unknown;
  readonly movement: Movement;
}

export interface StateChange extends RecordedState {
  /** It is the first state after a restart. It is compared with the last one before, and may equal that. */
  readonly isRestart: boolean;
  readonly differences: readonly Difference[];
}

const losses: ReadonlySet<Movement> = new Set(['fell', 'removed', 'trimmed', 'shrank', 'overwritten']);

/** Whether it takes something away, or moves it backwards. */
export function isLoss({ movement }: Difference): boolean {
  return losses.has(movement);
}

export function differencesOf(before: StateFields, after: StateFields): Difference[] {
  return changedFields(before, after).flatMap((name) =>
    between(fieldOf(before, name), fieldOf(after, name), [name]),
  );
}

function between(before: unknown, after: unknown, path: Difference['path']): Difference[] {
  if (isSame(before, after)) return [];
  if (isRecord(before) && isRecord(after)) {
    const keys = [...Object.keys(after), ...Object.keys(before).filter((key) => !Object.hasOwn(after, key))];
    return keys
      .filter((key) => before[key] !== after[key])
      .flatMap((key) => between(fieldOf(before, key), fieldOf(after, key), [...path, key]));
  }
  if (Array.isArray(before) && Array.isArray(after) && isUpdatedInPlace(before, after))
    return after.flatMap((item, i) => (item === before[i] ? [] : between(before[i], item, [...path, i])));
  const movement = movementOf(before, after);
  // A field of its own is a status or a role. Within a table, a text is data.
  const isOverwrite = movement === 'replaced' && path.length > 1 && typeof before === 'string';
  return [{ path, before, after, movement: isOverwrite ? 'overwritten' : movement }];
}

/** True of a table, such as a number for each server, and of a log in which entries change their status. */
function isUpdatedInPlace(before: readonly unknown[], after: readonly unknown[]): boolean {
  const isUpdate = (old: unknown, now: unknown): boolean => {
    if (old === now) return true;
    if (isRecord(old) && isRecord(now))
      return (
        2 * Object.keys(old).filter((key) => !isSame(old[key], now[key])).length <= Object.keys(old).length
      );
    return old === null || typeof old === 'number' || typeof old === 'boolean' || isSame(old, now);
  };
  return before.length === after.length && before.every((item, i) => isUpdate(item, after[i]));
}

function movementOf(before: unknown, after: unknown): Movement {
  if (before === undefined || before === null) return 'set';
  if (after === undefined || after === null) return 'removed';
  if (typeof before === 'number' && typeof after === 'number') return after > before ? 'rose' : 'fell';
  if (Array.isArray(before) && Array.isArray(after)) return movementOfList(before, after);
  if (typeof before !== 'string' || typeof after !== 'string') return 'replaced';
  return after.startsWith(before) ? 'grew' : before.startsWith(after) ? 'shrank' : 'replaced';
}

function movementOfList(before: readonly unknown[], after: readonly unknown[]): Movement {
  const { head, tail } = sharedEnds(before, after);
  if (head === before.length) return 'grew';
  const first = before.findIndex((item) => isSame(item, after[0]));
  if (first > 0 && sharedEnds(before.slice(first), after).head === before.length - first) return 'trimmed';
  return head + tail < after.length ? 'overwritten' : 'shrank';
}

/** How many items two lists have in common at their start, and how many more at their end. */
export function sharedEnds(a: readonly unknown[], b: readonly unknown[]): { head: number; tail: number } {
  const shorter = Math.min(a.length, b.length);
  let [head, tail] = [0, 0];
  while (head < shorter && isSame(a[head], b[head])) head += 1;
  while (head + tail < shorter && isSame(a.at(-1 - tail), b.at(-1 - tail))) tail += 1;
  return { head, tail };
}

/** Nothing is known of a value that the copy of a large state has left out, so it shows no change. */
function isSame(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (a === leftOut || b === leftOut) return a !== undefined && b !== undefined;
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((item, i) => isSame(item, b[i]));
  if (!isRecord(a) || !isRecord(b)) return false;
  const keys = Object.keys(a);
  return keys.length === Object.keys(b).length && keys.every((key) => isSame(a[key], b[key]));
}

/** The numbers, strings and booleans in a value, at any depth. */
export function scalarsIn(value: unknown): unknown[] {
  if (value === null || value === undefined) return [];
  return typeof value === 'object' ? Object.values(value).flatMap(scalarsIn) : [value];
}
