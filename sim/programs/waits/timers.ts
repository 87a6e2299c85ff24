/** Notes where programs set timers. It holds no timer, because a timer holds its callback. */
import { createHook, executionAsyncResource } from 'node:async_hooks';
import { keysLeft } from '../engine/heap.ts';
import { currentGuest } from '../program/current.ts';
import { stackBelow } from './frames.ts';
import type { Origin, Origins } from './origin.ts';

export interface WatchedTimer {
  readonly origin: Origin;
  readonly ms: number;
  readonly repeats: boolean;
  /** A timer of the same line has set it, as in a loop. */
  readonly isChained: boolean;
  /** The promise in whose executor it was set. */
  readonly promise: Origin | undefined;
  /** The timer has neither run nor been cleared. */
  readonly isOpen: boolean;
}

/** Node's class `Timeout`. */
interface Timeout {
  readonly _idleTimeout: number;
  readonly _repeat: number | null;
  readonly _destroyed: boolean;
}

type Noted = Omit<WatchedTimer, 'isOpen'>;

export class TimerWatch {
  readonly #noted = new WeakMap<Timeout, Noted>();
  readonly #all: Noted[] = [];

  /** @returns stops it */
  start(origins: Origins, latestPromise: () => Origin | undefined): () => void {
    const init = (_id: number, type: string, _trigger: number, resource: object): void => {
      const guest = currentGuest();
      if (type !== 'Timeout' || guest === null) return;
      const stack = stackBelow(init, guest);
      const timer = resource as Timeout;
      // A timer that is refreshed begins again.
      if (!stack.isCalled || this.#noted.has(timer)) return;
      const origin = origins.of(guest, stack);
      const latest = latestPromise();
      const promise = latest !== undefined && belongsTo(origin, latest) ? latest : undefined;
      const running = this.#noted.get(executionAsyncResource() as Timeout);
      const isChained = running?.origin.stack.lines[0]!.place === stack.lines[0]!.place;
      const noted = { origin, ms: timer._idleTimeout, repeats: timer._repeat !== null, isChained, promise };
      this.#noted.set(timer, noted);
      this.#all.push(noted);
    };
    const hook = createHook({ init }).enable();
    return () => void hook.disable();
  }

  all(): WatchedTimer[] {
    const open = keysLeft(this.#noted).filter(({ _destroyed }) => !_destroyed);
    const noted = new Set(open.map((timer) => this.#noted.get(timer)));
    return this.#all.map((one) => ({ ...one, isOpen: noted.has(one) }));
  }
}

/** Whether the line that makes the promise is still running when the timer is set. */
function belongsTo(timer: Origin, promise: Origin): boolean {
  const { place } = promise.stack.lines[0]!;
  return timer.seq === promise.seq && timer.stack.lines.some((line) => line.place === place);
}
