/** Runs a seed's race tests in one simulation: it sets up once, and restores only the data for each trial. */
import type { Outcome } from '../../../../properties/backends/atomic/outcome.ts';
import { namesOfSteps } from '../../../../properties/backends/atomic/steps.ts';
import { showProgress } from '../../../engine/run/phases.ts';
import type { TracedCall } from '../requests/needed-calls.ts';
import { kindOf, trialKinds } from '../kinds/index.ts';
import type { TaskOf } from '../plan/task.ts';
import type { Case, PlannedCall, Subject, Trial } from '../plan/trial.ts';
import { keyOfPosition, keyOfTrial } from '../plan/trial.ts';
import { isNew } from '../search/cases.ts';
import { progressOf, type TrialChecker, type Loss, type Progress, type Suspect } from '../search/kind.ts';
import { isAccepted, searchSubject } from '../search/search.ts';
import type { Script } from '../world/harness.ts';
import type { Bench } from '../world/moves.ts';
import type { SavedData } from '../world/server-data.ts';
import { Obstacle, prepare, restore, statesAt } from '../world/starts.ts';
import { awaitNextSecond, waitForPrograms, type Walked } from '../world/walk.ts';
import { beginTrial, performTrial, undo } from './restored-trial.ts';
import { shortWalk, tracedCalls } from './short-walk.ts';

/**
 * The progress of a world. It is the result of its harness from the start, because it may end at any time.
 */
export interface Searched {
  /** It also has the subjects that trials have brought to light. */
  readonly progress: Map<Subject, Progress>;
  /** For each suspect, the calls of the walk that it seems to need. */
  readonly walks: Map<Suspect, readonly PlannedCall[]>;
  trials: number;
  /** It has ended early, so that a suspect does not wait long. */
  hasStopped?: boolean;
  /** The subject at which the world has ended by itself. */
  current?: Subject | undefined;
}

/** Each prepared state of a database takes megabytes. */
const PREPARED_MAX = 8;
const PATIENCE_EVENTS = 10_000;

/** @throws Obstacle */
export function* searchAll(bench: Bench, task: TaskOf<'subjects'>, checker: TrialChecker): Script {
  const { harness } = bench;
  const subjects = task.subjects.filter(({ usesMemory }) => !usesMemory).slice(0, task.head);
  const searched: Searched = {
    progress: new Map(subjects.map((subject) => [subject, progressOf(subject)])),
    walks: new Map(),
    trials: 0,
  };
  harness.result = searched;
  if (task.walk.length === 0) return;
  const starts = subjects.flatMap(({ cases }) => cases.map(({ start }) => start));
  const walked: Walked[] = [];
  const trials = new RestoredTrials(bench, yield* statesAt(harness, task.walk, starts, walked), searched);
  let calls: readonly TracedCall[] | undefined;
  // A suspect is confirmed only when this world has ended, and the next one must make the walk again.
  const patience = task.stopsAtSuspect === true ? 0 : Math.max(PATIENCE_EVENTS, 2 * harness.events);
  let lastEvent = Infinity;
  const turns = [...turnsOf(searched.progress)];
  const followed = new Set<string>();
  for (const [i, { subject, progress, cases }] of turns.entries()) {
    showProgress(`${i + 1} of ${turns.length}`);
    searched.current = subject;
    const asking = searchSubject(kindOf(subject), { ...subject, cases }, checker, progress);
    for (let next = asking.next(); next.done !== true;)
      next = asking.next(yield* trials.outcomeOf(next.value));
    searched.current = undefined;
    for (const suspect of progress.suspects.filter((found) => !searched.walks.has(found))) {
      calls ??= tracedCalls(task.walk, walked, harness.gate);
      searched.walks.set(
        suspect,
        shortWalk(task.walk, calls, suspect.trial.case, trials.outcomesFrom(suspect.trial.case)),
      );
    }
    const further = progress.losses.splice(0).flatMap((loss) => subjectsAfter(loss, checker, followed));
    const added = new Map(further.map((next) => [next, progressOf(next)]));
    for (const [next, own] of added) searched.progress.set(next, own);
    turns.splice(i + 1, 0, ...turnsOf(added));
    if (progress.suspects.some(({ isHarmful }) => isHarmful))
      lastEvent = Math.min(lastEvent, harness.events + patience);
    searched.hasStopped = harness.events >= lastEvent && i < turns.length - 1;
    if (searched.hasStopped) return;
    if (!turns.slice(i + 1).some((turn) => turn.subject.name === subject.name)) trials.forget(subject);
  }
}

