/**
 * The requests of a recorded run of programs: who asked whom, because of which other request, what the answer
 * was, and which data was read and changed. Together they are trees: a client's call is the root, and all
 * that its services did for it hangs below.
 */
import type { ObservationOf } from '../../core/observe.ts';
import { countWhile, type RunRecord } from './run-record.ts';

/** A key that a request read, or changed if `before` and `after` differ. Null: it did not exist. */
export interface DataUse {
  readonly key: string;
  readonly before: string | null;
  readonly after: string | null;
  /** Of a hash, if it used only these. */
  readonly fields?: readonly string[];
  /** The key ends by itself. */
  readonly isTemporary?: true;
}

export interface Request {
  readonly id: string;
  /**
   * Another request, `call 12` (an operation of a client), `check NAME`, or what a program does by itself:
   * `timer 3.1.4`, `boot 3.1`.
   */
  readonly cause: string;
  readonly asker: number;
  readonly server: number;
  /** The line of the asker's program that sent it: `shop.ts:14`; empty: unknown. */
  readonly place: string;
  /** `file`: the program uses a file of its own host. */
  readonly protocol: 'http' | 'redis' | 'postgres' | 'file';
  readonly text: string;
  /** Of the parameters of an SQL statement. */
  readonly values: readonly string[];
  /** Its place among all requests, in the order in which servers took them. One step may take several. */
  readonly order: number;
  /** The indexes in `record.observations` of its taking, and of its answer. */
  readonly observed: number;
  readonly answerObserved?: number;
  /** Counts the asker's connections to that server, from 1. */
  readonly connection?: number;
  /** An SQL statement ran in an explicit transaction. */
  readonly inTransaction?: boolean;
  /** The connections that held a lock for which an SQL statement waited. */
  readonly waitedFor?: readonly { readonly asker: number; readonly connection: number }[];
  /** The line of a package that sent it: `ioredis/built/Redis.js:332`. */
  readonly within?: string;
  /** A handshake or other chatter of a driver, which went well. */
  readonly isRoutine?: boolean;
  /** Of HTTP, the short headers that the programs set themselves: `x-tenant: acme, if-match: 7`. */
  readonly headers?: string;
  readonly answerHeaders?: string;
  /**
   * Steps: the asker sent it, the server took it, answered it, and the asker got the answer. -1: that did not
   * happen.
   */
  readonly sent: number;
  readonly taken: number;
  readonly answered: number;
  readonly heard: number;
  /** The step in which the asker cancelled it. Only known for HTTP/2. */
  readonly cancelled?: number;
  /** Null: there is none. */
  readonly answer: string | null;
  readonly used: readonly DataUse[];
  /** The first rows that an SQL statement returned, as text. */
  readonly rows: ObservationOf<'statementRan'>['rows'];
}

type Found = { -readonly [K in keyof Request]: Request[K] } & { used: DataUse[] };

/** All requests, in the order in which servers took them. */
export function requestsOf(record: RunRecord): readonly Request[] {
  const { steps, messages } = record;
  const exchange = new Exchange(record);
  const found = new Map<string, Found>();
  const cancels = cancelsOf(record);
  for (const [observed, { step, observation }] of record.observations.entries()) {
    if (observation.kind === 'requestTaken') {
      const {
        request: id,
        cause,
        from,
        place,
        protocol,
        text,
        values,
        stream = '',
      } = observation as ObservationOf<'requestTaken'>;
      const server = steps.host[step]!;
      const message = exchange.lastRequest(from, server, step);
      const sent = messages.step[message] ?? -1;
      found.set(id, {
        id,
        cause,
        asker: from,
        server,
        place,
        protocol,
        text,
        values,
        order: found.size,
        observed,
        sent,
        taken: step,
        answered: -1,
        heard: -1,
        ...(cancels.has(stream) && { cancelled: cancels.get(stream)! }),
        answer: null,
        used: [],
        rows: [],
      });
    }
    if (observation.kind === 'requestAnswered') {
      const { request: id, text } = observation as ObservationOf<'requestAnswered'>;
      const request = found.get(id);
      if (request === undefined) continue;
      const message = exchange.sentIn(step, request.asker);
      request.answered = step;
      request.answerObserved = observed;
      request.heard = exchange.receivedIn(message);
      request.answer = text ?? record.texts.get(request.heard) ?? record.lostTexts.get(message) ?? '';
    }
    if (observation.kind === 'dataUsed') {
      const { request, how, ...use } = observation as ObservationOf<'dataUsed'>;
      const { key, before, after, fields, isTemporary } = use;
      const used = {
        key,
        before,
        after,
        ...(fields !== undefined && { fields }),
        ...(isTemporary === true && { isTemporary }),
      };
      const asked = found.get(request);
      if (asked?.protocol === 'redis') asked.used.push(used);
      else {
        const file = useOfFile(used, how, request, steps.host[step]!, step, found.size);
        found.set(file.id, { ...file, observed, answerObserved: observed });
      }
    }
    if (observation.kind === 'statementRan') {
      const { request: id, rows } = observation as ObservationOf<'statementRan'>;
      const request = found.get(id);
      if (request !== undefined) request.rows = rows;
    }
  }
  return withRightCauses([...found.values()]);
}

