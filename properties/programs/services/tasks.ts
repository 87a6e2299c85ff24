/**
 * Whose work a request is. All that follows from one call of a client is one task, over all hosts. So is what
 * follows from one timer of a program, and one job that a program takes from a queue.
 */
import type { Cause, RequestFacts } from '../../../core/observe-requests.ts';
import type { Envelope, ObservationOf } from '../../../core/observe.ts';
import { causeWithId, idOfCause } from '../../../core/text/causes.ts';
import type { WatchContext } from '../../property.ts';
import { hostNamer } from '../../words.ts';
import { isChain, sentBy, type Chain } from './chains.ts';
import { RequestIndex } from './request-index.ts';

export interface Task {
  readonly id: string;
  /** `client-1`. */
  readonly by: string;
  /** `pay amount 16`. */
  readonly what: string;
  /** The client function of a call, such as `pay`. */
  readonly functionName?: string | undefined;
  /**
   * Whether a client's call or check caused it. Other work of a program may be a repetition: clients of
   * databases send requests again after a lost connection.
   */
  readonly isAsked: boolean;
  /** Whether a generated request has itself named this value for a field of this name. */
  hasSent?(field: string, value: string): boolean;
}

/** A request to a database, or work of a program with its files. */
export interface DataRequest {
  /** Null: it is not known. */
  readonly task: Task | null;
  /** The host of the program. */
  readonly host: number;
  readonly text: string;
  /** Null for a file. */
  readonly facts: RequestFacts | null;
}

export class Tasks {
  readonly #nameOf: (host: number) => string;
  readonly #index: RequestIndex;
  /** By request. A task is fixed when its first request is taken, because later jobs change the count. */
  readonly #tasks = new Map<string, Task | null>();
  readonly #calls = new Map<
    number,
    { readonly host: number; readonly name: string; readonly what: string; readonly chain?: Chain }
  >();
  /** Hosts that take HTTP requests. */
  readonly #servers = new Set<number>();
  /** The number of jobs that a program has taken, by its boot. */
  readonly #jobs = new Map<string, number>();

  constructor(context: WatchContext) {
    this.#nameOf = hostNamer(context);
    this.#index = RequestIndex.of(context);
  }

  invoked({ id, op }: ObservationOf<'invoked'>, { node }: Envelope): void {
    const { f, function: called, ...fields } = op as { readonly [name: string]: unknown };
    const values = Object.entries(fields).map(([name, value]) => `${name} ${shown(value)}`);
    const name = shown(called ?? f);
    const call = isChain(fields)
      ? { what: name, chain: fields }
      : { what: `${name} ${values.join(', ')}`.trim() };
    this.#calls.set(id, { host: node, name, ...call });
  }

  taken({ request: id, cause, text }: ObservationOf<'requestTaken'>): void {
    const { facts, server, parent, root, rootHost } = this.#index.get(id)!;
    if (facts.kind === 'http') this.#servers.add(server);
    if (parent === null && root.kind === 'boot' && facts.mayTakeJob === true)
      this.#jobs.set(cause, (this.#jobs.get(cause) ?? 0) + 1);
    const task = parent === null ? this.#begunBy(root, rootHost) : (this.#tasks.get(cause) ?? null);
    const chain = parent === null && root.kind === 'call' ? this.#calls.get(root.id)?.chain : undefined;
    // The client of a chain computes nothing from its responses, so each request of it is a task of its own.
    const own = task && chain && { ...task, id: `${task.id} ${id}`, what: text, hasSent: sentBy(chain) };
    this.#tasks.set(id, own ?? task);
  }

  /** @param id a request, or another cause of work */
  request(id: string, { node }: Envelope): DataRequest {
    const request = this.#index.get(id);
    if (request === undefined)
      return { task: this.#begunBy(causeWithId(id), node), host: node, text: '', facts: null };
    const { taken, facts, server } = request;
    const host = facts.kind === 'http' ? server : taken.from;
    return { task: this.#tasks.get(id) ?? null, host, text: taken.text, facts };
  }

  #begunBy(cause: Cause, host: number): Task | null {
    const id = idOfCause(cause);
    const by = this.#nameOf(host);
    if (cause.kind === 'call') {
      const call = this.#calls.get(cause.id);
      return {
        id,
        by: this.#nameOf(call?.host ?? host),
        what: call?.what ?? id,
        functionName: call?.name,
        isAsked: true,
      };
    }
    if (cause.kind === 'check') return { id, by, what: `${cause.name}()`, isAsked: true };
    if (cause.kind === 'timer') return { id, by, what: 'work of a timer', isAsked: false };
    // A server's work outside of requests may belong to one of them, whose context was lost.
    const job = this.#jobs.get(id);
    if (job === undefined || this.#servers.has(host)) return null;
    return { id: `${id} ${job}`, by, what: `job ${job}`, isAsked: false };
  }
}

function shown(value: unknown): string {
  return typeof value === 'string' ? value : (JSON.stringify(value) ?? '');
}
