/** A kind of trial says what to try and what is correct. The worlds restore data, and confirm. */
import type { Described } from '../../../../properties/atomic/findings.ts';
import type { Outcome, OwnedStep, StepName } from '../../../../properties/atomic/outcome.ts';
import type { Roles } from '../../../../properties/atomic/roles.ts';
import type { LeftOutLog } from '../plan/caps.ts';
import type { KindName, Settings } from '../plan/options.ts';
import type { Request, Case, Depth, PlannedCall, Subject, Trial } from '../plan/trial.ts';
import type { Survey } from '../requests/operations.ts';
import type { Hosts } from '../world/hosts.ts';
import type { Script } from '../world/lab.ts';
import type { Bench, Move } from '../world/moves.ts';
import type { SavedData } from '../world/server-data.ts';

export interface TrialKind<T extends Trial = Trial> {
  readonly id: KindName;
  /** Its cases, by subject. */
  list(survey: Survey, leftOut: LeftOutLog): readonly Listed<T['case']>[];
  /** The name of the subject of a case. */
  nameOf(given: T['case']): string;
  /** The trials of a case, the most promising first. Null: its state is not the expected one. */
  trialsOf(given: T['case'], search: Search<T>): Asking<Trial, readonly T[] | null>;
  /** So many trials of the budget count for one of its own. Default: 1. */
  readonly cost?: number;
  /** Its schedules: how a world carries out a trial. */
  moves(trial: T, hosts: Hosts): readonly Move[];
  /** Asks for the references of a trial, which count as correct, and compares. */
  verdict(trial: T, outcome: Outcome, judge: Judge): Asking<T, Verdict>;
  /** Takes the place of `verdict` in a search, if there is a cheaper way. */
  check?(trial: T, search: Search<T>): Asking<Trial, Checked<T>>;
  /** A case stays for another world if none of its trials has had a verdict. */
  readonly retries?: true;
  /** Tells the runs of one verdict apart: 0 for the trial. @see runNumberOf */
  variantOf(schedule: T['schedule']): number;
  /** The step at which it holds a party, or hits it. Null or absent: it needs none. */
  aimOf?(schedule: T['schedule']): StepName | null;
  /** Whether options leave out a case. Default: `except` has its name, or one of its requests. */
  isAccepted?(given: T['case'], settings: Settings): boolean;
  /** Its case for the steps that only the loser of a race makes. Null: it needs none. */
  caseAfter?(loss: Loss, judge: Judge): T['case'] | null;
  /** Runs before the data of a trial is put in place, or saved. */
  beforeData?(trial: T, bench: Bench): Script;
  /** Its trial may leave a program stuck, so each reference needs a world of its own. */
  readonly hasFreshReferences?: true;
  /** In a fresh world, a trial may have to act during the walk. Null: its moves follow the walk. */
  duringWalk?(trial: T, bench: Bench, walk: readonly PlannedCall[]): Script<FirstRun | null> | null;
}

/** A subject before it is dealt to a seed. */
export interface Listed<C extends Case = Case> extends Omit<Subject<C>, 'kind' | 'depth'> {
  /** Lower ranks come first. */
  readonly rank: number;
  /** How deep the first pass through the list goes. Unless that is `all`, a second pass follows. */
  readonly depth: Depth;
  /** The cases among which that pass looks for one in which all parties act. */
  readonly firstCases: readonly C[];
  /** The events of one trial, and the trials of one case. */
  readonly events: number;
  readonly trialsPerCase: number;
  /**
   * Its kind has few subjects, which grow with the routes and not with their pairs. Seed 1 takes them all.
   */
  readonly isUrgent?: boolean;
  /** Subjects with the same statements are likely to have the same findings. */
  readonly statements?: string;
}

/** It yields trials, and gets their outcomes. So it runs on restored data as well as in fresh worlds. */
export type Asking<T extends Trial, Result> = Generator<T, Result, Outcome>;

export interface Judge {
  readonly roles: Roles;
  readonly hosts: Hosts;
  readonly settings: Settings;
  /** Whether references run on restored data, which costs little. */
  readonly isRestoring: boolean;
  readonly leftOut: LeftOutLog;
  /** As in `RaceFacts`. The verdict on a fix names the error of the loser itself. */
  readonly allowsErrors?: true;
}

/** The state of the search of one subject. */
export interface Search<T extends Trial = Trial> {
  readonly subject: Subject<T['case']>;
  readonly judge: Judge;
  readonly progress: Progress<T>;
  /** A kind notes here what its earlier cases have covered. */
  readonly seen: Set<string>;
}

/** A request has lost a race, and has then made steps that it makes in no order. */
export interface Loss {
  readonly given: Case<Request>;
  /** All steps of the loser, and those after the race. */
  readonly steps: readonly OwnedStep[];
  readonly later: readonly OwnedStep[];
}

/** Grows while a search goes on, because its world may end at any time. */
export interface Progress<T extends Trial = Trial> {
  readonly suspects: Suspect<T>[];
  /** The cases that are not done. */
  readonly left: Set<T['case']>;
  /** Whether some trial has had a verdict. */
  hasVerdict: boolean;
  readonly losses: Loss[];
}

export interface Harm {
  readonly isHarmful: boolean;
  /** As `weightOf` gives it. Absent: all harmful findings of its kind weigh the same. */
  readonly weight?: number;
  /** Suspects with the same text are likely to show the same mistake. */
  readonly mistake?: string;
  /** The areas that differ, if no request reads them. */
  readonly unread?: string | undefined;
}

/** A trial that seems to break the rule. Only a fresh run can tell. */
export interface Suspect<T extends Trial = Trial> extends Harm {
  readonly trial: T;
  /** As in `Mistake`. */
  readonly data: readonly string[];
}

export type Checked<T extends Trial = Trial> = Suspect<T> | 'passed' | 'undecided';

export type Verdict =
  | { readonly state: 'passed' }
  | { readonly state: 'undecided'; readonly why: string }
  | (Harm & { readonly state: 'found'; readonly described: Described });

/** The trial of a fresh world, and the data from before it. */
export interface FirstRun {
  readonly outcome: Outcome;
  readonly saved: SavedData;
}

export function progressOf<T extends Trial>({ cases }: Subject<T['case']>): Progress<T> {
  return { suspects: [], left: new Set(cases), hasVerdict: false, losses: [] };
}
