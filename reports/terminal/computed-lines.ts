/** The lines about programs that compute for a long real time. */
import type { Counts } from '../result/counts/counters.ts';
import type { CampaignTally, ScenarioTally } from '../result/tally.ts';
import { exact, preciseDuration } from '../words/figures.ts';
import { oneLine } from '../words/visible-text.ts';

export function computedLines(
  counts: Counts,
  { counters }: ScenarioTally,
): readonly (readonly [string, string])[] {
  return Object.entries(counts).map(([host, times]) => {
    const meanMs = (counters?.['computed-ms']?.[host] ?? 0) / times;
    const often = times === 1 ? 'once' : `${exact(times)} times`;
    const long = preciseDuration(Math.round(meanMs / 100) * 100_000);
    return [
      'warning',
      `${host} computed ${often} for about ${long} of real time without a break. That takes no simulated time, ` +
        'so it delayed no timer and let no lock expire. To test such a stall, replace the work with this loop: ' +
        'for (const end = Date.now() + ms; Date.now() < end; );',
    ];
  });
}

/** One sentence for each scenario in which one function took much of the time. */
export function busiestSentences({ scenarios }: CampaignTally): readonly string[] {
  return scenarios.flatMap(({ about, busiest }) => {
    if (busiest === undefined) return [];
    const { name, place, percent } = busiest;
    const whose = scenarios.length === 1 ? '' : `${about.name}: `;
    const what = name === '' ? 'the function' : `${oneLine(name, 60)}()`;
    return `${whose}${what} at ${oneLine(place, 200)} took about ${percent} % of the sampled time of seed 1`;
  });
}
