/** Dotted paths, such as `items.0.name`. */
import type { Doc, Value } from './value.ts';
import { isArray, isDoc } from './value.ts';

export interface Keys {
  readonly values: readonly Value[];
  readonly hasArray: boolean;
  /** The document, or an element of an array on the way, has nothing at the path. */
  readonly isMissing: boolean;
}

/** The key of an empty array. An element that is an empty array is another object. */
export const noElements: readonly Value[] = [];

/** @returns undefined unless this part of a path can name an element of an array */
export function indexOf(part: string): number | undefined {
  return /^(0|[1-9]\d*)$/.test(part) ? Number(part) : undefined;
}

/** The keys that an index has for a path: the elements of an array, or the array itself if it is empty. */
export function valuesAt(doc: Doc, path: string): Keys {
  const parts = path.split('.');
  const keys = { values: [] as Value[], hasArray: false, isMissing: false };

  function visit(value: Value | undefined, depth: number): void {
    const part = parts[depth];
    if (isArray(value)) visitArray(value, depth);
    else if (part === undefined && value !== undefined) keys.values.push(value);
    else if (part !== undefined && isDoc(value)) visit(value.get(part), depth + 1);
    else keys.isMissing = true;
  }

  function visitArray(array: readonly Value[], depth: number): void {
    keys.hasArray = true;
    const part = parts[depth];
    if (part === undefined) {
      for (const element of array.length > 0 ? array : [noElements]) keys.values.push(element);
      return;
    }
    const index = indexOf(part);
    if (index !== undefined) visit(array[index], depth + 1);
    else if (array.length === 0) keys.isMissing = true;
    for (const element of array)
      if (isDoc(element) && element.has(part)) visit(element, depth);
      else if (index === undefined) keys.isMissing = true;
  }

  visit(doc, 0);
  return keys;
}
