/** Watches one run for all that its programs leave open. It changes nothing in the run. */
import { collectGarbage } from '../engine/heap.ts';
import { ConnectionWatch, type WatchedConnection } from './connections.ts';
import { type ListenerPile, ListenerWatch } from './listeners.ts';
import { type Moment, Origins } from './origin.ts';
import { type OpenPromise, PromiseWatch } from './promises.ts';
import { TimerWatch, type WatchedTimer } from './timers.ts';

/** The work that the programs of a run have begun. It includes programs that have ended since. */
export interface Begun {
  readonly promises: readonly OpenPromise[];
  readonly timers: readonly WatchedTimer[];
  readonly connections: readonly WatchedConnection[];
  readonly listeners: readonly ListenerPile[];
}

export class WaitWatch {
  readonly #origins = new Origins();
  readonly #promises = new PromiseWatch(this.#origins);
  readonly #timers = new TimerWatch();
  readonly #connections = new ConnectionWatch(this.#origins);
  readonly #listeners = new ListenerWatch();

  /** @param run makes a recorded run, and calls `enter` before each event */
  during(run: () => void): void {
    const stops = [
      this.#promises.start(),
      this.#timers.start(this.#origins, () => this.#promises.latest),
      this.#connections.start(),
      this.#listeners.start(this.#origins),
    ];
    try {
      run();
    } finally {
      for (const stop of stops) stop();
    }
  }

  enter(moment: Moment): void {
    this.#origins.now = moment;
  }

  /** Call it between events. It collects garbage. */
  look(): Begun {
    collectGarbage();
    return {
      promises: this.#promises.open(),
      timers: this.#timers.all(),
      connections: this.#connections.all.map((one) => ({ ...one })),
      listeners: this.#listeners.piles(),
    };
  }
}