/** Each kind may try the steps of a loser. @param followed the paths that losers have taken so far */
function subjectsAfter(loss: Loss, checker: TrialChecker, followed: Set<string>): readonly Subject[] {
  const { settings } = checker;
  return trialKinds.flatMap((kind) => {
    const given = settings.skips(kind.id) ? null : (kind.caseAfter?.(loss, checker) ?? null);
    if (given === null || isAccepted(kind, given, settings)) return [];
    const name = `${kind.nameOf(given)}, after a lost race`;
    const isFirst = isNew([name, ...namesOfSteps(loss.later)].join(), followed);
    return isFirst ? [{ kind: kind.id, name, cases: [given], depth: 'all', usesMemory: false }] : [];
  });
}

interface Turn {
  readonly subject: Subject;
  readonly progress: Progress;
  readonly cases: readonly Case[];
}

/**
 * Clocks only move forward. So a subject has a turn for each age of its cases, and the old ones come last.
 */
function turnsOf(all: Searched['progress']): readonly Turn[] {
  const ageOf = ({ cases: [first] }: Turn): number => first?.ageMs ?? -1;
  return [...all]
    .flatMap(([subject, progress]) => {
      const groups = [...Map.groupBy(subject.cases, ({ ageMs }) => ageMs).values()];
      return (groups.length > 0 ? groups : [[]]).map((cases) => ({ subject, progress, cases }));
    })
    .sort((a, b) => ageOf(a) - ageOf(b));
}

class RestoredTrials {
  readonly #bench: Bench;
  /** By their positions. */
  readonly #walked: ReadonlyMap<string, SavedData>;
  readonly #searched: Searched;
  /** By their starts, the least recently used first. */
  readonly #prepared = new Map<string, SavedData>();
  readonly #known = new Map<string, { readonly trial: Trial; readonly outcome: Outcome }>();
  /** The hosts that have listened so far. */
  readonly #programs = new Set<number>();

  constructor(bench: Bench, walked: ReadonlyMap<string, SavedData>, searched: Searched) {
    this.#bench = bench;
    this.#walked = walked;
    this.#searched = searched;
  }

  /** @throws Obstacle */
  *outcomeOf(trial: Trial): Script<Outcome> {
    const { harness } = this.#bench;
    const key = keyOfTrial(trial);
    const known = this.#known.get(key);
    if (known !== undefined) return known.outcome;
    yield* waitForPrograms(harness, this.#programs);
    yield* beginTrial(this.#bench, trial);
    yield* awaitNextSecond(harness);
    const saved = yield* this.#enter(trial.case);
    if (trial.repeat > 0) harness.data.moveSequences(trial.case, true);
    const outcome = yield* undo(this.#bench, yield* performTrial(this.#bench, trial, saved), saved);
    this.#known.set(key, { trial, outcome });
    this.#searched.trials += 1;
    return outcome;
  }

  /** The outcomes of all trials with this start and these participants, in any order. */
  outcomesFrom({ start, parties }: Case): readonly Outcome[] {
    return [...this.#known.values()].flatMap(({ trial: { case: given }, outcome }) =>
      given.start === start && given.parties.every((participant) => parties.includes(participant))
        ? [outcome]
        : [],
    );
  }

  forget({ cases }: Subject): void {
    for (const [key, { trial }] of this.#known) if (cases.includes(trial.case)) this.#known.delete(key);
  }

  /** Puts the data of a case's start in place. */
  *#enter(given: Case): Script<SavedData> {
    const { harness, roles } = this.#bench;
    const key = JSON.stringify([given.start, given.hasShortSerials]);
    const known = this.#prepared.get(key);
    const from = known ?? this.#walked.get(keyOfPosition(given.start));
    if (from === undefined) throw new Obstacle('the set-up requests did not reach this state');
    yield* restore(harness, from);
    const saved = known ?? (yield* prepare(harness, roles, given, false));
    this.#prepared.delete(key);
    this.#prepared.set(key, saved);
    for (const [oldest, state] of [...this.#prepared].slice(0, -PREPARED_MAX)) {
      state.release();
      this.#prepared.delete(oldest);
    }
    return saved;
  }
}
