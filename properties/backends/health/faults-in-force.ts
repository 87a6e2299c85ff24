/** Knows since when no fault is in force. */
import type { Handlers } from '../../property.ts';

export class FaultsInForce {
  readonly #episodes = new Set<number>();
  #lastEndedUs = 0;

  readonly on: Handlers = {
    faultStarted: ({ episode }) => this.#episodes.add(episode),
    faultEnded: ({ episode }, { at }) => {
      this.#episodes.delete(episode);
      this.#lastEndedUs = at;
    },
  };

  /** Infinity while a fault is in force. */
  get faultFreeSinceUs(): number {
    return this.#episodes.size > 0 ? Infinity : this.#lastEndedUs;
  }
}
