/**
 * Whose work a request is. All that follows from one call of a client is one task, over all hosts. So is what
 * follows from one timer of a program, and one job that a program takes from a queue.
 */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import type { WatchContext } from '../property.ts';
import { namesOf } from '../words.ts';

export interface Task {
  readonly id: string;
  /** `client-1`. */
  readonly by: string;
  /** `pay amount 16`. */
  readonly what: string;
  /**
   * Whether a client's call or check caused it. Other work of a program may be a repetition: clients of
   * databases send requests again after a lost connection.
   */
  readonly isAsked: boolean;
}

/** A request to a database, or work of a program with its files. */
export interface Asked {
  /** Null: it is not known. */
  readonly task: Task | null;
  /** The host of the program. */
  readonly host: number;
  readonly text: string;
  readonly values: readonly string[];
}

/** Commands by which a program takes its next job from Redis. */
const nextJob =
  /^(b?[lr]pop|b?lmove|b?rpoplpush|b?lmpop|b?zpop(min|max)|b?zmpop|xread(group)?|xautoclaim|evalsha|eval|fcall) /i;

export class Tasks {
  readonly #nameOf: (host: number) => string;
  readonly #requests = new Map<string, Asked>();
  readonly #calls = new Map<number, { readonly host: number; readonly what: string }>();
  /** Hosts that take HTTP requests. */
  readonly #servers = new Set<number>();
  /** The number of jobs that a program has taken, by its boot. */
  readonly #jobs = new Map<string, number>();

  constructor(context: WatchContext) {
    this.#nameOf = namesOf(context);
  }

  invoked({ id, op }: ObservationOf<'invoked'>, { node }: Envelope): void {
    const { f, function: called, ...fields } = op as { readonly [name: string]: unknown };
    const values = Object.entries(fields).map(([name, value]) => `${name} ${shown(value)}`);
    this.#calls.set(id, { host: node, what: `${shown(called ?? f)} ${values.join(', ')}`.trim() });
  }

  taken(
    { request, cause, from, protocol, text, values }: ObservationOf<'requestTaken'>,
    { node }: Envelope,
  ): void {
    if (protocol === 'http') this.#servers.add(node);
    if (protocol === 'redis' && cause.startsWith('boot ') && nextJob.test(`${text} `))
      this.#jobs.set(cause, (this.#jobs.get(cause) ?? 0) + 1);
    this.#requests.set(request, {
      task: this.#taskOf(cause, from),
      host: protocol === 'http' ? node : from,
      text,
      values,
    });
  }

  /** @param id a request, or another cause of work */
  request(id: string, { node }: Envelope): Asked {
    return this.#requests.get(id) ?? { task: this.#taskOf(id, node), host: node, text: '', values: [] };
  }

  #taskOf(cause: string, host: number): Task | null {
    const request = this.#requests.get(cause);
    if (request !== undefined) return request.task;
    const by = this.#nameOf(host);
    const [kind, name = ''] = cause.split(' ');
    if (kind === 'call') {
      const call = this.#calls.get(Number(name));
      return { id: cause, by: this.#nameOf(call?.host ?? host), what: call?.what ?? cause, isAsked: true };
    }
    if (kind === 'check') return { id: cause, by, what: `${name}()`, isAsked: true };
    if (kind === 'timer') return { id: cause, by, what: 'work of a timer', isAsked: false };
    // What a server does outside of requests may be work of one of them, whose context was lost.
    const job = this.#jobs.get(cause);
    if (job === undefined || this.#servers.has(host)) return null;
    return { id: `${cause} ${job}`, by, what: `job ${job}`, isAsked: false };
  }
}

function shown(value: unknown): string {
  return typeof value === 'string' ? value : (JSON.stringify(value) ?? '');
}
