/**
 * Turns the observations of a run into *steps*. A step is one HTTP request, statement or command that a
 * program sends, such as `UPDATE seats SET …`. Each step lists the *areas* that it reads and writes, where an
 * area is a table, a collection, a group of keys or an outside service. `atomicCalls()` uses the areas to
 * find requests that may conflict, and the steps as the points at which it pauses them.
 */
import type { CallStack, Cause, FieldAccess, RequestFacts } from '../../../core/observe-requests.ts';
import type { Envelope, KnownObservation, ObservationOf } from '../../../core/observe.ts';
import { assert } from '../../../core/assert.ts';
import { hasChangedData } from '../../programs/data-change.ts';
import { asksForWork, WriteLog, type LoggedRequest } from '../../programs/services/write-log.ts';
import {
  areaOfAnyTable,
  areaOfKey,
  areaOfOutside,
  areaOfTable,
  changesOutside,
  common,
  shownArea,
} from './areas.ts';

/** A step is created when its server receives it. The mutable fields are final once it has its response. */
export interface Step {
  readonly request: string;
  /** Identifies the step across runs, so it has no values: `shop → db: UPDATE jobs SET state = ?`. */
  name: string;
  text: string;
  /** The values of the statement's parameters, if `text` has only placeholders for them. */
  readonly values: readonly string[];
  /** What the simulated server reported about the step, such as whether it reads or writes. */
  readonly facts: RequestFacts;
  readonly to: Role;
  readonly sender: number;
  readonly server: number;
  readonly connection: string;
  /** The origin of the work that sent the step, such as a client's call, a timer, or the program's start. */
  readonly root: Cause;
  readonly takenUs: number;
  /** When the server responded. Infinity until then. */
  answeredUs: number;
  status: number | null;
  /** The server's message, if the response was an error. */
  error?: string;
  /** The step ran in a transaction that is still open after it. */
  inTransaction?: boolean;
  /** The step waits until there is data, as `BRPOP` does. */
  readonly blocks: boolean;
  /** The step only reads. */
  isLookup: boolean;
  /** The step is a POST to an outside service, and counts as a read only because of a path like `/search`. */
  isGuessedRead?: boolean;
  /** The statement reads and then writes, and other statements can run in between. */
  readonly canStop: boolean;
  /** The areas on which the step's result depends. */
  reads: readonly string[];
  /** The areas that the step tried to change, even if it matched no row or was rolled back later. */
  writes: readonly string[];
  /**
   * The areas whose changes this step made visible to others. In a transaction, an `UPDATE` has `writes`, and
   * the `COMMIT` has the `commits`.
   */
  commits: readonly string[];
  /** False if the step neither found nor changed anything, like a poll of an empty queue. */
  hasResult: boolean;
  /** Set if the step tried to delete rows or keys. */
  removes?: true;
  /** Set if the server reported a key or a document that the step used. */
  hasUsedData?: true;
  readonly keys: KeyUse[];
  /** The first rows of the statement's result, as text. */
  rows: ObservationOf<'statementRan'>['rows'];
  /** The line of code that sent the step. It is known only if the run records stack traces. */
  place: string;
  stack: CallStack;
  /** The first line of the route handler that sent the step. Empty if that is unknown. */
  readonly handler: string;
}

/** What a host is. `service` means one of the user's programs, or a proxy in front of one. */
export type Role = 'service' | 'database' | 'outside';

export interface KeyUse {
  readonly key: string;
  readonly area: string;
  /** The key's value before the step. Null if the key did not exist. */
  readonly before: string | null;
  readonly wasThere: boolean;
  readonly isThere: boolean;
  readonly isChanged: boolean;
  readonly isTemporary: boolean;
  readonly isPushedTo?: true;
  /** Missing if the step may have read the whole value. */
  readonly access?: FieldAccess;
}

export interface HostRole {
  /** The name of the host's service. All replicas of a service share it, and so do all clients. */
  readonly service: string;
  readonly role: Role;
}

interface StepFields {
  /** Undefined if the request is no step: a driver's housekeeping, such as a ping, or an access to a file. */
  readonly step: Step | undefined;
  /** The areas that the statement changed. They become `commits` of the step that commits them. */
  changedAreas: readonly string[];
}

type Request = LoggedRequest & StepFields;

export class StepLog {
  /** The steps that have a response, in the order of the responses. */
  readonly answered: Step[] = [];
  readonly open = new Map<string, Step>();
  /**
   * The first line of each request's handler. A later handler replaces an earlier one, because middleware
   * runs before the route's own function.
   */
  readonly #handlers = new Map<string, string>();
  readonly #roleOf: (host: number) => HostRole;
  readonly #log = new WriteLog<StepFields>((request) => ({ step: this.#stepOf(request), changedAreas: [] }));

