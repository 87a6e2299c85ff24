/** The script of a seed: it makes the walk once, and then puts only the data back for each trial. */
import type { Outcome } from '../../../../properties/atomic/outcome.ts';
import type { Script } from '../world/lab.ts';
import type { Bench } from '../world/schedules.ts';
import { runSchedule } from '../world/schedules.ts';
import type { Progress, Searcher } from './search.ts';
import { keyOfTrial, search } from './search.ts';
import type { SavedData } from '../world/server-data.ts';
import { Obstacle, prepare, restore, waitOrThrow } from '../world/starts.ts';
import type { TaskOf } from '../task.ts';
import type { Case, Trial } from '../trial.ts';
import { isBefore, keyOfPosition } from '../trial.ts';
import { waitForPrograms, walk } from '../world/walk.ts';

/** What a world has done so far. */
export interface Tried {
  /** By the names of the subjects. */
  readonly progress: ReadonlyMap<string, Progress>;
  trials: number;
  /** The subject at which the world has ended early. */
  current?: string | undefined;
}

const SECOND_US = 1_000_000;
/** Each prepared state of a database takes megabytes. */
const PREPARED_MAX = 8;

export function* tryCheaply(
  bench: Bench,
  task: TaskOf<'subjects'>,
  searcher: Searcher,
  tried: Tried,
): Script {
  const { lab } = bench;
  const subjects = task.subjects.filter(({ usesMemory }) => !usesMemory);
  const starts = subjects.flatMap(({ cases }) => cases.map(({ start }) => start));
  const states = new States(bench);
  yield* walk(lab, task.walk, {
    *before(position) {
      const key = keyOfPosition(position);
      if (starts.some((start) => keyOfPosition(start) === key) && lab.data.obstacle() === null)
        states.walked.set(key, lab.data.save());
      return starts.length === 0 || starts.some((start) => isBefore(position, start));
    },
  });
  const programs = new Set<number>();
  try {
    for (const subject of subjects) {
      tried.current = subject.name;
      const known = new Map<string, Outcome>();
      const asking = search(subject, searcher, tried.progress.get(subject.name)!);
      for (let next = asking.next(); next.done !== true;) {
        const key = keyOfTrial(next.value, true);
        if (!known.has(key)) {
          yield* waitForPrograms(lab, programs);
          known.set(key, yield* runCheaply(bench, states, next.value));
          tried.trials += 1;
        }
        next = asking.next(known.get(key)!);
      }
    }
    tried.current = undefined;
  } catch (error) {
    // The rest is left for another world.
    if (!(error instanceof Obstacle)) throw error;
  }
}

function* runCheaply(bench: Bench, states: States, trial: Trial): Script<Outcome> {
  const { lab } = bench;
  // Times in whole seconds must differ between trials, or they would seem to mean something.
  yield* lab.sleep(SECOND_US - (Math.floor(lab.wallMs * 1_000) % SECOND_US));
  const saved = yield* states.enter(trial.case);
  if (trial.repeat > 0) lab.data.moveSequences(true);
  const [run, halted] = yield* runSchedule(bench, trial, saved);
  yield* waitOrThrow(lab, () => saved.obstacle());
  return halted ?? run.outcome(saved.undo(run.answeredMs), bench.comparesBody);
}

class States {
  /** By their positions. */
  readonly walked = new Map<string, SavedData>();
  /** By their starts, the least recently used first. */
  readonly #prepared = new Map<string, SavedData>();
  readonly #bench: Bench;

  constructor(bench: Bench) {
    this.#bench = bench;
  }

  /** Puts the data of a case's start in place. @throws Obstacle */
  *enter(given: Case): Script<SavedData> {
    const { lab, roles } = this.#bench;
    const key = JSON.stringify(given.start);
    const known = this.#prepared.get(key);
    const from = known ?? this.walked.get(keyOfPosition(given.start));
    if (from === undefined) throw new Obstacle('the walk has not reached this state');
    yield* restore(lab, from);
    const saved = known ?? (yield* prepare(lab, roles, given, false));
    this.#prepared.delete(key);
    this.#prepared.set(key, saved);
    for (const [oldest, state] of [...this.#prepared].slice(0, -PREPARED_MAX)) {
      state.release();
      this.#prepared.delete(oldest);
    }
    return saved;
  }
}
