/** A kind of trial says what to try and what is correct. The worlds restore data, and confirm. */
import type { Described } from '../../../../properties/atomic/findings.ts';
import type { LeftOut } from '../../../../properties/atomic/left-out.ts';
import type { Outcome, StepName } from '../../../../properties/atomic/outcome.ts';
import type { Roles } from '../../../../properties/atomic/roles.ts';
import type { KindName, Settings } from '../plan/options.ts';
import type { Survey } from '../requests/operations.ts';
import type { Case, Depth, PlannedCall, Subject, Trial } from '../plan/trial.ts';
import type { Hosts } from '../world/hosts.ts';
import type { Script } from '../world/lab.ts';
import type { Bench, Move } from '../world/moves.ts';
import type { SavedData } from '../world/server-data.ts';

export interface TrialKind<T extends Trial = Trial> {
  readonly id: KindName;
  /** The section of the counters that lists its subjects. */
  readonly counter: string;
  /** Its cases, by subject. */
  list(survey: Survey, settings: Settings): readonly Listed<T['case']>[];
  /** Asks for the trials of a subject, and adds to `progress`. */
  search(subject: Subject<T['case']>, judge: Judge, progress: Progress<T>): Asking<Trial, void>;
  /** Its schedules: how a world carries out a trial. */
  moves(trial: T, hosts: Hosts): readonly Move[];
  /** Asks for the references of a trial, which count as correct, and compares. */
  verdict(trial: T, outcome: Outcome, judge: Judge): Asking<T, Verdict>;
  /** The fresh runs of one verdict must have different numbers. They then get other clocks and ids. */
  variantOf(trial: T): number;
  /** The names by which options may accept it, or make it a rule. */
  namesOf(trial: T): readonly string[];
  isAccepted(trial: T, settings: Settings): boolean;
  /** The step at which it holds a party, or hits it. Null: it needs none. */
  aimOf(trial: T): StepName | null;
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
}

/** Grows while a search goes on, because its world may end at any time. */
export interface Progress<T extends Trial = Trial> {
  readonly suspects: Suspect<T>[];
  /** The cases that are not done. */
  readonly left: Set<T['case']>;
  /** Whether some trial has had a verdict. */
  hasVerdict: boolean;
  /** By their texts. */
  readonly leftOut: Map<string, LeftOut>;
}

/** A trial that seems to break the rule. Only a fresh run can tell. */
export interface Suspect<T extends Trial = Trial> {
  readonly trial: T;
  readonly isHarmful: boolean;
  /** The areas that differ, if no request reads them. */
  readonly unread?: string | undefined;
}

export type Verdict =
  | { readonly state: 'passed' }
  | { readonly state: 'undecided'; readonly why: string }
  | { readonly state: 'found'; readonly described: Described; readonly isHarmful: boolean };

/** The trial of a fresh world, and the data from before it. */
export interface FirstRun {
  readonly outcome: Outcome;
  readonly saved: SavedData;
}

export function progressOf<T extends Trial>({ cases }: Subject<T['case']>): Progress<T> {
  return { suspects: [], left: new Set(cases), hasVerdict: false, leftOut: new Map() };
}
