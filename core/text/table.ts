/** Draws tables of plain text. Each column is as wide as its widest cell. */

type Row = readonly string[];

interface Layout {
  /** The indexes of the columns that are aligned to the right, as numbers are. */
  readonly right?: readonly number[];
}

/** The lines of a table, with two spaces between its columns. */
export function table(rows: readonly Row[], layout: Layout = {}): string[] {
  return paddedCells(rows, layout).map((cells) => cells.join('  ').trimEnd());
}

/** Pads each cell to the width of its column, for a caller that colours cells or wraps a text after them. */
export function paddedCells(rows: readonly Row[], { right = [] }: Layout = {}): string[][] {
  const widths: number[] = [];
  for (const row of rows)
    for (const [column, cell] of row.entries()) widths[column] = Math.max(widths[column] ?? 0, cell.length);
  return rows.map((row) =>
    row.map((cell, column) =>
      right.includes(column) ? cell.padStart(widths[column] ?? 0) : cell.padEnd(widths[column] ?? 0),
    ),
  );
}
