/** Delays one message of a run, to find out whether a violation depends on its timing. */
import type { Codec } from '../../core/ports.ts';
import type { Decision } from '../plan.ts';

/** The message arrives `forUs` microseconds later than it would. */
export interface HeldBack extends Pick<Decision, 'link' | 'n'> {
  readonly forUs: number;
}

export class MessageHolder {
  readonly #held: HeldBack;
  readonly #codec: Codec;
  /** The identity of the held message, once it is sent. */
  #identity: string | null = null;
  #arrivesAtUs = 0;

  constructor(held: HeldBack, codec: Codec) {
    this.#held = held;
    this.#codec = codec;
  }

  /**
   * When a copy of message `n` arrives, which the network would deliver at `atUs`. Retransmissions must not
   * overtake the held message, or it would only be late by their timeout.
   */
  arrivalUs(link: string, n: number, message: unknown, atUs: number): number {
    const held = this.#held;
    if (link !== held.link) return atUs;
    const identity = this.#codec.identity?.(message) ?? null;
    if (n !== held.n) {
      const isRepeat = identity !== null && identity === this.#identity;
      return isRepeat ? Math.max(atUs, this.#arrivesAtUs) : atUs;
    }
    this.#identity = identity;
    this.#arrivesAtUs = Math.max(this.#arrivesAtUs, atUs + held.forUs);
    return atUs + held.forUs;
  }
}
