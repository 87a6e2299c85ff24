/** Replaces `$`, `$[]` and `$[name]` in the paths of an update by the indexes that they mean. */
import { show } from '../../values/text.ts';
import type { Doc, Value } from '../../values/value.ts';
import { isArray, isDoc } from '../../values/value.ts';
import type { Maybe } from '../fields.ts';
import { fail } from '../fields.ts';
import { compileFilter } from '../filter/filter.ts';
import type { Context, Match } from '../types.ts';
import { childOf } from './edit.ts';

/** By their part of a path, such as `$[name]`. */
export type ArrayFilters = ReadonlyMap<string, (element: Value) => boolean>;

const isEach = (part: string): boolean => /^\$\[.*\]$/.test(part);
export const isPositional = (part: string): boolean => part === '$' || isEach(part);

function namesIn(filter: Value): string[] {
  if (isArray(filter)) return filter.flatMap(namesIn);
  if (!isDoc(filter)) return [];
  return [...filter].flatMap(([path, value]) => (path.startsWith('$') ? namesIn(value) : path.split('.', 1)));
}

export function compileArrayFilters(specs: readonly Doc[], context: Context): ArrayFilters {
  const filters = new Map<string, (element: Value) => boolean>();
  for (const spec of specs) {
    const filter = compileFilter(spec, context);
    const [name, another] = new Set(namesIn(spec));
    if (name === undefined)
      fail('FailedToParse', 'Cannot use an expression without a top-level field name in arrayFilters');
    if (another !== undefined)
      fail('FailedToParse', `Expected a single top-level field name, found '${name}' and '${another}'`);
    if (!/^[a-z][a-zA-Z\d]*$/.test(name))
      fail(
        'BadValue',
        `The top-level field name must be an alphanumeric string beginning with a lowercase letter, found '${name}'`,
      );
    if (filters.has(`$[${name}]`))
      fail('FailedToParse', `Found multiple array filters with the same top-level field name ${name}`);
    filters.set(`$[${name}]`, (element) => filter(new Map([[name, element]])) !== null);
  }
  return filters;
}

export function checkPositions(parts: readonly string[], filters: ArrayFilters): void {
  const path = parts.join('.');
  if (isPositional(parts[0]!))
    fail(
      'BadValue',
      `Cannot have positional (i.e. '${parts[0]}') element in the first position in path '${path}'`,
    );
  if (parts.indexOf('$') !== parts.lastIndexOf('$'))
    fail('BadValue', `Too many positional (i.e. '$') elements found in path '${path}'`);
  const unknown = parts.find((part) => isEach(part) && part !== '$[]' && !filters.has(part));
  if (unknown)
    fail('BadValue', `No array filter found for identifier '${unknown.slice(2, -1)}' in path '${path}'`);
}

export function pathsIn(doc: Doc, parts: readonly string[], match: Match, filters: ArrayFilters): string[][] {
  function namesOf(part: string, value: Maybe, done: readonly string[]): string[] {
    if (part === '$') {
      if (match.position === null)
        fail('BadValue', 'The positional operator did not find the match needed from the query.');
      return [String(match.position)];
    }
    if (!isEach(part)) return [part];
    if (value === undefined)
      fail(
        'BadValue',
        `The path '${done.join('.')}' must exist in the document in order to apply array updates.`,
      );
    if (!isArray(value))
      fail('BadValue', `Cannot apply array updates to non-array element ${done.at(-1)}: ${show(value)}`);
    return value.flatMap((element, index) => (filters.get(part)?.(element) === false ? [] : [String(index)]));
  }

  function expand(value: Maybe, done: string[]): string[][] {
    const part = parts[done.length];
    if (part === undefined) return [done];
    return namesOf(part, value, done).flatMap((name) => expand(childOf(value, name), [...done, name]));
  }

  return expand(doc, []);
}
