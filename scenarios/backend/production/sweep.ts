/**
 * Decides what each run of the sweep tries. The first runs try each pair alone, and a second fault during
 * each recovery. Later rounds combine pairs, or try single ones again.
 */
import type { DrawContext } from '../../../sim/faults.ts';
import { BASELINE_SEED } from './baseline-run.ts';
import type { Draft } from './pairs.ts';
import { dealtToStages, type StagedRun } from './staged/deal.ts';
import type { Staged } from './staged/staged-plan.ts';
import { stagesOf } from './staged/stages.ts';
import type { SystemFacts } from './system-facts.ts';
import { combined, dealt, inTurn, recoveryRuns } from './timed-runs.ts';

/** The usual load overlaps more calls. So it stays where it meets all pairs within so many runs. */
const TIMED_RUNS_MAX = 4;
/** After the first round, a single pair hits one of the first requests of its step, up to this one. */
const SINGLE_NTH_MAX = 3;

export type SweepRun = { readonly drafts: readonly Draft[] } | { readonly staged: Staged };

export interface Sweep {
  /** The runs that it takes to try each pair once. */
  readonly runs: number;
  /** The runs after those that try the recoveries. With stages, they are among the first. */
  readonly laterRuns: number;
  /** @param number from 0: the number of this run among those of the sweep */
  draw(number: number, context: DrawContext, seed: number): SweepRun;
}

export function sweepOf(facts: SystemFacts, weatherUs: number): Sweep {
  const timed = dealt(facts.pairs, weatherUs);
  if (facts.mayStage && timed.length > TIMED_RUNS_MAX) return stagedSweep(facts);
  const ofRecoveries = recoveryRuns(facts.recoveries, weatherUs);
  return {
    runs: timed.length,
    laterRuns: ofRecoveries.length,
    draw(number, { random }) {
      const recovering = ofRecoveries[number - timed.length];
      if (recovering !== undefined) return { drafts: recovering };
      const turn = number < timed.length ? number : number - ofRecoveries.length;
      const round = Math.floor(turn / timed.length);
      if (round % 2 === 1) return { drafts: combined(facts.pairs, weatherUs, random) };
      const drawNth = (): number => (round === 0 ? 1 : random.between(1, SINGLE_NTH_MAX));
      return { drafts: inTurn(timed[turn % timed.length]!, weatherUs, drawNth) };
    },
  };
}

function stagedSweep({ pairs, recoveries, baseline, isBusyAtRest }: SystemFacts): Sweep {
  const runs = dealtToStages(pairs, recoveries, baseline);
  return {
    runs: runs.length,
    laterRuns: 0,
    draw(number, { clients, random, weatherUs }, ownSeed) {
      const round = Math.floor(number / runs.length);
      if (round % 2 === 1 || clients === 0) return { drafts: combined(pairs, weatherUs, random) };
      const dealtRun = runs[number % runs.length]!;
      const run = round === 0 ? dealtRun : turned(dealtRun, random.below(Math.max(1, pairs.length)));
      const drawNth = (): number => (round === 0 ? 1 : random.between(1, SINGLE_NTH_MAX));
      // The arguments of the baseline run are known to reach the steps. Later rounds try others.
      const seed = round === 0 ? BASELINE_SEED : ownSeed;
      return {
        staged: { stages: stagesOf(run, { baseline, clients, random }, drawNth), seed, isBusyAtRest },
      };
    },
  };
}

/** A system that does not recover from one pair leaves the later ones untried, so each may come first. */
function turned(run: StagedRun, by: number): StagedRun {
  const turn = <T>(all: readonly T[]): readonly T[] => all.map((_, i) => all[(i + by) % all.length]!);
  return { ...run, usual: turn(run.usual), recoveries: turn(run.recoveries) };
}
