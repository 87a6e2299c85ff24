/** Warns of programs that computed for a long real time in one event. */
import type { Counts } from '../result/counters.ts';
import type { ScenarioTally } from '../result/tally.ts';
import { exact, preciseDuration } from '../words/figures.ts';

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
        'so no timer was late and no lock ran out. To test that, wait in its place: ' +
        'for (const end = Date.now() + ms; Date.now() < end; );',
    ];
  });
}
