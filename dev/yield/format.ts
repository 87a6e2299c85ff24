/** The two files that `npm run yield` writes. `npm run format` lays them out. */
import { sum } from 'd3-array';
import type { Pace } from '../../scenarios/engine/campaign/paced-order.ts';
import { chanceAfter, type Chances } from './chances.ts';
import { isCatch, type Sample } from './samples.ts';

const byFirst = (paces: ReadonlyMap<string, Pace>): [string, Pace][] =>
  [...paces].sort(([, a], [, b]) => a.first - b.first);

/** The cheapest run takes about a thousandth of a round. */
const rounded = (rounds: number): number => Number(rounds.toFixed(4));

export function formatPaces(paces: ReadonlyMap<string, Pace>): string {
  const lines = byFirst(paces).map(
    ([name, { first, every }]) => `  '${name}': { first: ${rounded(first)}, every: ${rounded(every)} },`,
  );
  return `/** \`npm run yield\` writes this file, so do not edit it. \`schedule.ts\` says what it is for. */
import type { Pace } from '../engine/campaign/paced-order.ts';

export const measuredPaces: { readonly [name: string]: Pace } = {
${lines.join('\n')}
};
`;
}

/** @param bugs the chances of each bug that was measured */
export function formatTable(
  samples: readonly Sample[],
  bugs: readonly Chances[],
  costs: ReadonlyMap<string, number>,
  paces: ReadonlyMap<string, Pace>,
): string {
  const catches = samples.filter(isCatch);
  const caught = [...Map.groupBy(catches, ({ bug }) => bug).values()];
  const rows = byFirst(paces).map(([name, { first, every }]) => {
    const isOwn = ({ scenario }: Sample): boolean => scenario === name;
    const cost = costs.get(name) ?? NaN;
    const perRun = sum(bugs, (chances) => chanceAfter(0, chances.get(name)));
    const cells = [
      `\`${name}\``,
      cost.toFixed(2),
      new Set(samples.filter(isOwn).map(({ bug }) => bug)).size,
      caught.filter((runs) => runs.some(isOwn)).length,
      caught.filter((runs) => runs.every(isOwn)).length,
      (perRun / cost).toFixed(0),
      first.toFixed(3),
      every.toFixed(2),
    ];
    return `| ${cells.join(' | ')} |`;
  });
  const minutes = Math.round(sum(samples, ({ cpuMs }) => cpuMs) / 60_000);
  return `# What each scenario found for its time

\`npm run yield\` writes this file, and [the README](README.md#the-table) explains its columns. It comes from ${samples.length} runs with ${bugs.length} planted bugs, which took ${minutes} CPU minutes and caught ${caught.length} of the bugs. A round took ${sum(costs.values()).toFixed(0)} CPU seconds.

| scenario | CPU s a run | tried | found | alone | bugs a CPU s | first | every |
| --- | --: | --: | --: | --: | --: | --: | --: |
${rows.join('\n')}
`;
}
