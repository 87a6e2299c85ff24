/** The options of `runCampaign`, and the callbacks by which its caller hears of progress. */
import type { Selection } from '../../../reports/result/selection.ts';
import type { Repro } from '../../../reports/result/repro.ts';
import type { ExplainedViolation, ScenarioTally, ViolationKind } from '../../../reports/result/tally.ts';
import type { ScenarioDescription } from '../project/scenario-ref.ts';
import type { Status } from '../run/phases.ts';
import type { Pace } from './paced-order.ts';
import type { Part } from './worker-messages.ts';

export interface CampaignOptions {
  readonly scenarios: readonly ScenarioDescription[];
  readonly first: number;
  /** Seeds a scenario, over all shards. */
  readonly seeds: number;
  /** The first seed of every scenario runs first, then the second, and so on. */
  readonly isBySeed?: boolean;
  /** For each scenario, how early and how often it runs. It overrides `isBySeed`, but not `untilCovered`. */
  readonly paces?: readonly Pace[] | undefined;
  /**
   * The campaign goes on after `seeds`, until each kind of experiment and each pair has had its seed. With
   * `onlyOwnCounts`, that is so only for scenarios with `hasOwnSeedCount`. Others get `seedsWithoutPairs`.
   */
  readonly untilCovered?: { readonly seedsWithoutPairs: number; readonly onlyOwnCounts?: true } | undefined;
  /** For each scenario, what `--changed` has selected. */
  readonly selections?: readonly Selection[];
  /** This shard takes the seeds with (seed − first) mod of = index − 1. */
  readonly shard: { readonly index: number; readonly of: number };
  /** The user has asked for one seed by its number. */
  readonly isOneSeed?: boolean;
  /** The scenarios are the built-in ones only because the user's project lists none. */
  readonly isFallback?: boolean;
  readonly workers: number;
  /** Every nth seed of this shard, from its first on, is run twice more in lockstep; 0 none. */
  readonly verifyEvery: number;
  /** The campaign ends at the first run with a new finding. If none is known, so does that run. */
  readonly failFast: boolean;
  /** The fingerprints of the findings that the user has accepted. */
  readonly known?: ReadonlySet<string>;
  /** Wall time; Infinity without a limit. */
  readonly timeLimitMs: number;
  /** So long after the time limit, the runs that are still going are cut off. Default: never. */
  readonly graceMs?: number | undefined;
  readonly watchdogMs: number;
  /** Violations are shrunk after the campaign, and reported again. */
  readonly willShrink?: boolean;
}

export type FoundViolation = Pick<ExplainedViolation, 'scenario' | 'finding' | 'servers' | 'timeline'> &
  Partial<Pick<ExplainedViolation, 'seed'>>;

export interface CampaignWatch {
  /** A seed has ended, in any order. */
  onSeed?(scenario: number, violated: boolean): void;
  /** A worker has come further, or has learnt something that the user should know. */
  onStatus?(scenario: number, status: Status): void;
  /**
   * A run has a finding, in any order. It may come again, and it may be a known one.
   * @param hasTimeline false: it may come again with a timeline, which knows more lines
   */
  onFinding?(scenario: number, run: FoundViolation, hasTimeline: boolean): void;
  /** `untilCovered` has found the number of seeds of this shard. */
  onSeedCount?(count: number): void;
  /**
   * The first violation of the campaign has its timeline. Reports can show it while other seeds still run.
   */
  onFirstTimeline?(kind: ViolationKind): void;
  /**
   * All seeds of a scenario have ended; called in the order of their last tasks, and not before the timeline
   * of an earlier violation.
   */
  onScenario?(tally: ScenarioTally): void;
  /**
   * Keeps the repro of a violation; returns its path, null where it is not kept.
   * @param subject tells it from other repros of its seed
   */
  keep?(repro: Repro, subject?: string): string | null;
}

/** Passes on what a worker says of its progress with a scenario. */
export function statusTo(watch: CampaignWatch, scenario: number): (part: Part) => void {
  return (part) => {
    if (part.type === 'status') watch.onStatus?.(scenario, part.status);
  };
}
