/**
 * The sums of a campaign for each scenario, as plain data. Seeds are added one by one, and their order does
 * not matter. For each kind of violation, the details are those of the lowest seed.
 */
import { kindOfViolation, type Finding, type Warning } from '../../properties/finding.ts';
import { hostsOf, type RunHosts } from '../../properties/run/hosts.ts';
import type { Explanation } from '../timeline/explanation.ts';
import type { Timeline, TimelineCalls } from '../timeline/step.ts';
import type { FailingRun, ScenarioTest } from '../words/commands.ts';
import type { RunSize, ShrunkFrom } from '../words/shrunk-words.ts';
import { addHashes, emptyHash } from './campaign-hash.ts';
import { addCounters, ignoredIn, ofSeed, trimmed, type Counters } from './counts/counters.ts';
import { addMeasures, emptyMeasures, type Measures } from './counts/measures.ts';
import { betterSample, sampleOf, type SampleRun } from './sample-run.ts';
import { withIdleRun } from './idle-runs.ts';
import type { Selection } from './selection.ts';
import { addWarnings, type WarningKind } from './warnings.ts';
import type { CodePlace } from './places.ts';
import type { Traits } from '../../properties/data/traits.ts';
import { treatmentOf } from '../layer.ts';

/** A fault in force around a violation; `toUs` is Infinity while it lasts. */
export interface FaultData {
  readonly fault: string;
  readonly hosts: readonly number[];
  readonly fromUs: number;
  readonly toUs: number;
}

export interface EventData {
  readonly seq: number;
  readonly at: number;
  readonly host: number;
  /**
   * `deliver` · `timer` · `fsynced` · `fault` · `start` · `invoke` …; `printed` of what a program printed
   * during the event before.
   */
  readonly kind: string;
  readonly text: string;
}

export const noCounts = {
  observations: 0,
  operationsOk: 0,
  operationsFail: 0,
  operationsInfo: 0,
  /** Without any end when their run ended. */
  operationsOpen: 0,
  /** The operations that `linearizable()` gave to its models after the run, counted once for each model. */
  operationsShown: 0,
  /** Those among them that the models know, and checked. */
  operationsChecked: 0,
  messagesSent: 0,
  messagesLost: 0,
  crashes: 0,
  crashesInFsync: 0,
  partitions: 0,
  /** Runs in which a process sent, wrote, or noted anything. */
  activeRuns: 0,
};

export type CountData = Readonly<typeof noCounts>;

export interface SeedOutcome extends Readonly<
  Pick<ScenarioTally, 'events' | 'virtualUs' | 'elapsedMs' | 'faults' | 'touched' | 'goalHits' | 'measures'>
> {
  readonly seed: number;
  /** Null where the run has none: an event never ended. */
  readonly hash: string | null;
  /** First finding of each property, in order of detection; empty: all held. */
  readonly findings: readonly Finding[];
  /** The first of each kind, in order of detection. */
  readonly warnings?: readonly Warning[] | undefined;
  /** The counts of the run and of its properties. */
  readonly counters?: Counters | undefined;
  /** As in `ScenarioTally`. */
  readonly lastSeed?: number | undefined;
  readonly isBaselineIdle?: true | undefined;
  /** Properties whose search ran out of budget, with the sentence. */
  readonly undecided: readonly { readonly property: string; readonly message: string }[];
  /** Properties switched off because the plan breaks an assumption. */
  readonly switchedOff: readonly string[];
  readonly counts: CountData;
  /** Why no operation succeeded, where that is known. */
  readonly unserved?: string;
  readonly inForce: readonly FaultData[];
  readonly lastEvents: readonly EventData[];
  /** The timeline of the first finding, if its run could be recorded. */
  readonly timeline?: Timeline | undefined;
  /** The results of experiments, if a repro has kept them. */
  readonly explanation?: Explanation | undefined;
  /** Advice for the user, if transactions that overlap are the cause. */
  readonly isolation?: string | undefined;
  /**
   * The timeline of a run of programs is about these operations of clients.
   * @internal
   */
  readonly calls?: TimelineCalls | undefined;
  /** Set if the finding comes from a second run. */
  readonly secondRun?: (SecondRun & { readonly plan: { readonly world: object } }) | undefined;
}

