/**
 * Ranks the tests of `atomicCalls()`, and cuts the list into one batch for each seed. The list is breadth
 * first: each pair of routes gets its most promising trial before any pair gets all of them.
 */
import { sum } from 'd3-array';
import { SEED_EVENTS } from '../../../programs/schedule/deal.ts';
import { trialKinds } from '../kinds/index.ts';
import type { LeftOutLog } from '../plan/caps.ts';
import type { Settings } from '../plan/options.ts';
import type { Depth } from '../plan/trial.ts';
import type { Survey } from '../requests/operations.ts';
import type { Listed, TrialKind } from '../search/kind.ts';
import { isAccepted } from '../search/search.ts';

export interface Ranked extends Listed {
  readonly kind: string;
}

/** One subject in one pass through the list. */
export interface Entry {
  readonly name: string;
  readonly depth: Depth;
  /** False in the first pass, which does not wait for the search for limits. */
  readonly needsLimits: boolean;
  readonly events: number;
}

/** To start the programs costs as much as so many events. */
const START_EVENTS = 3_000;
/** A seed makes the walk once, and should spend little of its events on that. */
const WALKS_PER_SEED = 6;
/** The first seed takes urgent subjects besides its batch, as many as would fill so many more. */
const URGENT_BATCHES = 3;
/** Later than every rank that a kind gives to its subjects of the same sort. */
const LATE = { repeated: 100, usesMemory: 200 };
/** An order and an overlap; now and then a case in which the second request is refused. */
const TRIALS_OF_BEST = 3;

export function rankedSubjects(survey: Survey, settings: Settings, leftOut: LeftOutLog): readonly Ranked[] {
  const byRank = (a: Ranked, b: Ranked): number =>
    a.rank - b.rank || Number(a.usesMemory) - Number(b.usesMemory);
  const all = trialKinds.flatMap((kind) => subjectsOf(kind, survey, settings, leftOut));
  const seen = new Set<string>();
  return all
    .sort(byRank)
    .map((subject) => {
      if (subject.statements === undefined) return subject;
      const delay =
        Number(seen.has(subject.statements)) * LATE.repeated + Number(subject.usesMemory) * LATE.usesMemory;
      seen.add(subject.statements);
      return { ...subject, rank: subject.rank + delay };
    })
    .sort(byRank);
}

function subjectsOf(
  kind: TrialKind,
  survey: Survey,
  settings: Settings,
  leftOut: LeftOutLog,
): readonly Ranked[] {
  if (settings.skips(kind.id)) {
    leftOut.add({ subject: `the trials "${kind.id}"`, reason: 'the option skip lists them' });
    return [];
  }
  const listed = kind.list(survey, leftOut);
  const excepted = listed.filter(
    ({ name, cases: [first] }) =>
      settings.exceptsSubject(name, []) || (first !== undefined && isAccepted(kind, first, settings)),
  );
  leftOut.add(...excepted.map(({ name }) => ({ subject: name, reason: 'the option except lists it' })));
  return listed.flatMap((subject) => (excepted.includes(subject) ? [] : { ...subject, kind: kind.id }));
}

export function batchesOf(
  subjects: readonly Ranked[],
  { walkEvents }: Survey,
): readonly (readonly Entry[])[] {
  const entryOf = (subject: Ranked, depth: Depth, needsLimits: boolean): Entry => {
    const { name, cases, trialsPerCase, events, usesMemory } = subject;
    const trials = { best: TRIALS_OF_BEST, case: trialsPerCase, all: cases.length * trialsPerCase }[depth];
    return {
      name,
      depth,
      needsLimits,
      events: trials * (events + (usesMemory ? START_EVENTS + walkEvents : 0)),
    };
  };
  const entries = new Map(subjects.map((subject) => [subject, entryOf(subject, subject.depth, false)]));
  const wide = [...entries.values()];
  const deep = subjects
    .filter(({ depth }) => depth !== 'all')
    .map((subject) => entryOf(subject, 'all', true));
  const eventsMax = Math.max(SEED_EVENTS, WALKS_PER_SEED * walkEvents);
  const urgent = cheapest(
    [...entries].flatMap(([subject, entry]) => (subject.isUrgent === true ? [entry] : [])),
    URGENT_BATCHES * eventsMax,
  );
  const [opening = [], ...later] = cut(
    wide.filter((entry) => !urgent.includes(entry)),
    eventsMax,
  );
  const first =
    wide.length === 0
      ? []
      : [wide.filter((entry) => urgent.includes(entry) || opening.includes(entry)), ...later];
  const second = cut(deep, eventsMax);
  // The trials of the first pass are among those of the second. So a small system needs one seed for both.
  return first.length === 1 && second.length <= 1 ? [[...wide, ...deep]] : [...first, ...second];
}

export function eventsOf(batch: readonly Entry[]): number {
  return sum(batch, ({ events }) => events);
}

function cheapest(entries: readonly Entry[], eventsMax: number): readonly Entry[] {
  const sorted = entries.toSorted((a, b) => a.events - b.events);
  return sorted.filter((_, i) => eventsOf(sorted.slice(0, i + 1)) <= eventsMax);
}

function cut(entries: readonly Entry[], eventsMax: number): readonly (readonly Entry[])[] {
  const batches: Entry[][] = [];
  for (const entry of entries) {
    const last = batches.at(-1);
    if (last !== undefined && eventsOf(last) + entry.events <= eventsMax) last.push(entry);
    else batches.push([entry]);
  }
  return batches;
}
