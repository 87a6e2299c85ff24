/**
 * The requests of a recorded run of programs: who asked whom, because of which other request, what the answer
 * was, and which data was read and changed. Together they are trees: a client's call is the root, and all
 * that its services did for it hangs below.
 */
import type {
  AnswerFacts,
  CallStack,
  Cause,
  RequestFacts,
  ResultFacts,
} from '../../../core/observe-requests.ts';
import type { KnownObservation, ObservationOf, Origin } from '../../../core/observe.ts';
import { causeWithId } from '../../../core/text/causes.ts';
import { factsOfRequest, factsOfResult } from './facts.ts';
import { Plumbing } from './plumbing.ts';
import { addAt } from '../../map-entries.ts';
import type { Connection, Noted } from './connections.ts';
import { connectionsOf, firstAt, statusIn, textOfMessage } from './connections.ts';
import { Exchange } from './exchange.ts';
import { fileRequest } from './file-requests.ts';
import type { RunRecord } from '../../run/run-record.ts';

/** A key that a request read, or changed if `before` and `after` differ. Null: it did not exist. */
export interface DataUse {
  readonly key: string;
  readonly before: string | null;
  readonly after: string | null;
  /** The fields of a hash, if the request used only these. */
  readonly fields?: readonly string[];
  /** The key ends by itself. */
  readonly isTemporary?: true;
  /** The request has changed the time at which the key expires. */
  readonly hasNewExpiry?: true;
  readonly hasHiddenChange?: true;
}

export interface Request {
  readonly id: string;
  /** The work that made the asker send it, as an id and with a type. */
  readonly cause: string;
  readonly causedBy: Cause;
  /** The ids of the requests that led to it, the nearest first. */
  readonly above: readonly string[];
  /** The cause of the first request of that chain. */
  readonly root: Cause;
  readonly asker: number;
  /** The child process or thread of the asker that sent it: `pid 201`. */
  readonly askerSubprocess?: string | undefined;
  readonly server: number;
  /** The line of the asker's program that sent it: `shop.ts:14`; empty: unknown. */
  readonly place: string;
  /** All frames that led to it. Empty: unknown. @internal */
  readonly stack: CallStack;
  readonly facts: RequestFacts;
  /** The facts of its result, if it is a statement that has run, and of its answer. */
  readonly result?: ResultFacts;
  readonly answerFacts?: AnswerFacts;
  readonly text: string;
  /** The values of the parameters of an SQL statement. */
  readonly values: readonly string[];
  /**
   * The request's place among all requests, in the order in which servers took them. One step may take
   * several.
   */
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
  /**
   * Where an SQL statement first gave way or waited for a lock: the step, and the index of the note.
   * `by`: a lock, the trigger of a fault, or the chance of a short pause.
   */
  readonly stopped?: {
    readonly step: number;
    readonly observed: number;
    readonly by: 'lock' | 'trigger' | 'chance';
  };
  /** The same for its end. Others see its commit from then on, while its answer may wait for the disk. */
  readonly ran?: { readonly step: number; readonly observed: number };
  /** The line of a package that sent it: `undici/lib/core/request.js:332`. */
  readonly within?: string;
  /** As in `Origin`. */
  readonly callers?: readonly string[];
  readonly wrapper?: string;
  /** A handshake or other chatter of a driver, which went well. */
  readonly isRoutine?: boolean;
  /** The short HTTP headers that the programs set themselves: `x-tenant: acme, if-match: 7`. */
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
  /** The status of an HTTP response. */
  readonly status?: number | undefined;
  readonly used: readonly DataUse[];
  /** The first rows that an SQL statement returned, as text. */
  readonly rows: ObservationOf<'statementRan'>['rows'];
}

/** A request while its notes are read. Its cause may still be corrected. */
export type RequestDraft = {
  -readonly [K in keyof Omit<Request, 'causedBy' | 'above' | 'root'>]: Request[K];
} & {
  used: DataUse[];
};

const known = new WeakMap<RunRecord, readonly Request[]>();

/** All requests, in the order in which servers took them. */
export function requestsOf(record: RunRecord): readonly Request[] {
  if (!known.has(record)) known.set(record, findRequests(record));
  return known.get(record)!;
}

const plumbings = new WeakMap<RunRecord, Plumbing>();

export function plumbingOf(record: RunRecord): Plumbing {
  const plumbing = plumbings.get(record) ?? new Plumbing(requestsOf(record));
  plumbings.set(record, plumbing);
  return plumbing;
}

function findRequests(record: RunRecord): readonly Request[] {
  const reader = new Reader(record);
  record.observations.forEach(({ step, observation }, observed) =>
    reader.read({ ...(observation as KnownObservation), step, observed }),
  );
  const found = reader.requests();
  const causes = new Map(found.map(({ id, cause }) => [id, cause]));
  return found.map((one) => ({
    ...one,
    ...chainOf(one.cause, causes),
    ...(one.facts.kind === 'http' && one.answer !== null && { status: statusIn(one.answer) }),
    ...(isRoutine(one) && { isRoutine: true }),
  }));
}

