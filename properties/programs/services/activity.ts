/** Follows what services do in the background, and compares that with the baseline run. */
import type { RequestFacts } from '../../../core/observe-requests.ts';
import type { BackgroundWork } from '../../baseline.ts';
import { factsOfRequest } from '../requests/facts.ts';
import { mayStandFor } from '../../data/inexact-lines.ts';
import { addAt } from '../../map-entries.ts';
import type { Handlers, ProgramsPlan } from '../../property.ts';
import { serviceAt, serviceNameAt } from './service-at.ts';
import { keepsComing } from './recurring.ts';

/** A run waits at most this long to see whether a service connects again. */
const QUIET_MAX_US = 10_000_000;

export type WorkName = Pick<BackgroundWork, 'kind' | 'service' | 'peer' | 'request' | 'place'>;

export interface Difference {
  readonly work: BackgroundWork;
  readonly how: 'stopped' | 'doubled' | 'reconnects';
  /** The host that did it last, and when. Null: none ever did. */
  readonly last: Seen | null;
  /** The subscriptions that it has, or the connections that it has opened since the rest began. */
  readonly count: number;
  /** The service still has a connection to the peer, and has not noticed that it is dead. */
  readonly isAfterSilence: boolean;
}

interface Seen {
  readonly node: number;
  readonly at: number;
}

/** A connection that its client has not closed. */
interface Connection {
  readonly client: number;
  readonly server: number;
  readonly subscriptions: Set<string>;
  /** The request that has no response yet, or whose response may be a stream. */
  open: { readonly id: string; readonly poll: string | null; readonly stream: string | null } | null;
  isDead: boolean;
}

/** A command may name its consumer or its queue by a random word, so only its name counts for a poll. */
export function requestName({ kind, name, shape }: RequestFacts, as: 'poll' | 'subscription'): string {
  return kind === 'command' && as === 'poll' ? name : shape;
}

export function keyOf({ kind, service, peer, request, place }: WorkName): string {
  return `${kind} ${service} ${kind === 'timer' ? place : `${peer} ${request}`}`;
}

export class Activity {
  readonly #plan: Pick<ProgramsPlan, 'services' | 'baseline'>;
  /** By key, as are the times at which connections were opened. */
  readonly #last = new Map<string, Seen>();
  readonly #opened = new Map<string, number[]>();
  readonly #connections = new Map<string, Connection>();
  /** The connections of the requests that have no response yet. */
  readonly #asked = new Map<string, Connection>();
  /** The services that run another version than in the baseline run. */
  readonly #replaced = new Set<string>();
  #healedUs = Infinity;

  constructor(plan: Pick<ProgramsPlan, 'services' | 'baseline'>) {
    this.#plan = plan;
  }