  constructor(roleOf: (host: number) => HostRole) {
    this.#roleOf = roleOf;
  }

  /**
   * Call this with every observation of the run.
   * @returns the step that the observation is about, if there is one
   */
  hear(note: KnownObservation, envelope: Pick<Envelope, 'node' | 'at'>): Step | undefined {
    if (note.kind === 'handlerRan') this.#handlers.set(note.cause, note.place);
    const request = this.#log.hear(note, envelope);
    if (request?.step === undefined) return undefined;
    const { step } = request;
    if (note.kind === 'requestTaken') this.open.set(step.request, step);
    else if (note.kind === 'requestTraced') {
      step.place = note.place || step.place || note.within;
      step.stack = note.stack ?? step.stack;
    } else if (note.kind === 'dataUsed') this.#useKey(step, note);
    else if (note.kind === 'stubAsked') this.#askOutside(step, note.effect);
    else if (note.kind === 'statementRan') this.#ran(step, request, note);
    else if (note.kind === 'requestAnswered') return this.#answer(step, request, note, envelope.at);
    return step;
  }

  /** The first line of the function that handled a request. Empty if that is unknown. */
  handlerOf(request: string): string {
    return this.#handlers.get(request) ?? '';
  }

  #stepOf(request: LoggedRequest): Step | undefined {
    const { taken, facts, server, owner, at } = request;
    if (!asksForWork(request) || facts.routine !== undefined || taken.via === undefined) return undefined;
    const { role } = this.#roleOf(server);
    const step: Step = {
      request: taken.request,
      name: this.#stepName(taken.from, server, facts.shape),
      text: taken.text,
      values: taken.values,
      facts,
      to: role,
      sender: taken.from,
      server,
      connection: taken.via,
      root: owner,
      takenUs: at,
      answeredUs: Infinity,
      status: null,
      blocks: facts.blocks === true,
      isLookup: facts.effect === 'reads',
      canStop: facts.readsThenWrites === true,
      reads: [],
      writes: [],
      commits: [],
      hasResult: facts.kind === 'http',
      keys: [],
      rows: [],
      place: taken.place,
      stack: taken.stack ?? [],
      handler: this.handlerOf(taken.cause),
    };
    if (role === 'outside') this.#askOutside(step, undefined);
    return step;
  }

  #askOutside(step: Step, effect: RequestFacts['effect'] | undefined): void {
    const areas = [areaOfOutside(this.#roleOf(step.server).service)];
    step.isLookup = !changesOutside(step.facts.shape, effect);
    step.isGuessedRead = step.isLookup && effect === undefined && step.facts.name === 'POST';
    step.reads = step.isLookup ? areas : [];
    step.writes = step.isLookup ? [] : areas;
  }

  #stepName(sender: number, server: number, what: string): string {
    return `${this.#roleOf(sender).service} → ${this.#roleOf(server).service}: ${what}`;
  }

  #useKey(step: Step, note: ObservationOf<'dataUsed'>): void {
    const { key, before, after, how, access, isPushedTo } = note;
    const { facts } = step;
    step.hasUsedData = true;
    if (facts.kind !== 'command') return;
    const area = areaOfKey(this.#roleOf(step.server).service, key);
    const isChanged = hasChangedData(note);
    const use = { key, area, before, wasThere: before !== null, isThere: after !== null, isChanged };
    step.keys.push({
      ...use,
      ...(access && { access }),
      ...(isPushedTo && { isPushedTo }),
      isTemporary: this.#log.temporaryKeys.has(key),
    });
    const isBlind = how === 'replaced' || facts.action === 'appends' || facts.isBlind === true;
    if (!isBlind) step.reads = withAll(step.reads, [area]);
    if (isChanged || (facts.effect === 'writes' && how !== 'read'))
      step.writes = withAll(step.writes, [area]);
    if (facts.action === 'removes') step.removes = true;
    if (isChanged) step.commits = withAll(step.commits, [area]);
    step.hasResult ||= isChanged || (use.wasThere && facts.action !== 'script' && !step.blocks);
    // Name the step by its command and its area, because its shape may differ between runs. A shape keeps an
    // id that is a plain word, as in `cart:ann`, and a driver sends one script now as text and now as a
    // digest.
    const command = facts.action === 'script' ? 'script' : facts.name;
    step.name = this.#stepName(step.sender, step.server, `${command} ${step.keys[0]?.area ?? area}`);
  }

  #ran(step: Step, request: Request, { rows }: ObservationOf<'statementRan'>): void {
    const { facts, result } = request;
    assert(result !== null, 'a statement that has run has a result');
    const { service } = this.#roleOf(step.server);
    const areasOf = (names: readonly string[]): readonly string[] => [
      ...new Set(names.map((name) => areaOfTable(service, name))),
    ];
    const named = areasOf(facts.identifiers ?? facts.touches?.map(({ name }) => name) ?? []);
    const isFunction = named.length === 0 && facts.isControl !== true && result.stops > 0;
    const hidden = isFunction ? [areaOfAnyTable(service)] : [];
    const added = areasOf(result.writes.flatMap(({ kind, target }) => (kind === 'row' ? [target] : [])));
    const changed = areasOf(result.writes.flatMap(({ hasChanged, target }) => (hasChanged ? [target] : [])));
    step.reads = withAll(step.canStop ? named : named.filter((area) => !added.includes(area)), hidden);
    step.writes = withAll(areasOf(result.writes.map(({ target }) => target)), hidden);
    step.rows = rows;
    if (result.writes.some(({ kind }) => kind === 'removal')) step.removes = true;
    step.inTransaction = request.inTransaction && facts.hasConnectionTransactions === true;
    step.hasResult = !result.isEmpty && facts.isControl !== true;
    request.changedAreas = [...changed, ...hidden];
    step.commits = [...new Set(request.committed.flatMap((command) => command.changedAreas))];
    // Every `COMMIT` has the same text, so add the tables that it commits to distinguish it from others.
    if (step.writes.length === 0 && step.commits.length > 0)
      step.name += ` of ${step.commits.map(shownArea).join(', ')}`;
  }

  #answer(
    step: Step,
    request: Request,
    { facts }: ObservationOf<'requestAnswered'>,
    atUs: number,
  ): Step | undefined {
    this.open.delete(step.request);
    if (facts?.isQueued === true) return undefined;
    const firstQueued = request.queued.find((command) => command.step !== undefined);
    if (firstQueued !== undefined) step.text += ` of ${firstQueued.taken.text}`;
    // An expected error, such as "no such script", makes no step, because the driver handles it by itself.
    if (facts?.isExpected === true) return undefined;
    step.answeredUs = atUs;
    step.status = request.status;
    if (facts?.error !== undefined) step.error = facts.error;
    step.hasResult ||= facts?.hasTaken === true;
    if (step.to === 'outside' && (step.status ?? 0) < 300) step.commits = step.writes;
    this.answered.push(step);
    return step;
  }
}