/** @param causes by request */
function chainOf(
  cause: string,
  causes: ReadonlyMap<string, string>,
): Pick<Request, 'causedBy' | 'above' | 'root'> {
  const above: string[] = [];
  let root = cause;
  for (; causes.has(root); root = causes.get(root)!) above.push(root);
  return { causedBy: causeWithId(cause), above, root: causeWithId(root) };
}

function isRoutine({ facts: { routine }, answer, answerFacts, heard }: RequestDraft): boolean {
  if (routine === undefined || answer === null || heard < 0) return false;
  return routine === 'optional' || answerFacts?.error === undefined;
}

/** Puts requests together from the observations about them. */
class Reader {
  readonly #record: RunRecord;
  readonly #exchange: Exchange;
  readonly #connections: ReadonlyMap<string, Connection>;
  readonly #found = new Map<string, RequestDraft>();
  /** By the ids of requests. */
  readonly #carriers = new Map<string, Connection>();
  readonly #preparations = new Set<string>();
  /** By the names of streams of HTTP/2: their requests, and the steps that cancelled them. */
  readonly #streams = new Map<string, RequestDraft>();
  readonly #cancels = new Map<string, number>();
  readonly #headers = new Map<string, Noted<ObservationOf<'headersPassed'>>[]>();
  /** The number of HTTP requests that were taken from a connection. */
  readonly #taken = new Map<Connection, number>();
  readonly #inTransaction = new Set<Connection | undefined>();

  constructor(record: RunRecord) {
    this.#record = record;
    this.#exchange = new Exchange(record);
    this.#connections = connectionsOf(record);
  }

