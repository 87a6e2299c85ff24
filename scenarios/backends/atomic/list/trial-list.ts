/** Holds the ranked race tests of `atomicCalls()`, and decides which batch of them each seed runs. */
import { CHECKED_SECTION } from '../../../../properties/data/checked.ts';
import { NEVER_SUCCEEDED, type Counters } from '../../../../reports/result/counts/counters.ts';
import type { Only } from '../../../programs/schedule/selection.ts';
import { SEED_EVENTS, type Turn } from '../../../programs/schedule/deal.ts';
import { inPhase, showOperations } from '../../../engine/run/phases.ts';
import { counterOf, COUNTERS } from '../kinds/index.ts';
import { LeftOutLog } from '../plan/caps.ts';
import type { Settings } from '../plan/options.ts';
import { ID, taskOf, withTask } from '../plan/task.ts';
import type { Subject } from '../plan/trial.ts';
import { mayWrite, type Survey } from '../requests/operations.ts';
import type { Surveyor } from '../survey/learn-survey.ts';
import { batchesOf, eventsOf, rankedSubjects, type Entry, type Ranked } from './batches.ts';
import { involves } from './usage.ts';
import { countersOfWrites } from './writes.ts';
import type { ScenarioPlan } from '../../../programs/types.ts';

/** The first world of a long first batch has only these, and so needs only the start of the walk. */
const HEAD_SUBJECTS = 5;
/** A later pass may have more batches than seeds. Its last seed takes up to so many, and skips the rest. */
export const BATCHES_MAX = 3;

export class TrialList {
  readonly pass: number;
  readonly #surveyor: Surveyor;
  readonly #settings: Settings;
  readonly #earlier: ReadonlySet<string>;
  readonly #survey: Survey;
  readonly #subjects: readonly Ranked[];
  readonly #batches: readonly (readonly Entry[])[];
  /** The search for limits comes later, and only the seeds that wait for it count its entries. */
  readonly #leftOut: { readonly first: LeftOutLog; readonly withLimits: LeftOutLog };
  #withLimits: readonly Ranked[] | undefined;

  /** @param earlier it leaves out the subjects of that list */
  constructor(surveyor: Surveyor, settings: Settings, earlier?: TrialList) {
    this.pass = surveyor.pass;
    this.#settings = settings;
    this.#surveyor = surveyor;
    this.#leftOut = { first: new LeftOutLog(settings.effort), withLimits: new LeftOutLog(settings.effort) };
    this.#earlier = new Set(earlier === undefined ? [] : earlier.#subjects.map(({ name }) => name));
    const survey = surveyor.survey();
    this.#survey = survey;
    const { working, failing } = survey;
    if (this.pass === 0 && earlier === undefined && working + failing.size > 0)
      showOperations({
        working,
        all: working + failing.size,
        failing: [...failing].map(([name, why]) => `${name}: ${why}`),
      });
    this.#subjects = inPhase('list', 'the race tests', () => this.#subjectsOf(survey, this.#leftOut.first));
    this.#batches = batchesOf(this.#subjects, survey);
  }

  /** If the survey has ended early, one seed makes the same walk and reports why. */
  get length(): number {
    return this.#survey.whyNone === undefined ? this.#batches.length : 1;
  }

  get wideBatches(): number {
    return this.#batches.filter((batch) => batch.some(({ depth }) => depth !== 'all')).length;
  }

