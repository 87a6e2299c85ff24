/**
 * When the work began that a note tells of. A note comes at the end of its work, so two notes may come in
 * another order than their effects. Each answer here is early rather than late.
 */
import { FINAL_CHECK_BEGAN, FINAL_CHECK_ENDED } from '../../../core/final-check.ts';
import type { Handlers, WatchContext } from '../../property.ts';
import { RequestIndex } from '../services/request-index.ts';
import type { Note } from './note.ts';
import { idText } from './note.ts';

export interface Beginning {
  readonly beganUs: number;
  /** Earlier than `beganUs` if the work may also belong to a call that its client has given up. */
  readonly earliestUs: number;
}

export class Beginnings {
  /** Calls and checks of clients, the oldest first. */
  readonly #open = new Map<number | string, { readonly at: number; readonly node: number }>();
  /** When a call first had this value in its argument. */
  readonly #asked = new Map<string, number>();
  /** When the programs of a host last ended. */
  readonly #ended = new Map<number, number>();
  /** When each call began, by its id. A service may go on with a call that has ended. */
  readonly #invoked = new Map<number, number>();
  readonly #requests: RequestIndex;
  /** When the oldest call with an unknown outcome began. */
  #givenUpUs = Infinity;
  /** The call that has led to the latest note. Null: it is not known. */
  #callOfNote: number | null = null;

  constructor(requests: RequestIndex) {
    this.#requests = requests;
  }

  static of(context: WatchContext): Beginnings {
    return context.shared('beginnings', () => new Beginnings(RequestIndex.of(context)));
  }

  readonly on: Handlers = {
    invoked: ({ id, op }, { at, node }) => {
      this.#open.set(id, { at, node });
      this.#invoked.set(id, at);
      for (const value of Object.values(op ?? {}).map(idText))
        if (!this.#asked.has(value)) this.#asked.set(value, at);
    },
    completed: ({ id, outcome }) => {
      this.#open.delete(id);
      if (outcome === 'info') this.#givenUpUs = Math.min(this.#givenUpUs, this.#invoked.get(id) ?? Infinity);
    },
    recorded: ({ workedOn }) => {
      this.#callOfNote = workedOn === undefined ? null : this.#requests.callOf(workedOn);
    },
    [FINAL_CHECK_BEGAN]: ({ name }, { at, node }) => void this.#open.set(name, { at, node }),
    [FINAL_CHECK_ENDED]: ({ name }) => void this.#open.delete(name),
    exited: (_, { at, node }) => void this.#ended.set(node, at),
    crashed: (_, { at, node }) => void this.#ended.set(node, at),
  };

  /**
   * Returns when the work began that handed in the job of the latest note: with the call that names the job,
   * or else with the call that has led to the note.
   */
  ofJob(value: string, { evidence: { at } }: Note): Beginning {
    const askedUs = this.#asked.get(value);
    if (askedUs !== undefined) return { beganUs: askedUs, earliestUs: askedUs };
    const tracedUs = this.#callOfNote === null ? undefined : this.#invoked.get(this.#callOfNote);
    // A program that works in batches makes notes for other open calls, too.
    const beganUs = Math.min(tracedUs ?? at, this.#open.values().next().value?.at ?? at);
    return { beganUs, earliestUs: tracedUs === undefined ? Math.min(beganUs, this.#givenUpUs) : beganUs };
  }

  /** Returns when a read began: with the oldest open call of its client, or the start of its service. */
  ofRead({ evidence: { node } }: Note): number {
    for (const call of this.#open.values()) if (call.node === node) return call.at;
    return this.#ended.get(node) ?? 0;
  }
}
