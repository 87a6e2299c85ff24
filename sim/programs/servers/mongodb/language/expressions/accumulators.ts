/** `$group` reduces the values of a group with these. Some of them are also operators on arrays. */
import { divide, sum } from '../../values/arithmetic.ts';
import { doubleOf, integerOf, isNumeric } from '../../values/numbers.ts';
import { compare } from '../../values/order.ts';
import type { Value } from '../../values/value.ts';
import { int, isArray, isDoc } from '../../values/value.ts';
import type { Maybe } from '../fields.ts';
import { fail } from '../fields.ts';
import type { Context } from '../types.ts';
import type { Operators } from './operator.ts';
import { anyNumber, asArray, listed, mistyped, named } from './operator.ts';
import { distinct } from './sets.ts';

type Reducer = (values: readonly Maybe[], context: Context) => Value;
type Picker = (values: readonly Maybe[], count: number, context: Context) => Value[];

const present = (values: readonly Maybe[]): Value[] => values.filter((value) => value !== undefined);

function ordered(values: readonly Maybe[], direction: number, { collator }: Context): Value[] {
  return values.filter((value) => value != null).sort((a, b) => direction * compare(a, b, collator));
}

/** Welford's method, as the real server has it. @param less how many values it leaves out of the divisor */
function deviation(less: number): Reducer {
  return (values) => {
    const numbers = values.filter(isNumeric).map(doubleOf);
    let [mean, squares] = [0, 0];
    for (const [at, number] of numbers.entries()) {
      const delta = number - mean;
      mean += delta / (at + 1);
      squares += delta * (number - mean);
    }
    return numbers.length > less ? Math.sqrt(squares / (numbers.length - less)) : null;
  };
}

function joined(values: readonly Maybe[], name: string): Value[] {
  return present(values).flatMap((value) =>
    isArray(value) ? value : mistyped(value, 'an array', { name }, 14),
  );
}

const shared: Readonly<Record<string, Reducer>> = {
  $sum: (values) => sum(values.filter(isNumeric)),
  $avg(values) {
    const numbers = values.filter(isNumeric);
    return numbers.length > 0 ? divide(sum(numbers), int(numbers.length)) : null;
  },
  $min: (values, context) => ordered(values, 1, context)[0] ?? null,
  $max: (values, context) => ordered(values, -1, context)[0] ?? null,
  $stdDevPop: deviation(0),
  $stdDevSamp: deviation(1),
  $mergeObjects: (values) =>
    new Map(
      values.flatMap((value) =>
        value == null
          ? []
          : isDoc(value)
            ? [...value]
            : mistyped(value, 'object inputs', { name: '$mergeObjects' }, 40_400),
      ),
    ),
};

export const reducers: Readonly<Record<string, Reducer>> = {
  ...shared,
  $count: (values) => int(values.length),
  $first: (values) => values[0] ?? null,
  $last: (values) => values.at(-1) ?? null,
  $push: present,
  $addToSet: (values, context) => context.inAnyOrder(distinct(present(values), context)),
  $concatArrays: (values) => joined(values, '$concatArrays'),
  $setUnion: (values, context) => distinct(joined(values, '$setUnion'), context),
};

export const pickers: Readonly<Record<string, Picker>> = {
  $firstN: (values, count) => values.slice(0, count).map((value) => value ?? null),
  $lastN: (values, count) => values.slice(-count).map((value) => value ?? null),
  $minN: (values, count, context) => ordered(values, 1, context).slice(0, count),
  $maxN: (values, count, context) => ordered(values, -1, context).slice(0, count),
};

export function countOf(value: Maybe): number {
  const count = integerOf(value) ?? fail(5_787_902, "Value for 'n' must be of integral type");
  return count > 0 ? count : fail(5_787_908, `'n' must be greater than 0, found ${count}`);
}

export const accumulating: Operators = Object.fromEntries([
  ...Object.entries(shared).map(([name, reduce]) => [
    name,
    listed(anyNumber, (values, { context }) =>
      reduce(values.length === 1 && isArray(values[0]) ? values[0] : values, context),
    ),
  ]),
  ...Object.entries(pickers).map(([name, pick]) => [
    name,
    named('input n', ({ input, n }, site) => pick(asArray(input, site, 5_788_200), countOf(n), site.context)),
  ]),
]);
