/** The type of `Workload.searchRoutes`, by which `openApi()` finds working requests for `atomicCalls()`. */
import type { Counters } from '../../../../reports/result/counts/counters.ts';
import type { PlannedCall } from '../plan/trial.ts';
import type { ScenarioPlan, System, Workload } from '../../../programs/types.ts';

export interface Explored {
  readonly walk: readonly PlannedCall[];
  /** By the routes that have never succeeded: the refusal of the request that came furthest. */
  readonly refused: ReadonlyMap<string, string>;
  /** Its warnings for the summary. */
  readonly counters?: Counters;
}

/** @param routes those of all documents of the scenario. @param plan that of the worlds of the survey */
export type RouteSearch = (routes: Workload['documented'], system: System, plan: ScenarioPlan) => Explored;
