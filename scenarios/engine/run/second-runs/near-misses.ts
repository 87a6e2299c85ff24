/**
 * Gives a seed of Raft a second run if its first run passes, but comes near a violation. The second run is an
 * ordinary plan that the scenario's checkers watch.
 */
import type { Finding, Warning } from '../../../../properties/finding.ts';
import { textsIn } from '../../../../properties/ignored-texts.ts';
import { isLinearizability } from '../../../../properties/history/linearizability/linearizable.ts';
import { processAlive } from '../../../../properties/process-alive.ts';
import { electionSafety } from '../../../../properties/raft/election-safety.ts';
import { raftSafety } from '../../../../properties/built-in.ts';
import { leaderCompleteness } from '../../../../properties/raft/leader-completeness.ts';
import type { NearMiss } from '../../../../properties/raft/near-misses/near-miss.ts';
import { NearMisses } from '../../../../properties/raft/near-misses/near-misses.ts';
import { stateMachineSafety } from '../../../../properties/raft/state-machine-safety.ts';
import { addCounters, type Counters } from '../../../../reports/result/counts/counters.ts';
import { CannotRun } from '../../../../sim/cannot-run.ts';
import { mayCutPower } from '../../../../sim/faults/nemesis/crashes.ts';
import { partitionFaults } from '../../../../sim/faults/nemesis/partitions.ts';
import { streamOf } from '../../../../sim/random/random.ts';
import { canFinish } from '../../author/faults.ts';
import { isHandWritten } from '../../author/plan-parts.ts';
import type { Scenario, ScenarioPlan } from '../../author/scenario.ts';
import { finishingPlans } from './finishing-plans.ts';
import { withViolation, type FollowUp, type Runs } from './follow-up.ts';
import type { SeedResult } from '../run-contract.ts';
import type { Run } from '../system-runtime.ts';

/** The rule of the warnings. */
export const NEAR_MISS = 'near-miss';
/** A correct program whose notes mislead us pays for at most so many further runs of a seed. */
const RUNS_MAX = 4;
/** A second run lasts for so many elections like the first one, and long enough for any late note. */
const ELECTIONS = 16;
const MORE_US_MIN = 2_000_000;
/** Of the first run's length. So on average, such second runs take at most a third of a campaign. */
const UNCERTAIN_SHARE = 1 / 2;

interface Try {
  readonly miss: NearMiss;
  readonly plan: ScenarioPlan;
}

/** Whether the seeds of a scenario get second runs. A run that its author has written is left as it is. */
export function hasSecondRuns(scenario: Scenario): boolean {
  return !isHandWritten(scenario) && checksRaft(scenario) && canFinish(scenario);
}

export function checksRaft({ properties }: Scenario): boolean {
  const ids = [electionSafety.id, leaderCompleteness.id, stateMachineSafety.id];
  return properties.some(({ id }) => ids.includes(id));
}

export const finishingNearMisses: FollowUp = {
  reason: 'near-miss',
  mayViolate: hasSecondRuns,
  appliesTo: ({ scenario, plan }, isOfSeed) =>
    isOfSeed && plan.trials === undefined && plan.world.schedule === undefined && hasSecondRuns(scenario),
  decide,
};

/** @returns the result of the first run, with the violation of a second run or with warnings */
function decide(run: Run, runs: Runs): SeedResult {
  const { scenario, plan } = run;
  const watch = new NearMisses();
  const first = runs.first({ watcher: watch.property });
  const misses = first.findings.length > 0 ? [] : watch.list().filter((miss) => concerns(miss, run, first));
  if (misses.length === 0) return first;

  const proved = new Set(misses.filter(({ isCertain }) => isCertain));
  let result = counted(first, { 'near-misses': { seen: misses.length } });
  for (const { miss, plan: next } of affordable(
    triesFor(misses, plan, first, watch.firstElectionUs ?? 0),
    plan,
  )) {
    const again = new NearMisses();
    const second = unlessRefused(() => runs.again(next, { watcher: again.property }));
    result = counted(result, { 'near-misses': { 'second runs': 1 } });
    if (second === null) continue;
    if (confirms(second.findings[0], miss, scenario))
      return withViolation(result, { reason: 'near-miss', nearMiss: miss.message }, next, second);
    // It has found what the user ignores, so no warning may say that it found nothing.
    const ignored = second.counters?.['ignored'] ?? {};
    if (Object.values(ignored).some((times) => times > 0)) return counted(result, { ignored });
    if (miss.kind.endsWith('without-entry') && again.hasLeaderWithoutEntry) proved.add(miss);
  }
  return withWarnings(result, [...proved].map(warningOf), plan.ignore ?? []);
}

