/** Adds up how much each property has checked. The matrix has no room for the units and the reasons. */
import { groups, sum } from 'd3-array';
import type { ScenarioTally } from '../../result/tally.ts';
import { checkedIn, uncheckedIn } from '../../result/unchecked.ts';
import { counted, exact } from '../../words/figures.ts';
import type { CheckedTotal } from './campaign-page.ts';

/** @param order the properties, as the matrix has them */
export function checkedTotals(
  scenarios: readonly ScenarioTally[],
  order: readonly string[],
): readonly CheckedTotal[] {
  const unchecked = scenarios.flatMap(uncheckedIn);
  return groups(scenarios.flatMap(checkedIn), ({ property }) => property)
    .sort(([a], [b]) => order.indexOf(a) - order.indexOf(b))
    .flatMap(([property, all]): CheckedTotal[] => {
      const count = sum(all, (one) => one.count);
      const without = unchecked.filter((one) => one.property === property);
      const rest = without.length === 0 ? '' : `; not checked in ${counted(without.length, 'scenario')}`;
      if (count > 0)
        return [{ property, isChecked: true, text: `${all[0]!.things}: ${exact(count)}${rest}` }];
      const why = without[0]?.why;
      return why === undefined ? [] : [{ property, isChecked: false, text: `not checked. ${why}` }];
    });
}
