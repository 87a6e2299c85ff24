/** Checks the properties of one run. */
import type { CustomObservation, Envelope, Observation } from '../core/observe.ts';
import { RunCounters } from './counters.ts';
import { MAY_CHECK_NOTHING_SECTION } from './data/checked.ts';
import { kindOfWarning, referenceTo, violationOf } from './finding.ts';
import { textsIn } from './ignored-texts.ts';
import type { Evidence, Finding, Warning, Violation } from './finding.ts';
import { countingCalls } from './heard-handlers.ts';
import {
  badProperty,
  isWatch,
  type Handlers,
  type OwnHandler,
  type Property,
  type Watch,
  type WatchContext,
} from './property.ts';
import { protocolTraits } from './data/traits.ts';

/** The facts about the watched run. */
export interface RunFacts extends Omit<
  WatchContext,
  'shared' | 'fail' | 'suspect' | 'count' | 'undecided' | 'startCount' | 'countOperations'
> {
  /** Findings with one of these texts are only counted. */
  readonly ignore?: readonly string[] | undefined;
  /** Hears each finding. If it returns true, the property goes on as if it had found nothing. @internal */
  readonly goesPast?: ((finding: Finding) => boolean) | undefined;
}

/**
 * The subscribers of a kind: the owners of all handlers ever added (−1: shared), and the handlers that are
 * still active, in that order.
 */
interface Audience {
  readonly all: { readonly owner: number; readonly handle: OwnHandler }[];
  live: OwnHandler[];
}

/**
 * Checks the properties of one run. Each observation goes only to the handlers of its kind, in the order of
 * the properties. Sending every observation to every property would halve the speed of a simulation.
 */
export class Watchers {
  /** The first violation of each property, in order of detection. */
  readonly findings: Finding[] = [];
  /** The first warning of each kind, in order of detection. @internal */
  readonly warnings = new Map<string, Warning>();
  /** @internal */
  readonly counters = new RunCounters();
  /** Verdicts that stayed open, with the reason. */
  readonly undecided: { property: string; message: string }[] = [];
  /** The number of observations so far. */
  observations = 0;
  /**
   * The number of operations that properties received, and that they checked. An operation counts once for
   * each property.
   */
  shownOperations = 0;
  checkedOperations = 0;
  /** If it is set, it collects the kinds of all observations. @internal */
  kinds: Set<string> | null = null;

  private readonly properties: readonly Property[];
  private readonly facts: RunFacts;
  private readonly onFinding: (finding: Finding) => void;
  private readonly audiences = new Map<string, Audience>();
  private readonly applied = this.audienceOf('applied');
  private readonly entryAppended = this.audienceOf('entryAppended');
  private readonly fsyncStarted = this.audienceOf('fsyncStarted');
  private readonly fsynced = this.audienceOf('fsynced');
  private readonly recordsWritten = this.audienceOf('recordsWritten');
  private readonly committed = this.audienceOf('committed');
  private readonly shared = new Map<string, unknown>();
  private readonly ends: { readonly owner: number; readonly end: (envelope: Envelope) => void }[] = [];
  private readonly waiters: { readonly owner: number; readonly waits: NonNullable<Watch['waits']> }[] = [];
  private readonly failed: boolean[];
  /** By owner. */
  private readonly watches: Watch[] = [];
  private shown: Observation | null = null;
  private now: Envelope = { at: 0, node: 0, group: 0, boot: 0, seq: 0 };

