/**
 * A majority can serve all clients while another server is stuck, so clients alone do not show that. The
 * process of a user's protocol can say that it is not ready (`Process.whyNotReady`).
 */
import { side } from '../finding.ts';
import type { Handlers, Watch, WatchContext } from '../property.ts';
import { hostNamer, seconds } from '../words.ts';
import type { Rule, RuleContext } from './rule.ts';

/** Being ready for less than this share of the time before it does not count. */
const BLIP_SHARE = 1 / 100;

interface NotReady {
  readonly since: number;
  /** Null: it is down. */
  readonly why: string | null;
}

export class Readiness implements Watch {
  /** Whether any process has said whether it is ready. */
  isTold = false;
  /** By server. */
  readonly notReady = new Map<number, NotReady>();

  /** By server: its last time of not being ready that has ended. */
  readonly #last = new Map<number, { readonly since: number; readonly until: number }>();

  readonly on: Handlers = {
    readinessTold: ({ whyNot }, { node, at }) => {
      this.isTold = true;
      const since = this.notReady.get(node)?.since;
      if (whyNot !== null)
        this.notReady.set(node, { since: since ?? this.#beginningAt(node, at), why: whyNot });
      else if (since !== undefined) {
        this.notReady.delete(node);
        this.#last.set(node, { since, until: at });
      }
    },
    crashed: (_o, { node, at }) => {
      if (this.isTold && this.#servers.includes(node)) this.notReady.set(node, { since: at, why: null });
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

  isReady(server: number): boolean {
    return !this.notReady.has(server);
  }
}

interface ReadinessRule extends Rule {
  /** Whether a server is not ready, and still has time. */
  waits(): boolean;
  /** Call it at the end of the run. */
  end(): void;
}

/**
 * Every server is ready within the bound after all hosts are healed. Before that, it may need one that is
 * not.
 */
export function serversGetReady({ context, checked, fail }: RuleContext, boundUs: number): ReadinessRule {
  const readiness = Readiness.of(context);
  let healedAt = Infinity;

  const report = (node: number, { since, why }: NotReady, at: number): void => {
    const name = hostNamer(context)(node);
    const state = why === null ? 'down' : `not ready (${why})`;
    const waited = seconds(at - Math.max(since, healedAt));
    fail(at, {
      rule: 'not-ready',
      message: `${name} was still ${state} after ${waited}`,
      about: { host: name },
      expected: side('ready', `${name} could reach all other servers.`),
      observed: side(state, `${name} had not been ready for ${seconds(at - since)}.`),
      evidence: [
        { at: since, node, text: 'was not ready from here on' },
        { at, node, text: `stayed ${state} until ${seconds(at)}` },
      ],
    });
  };

  return {
    on: {
      healed({ phase }, { at }) {
        if (phase === 'all') healedAt = at;
      },
    },
    look(at) {
      if (at <= healedAt + boundUs) return;
      for (const [node, state] of readiness.notReady) if (at > state.since + boundUs) report(node, state, at);
    },
    waits: () => readiness.notReady.size > 0,
    end() {
      if (!readiness.isTold) {
        // reports/terminal/unchecked-lines.ts reads these keys.
        if (context.system === 'protocol') context.count('only-clients', 'progress');
      } else if (readiness.notReady.size > 0)
        context.count('unchecked-servers', 'progress', readiness.notReady.size);
      else if (healedAt < Infinity) checked.count += 1;
    },
  };
}