/** The steps in which requests were cancelled, by their streams. */
function cancelsOf({ observations }: RunRecord): ReadonlyMap<string, number> {
  const cancels = new Map<string, number>();
  for (const { step, observation } of observations)
    if (observation.kind === 'requestCancelled')
      cancels.set((observation as ObservationOf<'requestCancelled'>).stream, step);
  return cancels;
}

/** A program uses a file: a request to its own host, which is answered at once. */
function useOfFile(
  used: DataUse,
  how: ObservationOf<'dataUsed'>['how'],
  cause: string,
  host: number,
  step: number,
  order: number,
): Omit<Found, 'observed'> {
  const { key, after } = used;
  const what = how === 'read' ? 'read' : after === null ? 'remove' : how === 'replaced' ? 'write' : 'change';
  return {
    id: `file ${order}`,
    cause,
    asker: host,
    server: host,
    place: '',
    protocol: 'file',
    text: `${what} ${key}`,
    values: [],
    order,
    sent: step,
    taken: step,
    answered: step,
    heard: step,
    answer: after,
    used: [used],
    rows: [],
  };
}

/**
 * Some packages send again what a request wanted, by a timer of their own after a new connection. Then the
 * request is the one that the program goes on with after the answer. If it goes on with several at once, the
 * one with the same values is right.
 */
function withRightCauses(requests: readonly Request[]): readonly Request[] {
  const byId = new Map(requests.map((one) => [one.id, one]));
  /** By host and step: what the host worked on. */
  const inProgress = new Map<string, Set<string>>();
  for (const { asker, sent, cause, server, answered, id } of requests) {
    addTo(inProgress, `${asker} ${sent}`, cause);
    addTo(inProgress, `${server} ${answered}`, id);
  }
  return requests.map((one) => {
    const active = one.heard < 0 ? undefined : inProgress.get(`${one.asker} ${one.heard}`);
    if (active === undefined || active.has(one.cause) || !/^(boot|timer) /.test(one.cause)) return one;
    const own = valuesIn(one);
    let cause: string | undefined;
    let most = 0;
    for (const other of active) {
      const same = valuesIn(byId.get(other)).filter((value) => own.includes(value)).length;
      if (same > most) [cause, most] = [other, same];
    }
    return cause === undefined ? one : { ...one, cause };
  });
}

function addTo(sets: Map<string, Set<string>>, key: string, value: string): void {
  const known = sets.get(key);
  if (known === undefined) sets.set(key, new Set([value]));
  else known.add(value);
}

function valuesIn(request: Request | undefined): readonly string[] {
  return request === undefined ? [] : (wholeText(request).match(/[\w-]*\d[\w-]*/g) ?? []);
}

/** The text with the values in place of the parameters: the numbers in `$1` and `$2` mean nothing. */
export function wholeText({ text, values }: Pick<Request, 'text' | 'values'>): string {
  return text.replaceAll(/\$(\d+)/g, (parameter, number) => {
    const value = values[Number(number) - 1];
    if (value === undefined) return parameter;
    return /^(-?\d+(\.\d+)?|null|true|false)$/.test(value) ? value : `'${value}'`;
  });
}

/** Finds the messages that carried requests and answers. */
class Exchange {
  /** The first step that received a message, or a repetition of it. */
  readonly #received = new Map<number, number>();
  readonly #answers = new Map<string, number>();
  /** Received requests, by sender and receiver, in the order in which they arrived. */
  readonly #requests = new Map<string, number[]>();

  constructor(record: RunRecord) {
    const { steps, messages } = record;
    steps.message.forEach((copy, step) => {
      const message = record.firstCopies.get(copy) ?? copy;
      if (message < 0 || this.#received.has(message)) return;
      this.#received.set(message, step);
      if (messages.label[message] !== 'request') return;
      const link = `${steps.host[messages.step[message]!]!} ${steps.host[step]!}`;
      const known = this.#requests.get(link);
      if (known === undefined) this.#requests.set(link, [message]);
      else known.push(message);
    });
    messages.label.forEach((label, message) => {
      if (label === 'answer')
        this.#answers.set(`${messages.step[message]!} ${messages.to[message]!}`, message);
    });
  }

  /** The last request on a link that had arrived in this step. */
  lastRequest(from: number, to: number, step: number): number {
    const all = this.#requests.get(`${from} ${to}`) ?? [];
    const arrived = countWhile(all.length, (i) => this.#received.get(all[i]!)! <= step);
    return all[arrived - 1] ?? -1;
  }

  sentIn(step: number, to: number): number {
    return this.#answers.get(`${step} ${to}`) ?? -1;
  }

  receivedIn(message: number): number {
    return this.#received.get(message) ?? -1;
  }
}
