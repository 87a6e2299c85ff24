/** Tells a trace which timers of programs run, and which line had set each of them. */
import { placesOfCaller } from '../errors/stack.ts';
import type { Guest } from '../program/guest.ts';

export interface TimerRun {
  /** The line that set it: `shop.ts:14`, or `undici/lib/core/request.js:210` in a package. */
  readonly place: string;
  /** The program's own line that led to a package's timer, if the stack still has one. */
  readonly ownPlace: string | null;
  readonly ms: number;
  readonly repeats: boolean;
}

type Callback = (...args: unknown[]) => void;
type Timer = new (
  callback: Callback,
  ms: unknown,
  args: unknown,
  repeats: boolean,
  hasRef: boolean,
) => object;

let listener: ((timer: TimerRun) => void) | null = null;

/** Reports the timers of the runs that `work` makes. Other runs do not pay for it. */
export function watchingTimers<T>(onRun: (timer: TimerRun) => void, work: () => T): T {
  listener = onRun;
  try {
    return work();
  } finally {
    listener = null;
  }
}

/** Changes Node's module of timers right after it was loaded. Timers of built-in servers have no place. */
export function watchTimers(guest: Guest, exports: object): void {
  const onRun = listener;
  if (onRun === null) return;
  const timers = exports as { Timeout: Timer };
  const watched = (callback: Callback, ms: unknown, repeats: boolean): Callback => {
    const places = placesOfCaller(guest);
    if (places === null) return callback;
    return function (this: unknown, ...args) {
      onRun({ ...places, ms: typeof ms === 'number' ? ms : 1, repeats });
      Reflect.apply(callback, this, args);
    };
  };
  const { Timeout: Plain } = timers;
  timers.Timeout = class Timeout extends Plain {
    constructor(callback: Callback, ms: unknown, args: unknown, repeats: boolean, hasRef: boolean) {
      super(watched(callback, ms, repeats), ms, args, repeats, hasRef);
    }
  };
}
