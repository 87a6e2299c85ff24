/**
 * Asks "what if": repeats a run that violated a property under other circumstances. One run leaves out each
 * fault of the plan in turn. Others replay the beginning up to an instant and continue with other random
 * numbers. If all runs from an instant fail, the violation had become inevitable.
 *
 * All runs stop `graceUs` after the violation: a violation that another fault causes a minute later says
 * nothing about this one. For `progress` they continue for the scenario's bound, because it is only detected
 * then. In a run that stops early, only checks of histories are valid, because they hold for any
 * beginning of a run. If the violation comes from another check at the end, the runs go on to the end of
 * the plan.
 *
 * Other faults strike the same hosts at the same time (`resolutions`, as pinned in a repro), so that only one
 * thing changes. In a run with other random numbers that is true only up to the instant: later, a fault that
 * aims at the leader hits the current one.
 *
 * For programs, all faults also end at the instant in every second run. Their faults have fixed times, so
 * other random numbers alone would never avoid them.
 */
import { countWhile } from '../../../core/text/count-while.ts';
import type { Finding } from '../../../properties/finding.ts';
import type { Property } from '../../../properties/property.ts';
import type { RecordedFault, StepColumns } from '../../../properties/run/run-record.ts';
import type { Reseeded, WhatIf, WithoutFault } from '../../../reports/page/run-page.ts';
import type { Timeline } from '../../../reports/timeline/step.ts';
import { instant } from '../../../reports/words/figures.ts';
import { defined } from '../../../core/assert.ts';
import { planLengthUs, type Decision, type Resolution } from '../../../sim/plan.ts';
import type { ReseedAt } from '../../../sim/world-spec.ts';
import { calmFrom, faultsOf } from '../author/plan-parts.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';
import type { SeedResult } from '../run/run-contract.ts';
import { faultOnHosts } from '../../../reports/words/fault-words.ts';
import { rerun, throwIfUsersMistake, withoutEpisodes, type Rerun, type RunInputs } from './rerun.ts';

/**
 * Virtual time after the violation in which another run may fail too; for `progress`, at least the scenario's
 * bound.
 */
export const graceUs = 2_000_000;
/** Without an irrelevant fault, messages arrive slightly earlier or later, and so does the same violation. */
const sameInstantUs = 100_000;
/** Most faults that are left out, one for each run; the last ones before the violation are chosen. */
export const withoutMax = 12;
/** Number of instants, and of runs from each. */
export const instantsMax = 10;
export const runsPerInstant = 20;
/** Long runs get fewer runs for each instant, reduced by this step; then fewer instants. */
const runsPerInstantStep = 5;
/**
 * Most events of all runs together: at most a minute on one core. A quarter is for the runs without faults.
 */
export const standardEventsMax = 8_000_000;
/** An event of a program takes many times longer. The runs without faults may use all of these. */
const programEventsMax = 100_000;

/** The run that the question is about: plain data. */
export interface WhatIfSubject {
  readonly plan: ScenarioPlan;
  readonly decisions: readonly Decision[];
  /** The choices of its triggers and selectors. */
  readonly resolutions: readonly Resolution[];
  /** The violated property, and the time and event of the violation. */
  readonly property: string;
  readonly atUs: number;
  readonly seq: number;
  readonly violation: Violation;
  /** The other properties that the run violates, too. */
  readonly beside: readonly string[];
  /** End of the runs, in virtual microseconds. */
  readonly untilUs: number;
}

/** Two violations of one property are the same if these are. */
export interface Violation {
  readonly rule: string;
  readonly places: readonly string[];
  readonly atUs: number;
}

/**
 * One run: without an episode of the plan (by id), or reseeded at an event, after an instant. `isCalm`: there
 * are no faults from then on.
 */
export type WhatIfRun =
  | { readonly without: number }
  | { readonly reseedAt: ReseedAt; readonly atUs: number; readonly isCalm?: boolean };

export interface WhatIfOutcome {
  readonly outcome: WithoutFault['outcome'];
  readonly difference?: string;
  readonly property: string | null;
  readonly atUs: number | null;
}

export interface WhatIfQuestion {
  readonly subject: WhatIfSubject;
  /** The runs of `without` first, then `runs` for each of `instants`. */
  readonly tasks: readonly WhatIfRun[];
  readonly without: readonly { readonly episode: number; readonly fault: string; readonly fromUs: number }[];
  /** `step`: step of the timeline, from 1; 0: none. */
  readonly instants: readonly { readonly seq: number; readonly atUs: number; readonly step: number }[];
  readonly runs: number;
  /** Whether every second run from an instant has no faults from then on. */
  readonly endsFaults?: boolean;
}

