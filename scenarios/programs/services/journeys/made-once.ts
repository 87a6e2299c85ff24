/**
 * Some writes work only once, such as the one that makes the first account. The first client that needs such
 * a write makes it, and all clients of the run share its response.
 */
import type { Guest } from '../../../../sim/programs/index.ts';
import { supervisorOf } from '../../../../sim/supervisor.ts';
import { RouteError } from '../clients/http-calls.ts';
import type { Field } from './fields.ts';

/** `unsure`: an attempt has failed, and may have had its effect. */
type State = readonly Field[] | 'making' | 'unsure';

/** A fault may have stopped the client that makes the write. */
const WAIT_US_MAX = 20_000_000;
const LOOK_US = 20_000;

/** For each world, by `JourneyStep.once`. */
const worlds = new WeakMap<object, Map<number, State>>();

export class MadeOnce {
  readonly #client: Guest;
  readonly #states: Map<number, State>;

  constructor(client: Guest) {
    const world = supervisorOf(client.ports)?.fleet ?? client;
    this.#client = client;
    this.#states = worlds.get(world) ?? new Map<number, State>();
    worlds.set(world, this.#states);
  }

  set(once: number, given: readonly Field[]): void {
    this.#states.set(once, given);
  }

  /**
   * @returns what its response gave. Null: a fault has lost that response, and the write is now refused
   * @throws what `make` throws
   */
  async get(once: number, make: () => Promise<readonly Field[]>): Promise<readonly Field[] | null> {
    for (let us = 0; this.#states.get(once) === 'making' && us < WAIT_US_MAX; us += LOOK_US)
      await new Promise<void>((resolve) => this.#client.work(LOOK_US, resolve));
    const before = this.#states.get(once);
    if (typeof before === 'object') return before;
    this.#states.set(once, 'making');
    try {
      const given = await make();
      this.set(once, given);
      return given;
    } catch (error) {
      const now = this.#states.get(once);
      if (typeof now === 'object') return now;
      this.#states.set(once, 'unsure');
      if (before !== undefined && error instanceof RouteError) return null;
      throw error;
    }
  }
}
