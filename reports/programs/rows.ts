/** The rows of a timeline: lines of a log, into which others were joined or folded. */
import type { Line } from './log/line.ts';

/** A line that may stand for several. */
export interface Row extends Line {
  /** A sentence about the lines that were folded into it. */
  readonly folded?: string;
}

/** Whether a line must stay as it is. */
export type IsPinned = (line: Line) => boolean;

/** A sentence about folded things names this many of them. */
export const namedMax = 5;

export function withNote(row: Row, note: string): Row {
  return { ...row, folded: row.folded === undefined ? note : `${row.folded}. ${note}` };
}

/** @param changed the row that takes the place of each; null: none */
export function replaced(rows: readonly Row[], changed: ReadonlyMap<Row, Row | null>): readonly Row[] {
  return rows.flatMap((row) => (changed.has(row) ? (changed.get(row) ?? []) : [row]));
}
