/** The operators on arrays. */
import { compare } from '../../values/order.ts';
import { int, isArray } from '../../values/value.ts';
import { fail, isTrue } from '../fields.ts';
import { compileArraySort } from '../sort.ts';
import type { Operators } from './operator.ts';
import { anyNumber, argumentsOf, asArray, asInteger, listed, named, strict } from './operator.ts';

/** The real server stops at 100 MB. */
const maxRange = 6_500_000;

export const arrays: Operators = {
  $isArray: listed(1, ([value]) => isArray(value)),
  $size: listed(1, ([array], site) => int(asArray(array, site, 17_124).length)),
  $first: strict(1, ([array], site) => asArray(array, site, 28_689)[0]),
  $last: strict(1, ([array], site) => asArray(array, site, 28_689).at(-1)),
  $arrayElemAt: strict(2, ([array, index], site) =>
    asArray(array, site, 28_689).at(asInteger(index, site, 28_690)),
  ),
  $concatArrays: strict(anyNumber, (values, site) => values.flatMap((array) => asArray(array, site, 28_664))),
  $reverseArray: strict(1, ([array], site) => [...asArray(array, site, 34_435)].reverse()),
  $in: listed(2, ([value, array], site) =>
    asArray(array, site, 40_081).some((element) => compare(element, value, site.context.collator) === 0),
  ),
  $indexOfArray: listed([2, 4], ([array, value, ...range], site) => {
    if (array == null) return null;
    const [start = 0, end = Infinity] = range.map((index) => asInteger(index, site, 40_096));
    return int(
      asArray(array, site, 40_090).findIndex(
        (element, at) => at >= start && at < end && compare(element, value, site.context.collator) === 0,
      ),
    );
  }),
  $slice: strict([2, 3], ([given, ...numbers], site) => {
    const array = asArray(given, site, 28_724);
    const [first, count] = numbers.map((number) => asInteger(number, site, 28_725));
    if (count === undefined) return first! < 0 ? array.slice(first) : array.slice(0, first);
    if (count <= 0) fail(28_729, `Third argument to $slice must be positive: ${count}`);
    return array.slice(first).slice(0, count);
  }),
  $range: listed([2, 3], (values, site) => {
    const [start, end, step = 1] = values.map((value) => asInteger(value, site, 34_443));
    if (step === 0) fail(34_449, '$range requires a non-zero step value');
    const length = Math.ceil((end! - start!) / step);
    if (length > maxRange) fail(146, '$range would use too much memory');
    return Array.from({ length }, (_, at) => int(start! + at * step));
  }),
  $sortArray(operand, site) {
    const spec = argumentsOf(operand, site.name, 'input sortBy');
    const sort = compileArraySort(spec.get('sortBy')!, site.context);
    return strict(1, ([array]) => sort(asArray(array, site, 2_942_504)))([spec.get('input')!], site);
  },
  $zip: named('inputs useLongestLength? defaults?', ({ inputs, useLongestLength, defaults = [] }, site) => {
    const given = asArray(inputs, site, 34_461);
    if (given.length === 0) fail(34_465, '$zip requires at least one input array');
    if (given.includes(null)) return null;
    const columns = given.map((column) => asArray(column, site, 34_468));
    const fillers = asArray(defaults, site, 34_462);
    const length = (isTrue(useLongestLength) ? Math.max : Math.min)(
      ...columns.map((column) => column.length),
    );
    return Array.from({ length }, (_, row) =>
      columns.map((column, at) => (row < column.length ? column[row]! : (fillers[at] ?? null))),
    );
  }),
};
