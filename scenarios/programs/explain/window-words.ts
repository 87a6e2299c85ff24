/** The window of a fault as a short cause. */
import type { Line } from '../../../reports/programs/log/line.ts';
import { formatMoment, type Moment } from '../../../reports/programs/moments.ts';
import type { Letters } from '../../../reports/programs/steps.ts';
import { fileAndLine } from '../../../reports/timeline/step.ts';
import { preciseDuration } from '../../../reports/words/figures.ts';
import type { Edge } from './bisect.ts';

export interface Window {
  readonly fault: NonNullable<Line['fault']>;
  /** The fault must begin after the one, and before the other. */
  readonly from: Moment | undefined;
  readonly until: Moment | undefined;
  /** The shortest length that failed, and the longest that passed. Null: the length does not matter. */
  readonly length: Pick<Edge, 'inside' | 'outside'> | null;
  /** When the fault came in the runs that passed. Undefined: it was shorter, or left out. */
  readonly moved: 'later' | 'earlier' | undefined;
}

export function windowCause({ fault, from, until, length, moved }: Window, letters: Letters): string {
  // Only faults of a process have a present tense, because the others may quote a user's statement.
  const [fails, passes, came, lasted] =
    fault.presentClause === undefined
      ? [`The run failed when ${fault.clause}`, 'It passed', 'came', 'lasted']
      : [`The run fails when ${fault.presentClause}`, 'It passes', 'comes', 'lasts'];
  const when = whenOf(from, until, letters);
  const other = moved === undefined ? 'without that fault' : `when the fault ${came} ${moved}`;
  if (length === null) return `${fails}${when}. ${passes} ${other}.`;
  const [least, most] = [length.inside, length.outside].map(preciseDuration);
  return `${fails} for ${least!} or more${when}. ${passes} when the fault ${lasted} only ${most!}.`;
}

function whenOf(from: Moment | undefined, until: Moment | undefined, letters: Letters): string {
  const [first, second] = [from?.line.place, until?.line.place];
  if (first !== undefined && second !== undefined && first !== second)
    return ` between ${fileAndLine(first)} and ${fileAndLine(second)}`;
  const bounds = [
    ...(from === undefined ? [] : [` after ${formatMoment(from, letters)}`]),
    ...(until === undefined ? [] : [` before ${formatMoment(until, letters)}`]),
  ];
  return bounds.join(' and');
}
