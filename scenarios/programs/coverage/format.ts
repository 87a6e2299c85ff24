/** The words of a coverage report: a short summary for the terminal, and the full lists for a file. */
import { join } from 'node:path';
import { exact } from '../../../reports/words/figures.ts';
import { slashed } from '../../../sim/platform/real-paths.ts';
import { shownPath } from '../../engine/input/shown-path.ts';
import type { Measured } from './measure.ts';

export const gapsName = 'not-run.txt';
/** The most entries of each list in the terminal. */
const FILES_MAX = 5;
const CATCHES_MAX = 10;
const NAMES_MAX = 3;
const RANGES_MAX = 6;

const some = (count: number, noun: string): string => `${exact(count)} ${noun}${count === 1 ? '' : 's'}`;

function firstOf(all: readonly string[], most: number): string[] {
  return all.length > most ? [...all.slice(0, most), `… and ${all.length - most} more`] : [...all];
}

const named = (names: readonly string[]): string => firstOf(names, NAMES_MAX).join(', ');

/** Rounds down, so that only all lines are 100 %. */
const percent = (part: number, all: number): string => `${Math.floor((100 * part) / all)} %`;

/**
 * @param without the scenarios that run no programs
 * @param folder null if the files were not written
 */
export function formatCoverage(
  measured: Measured,
  seeds: { readonly counted: number; readonly ran: number },
  without: readonly string[],
  folder: string | null,
): string[] {
  const { map, notLoaded, withoutMap } = measured;
  if (seeds.counted === 0)
    return ['Coverage: not measured, because the workers were stopped before they gave any counts.'];
  if (measured.texts.size === 0)
    return [
      'Coverage: not measured, because no service loaded a file of yours.',
      '  Clients, stubs, built-in servers and node_modules do not count.',
    ];
  const { covered, total } = map.getCoverageSummary().lines;
  const lacking = seeds.ran - seeds.counted;
  const notes = [
    ...formatFiles(measured),
    ...formatCatches(measured),
    notLoaded.length > 0 && `Never loaded, and not in these numbers: ${named(notLoaded.map(shownPath))}`,
    withoutMap.length > 0 &&
      `The source map cannot be read, so build again: ${named(withoutMap.map(shownPath))}`,
    lacking > 0 && `Incomplete: the counts of ${some(lacking, 'seed')} were lost when a worker was stopped.`,
    without.length > 0 && `Not measured, because they run no programs: ${named(without)}`,
    folder !== null && `Report: ${slashed(join(folder, 'index.html'))}, lcov.info, ${gapsName}`,
  ];
  return [
    `Coverage: ${percent(covered, total)} of lines ran (${exact(covered)} of ${exact(total)}), in ${some(map.files().length, 'loaded file')} and ${some(seeds.counted, 'seed')}`,
    ...notes.flatMap((note) => (note === false ? [] : `  ${note}`)),
  ];
}

/** The files with the most lines that did not run. */
function formatFiles({ map }: Measured): string[] {
  const files = map
    .files()
    .map((file) => ({ file, lines: map.fileCoverageFor(file).getUncoveredLines().map(Number) }))
    .filter(({ lines }) => lines.length > 0)
    .sort((a, b) => b.lines.length - a.lines.length)
    .map(({ file, lines }) => `${shownPath(file)}: ${firstOf(rangesOf(lines), RANGES_MAX).join(', ')}`);
  return files.length === 0 ? [] : ['Lines that did not run:', ...firstOf(files, FILES_MAX).map(indented)];
}

function rangesOf(lines: readonly number[]): string[] {
  const firsts = lines.filter((line, i) => lines[i - 1] !== line - 1);
  const lasts = lines.filter((line, i) => lines[i + 1] !== line + 1);
  return firsts.map((first, i) => (first === lasts[i] ? `${first}` : `${first}-${lasts[i]}`));
}

const indented = (line: string): string => `  ${line}`;

function missedCatches({ catchBlocks }: Measured): string[] {
  return catchBlocks
    .filter(({ isEntered }) => !isEntered)
    .map(({ file, line }) => `${shownPath(file)}:${line}`);
}

function formatCatches(measured: Measured): string[] {
  const all = measured.catchBlocks.length;
  const missed = missedCatches(measured);
  if (missed.length === 0) return all === 0 ? [] : [`Each catch block was entered (${exact(all)}).`];
  const title = `No run entered ${exact(missed.length)} of ${some(all, 'catch block')}:`;
  return [title, ...firstOf(missed, CATCHES_MAX).map(indented)];
}

export function formatGaps(measured: Measured): string {
  const list = (title: string, all: readonly string[]): string =>
    [title, ...(all.length === 0 ? ['none'] : all).map(indented), ''].join('\n');
  return [
    list('Catch blocks that no run entered:', missedCatches(measured)),
    list('Files that no run loaded:', measured.notLoaded.map(shownPath)),
  ].join('\n');
}