/** Whether the scenario checks the rule that is at risk, and allows the faults that the second run needs. */
function concerns(miss: NearMiss, { scenario, plan }: Run, { switchedOff }: SeedResult): boolean {
  const checks = ({ id }: { id: string }): boolean =>
    scenario.properties.some((one) => one.id === id) && !switchedOff.includes(id);
  if (miss.kind === 'unsynced-write')
    return plan.world.episodes.some((one) => mayCutPower(one, miss.replica));
  if (miss.kind === 'won-without-votes') return checks(electionSafety);
  return checks(leaderCompleteness) || checks(stateMachineSafety);
}

/** The likeliest plans of the first near misses take turns with the other plans of those. */
function triesFor(
  misses: readonly NearMiss[],
  plan: ScenarioPlan,
  { resolutions }: SeedResult,
  electionUs: number,
): readonly Try[] {
  const faultPhaseUs = plan.world.phases.faultPhaseUs;
  const moreUs = Math.max(MORE_US_MIN, Math.min(ELECTIONS * electionUs, faultPhaseUs));
  const rankOf = (miss: NearMiss): number => misses.filter(({ kind }) => kind === miss.kind).indexOf(miss);
  // A plan cannot start faults once the healing has begun.
  const early = misses.filter((miss) => miss.atUs < faultPhaseUs && rankOf(miss) < RUNS_MAX);
  return early
    .flatMap((miss) =>
      finishingPlans(miss, { plan, resolutions, moreUs }).map((next, i) => ({
        miss,
        plan: next,
        rank: rankOf(miss) + i,
      })),
    )
    .sort((a, b) => a.rank - b.rank)
    .slice(0, RUNS_MAX);
}

/**
 * A correct program may have near misses that are not certain in each of its seeds. Their second runs get a
 * bounded share of the seed's virtual time. A run that does not fit into the rest is made in a matching share
 * of the seeds, so that a late near miss has a chance, too. The seed decides, so workers agree.
 */
function affordable(tries: readonly Try[], { world }: ScenarioPlan): readonly Try[] {
  const { faultPhaseUs, quorumUs, allUs } = world.phases;
  const random = streamOf(world.seed, 'second-runs');
  let leftUs = Math.floor((faultPhaseUs + quorumUs + allUs) * UNCERTAIN_SHARE);
  return tries.filter(({ miss, plan }) => {
    if (miss.isCertain) return true;
    const lengthUs = plan.world.phases.faultPhaseUs;
    const fits = random.below(Math.ceil(lengthUs / 1_000)) * 1_000 < leftUs;
    leftUs -= lengthUs;
    return fits;
  });
}

/**
 * Other faults may lead a program to something that is not simulated. The first run's verdict stands then.
 */
function unlessRefused(run: () => SeedResult): SeedResult | null {
  try {
    return run();
  } catch (error) {
    if (error instanceof CannotRun && error.code === 'UNSUPPORTED') return null;
    throw error;
  }
}

/**
 * The properties of a user may rely on the faults that the user has chosen, such as "no partition". So may
 * the program's clients and its error handling, if the near miss is not certain to be a mistake.
 */
function confirms(finding: Finding | undefined, miss: NearMiss, { properties, faults }: Scenario): boolean {
  const mayCut = miss.isCertain || faults.some(({ id }) => partitionFaults.includes(id));
  const checks = mayCut
    ? [...raftSafety, ...properties.filter(isLinearizability)]
    : raftSafety.filter(({ id }) => id !== processAlive.id);
  return checks.some(({ id }) => id === finding?.property);
}

/** How many second runs the seed has had. */
export function secondRunsOf({ counters }: SeedResult): number {
  return counters?.['near-misses']?.['second runs'] ?? 0;
}

function counted(result: SeedResult, more: Counters): SeedResult {
  return { ...result, counters: addCounters(result.counters, more) };
}

/** Adds the first warning of each property, unless the user ignores it. */
function withWarnings(result: SeedResult, all: readonly Warning[], ignore: readonly string[]): SeedResult {
  const firsts = all.filter(
    ({ finding }, i) => all.findIndex((one) => one.finding.property === finding.property) === i,
  );
  return firsts.reduce((sum, warning): SeedResult => {
    const [text] = textsIn(warning.finding, ignore);
    if (text === undefined) return { ...sum, warnings: [...(sum.warnings ?? []), warning] };
    return counted(sum, { ignored: { [text]: 1 } });
  }, result);
}

function warningOf({ kind, message, about, evidence, atUs, seq }: NearMiss): Warning {
  return {
    finding: {
      property: (kind === 'won-without-votes' ? electionSafety : leaderCompleteness).id,
      rule: NEAR_MISS,
      message: `Near miss: ${message} A correct Raft never does that, but no second run turned it into a violation.`,
      about,
      evidence,
      at: atUs,
      seq,
      nodes: [...new Set(evidence.map(({ node }) => node))].sort((a, b) => a - b),
    },
    toRule: 'it fails a run as soon as a second run confirms it, so more seeds may do that',
    toSilence: `--ignore ${NEAR_MISS}`,
  };
}
