/** Follows the calls of clients, and decides of each whether the system served it. */
import type { Envelope, ObservationOf } from '../../../core/observe.ts';
import { causeWithId } from '../../../core/text/causes.ts';
import { factsOfRequest } from '../requests/facts.ts';
import type { Handlers, Watch, WatchContext } from '../../property.ts';

export interface StartedCall {
  readonly id: number;
  readonly client: number;
  /** The name of the called function. */
  readonly name: string;
  readonly fromUs: number;
}

/** A sign that the system did not work. */
export interface Trouble {
  readonly kind: 'server-error' | 'reset' | 'time-out' | 'other';
  /** The rest of a sentence about the call: `got 502 from shop for POST /orders/7`. */
  readonly text: string;
}

export interface EndedCall extends StartedCall {
  readonly toUs: number;
  /** `declined`: it was rejected, but not for trouble, as after a 4xx. */
  readonly result: 'worked' | 'declined' | 'broken';
  /** Why it is broken. */
  readonly trouble: Trouble | null;
  /** The call's first answer with a 5xx, whatever the client made of it. */
  readonly serverError: Answer | null;
}

/** A request of a call itself. */
export interface Answer {
  readonly request: string;
  readonly server: number;
  /** `POST /orders/7` */
  readonly line: string;
  /** `POST /orders/*` */
  readonly shape: string;
  readonly fromUs: number;
  /** Infinity: it has no answer. */
  toUs: number;
  /** 0: it is not of HTTP, or has no answer. */
  status: number;
}

interface OpenCall extends StartedCall {
  readonly answers: Answer[];
  rejection: ObservationOf<'callRejected'> | null;
}

/** The name of the function that an operation calls. */
export function functionOf(op: unknown): string {
  const { f, function: name = f } = (op ?? {}) as { readonly f?: unknown; readonly function?: unknown };
  return String(name);
}

/** The method with its target, or the command with its key, for messages. */
export function requestLine({ text }: ObservationOf<'requestTaken'>): string {
  return text.split(' ', 2).join(' ');
}

export class Calls implements Watch {
  /** By id, oldest first. */
  readonly open = new Map<number, OpenCall>();
  /** The call that has just ended, while `completed` is observed. Null: its client had crashed. */
  ended: EndedCall | null = null;
  /** When each function first worked. */
  readonly firstWorkedUs = new Map<string, number>();
  /** The calls that `calls-end` has checked. If one times out in the end, that is no new finding. */
  readonly overdue = new Set<number>();
  /** Those of them that it has reported. */
  readonly hung = new Set<number>();
  readonly #unanswered = new Map<string, Answer>();
  readonly #hostName: (host: number) => string;

  constructor(hostName: (host: number) => string) {
    this.#hostName = hostName;
  }

  static of(context: WatchContext): Calls {
    return context.shared('calls', () => new Calls((host) => context.hostNames?.[host] ?? `n${host}`));
  }

  readonly on: Handlers = {
    invoked: ({ id, op }, { node: client, at: fromUs }) =>
      this.open.set(id, { id, client, name: functionOf(op), fromUs, answers: [], rejection: null }),
    requestTaken: (taken, { node: server, at: fromUs }) => {
      const { request, cause, causedBy = causeWithId(cause) } = taken;
      const call = causedBy.kind === 'call' ? this.open.get(causedBy.id) : undefined;
      if (call === undefined) return;
      const answer = {
        request,
        server,
        line: requestLine(taken),
        shape: factsOfRequest(taken).shape,
        fromUs,
        toUs: Infinity,
        status: 0,
      };
      call.answers.push(answer);
      this.#unanswered.set(request, answer);
    },
    requestAnswered: ({ request, status = 0 }, { at }) => {
      const answer = this.#unanswered.get(request);
      if (answer !== undefined) Object.assign(answer, { status, toUs: at });
      this.#unanswered.delete(request);
    },
    callRejected: (o) => {
      const call = this.open.get(o.id);
      if (call !== undefined) call.rejection = o;
    },
    completed: ({ id }, { at }) => {
      const call = this.open.get(id);
      this.open.delete(id);
      this.ended = call === undefined ? null : this.#checked(call, at);
      if (this.ended?.result === 'worked' && !this.firstWorkedUs.has(this.ended.name))
        this.firstWorkedUs.set(this.ended.name, at);
    },
    crashed: (_, e) => this.#forget(e),
    threw: (_, e) => this.#forget(e),
    exited: (_, e) => this.#forget(e),
  };

  /** @param error with which the call then rejected. It often has the cause */
  troubleOf({ status, server, line }: Answer, error?: string): Trouble {
    const failed = error === undefined ? '' : `, and failed with ${error}`;
    return {
      kind: 'server-error',
      text: `got ${status} from ${this.#hostName(server)} for ${line}${failed}`,
    };
  }

  #forget({ node }: Envelope): void {
    for (const { id, client } of this.open.values()) if (client === node) this.open.delete(id);
  }

  #checked({ answers, rejection, ...call }: OpenCall, toUs: number): EndedCall {
    const last = answers.at(-1);
    const trouble =
      last !== undefined && last.status >= 500
        ? this.troubleOf(last, rejection?.error)
        : troubleIn(rejection, last);
    const result = trouble !== null ? 'broken' : rejection === null ? 'worked' : 'declined';
    return {
      ...call,
      toUs,
      result,
      trouble,
      serverError: answers.find(({ status }) => status >= 500) ?? null,
    };
  }
}

/** @param last the last request of the call that a server took */
function troubleIn(rejection: OpenCall['rejection'], last: Answer | undefined): Trouble | null {
  if (rejection === null || (last !== undefined && last.status >= 400)) return null;
  const { sign, error } = rejection;
  const text = `failed with ${error}`;
  if (sign === 'reset' || sign === 'time-out' || sign === 'server-error') return { kind: sign, text };
  // An error about an answer, or one that the client raises without asking, may well be right.
  const isUnserved = last === undefined ? sign !== 'own' : last.toUs === Infinity;
  return sign === 'refused' || isUnserved ? { kind: 'other', text } : null;
}
