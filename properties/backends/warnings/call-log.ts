/** Hears a run of programs, and keeps for each call the requests and the writes that it led to. */
import { isRoute, shownCall } from '../../../core/text/call-names.ts';
import type { Envelope, KnownObservation, ObservationOf, Outcome } from '../../../core/observe.ts';
import type { About, Evidence } from '../../finding.ts';
import type { Handlers, ProgramsPlan } from '../../property.ts';
import type { LoggedRequest } from '../../programs/services/write-log.ts';
import { WriteLog } from '../../programs/services/write-log.ts';
import { CallIds } from './call-ids.ts';
import type { Written } from './writes.ts';
import { idempotencyKeyOf, keyWrite, outsideWrite, statementWrites } from './writes.ts';

export interface ServiceRole {
  readonly name: string;
  readonly hosts: readonly number[];
  /** `sink`: a program that asks no other one. Like a `stub`, it counts as an outside service. */
  readonly kind: string;
}

/** A call includes the copies that a fault has sent of it. */
export interface LoggedCall {
  readonly name: string;
  /** `pay(order: 7)`. */
  readonly words: string;
  readonly about: About;
  readonly began: Evidence;
  readonly requests: Request[];
  readonly writes: Write[];
  /** The end of the call's last copy; null while one is open. */
  end: Evidence | null;
  outcome: Outcome | null;
  copies: number;
  open: number;
}

export type Request = LoggedRequest & CallFields;

interface CallFields {
  /** The call that caused it, and the id of that copy of the call. */
  readonly call: LoggedCall | null;
  readonly copy: number | null;
  /** The answer of a built-in server. */
  answer: string;
  /** The request got an error that is not its own fault, or a fault hit its answer. */
  hasFailed: boolean;
}

/** A write that was carried out and committed. */
export interface Write extends Written {
  readonly request: Request;
  /** The request that made it last: itself, or its `COMMIT`. */
  readonly commit: Request;
  /** Empty: it is background work that names no call. */
  readonly calls: readonly LoggedCall[];
  /** Whether it names its calls. Otherwise they are only its cause. */
  readonly isNamed: boolean;
  readonly idempotencyKey?: string | undefined;
  /** False: it may have had no effect, such as in a server that crashed before its answer. */
  isSure: boolean;
}

/** A fault, or the end of a program. */
export interface Trouble {
  readonly hosts: readonly number[];
  readonly fromUs: number;
  toUs: number;
  /** The fault only delays or splits messages. */
  readonly isMild?: boolean;
  /** The fault has hit this connection. */
  readonly connection?: string;
  /** The observation of its effect on the first of its hosts. */
  readonly began?: NonNullable<Evidence['observation']>;
}

interface Committed {
  readonly written: Written;
  readonly request: Request;
  readonly isSure: boolean;
}

const TEXT_MAX = 160;

