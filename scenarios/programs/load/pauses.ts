/**
 * Ends each pause of a plan as soon as the replicas of a sync engine show equal states. Their notes decide
 * that, and no property does, so the hash of a run does not depend on which properties watch it.
 */
import type { Envelope, Observation, ObservationOf } from '../../../core/observe.ts';
import { syncNotes } from '../../../properties/programs/data/sync-notes.ts';
import type { World } from '../../../sim/world.ts';

/** An engine may show an edit only when its server has confirmed it, so the first looks prove little. */
const LEAST_US = 300_000;

interface Look {
  /** Undefined: the replica has not opened, or `state()` has thrown. */
  readonly state: unknown;
  readonly atUs: number;
}

export class Pauses {
  readonly #world: () => World;
  /** By host and subprocess: the latest look at its replica. */
  readonly #looks = new Map<string, Look>();
  /** Infinity: no pause is on. */
  #beganUs = Infinity;

  constructor(world: () => World) {
    this.#world = world;
  }

  observe(observation: Observation, { node, at }: Envelope): void {
    if (observation.kind === 'pauseBegan') this.#beganUs = at;
    if (observation.kind !== 'recorded') return;
    const { name, fields, subprocess = '' } = observation as ObservationOf<'recorded'>;
    const replica = `${node} ${subprocess}`;
    const { exact, json } = fields as { readonly exact?: unknown; readonly json?: unknown };
    if (name === syncNotes.started || name === syncNotes.state)
      this.#looks.set(replica, { state: exact ?? json, atUs: at });
    else if (name === syncNotes.unchanged)
      this.#looks.set(replica, { state: this.#looks.get(replica)?.state, atUs: at });
    if (!this.#areEqual()) return;
    this.#beganUs = Infinity;
    this.#world().endPause();
  }

  #areEqual(): boolean {
    if (this.#beganUs === Infinity) return false;
    const looks = [...this.#looks.values()];
    const isFresh = ({ state, atUs }: Look): boolean =>
      state !== undefined && atUs >= this.#beganUs + LEAST_US;
    return looks.every(isFresh) && new Set(looks.map(({ state }) => state)).size === 1;
  }
}
