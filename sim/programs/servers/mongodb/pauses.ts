/** Decides where one command gives way to others, as on a real server when it loses its core. */
import { setTimeout as sleep } from 'node:timers/promises';
import { simulator } from '../simulator.ts';
import type { Trace } from './trace.ts';

/** Long enough for a command that was sent at the same time. */
const MS_MAX = 3;
/** How long a command stops for a trigger, and how often it then looks whether the fault is over. */
const [STOP_MS, HELD_MS] = [1, 10];

const below = simulator()?.below ?? ((bound: number) => Math.floor(Math.random() * bound));

export class Pauses {
  #places = 0;
  readonly #trace: Trace | null;
  /** The place at which a trigger waits for it. */
  readonly #stop: number | undefined;

  constructor(trace: Trace | null) {
    this.#trace = trace;
    this.#stop = trace === null ? undefined : simulator()!.held.takeStop(trace.id);
  }

  /** The nth place has a pause once in n + 1 times, so a long command gets only a few. */
  giveWay(): Promise<void> | null {
    this.#places += 1;
    if (this.#trace !== null) this.#trace.places = this.#places;
    if (this.#places === this.#stop) return this.#standStill(this.#trace!);
    if (this.#stop !== undefined || below(this.#places + 1) !== 0) return null;
    this.#trace?.pauses();
    return sleep(1 + below(MS_MAX));
  }

  async #standStill(trace: Trace): Promise<void> {
    trace.pauses(this.#places);
    await sleep(STOP_MS);
    while (simulator()!.held.isHeld(trace.id)) await sleep(HELD_MS);
  }
}
