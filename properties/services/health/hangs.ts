/** Tells hanging calls apart by what they wait for. One mistake can make all functions of a service hang. */
import type { Handlers, WatchContext } from '../../property.ts';
import { madeAt } from '../../map-entries.ts';
import { RequestIndex, type IndexedRequest } from '../request-index.ts';
import { serviceAt } from '../service-at.ts';
import type { StartedCall } from './calls.ts';
import { serviceOf } from './check.ts';
import type { Silence } from './silences.ts';

/** These kinds of services take HTTP. There each request has its own timeout, and not the whole client. */
const TAKES_HTTP = ['program', 'stub', 'balancer'];

export class Hangs {
  readonly #context: WatchContext;
  readonly #index: RequestIndex;
  /** The requests that each open call has led to. */
  readonly #requests = new Map<number, IndexedRequest[]>();

  constructor(context: WatchContext) {
    this.#context = context;
    this.#index = RequestIndex.of(context);
  }

  readonly on: Handlers = {
    requestTaken: ({ request: id }) => {
      const request = this.#index.get(id)!;
      if (request.root.kind === 'call') madeAt(this.#requests, request.root.id, () => []).push(request);
    },
    completed: ({ id }) => this.#requests.delete(id),
  };

  /** The silent connection that the call has used, or else one of a host that works on it, or else any. */
  silenceOf({ id, client }: StartedCall, silences: readonly Silence[]): Silence | undefined {
    const requests = this.#requests.get(id) ?? [];
    const hosts = [client, ...requests.map(({ server }) => server)];
    const of = (host: number): Silence | undefined => silences.findLast((one) => one.client === host);
    return (
      silences.findLast(({ connection }) => requests.some(({ taken }) => taken.via === connection)) ??
      hosts.map(of).findLast((one) => one !== undefined) ??
      silences[0]
    );
  }

  /** @param open all calls that hang */
  topicOf(call: StartedCall, silence: Silence | undefined, open: readonly StartedCall[]): string {
    if (silence !== undefined) return topicOfSilence(this.#context, silence, call.name);
    const service = this.#stuckIn(call);
    // They wait for something that they share, such as a pool.
    const isShared = open.some((other) => other.name !== call.name && this.#stuckIn(other) === service);
    return service !== null && isShared ? service : call.name;
  }

  /** The service that took the call's last request, if that is a program. It has asked nobody since. */
  #stuckIn({ id }: StartedCall): string | null {
    const last = this.#requests.get(id)?.at(-1);
    const service = last && serviceAt(this.#context.programs?.services ?? [], last.server);
    return service?.kind === 'program' ? service.name : null;
  }
}

/** @param name of the function that has failed */
export function topicOfSilence(context: WatchContext, { client, server }: Silence, name: string): string {
  const connection = `${serviceOf(context, client)} to ${serviceOf(context, server)}`;
  const { kind = 'program' } = serviceAt(context.programs?.services ?? [], server) ?? {};
  return TAKES_HTTP.includes(kind) ? `${name}, ${connection}` : connection;
}
