/**
 * Calls of Node's library. In Node, each call that comes from the event loop is followed by the ticks and
 * promises that it caused, although more calls may follow in the same event.
 */
import process from 'node:process';
import { drain } from '../../engine/drain.ts';
import type { Guest } from '../../program/guest.ts';

export class Calls {
  readonly #machine: Guest;
  #isFromLoop = false;
  #depth = 0;

  constructor(guest: Guest) {
    this.#machine = guest;
  }

  /** The event loop does `work`, which makes calls. */
  fromLoop(work: () => void): void {
    if (this.#depth > 0) return work();
    this.#isFromLoop = true;
    try {
      work();
    } finally {
      this.#isFromLoop = false;
    }
  }

  call<T>(callback: () => T): T | undefined {
    if (this.#machine.hasEnded) return undefined;
    const isFromLoop = this.#isFromLoop && this.#depth === 0;
    this.#depth += 1;
    try {
      return isFromLoop ? withTicks(callback) : callback();
    } finally {
      this.#depth -= 1;
    }
  }
}

function withTicks<T>(callback: () => T): T | undefined {
  let result: T | undefined;
  try {
    result = callback();
  } catch (error) {
    // The rest of the event goes on, if the program does.
    process.nextTick(() => {
      throw error;
    });
  }
  drain();
  return result;
}
