/**
 * Turns the notes of a run into steps: the requests that programs send, with the areas that each one uses.
 */
import type { CallStack, Cause, RequestFacts } from '../../core/observe-requests.ts';
import type { Envelope, KnownObservation, ObservationOf } from '../../core/observe.ts';
import { factsOfResult } from '../data/facts.ts';
import type { IndexedRequest } from '../services/request-index.ts';
import { RequestIndex } from '../services/request-index.ts';
import { areaOfAnyTable, areaOfKey, areaOfOutside, areaOfTable, changesOutside, shownArea } from './areas.ts';

/** The fields that are not read-only are complete when it has its response. */
export interface Step {
  readonly request: string;
  /** The same for all steps of its sort, whatever their values: `shop → db: UPDATE jobs SET state = ?`. */
  name: string;
  text: string;
  /** Its parameters, if its text does not have them. */
  readonly values: readonly string[];
  /** What its server has said of it. */
  readonly facts: RequestFacts;
  readonly to: Role;
  readonly sender: number;
  readonly server: number;
  readonly connection: string;
  readonly root: Cause;
  readonly takenUs: number;
  /** Infinity: it has no response. */
  answeredUs: number;
  status: number | null;
  /** It waits for data, or it only reads. */
  readonly blocks: boolean;
  readonly isLookup: boolean;
  /** Other requests can act between its read and its write. */
  readonly canStop: boolean;
  /** The areas on which its result depends. */
  reads: readonly string[];
  /** The areas that it has asked to change. */
  writes: readonly string[];
  /** The areas in which others see a change from now on. In a transaction, only the commit has them. */
  commits: readonly string[];
  /** False: it has neither found nor changed anything. */
  hasResult: boolean;
  readonly keys: KeyUse[];
  /** Set only if the run records stack traces. */
  place: string;
  stack: CallStack;
}

/** `service`: a program, or a proxy before it. */
export type Role = 'service' | 'database' | 'outside';

export interface KeyUse {
  readonly key: string;
  readonly area: string;
  readonly wasThere: boolean;
  readonly isThere: boolean;
  readonly isChanged: boolean;
  readonly isTemporary: boolean;
}

export interface HostRole {
  /** Replicas have the name of their service, and all clients have the same. */
  readonly service: string;
  readonly role: Role;
}

export class StepLog {
  /** In the order of their responses. */
  readonly answered: Step[] = [];
  readonly open = new Map<string, Step>();
  readonly #roleOf: (host: number) => HostRole;
  readonly #index = new RequestIndex();
  readonly #steps = new Map<string, Step>();
  /** By session: the areas that its open transaction has changed. */
  readonly #uncommitted = new Map<string, readonly string[]>();
  /**
   * By connection: the cause of its open transaction. `pg` sends a statement that has waited for another one
   * in the context of whoever opened the connection.
   */
  readonly #transactions = new Map<string, Cause>();
  /** By connection: the first command that waits for its transaction. */
  readonly #queued = new Map<string, string>();
  /** The note of a deletion does not say that the key would have expired. */
  readonly #temporary = new Set<string>();

  constructor(roleOf: (host: number) => HostRole) {
    this.#roleOf = roleOf;
  }

  /** Takes every note of the run. @returns the step that the note is about */
  hear(note: KnownObservation, envelope: Pick<Envelope, 'node' | 'at'>): Step | undefined {
    if (note.kind === 'requestTaken') return this.#take(this.#index.add(note, envelope));
    const step = 'request' in note ? this.#steps.get(note.request as string) : undefined;
    if (step === undefined) return undefined;
    if (note.kind === 'requestTraced') {
      step.place = note.place || step.place;
      step.stack = note.stack ?? step.stack;
    } else if (note.kind === 'dataUsed') this.#useKey(step, note);
    else if (note.kind === 'statementRan') this.#ran(step, note);
    else if (note.kind === 'requestAnswered') return this.#answer(step, note, envelope.at);
    return step;
  }

  #take({ taken, facts, server, root, at }: IndexedRequest): Step | undefined {
    const isQueuing = facts.kind === 'command' && facts.transaction === 'begin';
    const isOfDriver = taken.isPreparation === true || facts.routine !== undefined;
    if (isQueuing || isOfDriver || taken.via === undefined || taken.from === server) return undefined;
    const { service, role } = this.#roleOf(server);
    const writesOutside = role === 'outside' && changesOutside(facts.shape);
    const step: Step = {
      request: taken.request,
      name: this.#nameOf(taken.from, server, facts.shape),
      text: taken.text,
      values: taken.values,
      facts,
      to: role,
      sender: taken.from,
      server,
      connection: taken.via,
      root: root.kind === 'call' ? root : (this.#transactions.get(taken.via) ?? root),
      takenUs: at,
      answeredUs: Infinity,
      status: null,
      blocks: facts.blocks === true,
      isLookup: role === 'outside' ? !writesOutside : facts.effect === 'reads',
      canStop: facts.readsThenWrites === true,
      reads: role === 'outside' && !writesOutside ? [areaOfOutside(service)] : [],
      writes: writesOutside ? [areaOfOutside(service)] : [],
      commits: [],
      hasResult: facts.kind === 'http',
      keys: [],
      place: taken.place,
      stack: taken.stack ?? [],
    };
    this.#steps.set(step.request, step);
    this.open.set(step.request, step);
    return step;
  }

