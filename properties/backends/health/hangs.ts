/** Tells hanging calls apart by what they wait for. One mistake can make all functions of a service hang. */
import { IN_QUEUE } from '../../data/mistake.ts';
import type { Handlers, WatchContext } from '../../property.ts';
import { RequestIndex, type IndexedRequest } from '../../programs/services/request-index.ts';
import { serviceAt } from '../../programs/services/service-at.ts';
import { Calls, type StartedCall } from '../../programs/services/calls.ts';
import { serviceOf } from './check.ts';
import type { Silence } from '../../programs/services/silences.ts';

/** These kinds of services take HTTP. There each request has its own timeout, and not the whole client. */
const TAKES_HTTP = ['program', 'stub', 'balancer'];

/** After its last request, a handler may work for so long before it joins the queue of a pool. */
const UNTIL_QUEUE_US = 1_000_000;

/** A request that a function usually leads to. */
interface UsualStep {
  /** `shop to db` */
  readonly link: string;
  readonly shape: string;
}

export class Hangs {
  readonly #context: WatchContext;
  readonly #index: RequestIndex;
  readonly #calls: Calls;
  /** The requests that each open call has led to. */
  readonly #requests = new Map<number, IndexedRequest[]>();
  /** By function: the requests of its last call that worked, in their order. */
  readonly #usualSteps = new Map<string, readonly UsualStep[]>();
  /** By connection: the shapes of its requests. Shapes that share a connection share a pool. */
  readonly #shapesOn = new Map<string, Set<string>>();
  /** By sending host, and then by shape: when the youngest call began whose request has come through. */
  readonly #passedUs = new Map<number, Map<string, number>>();

  constructor(context: WatchContext) {
    this.#context = context;
    this.#index = RequestIndex.of(context);
    this.#calls = Calls.of(context);
  }

  readonly on: Handlers = {
    requestTaken: ({ request: id }) => {
      const request = this.#index.get(id)!;
      const { root, facts } = request;
      if (root.kind !== 'call' || facts.routine !== undefined) return;
      this.#requests.getOrInsertComputed(root.id, () => []).push(request);
      this.#notePassing(request, this.#calls.open.get(root.id)?.fromUs ?? 0);
    },
    completed: ({ id }) => {
      const call = this.#calls.ended;
      const steps = this.#requests
        .get(id)
        ?.map(({ taken, server, facts }) => ({ link: this.#linkOf(taken.from, server), shape: facts.shape }));
      if (call?.result === 'worked' && steps !== undefined) this.#usualSteps.set(call.name, steps);
      this.#requests.delete(id);
    },
  };

  /**
   * The silent connection on which the call most likely waits. No server sees a request that is sent on it,
   * so the other calls of the function tell where it went.
   */
  silenceOf({ id, name }: StartedCall, silences: readonly Silence[]): Silence | undefined {
    const requests = this.#requests.get(id) ?? [];
    const usual = this.#usualSteps.get(name)?.map(({ link }) => link) ?? [];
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
    const link = this.#nextStepOf(call)?.link;
    // Calls of several functions that stop before the same server wait for something shared, such as a pool.
    const isShared = open.some((other) => other.name !== call.name && this.#nextStepOf(other)?.link === link);
    return link !== undefined && isShared ? link : call.name;
  }

  /** Tells hangs apart by their function and their last step, unless they may wait in a queue. */
  variantOf(call: StartedCall): string {
    if (this.#mayBeQueued(call)) return IN_QUEUE;
    return `${call.name} after ${this.#requests.get(call.id)?.at(-1)?.facts.shape ?? 'its start'}`;
  }

  /** A pool serves its queue in order. So a call that a later one has overtaken waits for something else. */
  #mayBeQueued(call: StartedCall): boolean {
    const next = this.#nextStepOf(call);
    if (next === undefined) return false;
    const requests = this.#requests.get(call.id) ?? [];
    const sinceUs = (requests.at(-1)?.at ?? call.fromUs) + UNTIL_QUEUE_US;
    const ofPool = [...this.#shapesOn.values()].flatMap((shapes) =>
      shapes.has(next.shape) ? [...shapes] : [],
    );
    return !requests.some(({ server }) =>
      [next.shape, ...ofPool].some((shape) => (this.#passedUs.get(server)?.get(shape) ?? 0) > sinceUs),
    );
  }

  #notePassing({ taken: { from, via }, facts: { shape } }: IndexedRequest, calledUs: number): void {
    if (via !== undefined) this.#shapesOn.getOrInsertComputed(via, () => new Set()).add(shape);
    const passedUs = this.#passedUs.getOrInsertComputed(from, () => new Map<string, number>());
    passedUs.set(shape, Math.max(calledUs, passedUs.get(shape) ?? 0));
  }

  #linkOf(client: number, server: number): string {
    return linkOf(this.#context, client, server);
  }

  /** The request that the function usually leads to next. */
  #nextStepOf({ id, name }: StartedCall): UsualStep | undefined {
    return this.#usualSteps.get(name)?.[this.#requests.get(id)?.length ?? 0];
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