  /**
   * @param properties must have unique ids
   * @param onFinding called with each finding at once, during `observe` or `end`
   * @throws Error with code `BAD_SCENARIO` if two properties share an id
   */
  constructor(
    properties: readonly Property[],
    facts: RunFacts,
    onFinding: (finding: Finding) => void = () => {},
  ) {
    this.properties = properties;
    this.facts = facts;
    this.onFinding = onFinding;
    this.failed = properties.map(() => false);
    for (const text of facts.ignore ?? []) this.counters.count('ignored', text, 0);
    const ids = new Set<string>();
    properties.forEach((one, owner) => {
      if (ids.has(one.id))
        throw badProperty(one.id, 'another one has that id', 'Give each an id of its own.');
      ids.add(one.id);
      const context = this.contextOf(owner);
      const watch = one.watch(context);
      this.watches.push(watch);
      if (one.mayNeverRun === true) context.count(MAY_CHECK_NOTHING_SECTION, one.id, 0);
      // A user's own `watch` need not count what it checks, and must not pass without running.
      const isCounted =
        one.family !== undefined || one.mayNeverRun === true || this.counters.hasCountOf(one.id);
      this.subscribe(watch, owner, isCounted ? watch.on : countingCalls(one.id, watch.on, context));
    });
  }

  /** Adds handlers that check nothing, such as counters. They are called after the properties. */
  alsoShow(listeners: readonly Handlers[]): void {
    for (const on of listeners) this.subscribe({ on }, -1);
  }

  /** Passes an observation to the handlers of its kind. */
  observe(observation: Observation, envelope: Envelope, kind = observation.kind): void {
    this.observations += 1;
    this.kinds?.add(kind);
    const handlers = this.handlersOf(kind);
    if (handlers === undefined) return;
    this.now = envelope;
    this.shown = observation;
    for (let i = 0; i < handlers.length; i += 1) {
      (handlers[i] as OwnHandler)(observation as CustomObservation, envelope);
    }
  }

  /**
   * Asks all watches whether they still wait.
   * @param restedUs how long ago the clients' calls were over; 0: they are not
   */
  waits(envelope: Envelope, restedUs: number, isLoadOver = true): boolean {
    this.now = envelope;
    this.shown = null;
    const waiting = this.waiters.filter(
      ({ owner, waits }) => !this.hasFailed(owner) && waits(envelope.at, isLoadOver, envelope.seq),
    );
    return waiting.some(({ owner }) => restedUs < (this.properties[owner]?.settleMs ?? 0) * 1_000);
  }

  /** Ends the run: properties that were not violated make their final checks. */
  end(envelope: Envelope): void {
    this.endSome(envelope, () => true);
  }

  /** The same for the properties that are asked. @internal */
  endSome(envelope: Envelope, isAsked: (property: Property | undefined) => boolean): void {
    this.now = envelope;
    this.shown = null;
    for (const { owner, end } of this.ends) {
      if (!this.hasFailed(owner) && isAsked(this.properties[owner])) end(envelope);
    }
  }

  private handlersOf(kind: string): readonly OwnHandler[] | undefined {
    // Most observations are of these kinds. Engines compare with literals one by one, in a fraction of the
    // time of a table lookup.
    switch (kind) {
      case 'applied':
        return this.applied.live;
      case 'entryAppended':
        return this.entryAppended.live;
      case 'fsyncStarted':
        return this.fsyncStarted.live;
      case 'fsynced':
        return this.fsynced.live;
      case 'recordsWritten':
        return this.recordsWritten.live;
      case 'committed':
        return this.committed.live;
      default:
        return this.audiences.get(kind)?.live;
    }
  }

  /** The audience of a kind. Creates it if necessary. */
  private audienceOf(kind: string): Audience {
    return this.audiences.getOrInsertComputed(kind, () => ({ all: [], live: [] }));
  }

  private subscribe(watch: Watch, owner: number, on = watch.on): void {
    for (const kind of Object.keys(on)) {
      const handle = on[kind];
      if (handle === undefined) continue;
      const audience = this.audienceOf(kind);
      audience.all.push({ owner, handle });
      if (!this.hasFailed(owner)) audience.live.push(handle);
    }
    if (watch.waits !== undefined) this.waiters.push({ owner, waits: (...now) => watch.waits!(...now) });
    if (watch.end !== undefined) this.ends.push({ owner, end: (envelope) => watch.end?.(envelope) });
  }

  private hasFailed(owner: number): boolean {
    return owner >= 0 && this.failed[owner] === true;
  }

