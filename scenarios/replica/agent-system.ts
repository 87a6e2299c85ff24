/**
 * The replica with clients that also watch and observe, by the same logic as the client library. They emit
 * what they hear, and properties check that. Their polls are no part of the history. Each further page
 * of a listing is an operation of its own.
 */
import { Observer } from '../../core/client/election.ts';
import { Watch } from '../../core/client/watch.ts';
import type { PageRules, WatchClient } from '../../core/client/watch.ts';
import type { WatchSubject } from '../../core/machine/change.ts';
import type { Page, Query } from '../../core/machine/queries.ts';
import type { Ports } from '../../core/ports.ts';
import type { Ask, ClientProcess, Done } from '../engine/author/scenario.ts';
import { replicaKnobs } from './knobs.ts';
import { OldestPosition } from './oldest-position.ts';
import { replica } from './replica-system.ts';
import type { ReplicaDraws } from './replica-configuration.ts';
import type { ReplicaParts, ReplicaSystem } from './replica-system.ts';

/** Both end *ok* after `waitUs`, or earlier with `{ error }`. */
export type ListenOperation =
  | {
      readonly f: 'watch';
      readonly subject: WatchSubject;
      /**
       * The watch begins at the newest index in an answer to this client, or at the first or next step of a
       * search for the oldest possible index. Default: the present one.
       */
      readonly after?: 'last-answer' | 'new-search' | 'search';
      readonly waitUs: number;
    }
  | { readonly f: 'observe'; readonly lock: string; readonly waitUs: number };

/** The ids of polls begin here, above those of the history. */
const firstPollId = 1_000_000_000_000;
/** The inner client has timer 0. */
const endTimer = 1;

/** Acts on all watches and observers of the client, as a caller does who is slow to read them. */
type PauseOperation = { readonly f: 'pauseListening' } | { readonly f: 'resumeListening' };

type Listing = Extract<Query, { readonly f: 'list' }>;

interface AgentOptions {
  readonly done: Done;
  readonly ask: Ask;
  /** Changes that a replica keeps. */
  readonly watchHistory: number;
  readonly pageRules: PageRules | undefined;
}

export class AgentClient implements ClientProcess {
  readonly #ports: Ports;
  readonly #options: AgentOptions;
  readonly #listings = new Map<number, Listing>();
  readonly #inner: ClientProcess;
  readonly #listeners = new Map<number, { readonly listener: Watch | Observer; readonly endUs: number }>();
  #lastPollId = firstPollId;
  #lastPlace = 0;
  #search = new OldestPosition(0);

  constructor(ports: Ports, options: AgentOptions, makeInner: (done: Done) => ClientProcess) {
    this.#ports = ports;
    this.#options = options;
    this.#inner = makeInner((id, outcome, value, place = 0, ...request) => {
      this.#lastPlace = Math.max(this.#lastPlace, place);
      if (id < firstPollId) {
        options.done(id, outcome, value, place, ...request);
        return this.#continueListing(id, outcome === 'ok' ? value : null);
      }
      const nowUs = ports.clock.monotonicUs();
      for (const { listener } of [...this.#listeners.values()])
        listener.completed(nowUs, id, outcome, value, place);
    });
  }

  /** Asks for the next page, as `list` of the client library does. */
  #continueListing(id: number, answer: unknown): void {
    const listing = this.#listings.get(id);
    if (listing === undefined) return;
    this.#listings.delete(id);
    const page = answer as Partial<Page> | null;
    const last = page?.more === true ? page.entries?.at(-1) : undefined;
    if (last === undefined) return;
    const next = { ...listing, after: last.key };
    this.invoke(this.#options.ask(next), next, 0);
  }

