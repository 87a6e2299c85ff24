/** The table of results, in Markdown. */
import { counted } from '../../reports/words/figures.ts';
import { type Row, foundAt } from './outcome.ts';
import { paddedCells } from '../../core/text/table.ts';

const columns = ['name', 'bad', 'report', 'seed', 'CPU s', 'mended', 'the timeline names'];

const roleWords = { fixed: 'the fixed function', caller: 'a caller', callee: 'a callee' };

function cellsOf(row: Row): string[] {
  const { bug, seeds, bad, mended, named } = row;
  const missed = bad.verdict === 'held' ? 'not found' : 'another failure';
  const holds = mended?.verdict === 'held' ? `passes for ${counted(seeds, 'seed')}` : 'does not pass';
  return [
    bug.name,
    `${bug.package}@${bug.bad}`,
    bug.report,
    String(foundAt(row) ?? missed),
    bad.cpuSeconds.toFixed(1),
    bug.mended === undefined ? 'no release' : `${bug.mended} ${mended === undefined ? 'not run' : holds}`,
    named === undefined
      ? 'no'
      : `${roleWords[named.role]}, \`${named.name}\` (${named.place})${named.isInSteps ? '' : ', not in a step'}`,
  ];
}

export function table(rows: readonly Row[]): string[] {
  return markdownTable(columns, rows.map(cellsOf));
}

export function markdownTable(heads: readonly string[], body: readonly (readonly string[])[]): string[] {
  const [head = [], ...rows] = paddedCells([heads, ...body]);
  return [head, head.map((cell) => '-'.repeat(cell.length)), ...rows].map(
    (cells) => `| ${cells.join(' | ')} |`,
  );
}

export function total(rows: readonly Row[]): string {
  const found = rows.filter((row) => foundAt(row) !== undefined);
  const held = found.filter(({ mended }) => mended?.verdict === 'held');
  const named = found.filter(({ named }) => named !== undefined);
  const inSteps = named.filter((row) => row.named!.isInSteps);
  return `${rows.length} tried, ${found.length} found. Of these, ${held.length} with a mended version that passes. A line near the fix is named in the steps of ${inSteps.length}, and in the steps, the waits or the cause of ${named.length}.`;
}
