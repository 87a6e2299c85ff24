/** Tells hanging calls apart by what they wait for. One mistake can make all functions of a service hang. */
import type { Handlers, WatchContext } from '../../property.ts';
import { madeAt } from '../../map-entries.ts';
import { RequestIndex, type IndexedRequest } from '../request-index.ts';
import { serviceAt } from '../service-at.ts';
import { Calls, type StartedCall } from './calls.ts';
import { serviceOf } from './check.ts';
import type { Silence } from './silences.ts';

/** These kinds of services take HTTP. There each request has its own timeout, and not the whole client. */
const TAKES_HTTP = ['program', 'stub', 'balancer'];

export class Hangs {
  readonly #context: WatchContext;
  readonly #index: RequestIndex;
  readonly #calls: Calls;
  /** The requests that each open call has led to. */
  readonly #requests = new Map<number, IndexedRequest[]>();
  /** By function: the links of its last call that ended, in the order of its requests. */
  readonly #usualLinks = new Map<string, readonly string[]>();

  constructor(context: WatchContext) {
    this.#context = context;
    this.#index = RequestIndex.of(context);
    this.#calls = Calls.of(context);
  }

  readonly on: Handlers = {
    requestTaken: ({ request: id }) => {
      const request = this.#index.get(id)!;
      const { root, facts } = request;
      if (root.kind === 'call' && facts.routine === undefined)
        madeAt(this.#requests, root.id, () => []).push(request);
    },
    completed: ({ id }) => {
      const call = this.#calls.ended;
      const links = this.#requests.get(id)?.map(({ taken, server }) => this.#linkOf(taken.from, server));
      if (call?.result === 'worked' && links !== undefined) this.#usualLinks.set(call.name, links);
      this.#requests.delete(id);
    },
  };

  /**
   * The silent connection on which the call most likely waits. No server sees a request that is sent on it,
   * so the other calls of the function tell where it went.
   */
  silenceOf({ id, name }: StartedCall, silences: readonly Silence[]): Silence | undefined {
    const requests = this.#requests.get(id) ?? [];
    const usual = this.#usualLinks.get(name) ?? [];
    const last = requests.at(-1);
    const hints: readonly ((silence: Silence) => boolean)[] = [
      ({ connection }) => connection === last?.taken.via,
      ({ client, server }) => this.#linkOf(client, server) === usual[requests.length],
      ({ client, server }) => usual.includes(this.#linkOf(client, server)),
      ({ client }) => client === last?.server,
    ];
    return hints.map((hint) => silences.findLast(hint)).find((one) => one !== undefined) ?? silences[0];
  }

  /** @param open all calls that hang */
  topicOf(call: StartedCall, silence: Silence | undefined, open: readonly StartedCall[]): string {
    if (silence !== undefined) return topicOfSilence(this.#context, silence, call.name);
    const link = this.#nextLinkOf(call);
    // Calls of several functions that stop before the same server wait for something shared, such as a pool.
    const isShared = open.some((other) => other.name !== call.name && this.#nextLinkOf(other) === link);
    return link !== undefined && isShared ? link : call.name;
  }

  #linkOf(client: number, server: number): string {
    return linkOf(this.#context, client, server);
  }

  /** The link of the request that the function usually leads to next. */
  #nextLinkOf({ id, name }: StartedCall): string | undefined {
    return this.#usualLinks.get(name)?.[this.#requests.get(id)?.length ?? 0];
  }
}

/** @param name of the function that has failed */
export function topicOfSilence(context: WatchContext, { client, server }: Silence, name: string): string {
  const connection = linkOf(context, client, server);
  const { kind = 'program' } = serviceAt(context.programs?.services ?? [], server) ?? {};
  return TAKES_HTTP.includes(kind) ? `${name}, ${connection}` : connection;
}

/** `shop to db` */
function linkOf(context: WatchContext, client: number, server: number): string {
  return `${serviceOf(context, client)} to ${serviceOf(context, server)}`;
}