  invoke(id: number, operation: unknown, group: number): void {
    const op = operation as ListenOperation | PauseOperation | Listing;
    if (op.f === 'pauseListening' || op.f === 'resumeListening') return this.#pauseOrResume(id, op);
    if (op.f === 'list') this.#listings.set(id, op);
    if (op.f !== 'watch' && op.f !== 'observe') return this.#inner.invoke(id, operation, group);
    const client: WatchClient = {
      pageRules: this.#options.pageRules,
      submit: (_, query) => {
        if (query.f === 'inspect') this.#ports.emit({ kind: 'observerRead', id });
        const pollId = (this.#lastPollId += 1);
        this.#inner.invoke(pollId, query, group);
        return pollId;
      },
    };
    const listener = this.#listenerOf(id, op, client);
    const nowUs = this.#ports.clock.monotonicUs();
    this.#listeners.set(id, { listener, endUs: nowUs + op.waitUs });
    this.#armEnd();
    listener.resume(nowUs);
  }

  #pauseOrResume(id: number, { f }: PauseOperation): void {
    for (const { listener } of [...this.#listeners.values()]) {
      if (f === 'pauseListening') listener.pause();
      else listener.resume(this.#ports.clock.monotonicUs());
    }
    this.#options.done(id, 'ok', null);
  }

  #listenerOf(id: number, op: ListenOperation, client: WatchClient): Watch | Observer {
    const ports = this.#ports;
    const failed = (refusal: unknown): void => this.#end(id, refusal);
    if (op.f === 'observe') {
      return new Observer(client, op.lock, {
        leader: (leader) => ports.emit({ kind: 'leaderHeard', id, ...(leader ?? { name: '', token: 0 }) }),
        failed,
      });
    }
    return new Watch(client, op.subject, this.#startOf(id, op), {
      started: (after) => {
        this.#search.began(after);
        ports.emit({ kind: 'watchStarted', id, after });
      },
      changed: (changes) => changes.forEach((change) => ports.emit({ kind: 'watchHeard', id, change })),
      failed,
    });
  }

  #startOf(id: number, op: Extract<ListenOperation, { f: 'watch' }>): number | null {
    if (op.after === undefined) return null;
    if (op.after === 'last-answer') return this.#lastPlace;
    if (op.after === 'new-search') this.#search = new OldestPosition(this.#lastPlace);
    const after = Math.min(this.#search.next(), this.#lastPlace);
    this.#ports.emit({ kind: 'watchAimed', id, after, history: this.#options.watchHistory });
    return after;
  }

  #end(id: number, value: unknown): void {
    this.#listeners.get(id)!.listener.stop();
    this.#listeners.delete(id);
    this.#options.done(id, 'ok', value);
  }

  receive(from: number, message: unknown): void {
    this.#inner.receive(from, message);
  }

  wake(key: number): void {
    if (key !== endTimer) return this.#inner.wake(key);
    const nowUs = this.#ports.clock.monotonicUs();
    for (const [id, { endUs }] of [...this.#listeners]) if (endUs <= nowUs) this.#end(id, { stopped: true });
    this.#armEnd();
  }

  #armEnd(): void {
    const ends = [...this.#listeners.values()].map(({ endUs }) => endUs);
    if (ends.length > 0) this.#ports.timers.set(endTimer, Math.min(...ends));
  }

  describe(): unknown {
    return this.#inner.describe?.();
  }
}

/** @param watchHistory changes that a replica keeps, unless the seed draws a number */
export function agents(draws: ReplicaDraws, watchHistory: number, parts: ReplicaParts = {}): ReplicaSystem {
  const system = replica(draws, {
    ...parts,
    options: { ...parts.options, emitsKeyChanges: true },
  });
  return {
    ...system,
    knobs: replicaKnobs(draws, parts.options, { watchHistory }),
    process: (ports, configuration, groups) =>
      system.process(ports, { watchHistory, ...configuration }, groups),
    client: (ports, configuration, done, waits, ask, groups) =>
      new AgentClient(
        ports,
        { done, ask, watchHistory: configuration.watchHistory ?? watchHistory, pageRules: parts.pageRules },
        (inner) => system.client!(ports, configuration, inner, waits, ask, groups),
      ),
    planted: (replaced) => agents(draws, watchHistory, replaced),
  };
}
