/**
 * Measures how long `run --fail-fast --workers 1` takes to find a planted bug. A user does not know which
 * scenario shows a bug, so the whole catalogue runs, by its schedule.
 */
import { runCampaign } from '../engine/campaign/campaign.ts';
import type { FoundViolation } from '../engine/campaign/campaign-options.ts';
import { describeSources } from '../engine/campaign/describe-sources.ts';
import { defaultWatchdogMs } from '../engine/campaign/replies.ts';
import { acquireWorker, stopReleasedWorkers } from '../engine/campaign/worker-thread.ts';
import { runSeed } from '../engine/run/run-seed.ts';
import { inMacrotask } from '../engine/run/macrotask.ts';
import { variedBySeed } from '../bugs/catch.ts';
import { paceOf } from '../catalogue/schedule.ts';
import { scenarioOfLayer } from '../layer.ts';

export const DETECTION_SECONDS_MAX = 60;

export interface Detection {
  readonly bug: string;
  readonly cpuSeconds: number;
  /** The first violation. `null`: there was none within `DETECTION_SECONDS_MAX`. */
  readonly caught: {
    readonly property: string;
    readonly scenario: string;
    readonly seed: number | undefined;
  } | null;
  /** The run that has caught it fails anyway, so it proves nothing about this bug. */
  readonly failsWithoutIt: boolean;
}

export async function timeDetection(bug: string, first: number): Promise<Detection> {
  const before = process.cpuUsage();
  const cpuSeconds = (): number => {
    const { user, system } = process.cpuUsage(before);
    return (user + system) / 1_000_000;
  };
  const limit = new AbortController();
  const timer = setInterval(() => {
    if (cpuSeconds() >= DETECTION_SECONDS_MAX) limit.abort();
  }, 100);
  try {
    const found = await firstViolation(bug, first, limit.signal);
    const caught = found && { property: found.finding.property, scenario: found.scenario, seed: found.seed };
    const measured = { bug, cpuSeconds: cpuSeconds(), caught };
    if (caught?.seed === undefined) return { ...measured, failsWithoutIt: false };
    const { scenario: name, seed } = caught;
    const unplanted = (await scenarioOfLayer(name)?.load()) ?? variedBySeed(name);
    const control = await inMacrotask(() => runSeed(unplanted, seed));
    return { ...measured, failsWithoutIt: control.findings.length > 0 };
  } finally {
    clearInterval(timer);
    // The next bug gets a new worker, because a user also waits while V8 optimizes the code.
    await stopReleasedWorkers();
  }
}

async function firstViolation(
  bug: string,
  first: number,
  signal: AbortSignal,
): Promise<FoundViolation | null> {
  const catalogue = await describeSources([{ from: 'catalogue' }], acquireWorker, defaultWatchdogMs);
  const options = {
    scenarios: catalogue.map((one) => ({ ...one, ref: { ...one.ref, bug } })),
    first,
    seeds: 1_000,
    paces: catalogue.map(({ name }) => paceOf(name)),
    shard: { index: 1, of: 1 },
    workers: 1,
    verifyEvery: 0,
    failFast: true,
    timeLimitMs: Infinity,
    watchdogMs: defaultWatchdogMs,
  };
  const found: FoundViolation[] = [];
  await runCampaign(options, acquireWorker, { onFinding: (_, violation) => found.push(violation) }, signal);
  // A finding comes again with its seed once its timeline is known.
  return found.find(({ seed }) => seed !== undefined) ?? found[0] ?? null;
}
