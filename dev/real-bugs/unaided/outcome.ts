/**
 * Compares what `production()` and `healthy()` found of a bug with what the list expects, and prints the
 * table.
 */
import type { Verdict } from '../../../reports/result/verdict.ts';
import { counted } from '../../../reports/words/figures.ts';
import type { Campaign } from '../campaign.ts';
import { markdownTable } from '../table.ts';
import type { UnaidedBug } from './list.ts';

export interface Sighting {
  readonly seed: number;
  readonly as: 'violation' | 'warning';
}

/** The result of one version. */
export interface Search {
  readonly verdict: Verdict;
  readonly seeds: number;
  readonly cpuSeconds: number;
  readonly found?: Sighting | undefined;
}

export interface UnaidedRow {
  readonly bug: UnaidedBug;
  readonly bad: Search;
  /** Undefined: there is none, or it was not run. */
  readonly mended?: Search | undefined;
}

/** The lowest seed that shows this bug. Other findings do not count. */
export function sighting(
  { symptom }: UnaidedBug,
  seen: Pick<Campaign, 'violations' | 'warnings'>,
): Sighting | undefined {
  const of = (as: Sighting['as']): Sighting[] =>
    seen[`${as}s`].filter(({ message }) => symptom?.test(message)).map(({ seed }) => ({ seed, as }));
  return [...of('violation'), ...of('warning')].sort((a, b) => a.seed - b.seed)[0];
}

/** One sentence for each result that the list does not expect. Both versions may have other findings. */
export function unaidedSurprises({ bug, bad, mended }: UnaidedRow): string[] {
  const lines: string[] = [];
  const add = (version: string, text: string): number =>
    lines.push(
      `${bug.name}, ${version} version: ${text} (real-bugs-out/${bug.name}-production-${version}/output.txt)`,
    );
  const isChecked = ({ verdict }: Search): boolean => verdict === 'held' || verdict === 'violated';
  if (!isChecked(bad)) add('bad', `the verdict is ${bad.verdict}`);
  else if (bad.found === undefined && bug.symptom !== undefined)
    add('bad', `not found up to seed ${bad.seeds}`);
  if (mended !== undefined && !isChecked(mended)) add('mended', `the verdict is ${mended.verdict}`);
  if (mended?.found !== undefined) add('mended', `seed ${mended.found.seed} shows the same finding`);
  return lines;
}

function mendedCell({ bug, mended }: UnaidedRow): string {
  if (bug.mended === undefined) return 'none';
  if (mended === undefined) return 'not run';
  return mended.found === undefined ? `not in ${counted(mended.seeds, 'seed')}` : 'shows it too';
}

export function unaidedTable(rows: readonly UnaidedRow[]): string[] {
  const body = rows.map((row) => {
    const { found, seeds, cpuSeconds } = row.bad;
    const finding =
      found === undefined ? `not found in ${counted(seeds, 'seed')}` : `${found.as}, seed ${found.seed}`;
    return [row.bug.name, finding, cpuSeconds.toFixed(1), mendedCell(row)];
  });
  const found = rows.filter(({ bad, mended }) => bad.found !== undefined && mended?.found === undefined);
  return [
    ...markdownTable(['name', 'production() and healthy()', 'CPU s', 'mended'], body),
    '',
    `${rows.length} tried with production() and healthy(), ${found.length} found.`,
  ];
}
