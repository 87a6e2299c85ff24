/**
 * The interface that each kind of trial implements, such as races, partial writes or deadlocks. A kind says
 * what to try, and which outcomes are correct. Shared code does the rest: it runs the trials on restored
 * data, and confirms each failure in a fresh simulation (a *world*).
 *
 * A *subject*, such as a pair of routes, has *cases* with concrete requests, and each case has several
 * *trials*. A *reference* is a run that counts as correct, such as the two requests one after the other.
 */
import type { Described } from '../../../../properties/backends/atomic/findings.ts';
import type { Outcome, OwnedStep, StepName } from '../../../../properties/backends/atomic/outcome.ts';
import type { Roles } from '../../../../properties/backends/atomic/roles.ts';
import type { LeftOutLog } from '../plan/caps.ts';
import type { KindName, Settings } from '../plan/options.ts';
import type { Request, Case, Depth, PlannedCall, Subject, Trial } from '../plan/trial.ts';
import type { Survey } from '../requests/operations.ts';
import type { Hosts } from '../world/hosts.ts';
import type { Script } from '../world/harness.ts';
import type { Bench, Move } from '../world/moves.ts';
import type { SavedData } from '../world/server-data.ts';

export interface TrialKind<T extends Trial = Trial> {
  readonly id: KindName;
  /** Lists the subjects and cases to try, from what the survey has learnt about the routes. */
  list(survey: Survey, leftOut: LeftOutLog): readonly Listed<T['case']>[];
  /** The name of the subject that a case belongs to, as the summary prints it. */
  nameOf(given: T['case']): string;
  /**
   * Lists the trials of a case, the most promising first. It may need runs for that, for example to see the
   * steps of a request. Returns null if those runs show that the case does not start in the expected state.
   */
  trialsOf(given: T['case'], search: Search<T>): Asking<Trial, readonly T[] | null>;
  /** How many trials one of this kind counts for, under the cap on the number of trials. Default: 1. */
  readonly cost?: number;
  /** Translates a trial into the moves that carry it out, such as sending a request or pausing it. */
  moves(trial: T, hosts: Hosts): readonly Move[];
  /** Decides whether an outcome is correct, by asking for the trial's references and comparing with them. */
  verdict(trial: T, outcome: Outcome, checker: TrialChecker): Asking<T, Verdict>;
  /** A cheaper test that the search uses instead of `verdict`. Confirming a failure still uses `verdict`. */
  check?(trial: T, search: Search<T>): Asking<Trial, Checked<T>>;
  /** If all trials of a case were undecided, keep the case, so that another world tries it again. */
  readonly retries?: true;
  /**
   * Numbers the schedules that one verdict needs, with 0 for the trial itself, so that each of their fresh
   * runs gets other ids and another clock.
   * @see runNumberOf
   */
  variantOf(schedule: T['schedule']): number;
  /** The step at which a schedule pauses a participant or injects a fault. Null if there is none. */
  aimOf?(schedule: T['schedule']): StepName | null;
  /** What a trial does to the programs besides pausing them. A correct program may exit because of that. */
  disturbanceOf?(trial: T): 'fault' | 'clock-jump' | undefined;
  /** Set if the set-up of a trial can crash a program. The crashes that this run has, too, do not count. */
  referenceForCrashes?(trial: T): T;
  /** Whether the user's options exclude a case. By default, `except` must match its name or a request. */
  isAccepted?(given: T['case'], settings: Settings): boolean;
  /** Makes a case that tests the steps which only the loser of a race sends. Null if none is needed. */
  caseAfter?(loss: Loss, checker: TrialChecker): T['case'] | null;
  /** Runs before the starting data of a trial is restored or saved. */
  beforeData?(trial: T, bench: Bench): Script;
  /** A trial of this kind may leave a program stuck, so each reference needs a fresh world of its own. */
  readonly hasFreshReferences?: true;
  /**
   * Lets a trial in a fresh world act during the set-up sequence (the *walk*), and not after it. Returns null
   * if the trial does not need that, and its moves should follow the sequence as usual.
   */
  duringWalk?(trial: T, bench: Bench, walk: readonly PlannedCall[]): Script<FirstRun | null> | null;
}