export class CallLog {
  readonly calls: LoggedCall[] = [];
  /** In the order of their commits. */
  readonly writes: Write[] = [];
  /** Two parts of `writes`. A checker reads them each second, and polling queues make many other writes. */
  readonly additions: Write[] = [];
  readonly removals: Write[] = [];
  readonly troubles: Trouble[] = [];
  readonly #services: readonly ServiceRole[];
  readonly #excuses: ProgramsPlan['excuses'];
  readonly #byId = new Map<number, LoggedCall>();
  readonly #ids = new CallIds<LoggedCall>();
  readonly #log = new WriteLog<CallFields>(({ root }) => {
    const copy = root.kind === 'call' ? root.id : null;
    return { call: this.#byId.get(copy ?? -1) ?? null, copy, answer: '', hasFailed: false };
  });
  /** By connection. */
  readonly #latest = new Map<string, Request>();
  readonly #posted = new WeakSet<Request>();
  readonly #faults = new Map<number, Trouble>();

  constructor(services: readonly ServiceRole[], excuses?: ProgramsPlan['excuses']) {
    this.#excuses = excuses;
    this.#services = services;
  }

  readonly on: Handlers = {
    invoked: (o, e) => this.#invoked(o, e),
    completed: ({ id, outcome }, { at, node }) => {
      const call = this.#byId.get(id);
      if (call === undefined) return;
      call.open -= 1;
      if (call.open > 0) return;
      const text = `${outcome === 'ok' ? 'returned from' : 'failed in'} ${shownCall(call.name)}`;
      call.end = { at, node, text, observation: { kind: 'completed', id } };
      call.outcome = outcome;
    },
    requestTaken: (o, e) => this.#hear(o, e),
    requestAnswered: (o, e) => this.#hear(o, e),
    statementRan: (o, e) => this.#hear(o, e),
    dataUsed: (o, e) => this.#hear(o, e),
    stubAsked: (o, e) => this.#hear(o, e),
    stubFailed: ({ request: id, how }) => {
      const request = this.#log.requests.get(id);
      if (request === undefined) return;
      request.hasFailed = true;
      if (how !== 'error') this.#carriedOut(request);
    },
    connectionHit: ({ connection, client, server }, { at }) => {
      this.troubles.push({
        hosts: [client, server],
        fromUs: at,
        toUs: at,
        connection,
        began: { kind: 'connectionHit', connection },
      });
      const request = this.#latest.get(connection);
      if (request !== undefined) request.hasFailed = true;
    },
    faultStarted: ({ episode, fault, targets }, { at }) => {
      const excuse = this.#excuses?.get(fault);
      const isMild = excuse === 'nothing' || excuse === 'message-delay';
      const trouble = { hosts: [...targets], fromUs: at, toUs: Infinity, isMild };
      this.troubles.push(trouble);
      this.#faults.set(episode, trouble);
    },
    faultEnded: ({ episode }, { at }) => {
      const trouble = this.#faults.get(episode);
      if (trouble !== undefined) trouble.toUs = at;
    },
    crashed: ({ kind }, e) => this.#ended(kind, e),
    exited: ({ kind }, e) => this.#ended(kind, e),
    childKilled: (_, { at, node }) => this.troubles.push({ hosts: [node], fromUs: at, toUs: at }),
  };

  serviceOf(host: number): ServiceRole {
    return (
      this.#services.find(({ hosts }) => hosts.includes(host)) ?? {
        name: 'client',
        hosts: [],
        kind: 'client',
      }
    );
  }

  /** Whether a fault was in force on one of these hosts at some time in between. Null: on any. */
  wasTroubled(hosts: readonly number[] | null, fromUs: number, toUs: number): boolean {
    return this.troubles.some(
      (one) =>
        one.fromUs <= toUs && one.toUs >= fromUs && (hosts?.some((host) => one.hosts.includes(host)) ?? true),
    );
  }

  /** The requests that have the id of the call, or whose answers have it. */
  naming(call: LoggedCall): readonly Request[] {
    const names = ({ taken, answer }: Request): boolean =>
      this.#ids.namedIn([taken.text, ...taken.values, answer].join('\n')).includes(call);
    return [...this.#log.requests.values()].filter((one) => one.at >= call.began.at && names(one));
  }

  #invoked({ id, op, repeats }: ObservationOf<'invoked'>, { at, node }: Envelope): void {
    const first = this.#byId.get(repeats ?? -1);
    if (first !== undefined) {
      this.#byId.set(id, Object.assign(first, { end: null, copies: first.copies + 1, open: first.open + 1 }));
      return;
    }
    const { f, function: called = f, ...fields } = (op ?? {}) as { readonly [name: string]: unknown };
    const values = Object.entries(fields).map(([name, value]) => `${name}: ${JSON.stringify(value)}`);
    const words = isRoute(String(called)) ? String(called) : `${String(called)}(${values.join(', ')})`;
    const began = { at, node, text: `called ${words}`, observation: { kind: 'invoked', id } };
    const about: { [name: string]: string | number } = { operation: id };
    const call = {
      name: String(called),
      words,
      about,
      began,
      requests: [],
      writes: [],
      end: null,
      outcome: null,
      copies: 1,
      open: 1,
    };
    const named = this.#ids.add(call, fields);
    if (named !== null) about['id'] = named;
    this.#byId.set(id, call);
    this.calls.push(call);
  }

  #hear(note: KnownObservation, envelope: Envelope): void {
    const request = this.#log.hear(note, envelope);
    if (request === undefined) return;
    if (note.kind === 'requestTaken') {
      if (note.via !== undefined) this.#latest.set(note.via, request);
      if (note.isPreparation !== true) request.call?.requests.push(request);
    } else if (note.kind === 'requestAnswered') this.#answered(request, note);
    else if (note.kind === 'statementRan') this.#ran(request);
    else if (note.kind === 'dataUsed') this.#usedKey(request, note);
  }

  #usedKey(request: Request, use: ObservationOf<'dataUsed'>): void {
    if (request.facts.kind !== 'command' || this.#log.temporaryKeys.has(use.key)) return;
    const written = keyWrite(request, use);
    if (written !== null) this.#commit([{ written, request, isSure: true }], request);
  }

  #answered(request: Request, { status, text = '', facts = {} }: ObservationOf<'requestAnswered'>): void {
    request.answer = text;
    const isError =
      status === undefined
        ? request.facts.kind === 'command' && facts.error !== undefined && facts.isExpected !== true
        : status >= 500 || status === 429;
    if (isError) request.hasFailed = true;
    // The note `stubFailed` may have logged its write already.
    else if (request.facts.kind === 'http' && !this.#posted.has(request)) this.#carriedOut(request);
  }

  /** Logs a request to an outside service as a write. Other services make their own writes in the log. */
  #carriedOut(request: Request): void {
    const { taken, parent, server, status } = request;
    const to = this.serviceOf(server);
    const from = this.serviceOf(taken.from);
    const isOutside =
      to.kind === 'stub' ? from.kind !== 'balancer' : to.kind === 'sink' && from.kind === 'program';
    const written = isOutside ? outsideWrite(request, to.name) : null;
    // A gateway only passes on what its own client has sent.
    if (written === null || (to.kind === 'sink' && parent?.taken.text === taken.text)) return;
    this.#posted.add(request);
    // gRPC has the status 200 even for an error.
    const isSure = taken.stream === undefined;
    this.#commit([{ written: { ...written, hasChanged: (status ?? 0) < 300 }, request, isSure }], request);
  }

  #ran(commit: Request): void {
    if (commit.result?.status === 'failed') commit.hasFailed = true;
    const made = commit.committed.flatMap((request) =>
      statementWrites(request, this.serviceOf(request.server).name).map((written) => ({
        written,
        request,
        isSure: !request.mayBeUndone,
      })),
    );
    if (made.length > 0) this.#commit(made, commit);
  }

  #commit(made: readonly Committed[], commit: Request): void {
    const named = made.map(({ written }) => this.#ids.namedIn(written.text));
    const ofAll = [...new Set(named.flat())];
    made.forEach(({ written, request, isSure }, i) => {
      const { call } = request;
      // A statement with an id from the database belongs to the call of its transaction.
      const byId = namedCalls(named[i]!.length === 0 && ofAll.length === 1 ? ofAll : named[i]!, call);
      const calls = byId.length > 0 ? byId : call === null ? [] : [call];
      const idempotencyKey = written.kind === 'post' ? idempotencyKeyOf(request.taken) : undefined;
      const write = { ...written, request, commit, calls, isNamed: byId.length > 0, idempotencyKey, isSure };
      this.writes.push(write);
      if (adds(write)) this.additions.push(write);
      if (write.kind === 'removal' && write.hasChanged) this.removals.push(write);
      for (const one of calls) one.writes.push(write);
    });
  }

  #ended(kind: string, { at, node }: Envelope): void {
    this.troubles.push({ hosts: [node], fromUs: at, toUs: at, began: { kind } });
    for (const write of this.writes)
      if (write.commit.server === node && write.commit.answeredAt === null && write.kind !== 'post')
        write.isSure = false;
  }
}

export function adds({ kind, hasChanged }: Write): boolean {
  return hasChanged && (kind === 'row' || kind === 'post');
}

/** A call may name an earlier one, as a comment names its post. */
function namedCalls(named: readonly LoggedCall[], cause: LoggedCall | null): readonly LoggedCall[] {
  if (cause === null || cause.open === 0) return named;
  return named.filter((one) => one.open > 0 || one.name === cause.name);
}

/** Cites a request in a finding. */
export function evidenceOf({ taken, at, server }: Request): Evidence {
  const text = `got ${[taken.text, ...taken.values].join(', ').replaceAll(/\s+/g, ' ').slice(0, TEXT_MAX)}`;
  return { at, node: server, text, observation: { kind: 'requestTaken', request: taken.request } };
}

/** Whether each of its requests got an answer that is no error of the server. */
export function wentWell({ requests, copies, end }: LoggedCall): boolean {
  return copies === 1 && end !== null && requests.every((one) => !one.hasFailed && one.answeredAt !== null);
}
