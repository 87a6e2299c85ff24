/** In recorded runs, notes the line before whose look at the clock a program stood still. */
import type { Guest } from '../program/guest.ts';
import { currentStack, placeIn, withinIn } from './lines.ts';
import { hasLines, note, recordedCause } from './tracing.ts';

export function noteHiccup(guest: Guest, us: number): void {
  if (!hasLines(guest)) return;
  const { frames } = currentStack(guest, noteHiccup);
  note(guest, {
    kind: 'stoodStill',
    us,
    cause: recordedCause(guest),
    place: placeIn(frames),
    within: withinIn(frames),
  });
}
