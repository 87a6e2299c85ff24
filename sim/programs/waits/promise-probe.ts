/** Finds one promise again in another run of the same plan, and tells whether it still exists. */
import { promiseHooks } from 'node:v8';
import { collectGarbage, keysLeft } from '../engine/heap.ts';
import { currentGuest } from '../program/current.ts';
import { stackBelow } from './frames.ts';
import { isSource, PromiseIds } from './promises.ts';

export class PromiseProbe {
  readonly #found = new WeakMap<object, true>();
  #isMade = false;
  #stop: (() => void) | null = null;

  /** Call it before the event that makes the promise, and `stop` after it. */
  start(seq: number, id: string): void {
    const ids = new PromiseIds();
    const init = (promise: object, parent: object | undefined): void => {
      const guest = currentGuest();
      if (guest === null || parent !== undefined || this.#isMade) return;
      const stack = stackBelow(init, guest);
      if (!isSource(stack) || ids.next(seq, stack) !== id) return;
      this.#found.set(promise, true);
      this.#isMade = true;
    };
    this.#stop = promiseHooks.onInit(init) as () => void;
  }

  stop(): void {
    this.#stop?.();
    this.#stop = null;
  }

  /** This method collects garbage. */
  isLost(): boolean {
    if (!this.#isMade) return false;
    collectGarbage();
    return keysLeft(this.#found).length === 0;
  }
}
