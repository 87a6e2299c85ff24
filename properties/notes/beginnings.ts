/**
 * When the work began that a note tells of. A note comes at the end of its work, so two notes may come in
 * another order than their effects. Each answer here is early rather than late.
 */
import type { Handlers, WatchContext } from '../property.ts';
import type { Note } from './note.ts';
import { textOf } from './note.ts';

export class Beginnings {
  /** Calls and checks of clients, the oldest first. */
  readonly #open = new Map<number | string, { readonly at: number; readonly node: number }>();
  /** When a call first had this value in its argument. */
  readonly #asked = new Map<string, number>();
  /** When the programs of a host last ended. */
  readonly #ended = new Map<number, number>();

  static of(context: WatchContext): Beginnings {
    return context.shared('beginnings', () => new Beginnings());
  }

  readonly on: Handlers = {
    invoked: ({ id, op }, { at, node }) => {
      this.#open.set(id, { at, node });
      for (const value of Object.values(op ?? {}).map(textOf))
        if (!this.#asked.has(value)) this.#asked.set(value, at);
    },
    completed: ({ id }) => void this.#open.delete(id),
    judging: ({ name }, { at, node }) => void this.#open.set(name, { at, node }),
    judged: ({ name }) => void this.#open.delete(name),
    exited: (_, { at, node }) => void this.#ended.set(node, at),
    crashed: (_, { at, node }) => void this.#ended.set(node, at),
  };

  /**
   * Returns when the work began that handed in a job: the call that names it, or else the oldest one that is
   * open.
   */
  ofJob(value: string, { evidence: { at } }: Note): number {
    return this.#asked.get(value) ?? this.#open.values().next().value?.at ?? at;
  }

  /** Returns when a read began: with the oldest open call of its client, or the start of its service. */
  ofRead({ evidence: { node } }: Note): number {
    for (const call of this.#open.values()) if (call.node === node) return call.at;
    return this.#ended.get(node) ?? 0;
  }
}
