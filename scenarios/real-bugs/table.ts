/** The table of results, in Markdown, as docs/about/real-bugs.md has it. */
import { counted } from '../../reports/words/figures.ts';
import { type Row, foundAt } from './outcome.ts';

const heads = ['name', 'bad', 'report', 'seed', 'CPU s', 'mended'];

function cellsOf(row: Row): string[] {
  const { bug, seeds, bad, mended } = row;
  const missed = bad.verdict === 'held' ? 'not found' : 'another failure';
  const holds = mended?.verdict === 'held' ? `holds for ${counted(seeds, 'seed')}` : 'does not hold';
  return [
    bug.name,
    `${bug.package}@${bug.bad}`,
    bug.report,
    String(foundAt(row) ?? missed),
    bad.cpuSeconds.toFixed(1),
    mended === undefined ? 'no release' : `${bug.mended} ${holds}`,
  ];
}

export function table(rows: readonly Row[]): string[] {
  const body = rows.map(cellsOf);
  const widths = heads.map((head, column) =>
    Math.max(head.length, ...body.map((cells) => cells[column]!.length)),
  );
  return [heads, widths.map((width) => '-'.repeat(width)), ...body].map(
    (cells) => `| ${cells.map((cell, column) => cell.padEnd(widths[column]!)).join(' | ')} |`,
  );
}

export function total(rows: readonly Row[]): string {
  const found = rows.filter((row) => foundAt(row) !== undefined);
  const held = found.filter(({ mended }) => mended?.verdict === 'held');
  return `${rows.length} tried, ${found.length} found, ${held.length} of these with a mended version that holds.`;
}