/** Why the verdict of a seed comes from a second run, whose plan the seed did not draw. */
export interface SecondRun {
  /**
   * - `near-miss`: the first run came close to a violation, and the second has further faults.
   * - `no-request`: no client sent a request after a healing, and the second run has one that does.
   * - `lost-folder`: the first run lost a synced file, and the second syncs its folder.
   * - `no-clock-jump`: the first run blamed the jump of a clock, and the second fails alike without it.
   */
  readonly reason: 'near-miss' | 'no-request' | 'lost-folder' | 'no-clock-jump';
  /** The near miss, as a sentence. */
  readonly nearMiss?: string | undefined;
}

/** Leaves out the plan, which only a repro stores. */
export function withoutPlan({ reason, nearMiss }: SecondRun): SecondRun {
  return { reason, ...(nearMiss !== undefined && { nearMiss }) };
}

/** A violation as it is reported: of its kind, the one of the lowest seed. */
export interface ExplainedViolation extends RunHosts, FailingRun {
  readonly finding: Finding;
  readonly inForce: readonly FaultData[];
  readonly lastEvents: readonly EventData[];
  /** The timeline. If a run has several findings, only the first one has it. */
  readonly timeline?: Timeline | undefined;
  /** The timeline of a run of programs is about these operations of clients. */
  readonly calls?: TimelineCalls | undefined;
  /** Advice for the user, if transactions that overlap are the cause. */
  readonly isolation?: string | undefined;
  /** The results of runs with one change each. Only runs of programs have them. */
  readonly explanation?: Explanation | undefined;
  /** Set if this run was shrunk: the run in which the violation was found. */
  readonly shrunkFrom?: ShrunkFrom;
  /** Set if a search has found no smaller run: why it has ended, as the rest of a sentence. */
  readonly whyNotShrunk?: string | undefined;
  /** The size of a run that was not shrunk, where results need it (`known-smallest.ts`). @internal */
  readonly size?: RunSize | undefined;
  /** Set if it comes from a second run of its seed. */
  readonly secondRun?: SecondRun | undefined;
  /** The world of that second run's plan. Results do not store it, because the repro does. @internal */
  readonly secondWorld?: object | undefined;
  /** Set if the run went on past other findings: that part of the plan which ends it at this one. */
  readonly seeks?: { readonly property: string; readonly past: readonly string[] } | undefined;
}

/** Where a kind of violation is in the user's code, and how it is recognised. */
export interface Identity {
  /** The main one first. */
  readonly places: readonly CodePlace[];
  /** They stay the same in other seeds, and when lines move. */
  readonly fingerprints: readonly string[];
  /** A finding that has one of these fingerprints is the same finding. */
  readonly matches: readonly string[];
}

/**
 * A property that was violated in a scenario, with every seed that shows it. Each rule, subject and id is
 * a kind of its own.
 */
export interface ViolationKind {
  readonly property: string;
  seeds: number[];
  example: ExplainedViolation;
  /** The same violation in the smallest run that shows it. */
  smallest?: ExplainedViolation;
  /** The places and fingerprints of `example`. A stored result may lack them. */
  identity?: Identity | undefined;
}

/** The run that reports show: the smallest one, if the violation was shrunk. */
export function shownRun({ smallest, example }: ViolationKind): ExplainedViolation {
  return smallest ?? example;
}

/** The smallest run with this violation, if it was shrunk. */
export function smallestOf(
  { kinds }: Pick<ScenarioTally, 'kinds'>,
  violation: ListedViolation,
): ExplainedViolation | undefined {
  const kind = kinds.find(({ example }) => kindOfViolation(example.finding) === kindOfViolation(violation));
  return kind?.smallest?.shrunkFrom?.seed === violation.seed ? kind.smallest : undefined;
}

/** Tells the page of a violation from others of its seed and property. The first one needs nothing. */
export function subjectOf({ violations }: ScenarioTally, violation: ListedViolation): string | undefined {
  const { seed, property, subject, id } = violation;
  const first = violations.find((one) => one.seed === seed && one.property === property);
  return subject ?? (first?.id === id ? undefined : id);
}

/** The inverse of `subjectOf`. */
export function violationAt(
  tally: ScenarioTally,
  { seed, property, subject }: Pick<ListedViolation, 'seed' | 'property' | 'subject'>,
): ListedViolation | undefined {
  return tally.violations.find(
    (one) => one.seed === seed && one.property === property && subjectOf(tally, one) === subject,
  );
}

