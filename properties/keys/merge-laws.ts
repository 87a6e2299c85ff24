/**
 * Replicas may merge the same values in different orders and groupings, and some of them twice. So this
 * property repeats each observed merge in those ways: a merge function that gives another result is not fit
 * for replicas.
 */
import { evidence, side } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import type { Property } from '../property.ts';
import { LogOrder } from '../log-order.ts';

/** A value that is merged. */
export type MergeValue = number | string;
/** Merge functions by their name in the configuration of the system. */
export type Merges = { readonly [name: string]: (a: MergeValue, b: MergeValue) => MergeValue };

/**
 * All orders of up to four values; of more values only the rotations and the reverse, because all orders
 * would take too long.
 */
function ordersOf(values: readonly MergeValue[]): readonly (readonly MergeValue[])[] {
  if (values.length <= 4) return permutations(values);
  const rotations = values.map((_, i) => [...values.slice(i), ...values.slice(0, i)]);
  return [...rotations, [...values].reverse()];
}

function permutations(values: readonly MergeValue[]): readonly (readonly MergeValue[])[] {
  if (values.length <= 1) return [values];
  return values.flatMap((value, i) =>
    permutations([...values.slice(0, i), ...values.slice(i + 1)]).map((rest) => [value, ...rest]),
  );
}

/** Groups the values in another way than `reduce`. */
function fromTheRight(
  values: readonly MergeValue[],
  merge: (a: MergeValue, b: MergeValue) => MergeValue,
): MergeValue {
  return values.slice(0, -1).reduceRight<MergeValue>((merged, value) => merge(value, merged), values.at(-1)!);
}

/** @param merges the functions by which the system merges the values of its keys */
export function mergeLaws(merges: Merges): Property {
  return {
    id: 'merge-laws',
    sentence: 'A function that merges concurrent values is commutative, associative and idempotent.',
    family: 'values',
    assumes: [],
    needs: 'nothing',
    watch(context) {
      const checked = checkedCount(context, 'merges');
      const order = new LogOrder();
      return {
        on: {
          siblingsWritten(o, e) {
            const merge = merges[o.merge];
            if (o.merged.length === 0 || merge === undefined || !order.isFirst(o.index, e)) return;
            checked.count += 1;
            for (const values of ordersOf(o.merged)) {
              const ways: [rule: string, way: string, MergeValue][] = [
                ['depends-on-order', 'in another order', values.reduce((a, b) => merge(a, b))],
                ['depends-on-grouping', 'in another grouping', fromTheRight(values, merge)],
                [
                  'depends-on-repetition',
                  'with a value twice',
                  [...values, values[0]!].reduce((a, b) => merge(a, b)),
                ],
              ];
              const other = ways.find(([, , value]) => value !== o.value);
              if (other === undefined) continue;
              const [rule, way, result] = other;
              const [gave, gives] = [JSON.stringify(o.value), JSON.stringify(result)];
              context.fail({
                rule,
                message: `Merging ${JSON.stringify(o.merged)} of key ${o.key} by "${o.merge}" gave ${gave}; ${way}, ${JSON.stringify(values)}, it gives ${gives}.`,
                about: { key: o.key, merge: o.merge, entry: o.index },
                expected: side(
                  'one result',
                  `Values of ${o.key} merge to the same result in every order and grouping, and with values repeated.`,
                ),
                observed: side(
                  `${gave} or ${gives}`,
                  `"${o.merge}" gave the first in this run, and gives the second ${way}.`,
                  o.index,
                ),
                evidence: [
                  evidence(o, e, `merged ${o.merged.length} values of key ${o.key} at index ${o.index}`),
                ],
              });
              return;
            }
          },
        },
      };
    },
  };
}
