/**
 * A program may catch a refusal of the simulator, and fail later for want of that feature. So a run that
 * fails after a refusal gets no verdict.
 *
 * Probes are the exception: a package tries a feature while it starts, and silently does without it. A run
 * without faults tells the two apart. If it meets the same refusal at its start, and all goes well, then the
 * programs do not need the feature.
 */
import { whyCallsFailed } from '../../../reports/result/call-errors.ts';
import { CannotRun } from '../../../sim/cannot-run.ts';
import type { Refusal } from '../../../sim/guest/index.ts';
import { withOverrides } from '../../../sim/servers/index.ts';
import { usualPlanOf, withWorld } from '../../engine/author/plan-parts.ts';
import type { Scenario, ScenarioPlan } from '../../engine/author/scenario.ts';
import type { SeedResult } from '../../engine/run/run-contract.ts';
import { learn } from '../schedule/learning.ts';
import { installationOf } from './around-plan.ts';

let isChecking = true;

/** The runs within `work` keep their verdicts. Their results list the refusals. */
export function leavingRefusals<T>(work: () => T): T {
  const outer = isChecking;
  isChecking = false;
  try {
    return work();
  } finally {
    isChecking = outer;
  }
}

/**
 * @param isWhole the run was not cut short
 * @param knownProbes the texts of refusals that an earlier run has shown to be probes
 * @param run makes a run of the scenario
 * @throws CannotRun if the run has failed, and that may follow from a refusal
 */
export function checkRefusals(
  scenario: Scenario,
  result: SeedResult,
  isWhole: boolean,
  knownProbes: readonly string[],
  run: (plan: ScenarioPlan) => SeedResult,
): void {
  const refusals = refusalsOf(scenario, result);
  const hasFailed = result.findings.length > 0 || (isWhole && whyNoCall(result) !== null);
  const without = (probes: readonly string[]): readonly Refusal[] =>
    refusals.filter(({ text, met }) => met === 'printed' || !probes.includes(text));
  if (!isChecking || !hasFailed || without(knownProbes).length === 0) return;
  const needed = without([...knownProbes, ...leavingRefusals(() => probesOf(scenario, run))]);
  if (needed.length > 0) throw noVerdict(needed, result);
}

/** @param refusals at least one */
export function noVerdict(refusals: readonly Refusal[], result: SeedResult): CannotRun {
  const chief = refusals.find(({ met }) => met !== 'start') ?? refusals[0]!;
  const [finding] = result.findings;
  const what = finding === undefined ? 'no call succeeded' : `violated ${finding.property}`;
  // The failure may have another cause, which these lines show.
  const facts =
    finding === undefined ? [`${whyNoCall(result)}.`] : [finding.message, ...(finding.details ?? [])];
  const others = facts.filter((line) => !line.includes(chief.next));
  const message = `${chief.message} The run went on and ${what}, which may follow from that.`;
  return new CannotRun(chief.code, [message, ...others].join('\n  '), chief.next);
}

/** @param result of a run without faults in which all went well */
export function probesIn(scenario: Scenario, result: SeedResult): readonly string[] {
  return refusalsOf(scenario, result).flatMap(({ text, met }) => (met === 'start' ? [text] : []));
}

function refusalsOf({ system }: Scenario, { refusals = [] }: SeedResult): readonly Refusal[] {
  return [...(installationOf(system).refusalsBefore?.() ?? []), ...refusals];
}

/** Null if a call has succeeded, or the reason is unknown. */
function whyNoCall({ counts, unserved, counters }: SeedResult): string | null {
  return counts.operationsOk > 0 ? null : (unserved ?? whyCallsFailed(counters) ?? null);
}

/**
 * The texts of the probes. Their runs have a fixed seed, so all workers and steps of shrinking decide alike.
 */
function probesOf(scenario: Scenario, run: (plan: ScenarioPlan) => SeedResult): readonly string[] {
  const plans = (): readonly ScenarioPlan[] => {
    const usual = usualPlanOf(scenario);
    const network = { ...usual.world.network, lossPpm: 0, duplicationPpm: 0, reorderPpm: 0 };
    const plan = withWorld({ ...usual, decisions: [] }, { episodes: [], network });
    // A race needs no fault, but it mostly needs a second client.
    const clients = plan.clients.map((one, i) => (i === 0 ? one : { ...one, operations: [] }));
    return clients.length > 1 ? [plan, { ...plan, clients }] : [plan];
  };
  const probes = (): readonly string[] => {
    for (const plan of plans()) {
      const result = run(plan);
      if (wentWell(result)) return probesIn(scenario, result);
    }
    return [];
  };
  return learn(scenario, {
    what: 'which features the programs only probe',
    // The scenario's own properties judge these runs, and no key can describe a function.
    inputs: () => [plans(), scenario.properties.map(({ id, watch }) => [id, watch])],
    run: () => withOverrides({}, probes),
  });
}

/** Nothing was violated, and no function has only failed. */
function wentWell(result: SeedResult): boolean {
  const calls = Object.keys(result.counters?.['calls'] ?? {});
  const eachWorked = calls.every((key) => calls.includes(key.replace(/^\S+/, 'ok')));
  return result.findings.length === 0 && whyNoCall(result) === null && eachWorked;
}
