/**
 * The lane of faults below a drawn history. Each action of the nemesis has a line that lasts until its next
 * action, because a history does not say which action ends which.
 */
import { oneLine } from '../../words/visible-text.ts';
import { html, type Html } from './html.ts';

export interface DrawnFault {
  /** On the clock of the drawn operations. */
  readonly at: number;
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

/** @param faults in order of time, with their horizontal positions. @param y the middle of the lane */
export function faultLaneHtml(
  faults: readonly (DrawnFault & { readonly x: number })[],
  y: number,
  width: number,
): readonly Html[] {
  return faults.map(({ x, name, text, when }, i) => {
    const end = faults[i + 1]?.x ?? width;
    const room = Math.floor((end - x - 2 * indent) / letter);
    const label = room < lettersMin ? '' : oneLine(text.length <= room ? text : name, room);
    return html`<g>
      <title>${oneLine(text, 300)}; ${when}</title>
      <path class="fault-start" d="M${x} 0V${y}" />
      <path class="fault-span" d="M${x} ${y}v${drop}H${end}" />
      <text class="beside" x="${x + indent}" y="${y + 4}">${label}</text>
    </g>`;
  });
}
