/**
 * A program may catch a refusal of the simulator, and fail later for want of that feature. So a run that
 * fails after a refusal gets no verdict.
 *
 * There are two exceptions, and a run without faults shows each of them. It must meet the same refusal, and
 * go well.
 * - A probe: a process tries a feature at its start or only once, and silently does without it.
 * - An outage that a fault on another host has caused. A feature that a program keeps asking for may be its
 *   lock or its backup, so the lack of it can still explain wrong data, a race, or a failed restart.
 */
import type { Finding } from '../../../properties/finding.ts';
import { processAlive } from '../../../properties/process-alive.ts';
import { whyCallsFailed } from '../../../reports/result/counts/call-errors.ts';
import { CannotRun } from '../../../sim/cannot-run.ts';
import type { Refusal } from '../../../sim/programs/index.ts';
import type { Episode } from '../../../sim/plan.ts';
import { withOverrides } from '../../../sim/programs/servers/index.ts';
import { strikeOf, usualPlanOf, withWorld, withoutFaults } from '../../engine/author/plan-parts.ts';
import type { Runs } from '../../engine/run/second-runs/follow-up.ts';
import { signsOfLife } from '../../engine/run/second-runs/further-options.ts';
import { learn } from '../schedule/learning.ts';
import { installationOf } from './around-plan.ts';
import { runOnce } from './run-once.ts';
import type { Scenario, ScenarioPlan, RunOptions, SeedResult, Run, FollowUp } from '../types.ts';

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

export const checkingRefusals: FollowUp = {
  reason: 'refusal',
  appliesTo: ({ plan }) => isChecking && plan.isUnchecked !== true,
  decide(run, runs) {
    // A finding that may follow from a refusal must not be shown, not even for a moment.
    const onFinding = (soFar: SeedResult): void => {
      checkRefusals(run, soFar, runs);
      run.options.onFinding?.(soFar);
    };
    const result = runs.first({ options: { ...run.options, onFinding } as RunOptions });
    checkRefusals(run, result, runs);
    return result;
  },
};

/** @throws CannotRun if the run has failed, and that may follow from a refusal */
function checkRefusals({ scenario, plan, options }: Run, result: SeedResult, runs: Runs): void {
  const isWhole = options.until === undefined && options.untilUs === undefined;
  const refusals = refusalsOf(scenario, result);
  const knownProbes = plan.harmlessRefusals ?? [];
  const hasFailed = result.findings.length > 0 || (isWhole && whyNoCall(result) !== null);
  const without = (probes: readonly string[]): readonly Refusal[] =>
    refusals.filter((one) => !isAmong(one, probes) || !staysProbe(one, plan, result));
  if (!hasFailed || without(knownProbes).length === 0) return;
  const own = { ...signsOfLife(options), withTimeline: false };
  const needed = without([...knownProbes, ...leavingRefusals(() => probesOf(scenario, own))]);
  const again = (other: ScenarioPlan): SeedResult => runs.again(other, { options: own });
  if (needed.length === 0 || isOutageFromElsewhere(scenario, plan, result, needed, again)) return;
  throw noVerdict(needed, result);
}

/** Whether a probe of the run without faults is one in the failed run, too. */
function staysProbe(refusal: Refusal, plan: ScenarioPlan, result: SeedResult): boolean {
  const { met, cameAtStart, isOfServer, isRepeated, packageCall } = refusal;
  if (met !== 'later') return met === 'start';
  // A driver probes again whenever it reconnects.
  if (cameAtStart === true || isOfServer) return true;
  // What the user's own code does once may be a backup, which only a fault on its host makes necessary.
  return (
    isRepeated !== true &&
    (packageCall !== undefined || faultsOnHostsOf([refusal], plan, result).length === 0)
  );
}

