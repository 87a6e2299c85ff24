/** Lets the listener of a run with programs print, and use promises, as it could anywhere else. */
import type { Envelope, Observation } from '../../../core/observe.ts';
import type { Handlers } from '../../../properties/property.ts';
import { afterEvent, runWaiting } from '../../../sim/programs/index.ts';

type Handle = (observation: Observation, envelope: Envelope) => void;

export class LaterListener {
  readonly on: Handlers;
  #thrown: { readonly error: unknown } | null = null;

  /** @param given hears each observation when its event is over */
  constructor(given: Handlers) {
    this.on = Object.fromEntries(
      Object.entries(given as { readonly [kind: string]: Handle }).map(([kind, handle]) => [
        kind,
        (observation: Observation, envelope: Envelope) => {
          // The world uses the same envelope again.
          const own = { ...envelope };
          afterEvent(() => this.#call(() => handle(observation, own)));
        },
      ]),
    ) as Handlers;
  }

  /** @throws what the listener threw first. Its mistake is none of the program */
  end(): void {
    runWaiting();
    if (this.#thrown !== null) throw this.#thrown.error;
  }

  #call(handle: () => void): void {
    if (this.#thrown !== null) return;
    try {
      handle();
    } catch (error) {
      this.#thrown = { error };
    }
  }
}
