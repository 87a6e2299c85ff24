/** Deadlines that can be cancelled, ordered by time, then by the order in which they were set. */
import { defined } from '../../core/assert.ts';
import { Scheduler } from '../scheduler.ts';
import type { Alarm } from './connection.ts';

class Deadline implements Alarm {
  callback: (() => void) | null;
  constructor(callback: () => void) {
    this.callback = callback;
  }
  cancel(): void {
    this.callback = null;
  }
}

export class Alarms {
  readonly #queue = new Scheduler();

  set(atUs: number, callback: () => void): Alarm {
    const deadline = new Deadline(callback);
    this.#queue.schedule(atUs, 0, 0, 0, 0, deadline);
    return deadline;
  }

  /** The time of the next one; Infinity: there is none. */
  get nextAtUs(): number {
    for (let next = this.#queue.next; next !== null; next = this.#queue.next) {
      if ((next.body as Deadline).callback !== null) return next.at;
      this.#queue.pop();
    }
    return Infinity;
  }

  /** Removes and returns one that is due; null: none is. */
  takeDue(nowUs: number): (() => void) | null {
    if (this.nextAtUs > nowUs) return null;
    const deadline = defined(this.#queue.pop(), 'an alarm is due').body as Deadline;
    const { callback } = deadline;
    deadline.callback = null;
    return callback;
  }
}