/** Whether services have only died or stopped working, and faults on other hosts are enough for that. */
function isOutageFromElsewhere(
  scenario: Scenario,
  plan: ScenarioPlan,
  result: SeedResult,
  refusals: readonly Refusal[],
  run: (plan: ScenarioPlan) => SeedResult,
): boolean {
  const { findings } = result;
  const isOutage = ({ property, rule, nodes }: Finding): boolean =>
    property === processAlive.id
      ? rule !== 'failed-assertion' && nodes.every((host) => host < plan.world.servers)
      : scenario.properties.some(({ id, family }) => id === property && family === 'health');
  if (findings.length === 0 || !findings.every(isOutage)) return false;
  const own = faultsOnHostsOf(refusals, plan, result);
  const episodes = plan.world.episodes.filter((episode) => !own.includes(episode));
  if (episodes.length === 0 || refusals.some(({ code }) => code !== 'UNSUPPORTED')) return false;
  if (own.length > 0) {
    const spared = withWorld(plan, { episodes });
    const again = run(spared);
    const isSame = findings.every(({ property, rule }) =>
      again.findings.some((one) => one.property === property && one.rule === rule),
    );
    return isSame && isOutageFromElsewhere(scenario, spared, again, refusals, run);
  }
  const calm = run(withoutFaults(plan));
  const met = refusalsOf(scenario, calm).map(keyOf);
  return wentWell(calm) && !gotOnlyErrors(calm) && refusals.every((one) => isAmong(one, met));
}

/** The faults that have hit a host of these refusals before a finding. */
function faultsOnHostsOf(
  refusals: readonly Refusal[],
  { world }: ScenarioPlan,
  { findings, resolutions }: SeedResult,
): readonly Episode[] {
  return world.episodes.filter((episode) => {
    const strike = strikeOf(episode, resolutions);
    if (strike === null || findings.every(({ at }) => at < strike.fromUs)) return false;
    return refusals.some(({ hosts = strike.hosts }) => hosts.some((host) => strike.hosts.includes(host)));
  });
}

/** A client that does not look at the status takes an error response for a success. */
function gotOnlyErrors({ counters }: SeedResult): boolean {
  return counters?.['error-responses'] !== undefined;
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
  const isProbe = ({ code, met, isRepeated }: Refusal): boolean =>
    met === 'start' ||
    (met === 'later' && code === 'UNSUPPORTED' && isRepeated === false && !gotOnlyErrors(result));
  return refusalsOf(scenario, result).filter(isProbe).map(keyOf);
}

/** Names a refusal across runs. */
function keyOf({ text, packageCall }: Refusal): string {
  return packageCall ?? text;
}

/** A stored repro may name a package's probe by its text. */
function isAmong(refusal: Refusal, keys: readonly string[]): boolean {
  return keys.includes(keyOf(refusal)) || keys.includes(refusal.text);
}

function refusalsOf({ system }: Scenario, { refusals = [] }: SeedResult): readonly Refusal[] {
  return [...(installationOf(system).refusalsBefore?.() ?? []), ...refusals];
}

/** Null if a call has succeeded, or the reason is unknown. */
function whyNoCall({ counts, unserved, counters }: SeedResult): string | null {
  return counts.operationsOk > 0 ? null : (unserved ?? whyCallsFailed(counters) ?? null);
}

/**
 * The keys of the probes. Their runs have a fixed seed, so all workers and steps of shrinking decide alike.
 */
function probesOf(scenario: Scenario, options: RunOptions): readonly string[] {
  const plans = (): readonly ScenarioPlan[] => {
    const plan = withoutFaults(usualPlanOf(scenario));
    // A race needs no fault, but it mostly needs a second client.
    const clients = plan.clients.map((one, i) => (i === 0 ? one : { ...one, operations: [] }));
    return clients.length > 1 ? [plan, { ...plan, clients }] : [plan];
  };
  const probes = (): readonly string[] => {
    for (const plan of plans()) {
      const result = runOnce({ scenario, seed: plan.world.seed, plan, options });
      if (wentWell(result)) return probesIn(scenario, result);
    }
    return [];
  };
  return learn(scenario, {
    what: 'which features the programs only probe',
    // The scenario's own properties check these runs, and no key can describe a function.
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
