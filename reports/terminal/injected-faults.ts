/** Names the faults that the runs of a campaign have really had. */
import { rollup, sum } from 'd3-array';
import { CHECKED_SECTION } from '../../properties/data/checked.ts';
import type { CampaignTally } from '../result/tally.ts';
import { exact } from '../words/figures.ts';
import { oneLine } from '../words/visible-text.ts';

/** `pause ×70, crash ×3`: the most frequent first, in at most `max` characters. */
export function injectedFaults({ scenarios }: CampaignTally, max: number): string {
  const counts = rollup(
    scenarios.flatMap(({ faults, counters }) => Object.entries({ ...faults, ...counters?.['stub-faults'] })),
    (each) => sum(each, ([, times]) => times),
    ([name]) => name,
  );
  const named = [...counts]
    .filter(([, times]) => times > 0)
    .sort(([, a], [, b]) => b - a)
    .map(([name, times]) => `${oneLine(name, 40)} ×${exact(times)}`);
  const trials = sum(scenarios, ({ counters }) => counters?.[CHECKED_SECTION]?.['atomic-calls trials'] ?? 0);
  const first = trials === 0 ? '' : `races and faults forced by atomicCalls() ×${exact(trials)}`;
  const textOf = (count: number): string =>
    [
      first,
      ...named.slice(0, count),
      count < named.length ? `and ${exact(named.length - count)} more kinds` : '',
    ]
      .filter((part) => part !== '')
      .join(', ');
  let count = named.length;
  while (count > 1 && textOf(count).length > max) count -= 1;
  return textOf(count) || 'none injected';
}
