/** Prints figures as tables of 80 columns: medians first, then their spread. */
import { columns, exact, wrap } from '../../reports/words/figures.ts';
import type { Style } from '../../reports/words/style.ts';
import { units } from './section.ts';
import type { Distribution, Figure, Measured, Section, Unit } from './section.ts';
import type { Bin, LongSpread, Spread } from './spread.ts';

const labelWidth = 36;
/** For tables with more columns. */
const shortLabelWidth = 29;
const figureWidths = [8, 17, 17] as const;
const timeWidth = 7;
/** From low to high. */
const blocks = '▁▂▃▄▅▆▇█';

const times: readonly (readonly [heading: string, of: keyof LongSpread])[] = [
  ['min', 'min'],
  ['25 %', 'p25'],
  ['median', 'median'],
  ['75 %', 'p75'],
  ['90 %', 'p90'],
  ['99 %', 'p99'],
  ['max', 'max'],
];

/** `1.31 M`, `65.2 k`, `742`. */
export function compact(value: number): string {
  if (value >= 1e6) return `${(value / 1e6).toFixed(2)} M`;
  if (value >= 1e4) return `${(value / 1e3).toFixed(1)} k`;
  return value >= 100 ? value.toFixed(0) : value.toFixed(2);
}

export function formatSection(
  { name, about }: Pick<Section, 'name' | 'about'>,
  measured: Measured,
  paint: Style,
): string[] {
  const { figures = [], distributions = [], notes = [], violations = [] } = measured;
  return [
    paint.strong(name),
    ...wrap(about, columns - 2).map((line) => `  ${line}`),
    ...(distributions.length > 0 ? formatDistributions(distributions, paint) : []),
    ...formatFigures(figures, paint),
    ...notes.flatMap((note) => wrap(note, columns - 4).map((line, i) => `${i === 0 ? '  ' : '    '}${line}`)),
    ...violations.flatMap((one) =>
      wrap(`void, violated: ${one}`, columns - 4).map(
        (line, i) => `${i === 0 ? paint.bad('✗') : ' '} ${line}`,
      ),
    ),
    '',
  ];
}

function formatFigures(figures: readonly Figure[], paint: Style): string[] {
  const present = [...new Set(figures.map(({ unit }) => unit))];
  return present.flatMap((unit) => [
    paint.faint(figureRow(units[unit], 'median', 'middle half', 'least–most')),
    ...figures.filter((one) => one.unit === unit).map(({ label, spread }) => rowOf(label, unit, spread)),
  ]);
}

function figureRow(label: string, ...cells: readonly [string, string, string]): string {
  return `  ${label.padEnd(labelWidth)}${cells.map((cell, i) => cell.padStart(figureWidths[i]!)).join('')}`;
}

function rowOf(label: string, unit: Unit, { min, p25, median, p75, max }: Spread): string {
  const written = unit === 'percentOfRun' ? (value: number) => value.toFixed(1) : compact;
  const between = (low: number, high: number): string => `${written(low)}–${written(high)}`;
  return figureRow(label, written(median), between(p25, p75), between(min, max));
}

function formatDistributions(distributions: readonly Distribution[], paint: Style): string[] {
  const headings = times.map(([heading]) => heading);
  return [
    paint.faint(timeRow('virtual ms', headings)),
    ...distributions.map(({ label, virtualMs }) =>
      timeRow(
        label,
        times.map(([, of]) => exact(virtualMs[of])),
      ),
    ),
    paint.faint(
      `  ${'worlds, by virtual ms'.padEnd(shortLabelWidth)}${axisOf(distributions[0]!.histogramMs)}`,
    ),
    ...distributions.map(
      ({ label, histogramMs }) => `  ${label.padEnd(shortLabelWidth)}${barsOf(histogramMs)}`,
    ),
    ...distributions
      .filter(({ missed }) => missed > 0)
      .map(({ label, missed, virtualMs: { samples } }) =>
        paint.warn(`  ${label}: did not happen in ${missed} of ${missed + samples} worlds.`),
      ),
  ];
}

function timeRow(label: string, cells: readonly string[]): string {
  return `  ${label.padEnd(shortLabelWidth)}${cells.map((cell) => cell.padStart(timeWidth)).join('')}`;
}

/** The axis above the bars: `0 …    250 … 1,000+`. */
function axisOf(histogram: readonly Bin[]): string {
  const last = `${exact(histogram.at(-1)!.from)}+`;
  return `0${last.padStart(histogram.length - 1)}`;
}

/** One character for each bin, with a height relative to the fullest one; a space for an empty bin. */
export function barsOf(histogram: readonly Bin[]): string {
  const most = Math.max(1, ...histogram.map(({ count }) => count));
  return histogram
    .map(({ count }) => (count === 0 ? ' ' : blocks[Math.ceil((count / most) * blocks.length) - 1]))
    .join('')
    .trimEnd();
}