  /** @param length the number of seeds that the list gets. A later pass may have more batches, or fewer */
  planOf(index: number, length: number): ScenarioPlan {
    const { walk, roles, whyNone, harmlessRefusals = [] } = this.#survey;
    const all = this.#batches;
    const takesRest = index === length - 1 && all.length > length;
    const batches = takesRest ? all.slice(index, index + BATCHES_MAX) : [all[index % all.length] ?? []];
    const entries = batches.flatMap((batch) => [...batch, ...this.#onlyWithLimits(batch)]);
    const subjects = entries.flatMap((entry) => this.#subjectOf(entry) ?? []);
    const isLongFirst = this.pass === 0 && index === 0 && 2 * eventsOf(batches.flat()) > SEED_EVENTS;
    const hurry = isLongFirst && { stopsAtSuspect: true, head: HEAD_SUBJECTS };
    const quiet = { ...this.#surveyor.quiet, ...(harmlessRefusals.length > 0 && { harmlessRefusals }) };
    return withTask(quiet, {
      type: 'subjects',
      walk,
      roles,
      subjects,
      whyNone,
      ...hurry,
      ...(entries.some(({ needsLimits }) => needsLimits) && { leftOut: this.#leftOut.withLimits.entries }),
    });
  }

  pairs({ actors }: Only): ReadonlyMap<string, boolean> {
    return new Map(this.#subjects.map((subject) => [subject.name, involves(subject, actors, this.#survey)]));
  }

  narrow(plan: ScenarioPlan, { index, pass }: Turn, only: Only): ScenarioPlan | null {
    const task = taskOf(plan);
    if (task.type !== 'subjects') return plan;
    const pairs = this.pairs(only);
    const entries = this.#batches.flat().filter(({ name }) => pairs.get(name) === true);
    // The deep trials include the wide ones. If they are few, a seed for those would only repeat the walk.
    const skipsWide = only.isWhole && pass === 0 && eventsOf(entries) <= SEED_EVENTS;
    const subjects = task.subjects.filter(
      (subject) =>
        (pairs.get(subject.name) ?? involves(subject, only.actors, this.#survey)) &&
        (subject.depth === 'all' || !skipsWide),
    );
    // Without any pair, the walk still shows whether the changed operations work.
    const onlyWalks = entries.length === 0 && only.actors.length > 0 && index === 0;
    return subjects.length > 0 || onlyWalks ? { ...plan, trials: { ...task, subjects } } : null;
  }

  get counters(): Counters {
    const { operations, failing, untried } = this.#survey;
    const zeros = (names: readonly string[]): Counters[string] =>
      Object.fromEntries(names.map((name) => [name, 0]));
    const namesOf = (counter: string): readonly string[] =>
      this.#subjects.flatMap((subject) => (counterOf(subject) === counter ? [subject.name] : []));
    const isOnlyRead = (name: string): boolean =>
      operations.some((operation) => operation.name === name && !mayWrite(operation));
    const refused = [...failing].flatMap(([name, why]) =>
      isOnlyRead(name) ? [] : [`${name}${NEVER_SUCCEEDED}the first run of atomicCalls() (${why})`],
    );
    return {
      ...Object.fromEntries(COUNTERS.map((counter) => [counter, zeros(namesOf(counter))])),
      ...this.#leftOut.first.counters(0),
      'atomic-untried': zeros([...refused, ...untried]),
      ...countersOfWrites(this.#survey, this.#surveyor.workload.counters),
      ...this.#surveyor.counters,
      [CHECKED_SECTION]: zeros([`${ID} trials`]),
    };
  }

  #subjectOf({ name: wanted, depth, needsLimits }: Entry): Subject | undefined {
    const found = (needsLimits ? this.#subjectsWithLimits() : this.#subjects).find(
      ({ name }) => name === wanted,
    );
    if (found === undefined) return undefined;
    const { kind, name, cases, firstCases, usesMemory } = found;
    return {
      kind,
      name,
      cases: depth === 'all' ? cases : firstCases,
      depth,
      usesMemory,
    };
  }

  /**
   * The search for limits may show that operations use memory, and so meet each other. The batches that wait
   * for that search share these further pairs.
   */
  #onlyWithLimits(batch: readonly Entry[]): readonly Entry[] {
    const sharing = this.#batches.filter((candidate) => candidate.some(({ needsLimits }) => needsLimits));
    if (!sharing.includes(batch)) return [];
    const listed = new Set(this.#subjects.map(({ name }) => name));
    return this.#subjectsWithLimits()
      .filter(({ name }) => !listed.has(name))
      .filter((_, i) => sharing[i % sharing.length] === batch)
      .map(({ name, events }) => ({ name, depth: 'all', needsLimits: true, events }));
  }

  #subjectsWithLimits(): readonly Ranked[] {
    this.#withLimits ??= this.#subjectsOf(this.#surveyor.withLimits(this.#survey), this.#leftOut.withLimits);
    return this.#withLimits;
  }

  #subjectsOf(survey: Survey, leftOut: LeftOutLog): readonly Ranked[] {
    leftOut.add(...(survey.leftOut ?? []));
    return rankedSubjects(survey, this.#settings, leftOut).filter(({ name }) => !this.#earlier.has(name));
  }
}