export interface ScenarioAbout {
  readonly name: string;
  /** The user's file that holds it, as people type it; null for the catalogue's. */
  readonly file: string | null;
  readonly minSeeds: number;
  readonly properties: readonly string[];
  readonly faults: readonly string[];
  readonly goals: readonly string[];
  /** The meaning of each coverage goal that gives one, in a sentence. */
  readonly goalSentences?: readonly { readonly name: string; readonly sentence: string }[];
  /** Bound of `progress`, in microseconds of virtual time, where the scenario watches that. */
  readonly progressBoundUs?: number | null;
  /** Line of the file on which it is defined, from 1; null where that is not known, or `file` is null. */
  readonly line: number | null;
  /** The assumptions of properties about a plan: `drift<=rho`. */
  readonly assumptions: readonly { readonly property: string; readonly assumes: readonly string[] }[];
  /** Under which heading reports group properties, of those that name one. */
  readonly families?: readonly { readonly property: string; readonly family: string }[] | undefined;
  /** Those of its system. @internal */
  readonly traits?: Traits | undefined;
  /** Fault classes that coverage does not require. */
  readonly optionalFaults?: readonly string[] | undefined;
  /** What the section of its layer must know, such as the rows of a table. @internal */
  readonly layout?: object | undefined;
  /**
   * Digest of the code that runs it, hex: shards of another one are not added up. Null where nobody will ask.
   */
  readonly digest: string | null;
  /** The test that ran it, where one did: `file` and `line` are then the test's. */
  readonly test?: ScenarioTest | undefined;
}

/** A seed that took long, in wall time of its worker. */
export interface SlowSeed {
  readonly seed: number;
  readonly events: number;
  /** In tenths. */
  readonly elapsedMs: number;
}

/** A function of a program that took a large share of the real time of seed 1. */
export interface BusiestFunction {
  /** Empty if it has none. */
  readonly name: string;
  /** `auth.js:12` */
  readonly place: string;
  readonly percent: number;
}

/** How many of the slowest seeds are kept, of a scenario and of a campaign. */
export const maxSlowest = 8;

export interface ListedViolation {
  readonly seed: number;
  readonly property: string;
  /** Which rule of the property was broken. */
  readonly rule?: string | undefined;
  readonly subject?: string | undefined;
  readonly id?: string | undefined;
  /** As in `Treatment`. @internal */
  readonly row?: string | undefined;
  readonly message: string;
  /** Path of its file; null past the files that a run keeps. */
  readonly repro: string | null;
}

/** A violation that its scenario excuses, because no system of its kind can avoid it. @internal */
export interface Limit {
  /** The situation, the check, and the reason. */
  readonly row: string;
  readonly column: string;
  readonly cause: string;
}

/** @internal */
export interface SeenLimit extends Limit {
  readonly seed: number;
  readonly repro: string | null;
}

export interface Unserved {
  readonly seed: number;
  readonly why: string;
}

export interface ScenarioTally {
  readonly about: ScenarioAbout;
  readonly firstSeed: number;
  /**
   * Set if these runs are no whole campaign, but one of its shards, one seed that was asked for by its
   * number, or the few that the catalogue's schedule has fitted into a time limit. Other seeds may test what
   * these have not.
   */
  part?: 'shard' | 'one-seed' | 'cut-short' | undefined;
  /** Seeds that were asked for, and seeds done. */
  planned: number;
  seeds: number;
  /** Seeds 1 to this one try each kind of experiment and each pair. Absent: no seed has needed to know it. */
  lastSeed?: number | undefined;
  /** What `--changed` has selected. @internal */
  changed?: Selection | undefined;
  /** No call has succeeded in the baseline run. */
  isBaselineIdle?: true | undefined;
  /** The folders from which its findings name their places. Absent without findings. @internal */
  folders?: readonly string[] | undefined;
  /** The env files that programs have read. `show` masks their secrets in the code. @internal */
  envFiles?: readonly string[] | undefined;
  /** Seeds that were run twice more, in lockstep. */
  verified: number;
  /** Seeds of which the result is not to be trusted: they differed when run again, or could not be run. */
  troubled: number;
  events: number;
  virtualUs: number;
  elapsedMs: number;
  hash: string;
  /** Episodes by fault class, and those of them that touched anything: cut a message, interrupted work. */
  faults: { [fault: string]: number };
  touched: { [fault: string]: number };
  goalHits: { [name: string]: number };
  /** Properties that were not watched in some seeds, whose plans break what they assume. */
  switchedOff: { readonly property: string; seeds: number }[];
  counts: typeof noCounts;
  counters?: Counters | undefined;
  warnings?: readonly WarningKind[] | undefined;
  /** Each with its lowest seed. @internal */
  limits?: readonly SeenLimit[] | undefined;
  unserved?: Unserved | undefined;
  measures: Measures;
  /** Slowest first, `maxSlowest` at most. */
  slowest: readonly SlowSeed[];
  /** It differs from run to run, so only the terminal shows it, and no document. @internal */
  busiest?: BusiestFunction | undefined;
  /** The passing run that reports show. */
  sample?: SampleRun | undefined;
  kinds: ViolationKind[];
  /** Kinds that the user has accepted. They are not among `kinds` and `violations`, and fail nothing. */
  known?: ViolationKind[] | undefined;
  violations: ListedViolation[];
  undecided: { seed: number; property: string; message: string }[];
}

