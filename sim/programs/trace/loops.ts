/**
 * In traced runs, notes each round of the loops that a program starts by itself. A loop is a timer that a
 * line of the program sets outside any request, with all timers that follow from it.
 */
import { causeWithId } from '../../../core/text/causes.ts';
import type { Guest } from '../program/guest.ts';
import { perBoot } from '../program/per-boot.ts';
import { currentStack, placeIn } from './lines.ts';
import { contexts, isBuiltIn, note } from './tracing.ts';

/** The line that started each loop, by the causes of its rounds. */
const loops = perBoot(() => new Map<string, string>());

/** A timer is being set. @returns the line that started its loop; empty: it belongs to none */
export function loopOfTimer(guest: Guest, repeats: boolean): string {
  if (isBuiltIn(guest)) return '';
  const cause = contexts.getStore()?.request;
  const inherited = cause === undefined ? undefined : loops(guest).get(cause);
  if (inherited !== undefined && !repeats) return inherited;
  // After a reconnect, a program may set its interval again in the context of any request.
  const mayStart = repeats || cause === undefined || causeWithId(cause).kind === 'boot';
  return (mayStart ? placeIn(currentStack(guest, loopOfTimer).frames) : '') || (inherited ?? '');
}

/** @param cause of the work that the timer's callback does */
export function noteRound(guest: Guest, place: string, cause: string): void {
  if (causeWithId(cause).kind === 'timer') loops(guest).set(cause, place);
  note(guest, { kind: 'loopRan', place });
}