  /** A statement that was only prepared has done nothing. It matters if that failed. */
  requests(): readonly RequestDraft[] {
    for (const [stream, step] of this.#cancels) {
      const request = this.#streams.get(stream);
      if (request !== undefined) request.cancelled = step;
    }
    for (const [stream, request] of this.#streams) completeStream(request, this.#headers.get(stream) ?? []);
    return [...this.#found.values()].filter(({ id, answer }) => !this.#preparations.has(id) || answer !== '');
  }

  read(o: Noted<KnownObservation>): void {
    if (o.kind === 'requestTaken') return this.#take(o);
    if (o.kind === 'requestCancelled') this.#cancels.set(o.stream, o.step);
    if (o.kind === 'headersPassed') addAt(this.#headers, o.stream, o);
    if (o.kind === 'dataUsed') return this.#use(o);
    const request = 'request' in o ? this.#found.get(o.request) : undefined;
    if (request === undefined) return;
    if (o.kind === 'requestAnswered') this.#answer(request, o);
    if (o.kind === 'requestTraced') {
      setOrigin(request, o);
      request.stack = o.stack ?? request.stack;
    }
    if (o.kind === 'statementRan') this.#ran(request, o);
    if (o.kind === 'statementPaused' || o.kind === 'statementWaited')
      request.stopped ??= {
        step: o.step,
        observed: o.observed,
        by: o.kind === 'statementWaited' ? 'lock' : 'row' in o ? 'trigger' : 'chance',
      };
    if (o.kind === 'statementWaited')
      request.waitedFor = o.holders.flatMap((name) => {
        const holder = this.#connections.get(name);
        return holder?.number === undefined ? [] : { asker: holder.client, connection: holder.number };
      });
  }

  #take(o: Noted<ObservationOf<'requestTaken'>>): void {
    const { request: id, cause, from, place, text, values, step, observed } = o;
    const facts = factsOfRequest(o);
    const { steps, messages } = this.#record;
    const server = steps.host[step]!;
    const request: RequestDraft = {
      id,
      cause,
      asker: from,
      server,
      place,
      stack: o.stack ?? [],
      facts,
      text,
      values,
      order: this.#found.size,
      observed,
      sent: messages.step[this.#exchange.lastRequest(from, server, step)] ?? -1,
      taken: step,
      answered: -1,
      heard: -1,
      answer: null,
      used: [],
      rows: [],
    };
    this.#found.set(id, request);
    if (o.isPreparation === true) this.#preparations.add(id);
    const connection = this.#connections.get(o.connection ?? '');
    if (connection?.number !== undefined) request.connection = connection.number;
    const subprocess = connection?.changes[0]?.subprocess;
    if (subprocess !== undefined) request.askerSubprocess = subprocess;
    if (o.stream !== undefined) this.#streams.set(o.stream, request);
    if (connection === undefined || o.stream !== undefined) return;
    if (facts.kind === 'http') return this.#completeHttp(request, connection);
    this.#carriers.set(id, connection);
    request.sent = firstAt(connection.ofClient.sent, o.at! + 1)?.step ?? request.sent;
    if (facts.hasConnectionTransactions === true) request.inTransaction = this.#inTransaction.has(connection);
  }

  /** The bytes that both ends wrote say more than the server knew when it took the request. */
  #completeHttp(request: RequestDraft, connection: Connection): void {
    const index = this.#taken.get(connection) ?? 0;
    this.#taken.set(connection, index + 1);
    const asked = connection.ofClient.messages[index];
    if (asked === undefined) return;
    this.#carriers.set(request.id, connection);
    setOrigin(request, asked.head);
    request.text = textOfMessage(asked);
    request.sent = asked.head.step;
    if (asked.head.headers !== undefined) request.headers = asked.head.headers;
    const answer = connection.ofServer.messages[index];
    if (answer === undefined) return;
    request.answer = textOfMessage(answer);
    request.answered = answer.head.step;
    request.answerObserved = answer.head.observed;
    request.heard = firstAt(connection.ofServer.read, answer.head.to)?.step ?? -1;
    if (answer.head.headers !== undefined) request.answerHeaders = answer.head.headers;
  }

  #answer(
    request: RequestDraft,
    { text, facts, to, step, observed }: Noted<ObservationOf<'requestAnswered'>>,
  ): void {
    const connection = this.#carriers.get(request.id);
    if (connection !== undefined && to === undefined) return;
    const message = this.#exchange.sentIn(step, request.asker);
    if (facts !== undefined) request.answerFacts = facts;
    request.answered = step;
    request.answerObserved = observed;
    request.heard =
      connection === undefined
        ? this.#exchange.receivedIn(message)
        : (firstAt(connection.ofServer.read, to!)?.step ?? -1);
    const { texts, lostTexts } = this.#record;
    // The text of a step begins with the link and the number of its message.
    request.answer =
      text ?? texts.get(request.heard)?.replace(/^\d+>\d+ #\d+ /, '') ?? lostTexts.get(message) ?? '';
  }

  #ran(request: RequestDraft, ran: Noted<ObservationOf<'statementRan'>>): void {
    const { rows, inTransaction, step, observed } = ran;
    request.result = factsOfResult(ran);
    request.ran = { step, observed };
    request.rows = rows;
    const connection = this.#carriers.get(request.id);
    if (request.facts.hasConnectionTransactions !== true) {
      request.inTransaction = inTransaction;
      return;
    }
    if (connection === undefined) return;
    request.inTransaction = inTransaction || this.#inTransaction.has(connection);
    if (inTransaction) this.#inTransaction.add(connection);
    else this.#inTransaction.delete(connection);
  }

  #use(o: Noted<ObservationOf<'dataUsed'>>): void {
    const { request, key, before, after, fields, isTemporary, hasNewExpiry, hasHiddenChange, step } = o;
    const used = {
      key,
      before,
      after,
      ...(fields !== undefined && { fields }),
      ...(isTemporary === true && { isTemporary }),
      ...(hasNewExpiry === true && { hasNewExpiry }),
      ...(hasHiddenChange === true && { hasHiddenChange }),
    };
    const asked = this.#found.get(request);
    if (asked?.facts.kind === 'command' || asked?.facts.kind === 'statement') asked.used.push(used);
    else {
      const file = fileRequest(o, used, this.#record.steps.host[step]!, this.#found.size);
      // The cause stays the one that properties hear, because their findings cite it.
      if (o.origin !== undefined) setOrigin(file, { ...o.origin, cause: request });
      this.#found.set(file.id, file);
    }
  }
}

/**
 * The streams of HTTP/2 share the segments of their connection, and a segment may have to wait for an earlier
 * one. So only the notes of its own headers say when a request was sent, and when its response was read.
 */
function completeStream(
  request: RequestDraft,
  headers: readonly Noted<ObservationOf<'headersPassed'>>[],
): void {
  const asked = headers.find(({ isClient, how }) => isClient && how === 'sent');
  if (asked === undefined) return;
  request.sent = asked.step;
  if (request.answered < 0) return;
  const later = headers.filter(({ observed }) => observed > request.answerObserved!);
  request.answer = later.find(({ isClient, how }) => !isClient && how === 'sent')?.text ?? request.answer;
  request.heard = later.find(({ isClient, how }) => isClient && how === 'read')?.step ?? -1;
}

function setOrigin(request: RequestDraft, { cause, place, within, callers, wrapper }: Origin): void {
  request.cause = cause;
  request.place = place;
  if (wrapper !== undefined) request.wrapper ??= wrapper;
  if (within === '' || request.within !== undefined) return;
  request.within = within;
  if (callers !== undefined) request.callers = callers;
}

/** Whether it commits the transaction of its connection, and so stands for the statements before it. */
export function commitsConnection({ facts }: Request): boolean {
  return facts.hasConnectionTransactions === true && facts.transaction === 'commit';
}

/** The text with the values in place of the parameters: the numbers in `$1` and `$2` mean nothing. */
export function wholeText({ text, values }: Pick<Request, 'text' | 'values'>): string {
  return text.replaceAll(/\$(\d+)/g, (parameter, number) => {
    const value = values[Number(number) - 1];
    if (value === undefined) return parameter;
    return /^(-?\d+(\.\d+)?|null|true|false)$/.test(value) ? value : `'${value}'`;
  });
}