/** The facts about the run that violated the property. */
export interface WhatIfFacts {
  readonly plan: ScenarioPlan;
  readonly result: SeedResult;
  readonly timeline: Timeline;
  /** The scenario's bound for operations in a healed phase. */
  readonly progressBoundUs: number;
  /** The run's recorded events, in order. */
  readonly steps: Pick<StepColumns, 'seq' | 'at'>;
  /** The faults as they struck. A round begins at a step, so its plan does not know its time. */
  readonly faults: readonly RecordedFault[];
  readonly decisions?: readonly Decision[];
  /** True for programs: every second reseeded run has no more faults. */
  readonly triesCalm?: boolean;
}

/**
 * Chooses the runs for the first finding of a run.
 * @param eventsMax limit for the events of all runs together. If single runs have many events, there are
 *   fewer runs, or none
 * @throws Error if the run has no finding
 */
export function askWhatIf(
  facts: WhatIfFacts,
  eventsMax: number = facts.triesCalm === true ? programEventsMax : standardEventsMax,
): WhatIfQuestion {
  const { plan, result, timeline } = facts;
  const [finding, ...others] = result.findings;
  if (finding === undefined) throw new Error('what if is asked about a violation; this run passed');
  const lengthUs = planLengthUs(plan.world);
  const ofHistory = checksHistories(finding.property);
  // A finding during the run ends it there.
  const atEnd = result.virtualUs >= lengthUs && !ofHistory;
  const reported = timeline.at(-1) ?? finding;
  // A server that stopped receiving may have done nothing for a long time, so its timeline can end long
  // before the violation.
  const isShownWhole = reported.at >= (finding.evidence.at(-1)?.at ?? finding.at);
  const conflict = atEnd || ofHistory || isShownWhole ? reported : finding;
  const foundUs = ofHistory ? conflict.at : finding.at;
  // The functions at the end may run much later in another run.
  const { settlesAfterUs } = plan.world.phases;
  const faultPhaseUs = plan.world.phases.faultPhaseUs;
  const hasSettled = settlesAfterUs !== undefined && finding.at > faultPhaseUs;
  const checkedLast = hasSettled || plan.atEnd?.includes(finding.property) === true;
  // So may a stage of the load.
  const usualUs = checkedLast || plan.stages !== undefined ? lengthUs : graceUs;
  const ownUs = finding.property === 'progress' ? Math.max(graceUs, facts.progressBoundUs) : usualUs;
  const untilUs = atEnd ? lengthUs : Math.min(lengthUs, foundUs + ownUs);
  const subject: WhatIfSubject = {
    plan,
    decisions: facts.decisions ?? [],
    resolutions: result.resolutions,
    property: finding.property,
    atUs: conflict.at,
    seq: conflict.seq,
    untilUs,
    violation: violationOf(finding),
    beside: others.map(({ property }) => property),
  };
  // Runs of the same length have about the same number of events.
  const events = Math.max(
    1,
    hasSettled ? result.events : (result.events * untilUs) / Math.max(1, result.virtualUs),
  );
  const affordable = facts.triesCalm === true ? Math.max(1, eventsMax / events) : eventsMax / 4 / events;
  const without = faultsBefore(subject, facts.faults).slice(0, Math.min(withoutMax, Math.floor(affordable)));
  const runsMax = Math.floor((eventsMax - without.length * events) / events);
  const many = Math.min(instantsMax, Math.floor(runsMax / runsPerInstantStep));
  const instants = many < 2 ? [] : instantsOf(subject, timeline, facts.steps, many);
  const runs = instants.length === 0 ? 0 : Math.min(runsPerInstant, wholeSteps(runsMax / instants.length));
  const endsFaults = facts.triesCalm === true && without.length > 0;
  const tasks: WhatIfRun[] = without.map(({ episode }) => ({ without: episode }));
  for (const { seq, atUs } of instants) {
    // The event at the instant still belongs to the past.
    for (let salt = 1; salt <= runs; salt += 1)
      tasks.push({ reseedAt: { seq: seq + 1, salt }, atUs, isCalm: endsFaults && salt % 2 === 0 });
  }
  return { subject, tasks, without, instants, runs, endsFaults };
}

function wholeSteps(runs: number): number {
  return Math.floor(runs / runsPerInstantStep) * runsPerInstantStep;
}