/** A subject in the ranked list, before it is assigned to a seed. */
export interface Listed<C extends Case = Case> extends Omit<Subject<C>, 'kind' | 'depth'> {
  /** Subjects with a lower rank are tried first. */
  readonly rank: number;
  /** How much of the subject the first pass through the list tries. Unless `all`, a second pass follows. */
  readonly depth: Depth;
  /** The cases for a first pass that does not try all. That pass stops at the first case with a verdict. */
  readonly firstCases: readonly C[];
  /** Estimates of the cost, for sizing batches: the events of one trial, and the trials of one case. */
  readonly events: number;
  readonly trialsPerCase: number;
  /**
   * Seed 1 should try this subject if it has room. That suits kinds with few subjects, whose number grows
   * with the routes and not with the pairs of routes.
   */
  readonly isUrgent?: boolean;
  /**
   * Stands for the statements that conflict. A subject moves down the list if an earlier one has the same
   * statements, because it would probably repeat that one's findings.
   */
  readonly statements?: string;
}

/**
 * A computation that yields the trials that it needs, and is resumed with the outcome of each. It runs
 * nothing itself, so the same code works on restored data and in fresh worlds.
 */
export type Asking<T extends Trial, Result> = Generator<T, Result, Outcome>;

/** What a kind of trial needs to know in order to check an outcome. */
export interface TrialChecker {
  readonly roles: Roles;
  readonly hosts: Hosts;
  readonly settings: Settings;
  /** Whether references run on restored data, which is much cheaper than a fresh world for each. */
  readonly isRestoring: boolean;
  readonly leftOut: LeftOutLog;
  /**
   * Do not report a server error as such. This is set while a fix is tried, because the verdict on the fix
   * reports the error of the losing request itself.
   */
  readonly allowsErrors?: true;
}

/** The state of the search through the cases of one subject. */
export interface Search<T extends Trial = Trial> {
  readonly subject: Subject<T['case']>;
  readonly checker: TrialChecker;
  readonly progress: Progress<T>;
  /** A kind records here what earlier cases have covered, so that later cases can skip it. */
  readonly seen: Set<string>;
}

/** A request lost a race, and then sent steps that it sends in no serial order, such as a refund. */
export interface Loss {
  readonly given: Case<Request>;
  /** `steps` has all steps of the losing request, and `later` has those that came after the race. */
  readonly steps: readonly OwnedStep[];
  readonly later: readonly OwnedStep[];
}

/** The results of a search so far. They are updated in place, because the world may end at any time. */
export interface Progress<T extends Trial = Trial> {
  readonly suspects: Suspect<T>[];
  /** The cases that still have to be tried. */
  readonly left: Set<T['case']>;
  /** Whether any trial has passed or failed, as opposed to being undecided. */
  hasVerdict: boolean;
  readonly losses: Loss[];
}

export interface Harm {
  /** True for a violation, and false for a warning. */
  readonly isHarmful: boolean;
  /** Higher means worse; see `weightOf`. Absent if all violations of this kind are equally bad. */
  readonly weight?: number;
  /** A key for the bug. Failed trials with the same key probably show the same mistake in the code. */
  readonly mistake?: string;
  /** Names the tables or keys that differ, if no request reads them. */
  readonly unread?: string | undefined;
}

/**
 * A trial that failed on restored data. Restoring does not reset a program's memory, so the trial becomes a
 * finding only if it also fails in a fresh world.
 */
export interface Suspect<T extends Trial = Trial> extends Harm {
  readonly trial: T;
  /** The tables that differ, each with a column if values differ: `orders total`. */
  readonly data: readonly string[];
}

export type Checked<T extends Trial = Trial> = Suspect<T> | 'passed' | 'undecided';

export type Verdict =
  | { readonly state: 'passed' }
  | { readonly state: 'undecided'; readonly why: string }
  | (Harm & { readonly state: 'found'; readonly described: Described });

/** The outcome of a trial in a fresh world, and the data from before it, on which its references can run. */
export interface FirstRun {
  readonly outcome: Outcome;
  readonly saved: SavedData;
}

export function progressOf<T extends Trial>({ cases }: Subject<T['case']>): Progress<T> {
  return { suspects: [], left: new Set(cases), hasVerdict: false, losses: [] };
}
