/** Arrays as sets. The real server promises no order of their elements. */
import { compare, keyOf } from '../../values/order.ts';
import type { Value } from '../../values/value.ts';
import type { Maybe } from '../fields.ts';
import { isTrue } from '../fields.ts';
import type { Context } from '../types.ts';
import type { Operators, Site } from './operator.ts';
import { anyNumber, asArray, listed, strict } from './operator.ts';

export function distinct(values: readonly Value[], { collator }: Context): Value[] {
  const keys = new Set<string>();
  return values.filter((value) => keys.size < keys.add(keyOf(value, collator)).size);
}

function sortedSet(values: readonly Value[], context: Context): Value[] {
  return distinct(values, context).sort((a, b) => compare(a, b, context.collator));
}

function memberOf(array: Maybe, site: Site, code: number): (value: Value) => boolean {
  const { collator } = site.context;
  const keys = new Set(asArray(array, site, code).map((value) => keyOf(value, collator)));
  return (value) => keys.has(keyOf(value, collator));
}

export const sets: Operators = {
  $setUnion: strict(anyNumber, (arrays, site) =>
    sortedSet(
      arrays.flatMap((array) => asArray(array, site, 17_043)),
      site.context,
    ),
  ),
  $setIntersection: strict(anyNumber, ([first = [], ...others], site) =>
    others.reduce<Value[]>(
      (common, other) => common.filter(memberOf(other, site, 17_047)),
      sortedSet(asArray(first, site, 17_047), site.context),
    ),
  ),
  $setDifference: strict(2, ([a, b], site) => {
    const isInB = memberOf(b, site, 17_049);
    return distinct(asArray(a, site, 17_048), site.context).filter((value) => !isInB(value));
  }),
  $setIsSubset: listed(2, ([a, b], site) => asArray(a, site, 17_046).every(memberOf(b, site, 17_042))),
  $setEquals: listed([2, Infinity], (arrays, site) => {
    const all = arrays.map((array) => sortedSet(asArray(array, site, 17_044), site.context));
    return distinct(all, site.context).length === 1;
  }),
  $allElementsTrue: listed(1, ([array], site) => asArray(array, site, 17_040).every(isTrue)),
  $anyElementTrue: listed(1, ([array], site) => asArray(array, site, 17_041).some(isTrue)),
};
