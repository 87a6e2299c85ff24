/** Makes the result of a run that has lost its worker, for example to an event that never ended. */
import type { Finding } from '../../../properties/finding.ts';
import { hostName, type RunHosts } from '../../../properties/run/hosts.ts';
import { emptyMeasures } from '../../../reports/result/counts/measures.ts';
import { noCounts } from '../../../reports/result/tally.ts';
import { exact } from '../../../reports/words/figures.ts';
import type { ScenarioPlan } from '../author/scenario.ts';
import type { ScenarioRef } from '../project/scenario-ref.ts';
import type { SeedResult } from '../run/run-contract.ts';
import type { WorkerLost } from './worker-thread.ts';

/**
 * The result of a run whose worker was lost: `process-alive` is violated at that event, or at the last sign
 * of life.
 */
export function lifelessResult(
  ref: ScenarioRef,
  seed: number,
  lost: WorkerLost,
  watchdogMs: number,
  run: RunHosts,
): SeedResult {
  const { event } = lost;
  const where = event === null ? '' : `${exact(event.seq)} on ${hostName(event.host, run)}`;
  const after = `after ${(lost.virtualMs / 1000).toFixed(3)} s of virtual time`;
  const what = event === null ? `An event ${after}` : `Event ${where}`;
  const message =
    lost.reason === 'silent'
      ? `${what} did not end within ${watchdogMs / 1000} s of processor time, and its worker was stopped.`
      : `The worker died ${event === null ? after : `at event ${where}`}: ${lost.message}.`;
  const at = event?.atUs ?? lost.virtualMs * 1000;
  const nodes = event === null ? [] : [event.host];
  const details = lost.frames.length > 0 && {
    details: [...lost.frames, 'try: end the loop at that place, or let it wait for a timer'],
  };
  const seq = event?.seq ?? 0;
  const finding = { property: 'process-alive', message, at, seq, nodes, evidence: [], ...details };
  return resultUpTo(finding, ref, seed, watchdogMs);
}

/** The result of a run that left nothing but this finding. */
export function resultUpTo(finding: Finding, ref: ScenarioRef, seed: number, elapsedMs: number): SeedResult {
  return {
    scenario: ref.name,
    seed,
    hash: '000000000000',
    checkpoints: [],
    events: finding.seq,
    virtualUs: finding.at,
    elapsedMs,
    checkMs: 0,
    findings: [finding],
    undecided: [],
    switchedOff: [],
    faults: {},
    touched: {},
    goalHits: {},
    counts: { ...noCounts, finalTerm: 0, snapshotsInstalled: 0, bytesWritten: 0 },
    measures: emptyMeasures(),
    resolutions: [],
    inForce: [],
    lastEvents: [],
  };
}

/** Adds an event that never ends to a run that had ended at an earlier finding. */
export function withEndless(early: SeedResult, endless: SeedResult, plan: ScenarioPlan): SeedResult {
  // No check has this name, so the run goes past all findings.
  const seeks = { property: '', past: [] };
  const findings = early.findings.slice(0, 1);
  return {
    ...early,
    findings: [...findings, ...endless.findings],
    runs: [
      { plan, result: { ...early, findings } },
      { plan: { ...plan, seeks }, result: endless, isEndless: true },
    ],
  };
}
