/** Changes the value at a path. All that stays the same is shared with the old document. */
import { encode } from '../../values/codec.ts';
import { compare } from '../../values/order.ts';
import { indexOf } from '../../values/paths.ts';
import { show } from '../../values/text.ts';
import type { Doc, Value } from '../../values/value.ts';
import { isArray, isDoc } from '../../values/value.ts';
import type { Maybe } from '../fields.ts';
import { fail } from '../fields.ts';

export interface Place {
  /** The document before the update. */
  readonly doc: Doc;
  readonly parts: readonly string[];
  readonly isInsert: boolean;
}

/** @returns the new value, or undefined for none */
export type Change = (old: Maybe, place: Place) => Maybe;

const maxPadding = 1_500_000;

/** Equal also in their types. */
export function isIdentical(a: Maybe, b: Maybe): boolean {
  if (a === b) return true;
  if (a === undefined || b === undefined || compare(a, b) !== 0) return false;
  return Buffer.compare(encode(new Map([['', a]])), encode(new Map([['', b]]))) === 0;
}

export function childOf(value: Maybe, part: string): Maybe {
  if (isDoc(value)) return value.get(part);
  return isArray(value) ? value[indexOf(part) ?? -1] : undefined;
}

export function edited(doc: Doc, place: Place, change: Change): Doc {
  const { parts } = place;

  function edit(value: Maybe, depth: number): Maybe {
    const part = parts[depth];
    if (part === undefined) {
      const changed = change(value, place);
      return isIdentical(changed, value) ? value : changed;
    }
    const old = childOf(value, part);
    const child = edit(old, depth + 1);
    if (Object.is(child, old)) return value;
    if (value === undefined || isDoc(value)) {
      const copy = new Map(value);
      if (child === undefined) copy.delete(part);
      else copy.set(part, child);
      return copy;
    }
    const index = indexOf(part);
    if (!isArray(value) || index === undefined)
      fail('PathNotViable', `Cannot create field '${part}' in element {${parts[depth - 1]}: ${show(value)}}`);
    return withElement(value, index, child ?? null);
  }

  return edit(doc, 0) as Doc;
}

/** There is nothing to take from a missing field, but its path must not lead through another value. */
export function absent(place: Place): undefined {
  edited(place.doc, place, () => null);
}

function withElement(array: readonly Value[], index: number, element: Value): readonly Value[] {
  if (array[index] === element) return array;
  if (index - array.length > maxPadding) fail(34, `can't backfill more than ${maxPadding} elements`);
  const copy = [...array];
  while (copy.length < index) copy.push(null);
  copy[index] = element;
  return copy;
}
