/**
 * Decides what each run of the fault sweep tries. The first runs aim one fault at one step at a time, and add
 * a second fault during each recovery. Later runs combine such fault tests, or repeat single ones.
 */
import assert from 'node:assert';
import type { DrawContext, ServiceFacts } from '../../../sim/faults/faults.ts';
import type { PlanContext } from '../../programs/schedule/experiments.ts';
import type { Turn } from '../../programs/schedule/deal.ts';
import type { BaselineCalls } from './baseline/baseline-calls.ts';
import type { BaselineFacts } from './baseline/baseline-facts.ts';
import { BASELINE_SEED, baselineOf } from './baseline/baseline-run.ts';
import { pairsOf, type Draft, type Pair } from './pairs.ts';
import { recoveriesOf, type Recovery } from './recoveries.ts';
import { dealtToStages, type StagedRun } from './staged/deal.ts';
import type { Staged } from './staged/staged-plan.ts';
import { stagesOf } from './staged/stages.ts';
import { isDatabase } from './storms.ts';
import { combined, dealt, inTurn, recoveryRuns } from './timed-runs.ts';
import type { ScenarioPlan } from '../../programs/types.ts';

/** The usual load overlaps more calls. So it stays where it meets all pairs within so many runs. */
const TIMED_RUNS_MAX = 4;
/** After the first pass, a single pair hits one of the first requests of its step, up to this one. */
const SINGLE_NTH_MAX = 3;

export type SweepRun = { readonly drafts: readonly Draft[] } | { readonly staged: Staged };

interface Listed {
  readonly pairs: readonly Pair[];
  readonly recoveries: readonly Recovery[];
}

export interface Sweep extends Listed {
  /** The runs that it takes to try each pair and each recovery once. */
  readonly runs: number;
  draw(turn: Turn, context: DrawContext, seed: number): SweepRun;
}

/** @param allowed the hosts that faults may hit @param repeatsCalls whether the options allow that */
export function sweepOf(context: PlanContext, allowed: readonly number[], repeatsCalls: boolean): Sweep {
  const { system, workload } = context.scenario;
  const facts = baselineOf(context);
  // A step belongs to a service, whichever of its replicas took it in the baseline run.
  const services = (system.services ?? []).filter((one) => one.hosts.some((host) => allowed.includes(host)));
  const hostsOf = (isWanted: (service: ServiceFacts) => boolean): number[] =>
    services.filter(isWanted).flatMap((one) => one.hosts);
  const hosts = hostsOf(() => true);
  const mayRepeat = repeatsCalls && facts.speaksHttp;
  const scope = { hosts, programs: hostsOf(({ kind }) => kind === 'program'), mayRepeat };
  const pairs = pairsOf(facts.steps, scope);
  const listed = {
    pairs,
    recoveries: recoveriesOf(context, { ...scope, pairs, databases: hostsOf(isDatabase) }),
  };
  const drawn = context.drawn(BASELINE_SEED);
  const faultPhaseUs = drawn.world.phases.faultPhaseUs;
  const timed = dealt(pairs, faultPhaseUs);
  const isStaged = workload !== undefined && mayStage(facts.calls, drawn) && timed.length > TIMED_RUNS_MAX;
  return isStaged ? stagedSweep(listed, facts) : timedSweep(listed, timed, faultPhaseUs);
}

/** A stage waits for the end of its calls. So a single client with `perSecond` would lose all overlap. */
function mayStage({ all, haveAllEnded }: BaselineCalls, { clients }: ScenarioPlan): boolean {
  return all.length > 0 && haveAllEnded && (clients.length > 1 || clients[0]?.mode === 'closed');
}

function combinesPairs({ pass, isRepeat }: Turn): boolean {
  return pass % 2 === 1 && !isRepeat;
}

/** @forTests */
export function timedSweep(listed: Listed, timed: readonly (readonly Pair[])[], faultPhaseUs: number): Sweep {
  const ofRecoveries = recoveryRuns(listed.recoveries, faultPhaseUs);
  return {
    ...listed,
    runs: timed.length + ofRecoveries.length,
    draw(turn, { random }) {
      if (combinesPairs(turn)) return { drafts: combined(listed.pairs, faultPhaseUs, random) };
      const drawNth = (): number => (turn.pass === 0 ? 1 : random.between(1, SINGLE_NTH_MAX));
      const pairs = timed[turn.index];
      const drafts =
        pairs === undefined ? ofRecoveries[turn.index - timed.length] : inTurn(pairs, faultPhaseUs, drawNth);
      assert(drafts !== undefined, 'a turn names one of the runs');
      return { drafts };
    },
  };
}

function stagedSweep(listed: Listed, facts: BaselineFacts): Sweep {
  const { pairs, recoveries } = listed;
  const { calls: baseline, isBusyAtRest } = facts;
  const runs = dealtToStages(pairs, recoveries, facts);
  return {
    ...listed,
    runs: runs.length,
    draw(turn, context, ownSeed) {
      const { clients, random } = context;
      const { faultPhaseUs } = context;
      if (combinesPairs(turn) || clients === 0) return { drafts: combined(pairs, faultPhaseUs, random) };
      const isFirst = turn.pass === 0;
      const dealtRun = runs[turn.index];
      assert(dealtRun !== undefined, 'a turn names one of the runs');
      const run = isFirst ? dealtRun : turned(dealtRun, random.below(Math.max(1, pairs.length)));
      const drawNth = (): number => (isFirst ? 1 : random.between(1, SINGLE_NTH_MAX));
      // The arguments of the baseline run are known to reach the steps. Later passes try others.
      const seed = isFirst ? BASELINE_SEED : ownSeed;
      return {
        staged: { stages: stagesOf(run, { baseline, clients, random }, drawNth), seed, isBusyAtRest },
      };
    },
  };
}

/** A system that does not recover from one pair leaves the later ones untried, so each may come first. */
function turned(run: StagedRun, by: number): StagedRun {
  const turn = <T>(all: readonly T[]): readonly T[] => [
    ...all.slice(by % all.length),
    ...all.slice(0, by % all.length),
  ];
  return { ...run, usual: turn(run.usual), recoveries: turn(run.recoveries) };
}