/**
 * Whether the property checks histories, so that its verdict is valid for any beginning of a run: open
 * operations may still end.
 */
function checksHistories(property: string): boolean {
  return property.startsWith('linearizable-');
}

/** Episodes that struck before the violation, the latest first. */
function faultsBefore(
  { plan, atUs }: WhatIfSubject,
  all: readonly RecordedFault[],
): WhatIfQuestion['without'] {
  const struck = faultsOf(plan).flatMap(({ id }) => {
    const strike = all.find(({ episode }) => episode === id);
    return strike === undefined || strike.fromUs > atUs ? [] : [{ ...strike, episode: id }];
  });
  const agoOf = ({ toUs }: RecordedFault): number => Math.max(0, atUs - toUs);
  return struck
    .sort((a, b) => agoOf(a) - agoOf(b) || b.fromUs - a.fromUs)
    .map(({ episode, fault, hosts, fromUs }) => ({
      episode,
      fault: `${faultOnHosts(fault, hosts, plan.world)} at ${instant(fromUs)}`,
      fromUs,
    }));
}

interface Instant {
  readonly seq: number;
  readonly atUs: number;
  readonly step: number;
}

/** Instants before the violation: steps of the timeline, and events in the widest gaps between them. */
function instantsOf(
  { atUs, seq }: WhatIfSubject,
  timeline: Timeline,
  steps: WhatIfFacts['steps'],
  many: number,
): readonly Instant[] {
  const explained = timeline.filter(
    (step, i) => step.seq > 0 && step.seq < seq && step.seq !== timeline[i + 1]?.seq,
  );
  const instants: Instant[] = explained.map((step) => ({ seq: step.seq, atUs: step.at, step: step.number }));
  const gapAfter = (i: number): number => (instants[i + 1]?.atUs ?? atUs) - (instants[i]?.atUs ?? 0);
  // Steps at almost the same time count as one; the last one before the violation is kept.
  while (instants.length > many) {
    const gaps = instants.slice(0, -1).map((_, i) => gapAfter(i));
    instants.splice(gaps.indexOf(Math.min(...gaps)), 1);
  }
  const filled = new Set<number>();
  while (instants.length < many) {
    const places = [...Array(instants.length + 1).keys()].map((i) => i - 1);
    const open = places.filter((i) => !filled.has(instants[i]?.seq ?? 0));
    if (open.length === 0) break;
    const widest = open.reduce((a, b) => (gapAfter(b) > gapAfter(a) ? b : a));
    const from = instants[widest] ?? { seq: 0, atUs: 0 };
    const to = instants[widest + 1] ?? { seq, atUs };
    const middle = middleOf(from, to, steps);
    if (middle === null) filled.add(from.seq);
    else instants.splice(widest + 1, 0, middle);
  }
  return instants;
}

/** The last event in the first half of a time span; null if there is none. */
function middleOf(
  from: { readonly seq: number; readonly atUs: number },
  to: { readonly seq: number; readonly atUs: number },
  { seq, at }: WhatIfFacts['steps'],
): Instant | null {
  const middleUs = (from.atUs + to.atUs) / 2;
  const place = countWhile(at.length, (i) => defined(at[i], 'i is below the length') <= middleUs) - 1;
  const event = seq[place];
  if (event === undefined || event <= from.seq || event >= to.seq) return null;
  return { seq: event, atUs: defined(at[place], 'each step has a time'), step: 0 };
}

/** Makes one run. `onProgress` is called now and then with the virtual time. */
export function runWhatIf(
  scenario: Scenario,
  subject: WhatIfSubject,
  run: WhatIfRun,
  onProgress?: (virtualUs: number) => void,
): WhatIfOutcome {
  const { plan, decisions, resolutions, untilUs, property } = subject;
  const reseeded = 'reseedAt' in run;
  const cutShort = untilUs < planLengthUs(plan.world);
  const base = { plan, decisions, resolutions, untilUs };
  const inputs = reseeded
    ? { ...base, ...reseededInputs(subject, run) }
    : withoutEpisodes(base, [run.without]);
  const checkedBy = (isAsked: (id: string) => boolean): Rerun => {
    const asked = scenario.properties.filter(({ id }) => isAsked(id));
    const watched = { ...scenario, properties: cutShort ? asked.map(ofBeginnings) : asked };
    return rerun(
      watched,
      inputs,
      (finding) => finding.property === property,
      onProgress ? { onProgress } : {},
    );
  };
  // The property watches alone first, because another one that fails sooner would hide it.
  const alone = checkedBy((id) => id === property);
  const again =
    reseeded || alone.verdict !== 'held' ? alone : checkedBy((id) => !subject.beside.includes(id));
  switch (again.verdict) {
    case 'same': {
      const found = violationOf(again.finding);
      // If a system makes no progress in the same healed phase, that is the same violation; the first
      // affected operation is chance.
      if (reseeded || property === 'progress') return { outcome: 'still', property: null, atUs: found.atUs };
      return brokenAgain(subject.violation, found);
    }
    case 'other':
      return { outcome: 'other', property: again.finding.property, atUs: violationOf(again.finding).atUs };
    case 'held':
      return { outcome: 'held', property: null, atUs: null };
    case 'undecided': {
      const first = defined(again.result.undecided[0], 'an undecided run names a property');
      return { outcome: 'undecided', property: first.property, atUs: null };
    }
    case 'refused':
      throwIfUsersMistake(again.error);
      return { outcome: 'undecided', property, atUs: null };
  }
}

