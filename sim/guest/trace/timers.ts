/** A timer's callback does work of its own, unless it belongs to a request. Told runs note its line. */
import type { Guest } from '../program/guest.ts';
import { currentStack, placeIn, withinIn } from './lines.ts';
import { contexts, hasLines, note, numberOf, toldCause } from './tracing.ts';

type Callback = (...args: unknown[]) => void;

let runningMs: number | undefined;

/** The length of the timer whose callback is running. */
export function currentTimerMs(): number | undefined {
  return runningMs;
}

export function tracedTimer(guest: Guest, callback: Callback, after: unknown, repeats: boolean): Callback {
  const ms = typeof after === 'number' && after >= 1 ? after : 1;
  const set = hasLines(guest) ? whereSet(guest) : null;
  return function (this: unknown, ...args) {
    const store = contexts.getStore();
    const request = store?.request ?? `timer ${numberOf(guest)}`;
    const isOwnWork = store?.request === undefined && (store?.cause?.startsWith('boot ') ?? true);
    if (set !== null)
      note(guest, { kind: 'timerRan', ...set, repeats, ms, ...(isOwnWork && { work: request }) });
    const run = (): void => Reflect.apply(callback, this, args);
    runningMs = ms;
    try {
      if (store?.request !== undefined) run();
      else contexts.run(isOwnWork ? { request } : { ...store, request }, run);
    } finally {
      runningMs = undefined;
    }
  };
}

/** Null: Node has set it for itself. */
function whereSet(guest: Guest): { place: string; within?: string; cause: string } | null {
  const { frames } = currentStack(guest, tracedTimer);
  if (frames.length === 0) return null;
  const within = withinIn(frames);
  return { place: placeIn(frames), ...(within !== '' && { within }), cause: toldCause(guest) };
}