/** A seed whose run could not be checked: it differed when it was run twice, or the testbed itself failed. */
export interface Trouble {
  readonly scenario: string;
  readonly seed: number;
  readonly message: string;
  readonly file: string | null;
  /** Where it broke, for `--debug`; null where nothing threw. */
  readonly trace: string | null;
}

/** A campaign, over or cut. */
export interface CampaignTally {
  readonly version: string;
  readonly commit: string;
  readonly node: string;
  readonly workers: number;
  readonly first: number;
  /** Seeds asked for, over all shards. */
  seeds: number;
  readonly shard: { readonly index: number; readonly of: number };
  /** How long one event could take, if it is more than the standard limit. */
  readonly eventLimitMs?: number;
  readonly scenarios: ScenarioTally[];
  /** Set if it has run the built-in scenarios only because the user's project lists none of its own. */
  readonly isFallback?: true | undefined;
  /** False where a time limit, an interruption or the first violation ended it early. */
  complete: boolean;
  interrupted: boolean;
  nondeterminism: Trouble[];
  failures: Trouble[];
  /** Why a repro could not be written, of the first that could not; null where none failed. */
  reproLost: string | null;
  wallMs: number;
  /** The known findings that no run has shown. */
  unseen?: readonly UnseenFinding[] | undefined;
}

export interface UnseenFinding {
  /** The first one that the file of known findings has for it. */
  readonly fingerprint: string;
  readonly check: string;
  readonly message: string;
  /** As it was when the finding was accepted; empty: none. */
  readonly place: string;
  /** `gone`: its repro passes with all timings. `still-fails`: it does not. `not-seen`: that is not known. */
  readonly state: 'gone' | 'still-fails' | 'not-seen';
}

/** The tally of a scenario of which nothing was run yet. Its faults and coverage goals are listed with 0. */
export function emptyTally(about: ScenarioAbout, firstSeed: number, planned: number): ScenarioTally {
  return {
    about,
    firstSeed,
    planned,
    seeds: 0,
    verified: 0,
    troubled: 0,
    events: 0,
    virtualUs: 0,
    elapsedMs: 0,
    hash: emptyHash,
    faults: Object.fromEntries(about.faults.map((name) => [name, 0])),
    touched: Object.fromEntries(about.faults.map((name) => [name, 0])),
    goalHits: Object.fromEntries(about.goals.map((name) => [name, 0])),
    switchedOff: [],
    counts: { ...noCounts },
    measures: emptyMeasures(),
    slowest: [],
    kinds: [],
    violations: [],
    undecided: [],
  };
}

/**
 * Adds the outcome of one seed. `run` names the hosts in what is reported; `repro` is the path of its file,
 * or a list with one for each finding.
 */