  readonly on: Handlers = {
    healed: ({ phase }, { at }) => {
      if (phase === 'all') this.#healedUs = at;
    },
    loopRan: ({ place }, { node, at }) =>
      this.#last.set(keyOf({ ...this.#workName('timer', node, node), place }), { node, at }),
    connectionOpened: ({ connection, peer: server }, { node: client, at }) => {
      this.#connections.set(connection, {
        client,
        server,
        subscriptions: new Set(),
        open: null,
        isDead: false,
      });
      const key = keyOf(this.#workName('connection', client, server));
      this.#last.set(key, { node: client, at });
      addAt(this.#opened, key, at);
    },
    connectionClosed: ({ connection }) => this.#connections.delete(connection),
    connectionHit: ({ connection, how }) => {
      const hit = this.#connections.get(connection);
      if (hit !== undefined && how === 'silenced') hit.isDead = true;
    },
    requestTaken: (taken, { node: server, at }) => {
      const facts = factsOfRequest(taken);
      const keyAs = (kind: 'poll' | 'subscription'): string => {
        const key = keyOf({ ...this.#workName(kind, taken.from, server), request: requestName(facts, kind) });
        this.#last.set(key, { node: taken.from, at });
        return key;
      };
      const poll = keyAs('poll');
      const connection = this.#connections.get(taken.via ?? '');
      if (connection === undefined) return;
      if (facts.action === 'subscribes') connection.subscriptions.add(keyAs('subscription'));
      const stream = facts.kind === 'http' ? keyAs('subscription') : null;
      connection.open = { id: taken.request, poll, stream };
      this.#asked.set(taken.request, connection);
    },
    requestAnswered: ({ request }) => {
      const connection = this.#asked.get(request);
      this.#asked.delete(request);
      if (connection?.open?.id === request) connection.open = { ...connection.open, poll: null };
    },
    deployed: ({ file }, { node }) => {
      const { name = '', entry = file } = serviceAt(this.#plan.services, node) ?? {};
      if (!entry.endsWith(file)) this.#replaced.add(name);
    },
    crashed: (_, { node }) => this.#ended(node),
    exited: (_, { node }) => this.#ended(node),
  };

  /** The number of connections that work, and have this subscription or wait for this poll. */
  connectionsWith(name: WorkName): number {
    const key = keyOf(name);
    const has = ({ subscriptions, open, client, server }: Connection): boolean =>
      name.kind === 'connection'
        ? keyOf(this.#workName('connection', client, server)) === key
        : subscriptions.has(key) || open?.poll === key || open?.stream === key;
    return [...this.#connections.values()].filter((one) => !one.isDead && has(one)).length;
  }

  /** The work that is not yet as in the baseline run. @param restsSinceUs the end of the last call */
  differences(restsSinceUs: number, nowUs: number): readonly Difference[] {
    return (this.#plan.baseline?.background ?? []).flatMap((given) => {
      const work = this.#atItsLine(given);
      const how = this.#howItDiffers(work, restsSinceUs, nowUs);
      if (how === null) return [];
      const opened = this.#opened.get(keyOf(work))?.filter((us) => us >= restsSinceUs);
      const isOfLink = ({ client, server }: Connection): boolean =>
        this.#serviceOf(client) === work.service && this.#serviceOf(server) === work.peer;
      return {
        work,
        how,
        last: this.#last.get(keyOf(work)) ?? null,
        count: opened?.length ?? this.connectionsWith(work),
        isAfterSilence: [...this.#connections.values()].some((one) => one.isDead && isOfLink(one)),
      };
    });
  }

  /** Several loops may have shared a wrong line. The one that ran last stands for them. */
  #atItsLine(work: BackgroundWork): BackgroundWork {
    if (work.hasInexactLines !== true || this.#last.has(keyOf(work))) return work;
    const taken = new Set(this.#plan.baseline?.background?.map(keyOf));
    const [latest] = [...this.#last]
      .filter(([key]) => !taken.has(key) && mayStandFor(keyOf(work), key))
      .sort(([, a], [, b]) => b.at - a.at);
    const start = keyOf({ ...work, place: '' });
    return latest === undefined ? work : { ...work, place: latest[0].slice(start.length) };
  }

  #howItDiffers(work: BackgroundWork, restsSinceUs: number, nowUs: number): Difference['how'] | null {
    const key = keyOf(work);
    // A timer that has not run since the start may only have moved to another line.
    if (this.#replaced.has(work.service) || (work.kind === 'timer' && !this.#last.has(key))) return null;
    if (work.kind === 'connection')
      return keepsComing(this.#opened.get(key) ?? [], nowUs, QUIET_MAX_US) ? 'reconnects' : null;
    const count = this.connectionsWith(work);
    if (work.kind === 'subscription')
      return count < work.count ? 'stopped' : count > work.count ? 'doubled' : null;
    // A package that has reconnected may send its last request once more, and then stop.
    const sinceUs = Math.max(this.#healedUs + work.periodUs, restsSinceUs - work.periodUs);
    return count > 0 || (this.#last.get(key)?.at ?? 0) > sinceUs ? null : 'stopped';
  }

  #ended(host: number): void {
    for (const [key, { node }] of this.#last)
      if (node === host && key.startsWith('timer ')) this.#last.delete(key);
    for (const [name, connection] of this.#connections) {
      if (connection.client === host) this.#connections.delete(name);
      else if (connection.server === host) connection.isDead = true;
    }
  }

  #serviceOf(host: number): string {
    return serviceNameAt(this.#plan.services, host);
  }

  #workName(kind: WorkName['kind'], client: number, server: number): WorkName {
    return { kind, service: this.#serviceOf(client), peer: this.#serviceOf(server), request: '', place: '' };
  }
}