function violationOf({ rule = '', about = {}, wrongAnswer, nodes, at, evidence }: Finding): Violation {
  const objects = [about.key, about.lock, about.barrier].filter((name) => name !== undefined);
  // Any client may be the first to get a wrong answer for an object.
  const hosts = wrongAnswer === undefined ? nodes.map(String) : [];
  return { rule, places: [...hosts, ...objects], atUs: evidence.at(-1)?.at ?? at };
}

/**
 * The run violated the same property: by the same violation, or by another one, for example because of a
 * later fault.
 */
export function brokenAgain(before: Violation, now: Violation): WhatIfOutcome {
  const { atUs } = now;
  const difference = differenceOf(before, now);
  const broken = { property: null, atUs };
  return difference === '' ? { outcome: 'still', ...broken } : { outcome: 'again', difference, ...broken };
}

/** Describes the difference; empty if it is the same violation. */
function differenceOf(before: Violation, now: Violation): string {
  const laterUs = now.atUs - before.atUs;
  const isMoved = Math.abs(laterUs) > sameInstantUs;
  const where =
    before.rule !== now.rule
      ? 'in another way'
      : before.places.join(' ') === now.places.join(' ')
        ? ''
        : 'elsewhere';
  const when = isMoved ? `${instant(Math.abs(laterUs))} ${laterUs > 0 ? 'later' : 'earlier'}` : '';
  return [where, when].filter((words) => words !== '').join(', ');
}

/** The property without checks that are invalid for a run that stops early. */
function ofBeginnings(property: Property): Property {
  if (checksHistories(property.id)) return property;
  return { ...property, watch: (context) => ({ on: property.watch(context).on }) };
}

function reseededInputs(
  { plan, resolutions }: WhatIfSubject,
  { reseedAt, atUs, isCalm = false }: Extract<WhatIfRun, { readonly reseedAt: ReseedAt }>,
): RunInputs {
  return {
    plan: isCalm ? calmFrom(atUs, plan, resolutions) : plan,
    resolutions: resolutions.filter((resolution) => resolution.atUs <= atUs),
    reseedAt,
  };
}

/** Adds up the results of the runs, in the order of `tasks`. */
export function answerWhatIf(question: WhatIfQuestion, outcomes: readonly WhatIfOutcome[]): WhatIf {
  const { without, instants, runs, endsFaults = false } = question;
  const curve = instants.map(({ atUs, seq, step }, i): Measured => {
    const from = without.length + i * runs;
    const own = outcomes.slice(from, from + runs);
    const violated = own.filter(({ outcome }) => outcome === 'still').length;
    const held = own.filter(({ outcome }) => outcome === 'held').length;
    return { atUs, seq, step, violated, undecided: runs - violated - held };
  });
  return {
    without: without.map((one, i) => ({ ...one, ...defined(outcomes[i], 'it ran') })),
    reseeded: curve.length === 0 ? null : { ...reseededOf(curve, runs), endsFaults },
  };
}

type Measured = Instant & { readonly violated: number; readonly undecided: number };

function reseededOf(curve: readonly Measured[], runs: number): Reseeded {
  const lastHeld = curve.findLastIndex(({ violated }) => violated < runs);
  const from = curve.slice(lastHeld + 1).find(({ step }) => step > 0);
  return {
    runs,
    instants: curve.map(({ atUs, seq, violated, undecided }) => ({ atUs, seq, violated, undecided })),
    inevitableStep: from?.step ?? null,
    inevitableUs: from?.atUs ?? null,
  };
}