export function addSeed(
  tally: ScenarioTally,
  outcome: SeedOutcome,
  run: RunHosts,
  repro: string | null | readonly (string | null)[],
): void {
  const { seed, events, findings, inForce, lastEvents, secondRun, unserved: why } = outcome;
  const { name: scenario, file, test } = tally.about;
  const reproOf = (finding: Finding): string | null =>
    typeof repro === 'object' && repro !== null ? (repro[findings.indexOf(finding)] ?? null) : repro;
  const reported = (finding: Finding): ExplainedViolation => ({
    ...hostsOf(run),
    scenario,
    seed,
    finding,
    inForce,
    lastEvents,
    repro: reproOf(finding),
    file,
    test,
    ...ignoredIn(outcome.counters),
    ...(treatmentOf(finding).isSmallest && { size: sizeOfRun(outcome, run) }),
    ...(secondRun && { secondRun: withoutPlan(secondRun), secondWorld: secondRun.plan.world }),
    ...(finding === findings[0] && {
      timeline: outcome.timeline,
      calls: outcome.calls,
      isolation: outcome.isolation,
    }),
  });
  const past = [
    ...new Set(findings.flatMap(({ property, subject }) => (subject === undefined ? [property] : []))),
  ];
  addTally(tally, {
    ...outcome,
    counters: ofSeed(withIdleRun(outcome), seed),
    limits: undefined,
    seeds: 1,
    verified: 0,
    troubled: 0,
    hash: outcome.hash ?? emptyHash,
    sample: sampleOf(outcome),
    switchedOff: outcome.switchedOff.map((property) => ({ property, seeds: 1 })),
    warnings: outcome.warnings?.map((one) => ({
      ...one,
      ...hostsOf(run),
      seed,
      seeds: 1,
      ...(past.length > 0 && { past }),
    })),
    unserved: why === undefined ? undefined : { seed, why },
    // Rounded before they are compared: a document holds tenths, and shards are to come to what one run comes
    // to.
    slowest: [{ seed, events, elapsedMs: Math.round(outcome.elapsedMs * 10) / 10 }],
    kinds: findings.map((finding) => ({
      property: finding.property,
      seeds: [seed],
      example: reported(finding),
    })),
    violations: findings.map((finding) => {
      const { property, rule, subject, id, message } = finding;
      const { row } = treatmentOf(finding);
      return {
        seed,
        property,
        rule,
        ...(subject !== undefined && { subject }),
        ...(id !== undefined && { id }),
        ...(row !== undefined && { row }),
        message,
        repro: reproOf(finding),
      };
    }),
    undecided: outcome.undecided.map((open) => ({ seed, ...open })),
  });
}

/** Adds seeds that have no selected experiment. */
export function addSkippedSeeds(tally: ScenarioTally, count: number): void {
  if (tally.changed === undefined) return;
  tally.changed = { ...tally.changed, skippedSeeds: tally.changed.skippedSeeds + count };
  tally.planned -= count;
}

/** Adds what led to a violation. Findings that ended the same run share its last events. */
export function addLedTo(
  { kinds }: ScenarioTally,
  kind: ViolationKind,
  { lastEvents, ...led }: Pick<ExplainedViolation, 'lastEvents' | 'timeline' | 'calls' | 'isolation'>,
): void {
  const { seed, seeks } = kind.example;
  const sharing = seeks === undefined ? kinds.filter(({ example }) => example.seed === seed) : [kind];
  for (const one of sharing) one.example = { ...one.example, lastEvents, ...(one === kind && led) };
}

/** Adds what came of other seeds of the same scenario. */
export function addTally(
  into: ScenarioTally,
  from: Omit<ScenarioTally, 'about' | 'firstSeed' | 'planned'>,
): void {
  for (const sum of ['seeds', 'verified', 'troubled', 'events', 'virtualUs', 'elapsedMs'] as const)
    into[sum] += from[sum];
  into.hash = addHashes(into.hash, from.hash);
  for (const counts of ['faults', 'touched'] as const) addCounts(into[counts], from[counts]);
  addCounts(into.goalHits, from.goalHits);
  for (const name of Object.keys(noCounts) as (keyof CountData)[]) into.counts[name] += from.counts[name];
  into.measures = addMeasures(into.measures, from.measures);
  into.counters = trimmed(addCounters(into.counters, from.counters));
  if (from.lastSeed !== undefined) into.lastSeed = from.lastSeed;
  if (from.envFiles !== undefined) into.envFiles = from.envFiles;
  if (from.folders !== undefined) into.folders = from.folders;
  if (from.isBaselineIdle) into.isBaselineIdle = true;
  into.warnings = addWarnings(into.warnings, from.warnings);
  if (from.limits !== undefined) into.limits = addLimits(into.limits, from.limits);
  into.unserved = lowest(into.unserved, from.unserved);
  into.slowest = slowestOf(into.slowest, from.slowest);
  if (from.sample !== undefined) into.sample = betterSample(into.sample, from.sample);
  into.violations.push(...from.violations);
  into.undecided.push(...from.undecided);
  for (const { property, seeds } of from.switchedOff) {
    const known = into.switchedOff.find((off) => off.property === property);
    if (known === undefined) into.switchedOff.push({ property, seeds });
    else known.seeds += seeds;
  }
  for (const kind of from.kinds) addKind(into.kinds, kind);
  for (const kind of from.known ?? []) addKind((into.known ??= []), kind);
  into.warnings = withoutViolated(into.warnings, into.kinds);
}

