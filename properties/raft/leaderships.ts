/** The servers that lead now, as each of them believes, and when they sent their rounds of heartbeats. */
import type { Watch, WatchContext } from '../property.ts';

export interface Leadership {
  readonly term: number;
  /** By round. */
  readonly sentAt: number[];
}

export class Leaderships implements Watch {
  /** By server. */
  readonly #all: (Leadership | undefined)[] = [];

  readonly on: Watch['on'] = {
    leaderElected: ({ term }, { node }) => {
      this.#all[node] = { term, sentAt: [-Infinity] };
    },
    steppedDown: (_o, { node }) => this.#end(node),
    crashed: (_o, { node }) => this.#end(node),
    stopped: (_o, { node }) => this.#end(node),
    roundSent: ({ term, round }, { node, at }) => {
      const leadership = this.#all[node];
      if (leadership?.term === term) leadership.sentAt[round] = at;
    },
  };

  static of(context: WatchContext): Leaderships {
    return context.shared('leaderships', () => new Leaderships());
  }

  at(server: number): Leadership | undefined {
    return this.#all[server];
  }

  #end(server: number): void {
    this.#all[server] = undefined;
  }
}
