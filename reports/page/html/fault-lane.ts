/**
 * The faults below a drawn history. Each has a line until the action that ends it. Faults that are in force
 * at the same time get a row each.
 */
import { oneLine } from '../../words/visible-text.ts';
import { html, type Html } from './html.ts';

export interface DrawnFault {
  /** On the clock of the drawn operations. */
  readonly at: number;
  /** On the same clock. It equals `at` for an action that only ends others. Null: it outlasts the drawing. */
  readonly until: number | null;
  readonly name: string;
  /** The name with its details. */
  readonly text: string;
  /** Its time, in words. */
  readonly when: string;
}

/** CSS pixels. */
const letter = 6.4;
const indent = 10;
/** From the middle of the label down to its line. */
const drop = 10;
const lettersMin = 3;

/**
 * The row of each fault. An action that ends a fault follows it in its row.
 * @param faults in order of time
 */
export function faultRows(faults: readonly DrawnFault[]): number[] {
  const busyUntil: number[] = [];
  return faults.map(({ at, until }) => {
    const rows = [busyUntil.indexOf(at), busyUntil.findIndex((end) => end < at)];
    const row = rows.find((one) => one >= 0) ?? busyUntil.length;
    busyUntil[row] = until ?? Infinity;
    return row;
  });
}

/** @param xOf places an instant. @param yOf the middle of a row */
export function faultLaneHtml(
  faults: readonly DrawnFault[],
  xOf: (at: number) => number,
  yOf: (row: number) => number,
  width: number,
): readonly Html[] {
  const rows = faultRows(faults);
  return faults.map(({ at, until, name, text, when }, i) => {
    const x = xOf(at);
    const y = yOf(rows[i]!);
    const next = faults[rows.indexOf(rows[i]!, i + 1)];
    const room = Math.floor(((next === undefined ? width : xOf(next.at)) - x - 2 * indent) / letter);
    const label = room < lettersMin ? '' : oneLine(text.length <= room ? text : name, room);
    return html`<g class="fault">
      <title>${oneLine(text, 300)}; ${when}</title>
      <path class="fault-start" d="M${x} 0V${y}" />
      <path class="fault-span" d="M${x} ${y}v${drop}H${until === null ? width : xOf(until)}" />
      <text class="beside" x="${x + indent}" y="${y + 4}">${label}</text>
    </g>`;
  });
}
