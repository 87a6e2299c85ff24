/** A timer's callback does work of its own, unless it belongs to a request. Recorded runs note its line. */
import { causeWithId, idOfCause, isBoot } from '../../../core/text/causes.ts';
import type { Guest } from '../program/guest.ts';
import { placeIn, withinIn } from './lines.ts';
import { loopOfTimer, noteRound } from './loops.ts';
import type { WatchedTimer } from './own-timers.ts';
import { currentLines, isWorkOfCore } from './package-lines.ts';
import { isMonitorLine } from './protocols.ts';
import { inheriting } from './ticks.ts';
import { bootOf, contexts, note, numberOf, recordedCause } from './tracing.ts';

type Callback = (...args: unknown[]) => void;

/** Where a timer was set, and for which work. */
export interface Setter {
  readonly place: string;
  readonly within?: string;
  readonly wrapper?: string;
  readonly cause: string;
}

/** The fields are those of the note 'connectionChanged'. */
export interface RunningTimer {
  readonly timerMs: number;
  readonly timerLine?: string;
}

let running: RunningTimer | undefined;

/** The timer whose callback is running. */
export function currentTimer(): RunningTimer | undefined {
  return running;
}

/** @param set null: the run is not recorded, or Node has set it for itself */
export function tracedTimer(
  guest: Guest,
  callback: Callback,
  ms: number,
  repeats: boolean,
  set: Setter | null,
  watched: WatchedTimer | null,
): Callback {
  const isOfCore = set !== null && isWorkOfCore(guest);
  const isRoutine = isOfCore || (set?.place === '' && isMonitorLine(set.within ?? ''));
  const loop = loopOfTimer(guest, repeats);
  const isDelay =
    set !== null && !repeats && !isRoutine && !['boot', 'timer'].includes(causeWithId(set.cause).kind);
  const resume = isDelay ? inheriting(guest, callback) : callback;
  return function (this: unknown, ...args) {
    const store = contexts.getStore();
    const request = store?.request ?? idOfCause({ kind: 'timer', id: numberOf(guest) });
    const isOwnWork = store?.request === undefined && (store?.cause === undefined || isBoot(store.cause));
    const run = (): void => Reflect.apply(resume, this, args);
    const round = (): void => {
      if (set !== null)
        note(guest, {
          kind: 'timerRan',
          ...set,
          repeats,
          ms,
          ...(isOwnWork && { work: request }),
          ...(isRoutine && { isRoutine }),
        });
      if (loop !== '') noteRound(guest, loop, request);
      running = { timerMs: ms, ...(set?.within !== undefined && { timerLine: set.within }) };
      try {
        const work = isOwnWork ? { request } : { ...store, request };
        // A client of the core has one timer for the retries of all its calls.
        if (isOfCore) contexts.run({ ...work, cause: bootOf(guest) }, run);
        else if (watched !== null) contexts.run({ ...work, loop: watched.loop }, run);
        else if (store?.request !== undefined) run();
        else contexts.run(work, run);
      } finally {
        running = undefined;
      }
    };
    if (watched === null) round();
    else watched.run(round);
  };
}

/** Null: Node sets it for itself. */
export function currentSetter(guest: Guest): Setter | null {
  const { frames, lines } = currentLines(guest, currentSetter);
  if (frames.length === 0) return null;
  const within = placeIn(frames) === '' ? frames[0]!.line : withinIn(frames);
  const { wrapper } = lines;
  return {
    place: placeIn(frames),
    ...(within !== '' && { within }),
    ...(wrapper !== undefined && { wrapper }),
    cause: recordedCause(guest),
  };
}