  /** Removes the handlers of violated properties, whose state is no longer meaningful. */
  private leaveOutFailed(): void {
    for (const audience of this.audiences.values()) {
      const live = audience.all.filter(({ owner }) => !this.hasFailed(owner));
      audience.live = live.map(({ handle }) => handle);
    }
  }

  private contextOf(owner: number): WatchContext {
    const { id } = this.properties[owner] as Property;
    const { facts } = this;
    // Field by field, because a spread takes a microsecond, and each property of each world has a context.
    // The type ensures that no field is missing.
    const context: { readonly [K in keyof Required<WatchContext>]: WatchContext[K] } = {
      servers: facts.servers,
      hosts: facts.hosts,
      firstClient: facts.firstClient,
      hostNames: facts.hostNames,
      groups: facts.groups,
      progressBoundUs: facts.progressBoundUs,
      rhoPpm: facts.rhoPpm,
      traits: facts.traits ?? protocolTraits,
      timings: facts.timings,
      maxStates: facts.maxStates,
      searchAnyway: facts.searchAnyway,
      onProgress: facts.onProgress,
      thrown: facts.thrown,
      programs: facts.programs,
      shared: <T>(key: string, make: () => T): T => {
        if (!this.shared.has(key)) {
          const made = make();
          this.shared.set(key, made);
          if (isWatch(made)) this.subscribe(made, -1);
        }
        return this.shared.get(key) as T;
      },
      fail: (...given) => this.report(owner, violationOf(...given)),
      suspect: (violation, advice) => this.suspect({ ...advice, finding: this.findingOf(owner, violation) }),
      count: this.counters.count,
      undecided: (message) => this.undecided.push({ property: id, message }),
      startCount: (things) => this.counters.checks(id, things),
      countOperations: (checked, shown) => this.countOperations(checked, shown),
    };
    return context;
  }

  private countOperations(checked: number, shown: number): void {
    this.shownOperations += shown;
    this.checkedOperations += checked;
  }

  private report(owner: number, violation: Violation): void {
    if (this.failed[owner] === true) return;
    const finding = this.findingOf(owner, this.withHeardKinds(owner, violation));
    if (this.ignores(finding) || this.facts.goesPast?.(finding) === true) return;
    this.failed[owner] = true;
    this.findings.push(finding);
    this.leaveOutFailed();
    this.onFinding(finding);
  }

  /** Built-in properties have a family, and give the evidence that their timelines need. */
  private withHeardKinds(owner: number, violation: Violation): Violation {
    const { family = 'own' } = this.properties[owner] as Property;
    if (family !== 'own' || violation.evidence !== undefined) return violation;
    return {
      ...violation,
      detail: { kind: 'heard', heardKinds: Object.keys(this.watches[owner]?.on ?? {}) },
    };
  }

  private suspect(warning: Warning): void {
    const kind = kindOfWarning(warning);
    if (!this.warnings.has(kind) && !this.ignores(warning.finding)) this.warnings.set(kind, warning);
  }

  /** Also counts the texts that the finding has. */
  private ignores(finding: Finding): boolean {
    const found = textsIn(finding, this.facts.ignore ?? []);
    for (const text of found) this.counters.count('ignored', text);
    return found.length > 0;
  }

  private findingOf(owner: number, { rule, evidence = [], ...violation }: Violation): Finding {
    const { at, node, seq } = this.now;
    const nodes = new Set(evidence.length === 0 ? [node] : evidence.map((one) => one.node));
    return {
      ...violation,
      property: (this.properties[owner] as Property).id,
      rule: rule === '' ? (this.shown?.kind ?? 'end') : rule,
      at,
      seq,
      nodes: [...nodes].sort((a, b) => a - b),
      evidence: evidence.map((one) => this.withReference(one)).sort((a, b) => a.at - b.at),
    };
  }

  /** Evidence with the current time refers to the current observation. */
  private withReference(evidence: Evidence): Evidence {
    const { shown, now } = this;
    if (shown === null || evidence.observation !== undefined || evidence.operation !== undefined)
      return evidence;
    if (evidence.at !== now.at || evidence.node !== now.node) return evidence;
    return { ...evidence, observation: referenceTo(shown) };
  }
}
