/**
 * If programs can note an arrival late, only later notes show whether a barrier has opened too early. So the
 * run goes on past such a release. Once the release is proved wrong, the result is that of a run that ends at
 * it, so that its repro can be short, and has the same hash as without a late note in the code.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Finding } from '../../../properties/finding.ts';
import { barrierNotEarly } from '../../../properties/barriers/barrier-not-early.ts';
import { planLengthUs } from '../../../sim/plan.ts';
import { withWorld } from '../../engine/author/plan-parts.ts';
import type { FollowUp, Runs } from '../../engine/run/second-runs/follow-up.ts';
import { repeating } from '../../engine/run/second-runs/further-options.ts';
import { installationOf } from './around-plan.ts';
import type { SeedResult, Run } from '../types.ts';

/** A shrunk plan ends right after the release. This much more time lets the missing notes come. */
const FOR_NOTES_US = 10_000_000;

export const endingAtEarlyRelease: FollowUp = {
  reason: 'early-release',
  appliesTo: ({ plan }) => plan.trials === undefined,
  decide,
};

function decide({ scenario, plan, options }: Run, runs: Runs): SeedResult {
  const result = runs.first();
  const warnings = (result.warnings ?? []).map(({ finding }) => finding);
  // A replay that stops at an event gets no final check, and so no warning.
  const { until } = options;
  if (until === undefined && ![...result.findings, ...warnings].some(isOfBarrier)) return result;
  if (!installationOf(scenario.system).canNote('barrier.arrived')) return result;
  const again = { ...repeating(options), goesOn: options.goesOn === true, withTimeline: false };
  const atOnce = { ...again, expectsEarlyNotes: true, ...(until !== undefined && { until }) };
  const short = runs.again(plan, { options: atOnce });
  const release = short.findings.find(isOfBarrier);
  if (release === undefined) return result;
  const proves = ({ findings }: SeedResult): boolean =>
    findings.some((one) => isOfBarrier(one) && isDeepStrictEqual(one.evidence, release.evidence));
  const { phases } = plan.world;
  const longer = withWorld(plan, { phases: { ...phases, allUs: phases.allUs + FOR_NOTES_US } });
  const endsSoon =
    until !== undefined ||
    Math.min(planLengthUs(plan.world), options.untilUs ?? Infinity) < release.at + FOR_NOTES_US;
  const isProved =
    proves(result) || (endsSoon && proves(runs.again(longer, { options: { ...again, untilUs: Infinity } })));
  if (!isProved) return result;
  const told =
    options.withTimeline !== false ? runs.again(plan, { options: { ...atOnce, withTimeline: true } }) : short;
  // Only the first run has the state at the event that the caller has asked for.
  return until === undefined ? told : { ...result, findings: told.findings };
}

function isOfBarrier({ property }: Finding): boolean {
  return property === barrierNotEarly.id;
}