/** A warning says nothing new if a violation has its rule, and its subject or its function. */
function withoutViolated(
  warnings: readonly WarningKind[] | undefined,
  kinds: readonly ViolationKind[],
): readonly WarningKind[] | undefined {
  const violations = kinds
    .map(({ example }) => example.finding)
    .filter(({ subject }) => subject !== undefined);
  const left = warnings?.filter(
    ({ finding: { rule }, subject }) =>
      !violations.some(
        (one) => one.rule === rule && (one.subject === subject || one.about?.['function'] === subject),
      ),
  );
  return left?.length === 0 ? undefined : left;
}

function sizeOfRun({ faults, counts }: SeedOutcome, { servers }: RunHosts): RunSize {
  const operations =
    counts.operationsOk + counts.operationsFail + counts.operationsInfo + counts.operationsOpen;
  return { faults: Object.values(faults).reduce((sum, times) => sum + times, 0), operations, servers };
}

function addKind(kinds: ViolationKind[], kind: ViolationKind): void {
  const known = kinds.find(
    ({ example }) => kindOfViolation(example.finding) === kindOfViolation(kind.example.finding),
  );
  if (known === undefined) {
    kinds.push({ ...kind, seeds: [...kind.seeds] });
    return;
  }
  known.seeds.push(...kind.seeds);
  const isLower = kind.example.seed < known.example.seed;
  // In each shard, the finding of a cause may have taken in other violations.
  if (treatmentOf(kind.example.finding).row !== undefined && kind.identity !== undefined)
    known.identity = joinedIdentity(isLower ? kind : known, [known, kind]);
  else if (isLower && kind.identity !== undefined) known.identity = kind.identity;
  if (!isLower) return;
  known.example = kind.example;
  delete known.smallest;
  if (kind.smallest !== undefined) known.smallest = kind.smallest;
}

export function joinedIdentity(lead: ViolationKind, all: readonly ViolationKind[]): Identity {
  const union = (field: 'fingerprints' | 'matches'): readonly string[] => [
    ...new Set([lead, ...all].flatMap(({ identity }) => identity?.[field] ?? [])),
  ];
  return {
    places: lead.identity?.places ?? [],
    fingerprints: union('fingerprints'),
    matches: union('matches'),
  };
}

export function isSameLimit(a: Limit, b: Limit): boolean {
  return a.row === b.row && a.column === b.column && a.cause === b.cause;
}

/** Keeps the lowest seed of each limit. */
function addLimits(a: readonly SeenLimit[] = [], b: readonly SeenLimit[]): readonly SeenLimit[] {
  const all = [...a, ...b].sort((x, y) => x.seed - y.seed);
  return all.filter((limit) => all.find((one) => isSameLimit(one, limit)) === limit);
}

function lowest<S extends { readonly seed: number }>(a: S | undefined, b: S | undefined): S | undefined {
  return a === undefined || (b !== undefined && b.seed < a.seed) ? b : a;
}

/** The slowest of two lots, slowest first; of equals the lower seed. */
export function slowestOf<S extends SlowSeed>(a: readonly S[], b: readonly S[]): readonly S[] {
  return [...a, ...b].sort((x, y) => y.elapsedMs - x.elapsedMs || x.seed - y.seed).slice(0, maxSlowest);
}

function addCounts(into: { [name: string]: number }, from: { readonly [name: string]: number }): void {
  for (const [name, value] of Object.entries(from)) into[name] = (into[name] ?? 0) + value;
}

export function campaignHash(tally: CampaignTally): string {
  return tally.scenarios.reduce((sum, scenario) => addHashes(sum, scenario.hash), emptyHash);
}
