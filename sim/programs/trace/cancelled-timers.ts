/**
 * In recorded runs, notes the timers that a program cancels while it does other work than they were set for.
 */
import { causeWithId } from '../../../core/text/causes.ts';
import type { Guest } from '../program/guest.ts';
import { perBoot } from '../program/per-boot.ts';
import { currentStack, placeIn, withinIn } from './lines.ts';
import type { Note } from './notes.ts';
import type { Setter } from './timers.ts';
import { note, recordedCause } from './tracing.ts';

/** Node's own fields of a timer. */
interface Timeout {
  readonly _destroyed: boolean;
  readonly _idleStart: number;
  readonly _idleTimeout: number;
  readonly _repeat: number | null;
}

const setters = new WeakMap<object, Setter>();
/** Each key of `kindsOf` maps to who set the latest such timer, and the note if that was cancelled. */
const latestOf = perBoot(() => new Map<string, { set: Setter; noted?: Note<'timerCancelled'>['timer'] }>());

export function noteTimerSet(guest: Guest, timer: object, set: Setter): void {
  setters.set(timer, set);
  if (causeWithId(set.cause).kind === 'call') note(guest, { kind: 'timerSet', cause: set.cause });
  for (const kind of kindsOf(set, (timer as Timeout)._idleTimeout)) {
    const before = latestOf(guest).get(kind)?.noted;
    if (before !== undefined) before.isReplaced = true;
    latestOf(guest).set(kind, { set });
  }
}

/** @param given what the program has passed to `clearTimeout` or `clearInterval` */
export function noteCancel(guest: Guest, given: unknown): void {
  const set = setters.get(given as object);
  if (set === undefined) return;
  const { _destroyed: isOver, _idleStart: startMs, _idleTimeout: ms, _repeat: repeat } = given as Timeout;
  const latest = kindsOf(set, ms).map((kind) => latestOf(guest).get(kind));
  const cause = recordedCause(guest);
  const leftMs = startMs + ms - guest.loopMs();
  if (isOver || leftMs <= 0 || latest.some((one) => one?.set !== set) || cause === set.cause) return;
  const { frames } = currentStack(guest, noteCancel);
  if (frames.length === 0) return;
  const { place, within = '' } = set;
  const timer = { place, within, ms, leftMs, repeats: repeat !== null, isReplaced: false };
  for (const one of latest) one!.noted = timer;
  note(guest, { kind: 'timerCancelled', timer, cause, place: placeIn(frames), within: withinIn(frames) });
}

/** A timer replaces an earlier one from the same line, or of about the same length from the same file. */
function kindsOf({ place, within: line = place }: Setter, ms: number): readonly string[] {
  return [line, `${line.replace(/:\d+$/, '')} ${ms.toPrecision(2)}`];
}