  #nameOf(sender: number, server: number, what: string): string {
    return `${this.#roleOf(sender).service} → ${this.#roleOf(server).service}: ${what}`;
  }

  #useKey(step: Step, { key, before, after, how, isTemporary }: ObservationOf<'dataUsed'>): void {
    const { facts } = this.#index.get(step.request)!;
    if (facts.kind !== 'command') return;
    if (isTemporary === true) this.#temporary.add(key);
    else if (after !== null) this.#temporary.delete(key);
    const area = areaOfKey(this.#roleOf(step.server).service, key);
    const isChanged = before !== after;
    const use = { key, area, wasThere: before !== null, isThere: after !== null, isChanged };
    step.keys.push({ ...use, isTemporary: this.#temporary.has(key) });
    const isBlind = how === 'replaced' || facts.action === 'appends' || facts.isBlind === true;
    if (!isBlind) step.reads = withAll(step.reads, [area]);
    if (isChanged || (facts.effect === 'writes' && how !== 'read'))
      step.writes = withAll(step.writes, [area]);
    if (isChanged) step.commits = withAll(step.commits, [area]);
    step.hasResult ||= isChanged || (use.wasThere && facts.action !== 'script' && !step.blocks);
    // A shape keeps ids that are plain words, and a driver sends a script as its text or as its digest.
    step.name = this.#nameOf(
      step.sender,
      step.server,
      `${facts.action === 'script' ? 'script' : facts.name} ${step.keys[0]!.area}`,
    );
  }

  #ran(step: Step, ran: ObservationOf<'statementRan'>): void {
    const { facts } = this.#index.get(step.request)!;
    const result = factsOfResult(ran);
    const { service } = this.#roleOf(step.server);
    const areasOf = (names: readonly string[]): readonly string[] =>
      withAll(
        [],
        names.map((name) => areaOfTable(service, name)),
      );
    const named = areasOf(facts.identifiers ?? facts.touches?.map(({ name }) => name) ?? []);
    const isFunction = named.length === 0 && facts.isControl !== true && result.stops > 0;
    const hidden = isFunction ? [areaOfAnyTable(service)] : [];
    const added = areasOf(result.writes.flatMap(({ kind, target }) => (kind === 'row' ? [target] : [])));
    const changed = areasOf(result.writes.flatMap(({ hasChanged, target }) => (hasChanged ? [target] : [])));
    step.reads = withAll(step.canStop ? named : named.filter((area) => !added.includes(area)), hidden);
    step.writes = withAll(areasOf(result.writes.map(({ target }) => target)), hidden);
    step.hasResult = !result.isEmpty && facts.isControl !== true;
    const made = withAll(this.#uncommitted.get(ran.session) ?? [], [...changed, ...hidden]);
    if (!ran.inTransaction) this.#transactions.delete(step.connection);
    else if (step.root.kind === 'call') this.#transactions.set(step.connection, step.root);
    if (ran.inTransaction) return void this.#uncommitted.set(ran.session, made);
    this.#uncommitted.delete(ran.session);
    if (result.status === 'failed' || result.status === 'rolled-back') return;
    step.commits = made;
    // All commits look alike, so their tables tell them apart.
    if (step.writes.length === 0 && made.length > 0) step.name += ` of ${made.map(shownArea).join(', ')}`;
  }

  #answer(step: Step, { status, facts }: ObservationOf<'requestAnswered'>, atUs: number): Step | undefined {
    if (!this.open.delete(step.request)) return undefined;
    const queued = this.#queued.get(step.connection);
    if (facts?.isQueued === true) return void this.#queued.set(step.connection, queued ?? step.text);
    if (this.#queued.delete(step.connection)) step.text += ` of ${queued}`;
    // The driver sends the request again after such an error.
    if (facts?.isExpected === true) return undefined;
    step.answeredUs = atUs;
    step.status = status ?? null;
    step.hasResult ||= facts?.hasTaken === true;
    if (step.to === 'outside' && (status ?? 0) < 300) step.commits = step.writes;
    this.answered.push(step);
    return step;
  }
}

export function withAll(some: readonly string[], more: readonly string[]): readonly string[] {
  return [...new Set([...some, ...more])];
}

/** All areas that these steps use in one way. */
export function areasIn(steps: readonly Step[], use: 'reads' | 'writes' | 'commits'): readonly string[] {
  return withAll(
    [],
    steps.flatMap((step) => step[use]),
  );
}

export function isWrite({ writes, commits }: Step): boolean {
  return writes.length + commits.length > 0;
}

/** The areas of its commit, without keys that expire by themselves. */
export function lastingCommits({ commits, keys }: Step): readonly string[] {
  if (keys.length === 0) return commits;
  return withAll(
    [],
    keys.flatMap(({ area, isChanged, isTemporary }) => (isChanged && !isTemporary ? [area] : [])),
  );
}
