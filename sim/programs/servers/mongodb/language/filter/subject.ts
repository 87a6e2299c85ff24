/** Finds the values that a condition of a filter looks at. */
import { indexOf } from '../../values/paths.ts';
import type { Value } from '../../values/value.ts';
import { isArray, isDoc } from '../../values/value.ts';
import type { Maybe } from '../fields.ts';

/** A search writes here which element has matched. */
export interface MatchedElement {
  position: number | null;
}

/** A path in a document. With no parts, it is one value, whose elements do not count. */
export interface Subject {
  readonly root: Value;
  readonly parts: readonly string[];
  readonly found: MatchedElement;
}

/** @returns whether it matches, or the index of its element that does */
export type Test = (value: Maybe) => boolean | number;

/** Tests each value at the path, but not the elements of an array at its end. */
export function someWhole({ root, parts, found }: Subject, test: Test, last: Test = test): boolean {
  function search(value: Maybe, depth: number): boolean | number {
    const part = parts[depth];
    if (part === undefined) return (depth === 0 ? test : last)(value);
    if (isDoc(value)) return search(value.get(part), depth + 1);
    if (!isArray(value)) return test(undefined);
    const wanted = indexOf(part);
    const position = value.findIndex(
      (element, index) =>
        (isDoc(element) && search(element, depth) !== false) ||
        (index === wanted && searchElement(element, depth + 1) !== false),
    );
    return position >= 0 && position;
  }

  function searchElement(element: Value, depth: number): boolean | number {
    if (depth === parts.length) return test(element);
    return (isDoc(element) || isArray(element)) && search(element, depth);
  }

  const result = search(root, 0);
  if (typeof result === 'number') found.position = result;
  return result !== false;
}

/** Tests each value at the path, and the elements of an array at its end. */
export function some(subject: Subject, test: (value: Maybe) => boolean): boolean {
  return someWhole(subject, test, (value) => {
    const position = isArray(value) ? value.findIndex(test) : -1;
    return position >= 0 ? position : test(value);
  });
}
