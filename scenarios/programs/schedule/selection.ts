/**
 * How experiments take part in `run --changed`. `scenarios/backends/changed/` decides what a change selects.
 */
import type { SchemaLine } from '../../../sim/store.ts';
import type { Turn } from '../schedule/deal.ts';
import type { PlanContext } from './experiments.ts';
import type { ScenarioPlan } from '../../engine/author/scenario.ts';

/** The functions of changed files that ran for one piece of work. Each has a number. */
export interface Mark {
  /** As given to `beginWork`. */
  readonly work: string;
  /** As in `Marking`. */
  readonly cause: string | undefined;
  readonly loop: string | undefined;
  readonly functions: ReadonlySet<number>;
}

/** Makes runs in which the functions of changed files report that they run. */
export interface Watch {
  readonly around: <T>(run: () => T) => T;
  /** Those of the latest run. */
  readonly marks: readonly Mark[];
}

/** An operation, a timer or a job. */
export interface Actor {
  readonly name: string;
  readonly functions: ReadonlySet<number>;
  /** As `nameOfTable` spells them, or `ANY_TABLE`. */
  readonly tables: readonly string[];
}

export const ANY_TABLE = '?';

/** What a run without faults has shown. */
export interface Usage {
  readonly actors: readonly Actor[];
  readonly atStart: ReadonlySet<number>;
  /** All functions that ran, for whatever work. */
  readonly ran: ReadonlySet<number>;
  /** False: the system has failed in that run, so it says too little. */
  readonly hasWorked: boolean;
}

/** The part of a scenario's experiments that a campaign tries. */
export interface Only {
  /** The names of the actors whose pairs it tries. */
  readonly actors: readonly string[];
  /** No program loads any changed code, so not even random faults can reach it. */
  readonly isEmpty: boolean;
  /** The campaign goes through the whole list. */
  readonly isWhole: boolean;
}

/** An experiment with a list. */
export interface Selectable {
  /** It makes the run that the experiment needs anyway. */
  usage(context: PlanContext, watch: Watch): Usage;
  /** The data that the set-up leaves, before any program starts. Undefined: it could not be read. */
  schema?(context: PlanContext): readonly SchemaLine[] | undefined;
  /** By the name of each pair: whether it is selected. */
  pairs(context: PlanContext, only: Only): ReadonlyMap<string, boolean>;
  /** The plan of a seed, at most with fewer pairs. Null: it has none that is selected. */
  narrow(plan: ScenarioPlan, turn: Turn, context: PlanContext, only: Only): ScenarioPlan | null;
}

/** The same for all experiments of a scenario. */
export interface Selecting {
  usages(watch: Watch): readonly Usage[];
  schema?(): readonly SchemaLine[] | undefined;
  pairs(only: Only): ReadonlyMap<string, boolean>;
  narrow(plan: ScenarioPlan, seed: number, only: Only): ScenarioPlan | null;
}

export function functionsOf(marks: readonly Mark[]): ReadonlySet<number> {
  return new Set(marks.flatMap(({ functions }) => [...functions]));
}
