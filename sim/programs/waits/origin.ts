/** When, where and for what a program has begun something. */
import type { Guest } from '../program/guest.ts';
import { recordedCause } from '../trace/tracing.ts';
import type { Stack } from './frames.ts';

/** An event, and its virtual time in microseconds. */
export interface Moment {
  readonly seq: number;
  readonly at: number;
}

/** One boot of a process or thread. */
export interface WatchedProcess {
  readonly node: number;
  readonly began: Moment;
  /** The process has exited, or failed. A crash of its host is not noted here. */
  hasEnded: boolean;
}

export interface Origin extends Moment {
  readonly process: WatchedProcess;
  /** The work that the program was doing, as `requestTaken` names causes. */
  readonly cause: string;
  readonly stack: Stack;
}

export class Origins {
  now: Moment = { seq: 0, at: 0 };
  /**
   * The processes, by the cache of a boot. The map keeps crashed programs in memory, so that their timers can
   * still be read.
   */
  readonly #processes = new Map<object, WatchedProcess>();

  of(guest: Guest, stack: Stack): Origin {
    return { ...this.now, process: this.#processOf(guest), cause: recordedCause(guest), stack };
  }

  #processOf(guest: Guest): WatchedProcess {
    const known = this.#processes.get(guest.cache);
    if (known !== undefined) return known;
    const process = { node: guest.ports.node, began: this.now, hasEnded: guest.hasEnded };
    guest.life.atEnd(() => void (process.hasEnded = true));
    this.#processes.set(guest.cache, process);
    return process;
  }
}