/** The union of two lists, in the order of first occurrence. */
export function withAll(some: readonly string[], more: readonly string[]): readonly string[] {
  return [...new Set([...some, ...more])];
}

/** All areas that these steps read, write or commit, each listed once. */
export function areasIn(steps: readonly Step[], use: 'reads' | 'writes' | 'commits'): readonly string[] {
  return [...new Set(steps.flatMap((step) => step[use]))];
}

export function isWrite({ writes, commits }: Step): boolean {
  return writes.length + commits.length > 0;
}

/** The areas that a step committed, without the keys that expire by themselves, such as locks. */
export function lastingCommits({ commits, keys }: Step): readonly string[] {
  if (keys.length === 0) return commits;
  return [...new Set(keys.flatMap((use) => (use.isChanged && !use.isTemporary ? [use.area] : [])))];
}

/** The lists and streams to which a step has added, whether they expire or not. */
export function pushedAreas({ keys }: Step): readonly string[] {
  return keys.flatMap(({ area, isPushedTo }) => (isPushedTo === true ? area : []));
}

/**
 * The areas that a step has certainly used: those of its keys, and those that it writes. Its `reads` are less
 * certain, because any identifier in a statement may be taken for a table.
 */
export function certainAreas({ keys, writes }: Step): readonly string[] {
  return [...keys.map(({ area }) => area), ...writes];
}

/** Whether a step writes without depending on what was there, as an `INSERT` does. */
export function isInsert({ writes, reads }: Step): boolean {
  return writes.length > 0 && common(writes, reads).length === 0;
}

/**
 * Whether a step increments or decrements a number, as `INCR` and `SET n = n + 1` do. The command has to
 * decide this, because `SET name 1 NX` and `SET paid = 1` leave the same 1 as a first increment.
 */
export function addsToNumber({ facts, text }: Step): boolean {
  return (facts.kind === 'command' ? /^(EXEC of )?([HZ]?INCR|DECR)/i : /"\$inc"|\bset\b.*\+/is).test(text);
}

export function isDeadlock({ error = '' }: Step): boolean {
  return /\bdeadlock detected\b/.test(error);
}

export function namesOfSteps(steps: readonly Step[]): readonly string[] {
  return [...new Set(steps.map(({ name }) => name))];
}
