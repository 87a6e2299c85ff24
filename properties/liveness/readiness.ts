/**
 * A majority can serve all clients while another server is stuck, so clients alone do not show that. The
 * process of a user's protocol can say that it is not ready (`Process.whyNotReady`).
 */
import type { Handlers, Watch, WatchContext } from '../property.ts';

/** Being ready for less than this share of the time before it does not count. */
const BLIP_SHARE = 1 / 100;

interface NotReady {
  readonly since: number;
  /** Null: it is down. */
  readonly why: string | null;
}

export class Readiness implements Watch {
  /** Whether any process has said whether it is ready. */
  isReported = false;
  /** By server. */
  readonly notReady = new Map<number, NotReady>();

  /** By server: its last time of not being ready that has ended. */
  readonly #last = new Map<number, { readonly since: number; readonly until: number }>();

  readonly on: Handlers = {
    readinessTold: ({ whyNot }, { node, at }) => {
      this.isReported = true;
      const since = this.notReady.get(node)?.since;
      if (whyNot !== null)
        this.notReady.set(node, { since: since ?? this.#beginningAt(node, at), why: whyNot });
      else if (since !== undefined) {
        this.notReady.delete(node);
        this.#last.set(node, { since, until: at });
      }
    },
    crashed: (_o, { node, at }) => {
      if (this.isReported && this.#servers.includes(node)) this.notReady.set(node, { since: at, why: null });
    },
  };
  readonly #servers: readonly number[];

  private constructor({ servers }: WatchContext) {
    this.#servers = servers;
  }

  /** Shared by all properties of a run. */
  static of(context: WatchContext): Readiness {
    return context.shared('readiness', () => new Readiness(context));
  }

  /** A server that fails again as soon as it has recovered has not recovered. */
  #beginningAt(server: number, at: number): number {
    const last = this.#last.get(server);
    return last !== undefined && at - last.until < (last.until - last.since) * BLIP_SHARE ? last.since : at;
  }
}
