/** `run --changed` first finds out what the changes select in each scenario. */
import { resolve } from 'node:path';
import type { Selection } from '../../reports/result/selection.ts';
import { realFolder, slashed } from '../../sim/platform/real-paths.ts';
import { loadingFactor, orLost, type CampaignOptions } from '../engine/campaign/campaign.ts';
import type { Part } from '../engine/campaign/worker-messages.ts';
import { acquireWorker, WorkerLost } from '../engine/campaign/worker-thread.ts';
import { changesSince, type Changes } from '../engine/changed/git.ts';
import { knownFile, knownFolder } from '../engine/findings/known-names.ts';
import { standardOut, type Outlet } from '../engine/output/outlet.ts';
import type { ScenarioDescription } from '../engine/project/scenario-ref.ts';
import { Progress } from './progress.ts';

export interface Changed {
  readonly since: string;
  readonly changes: Changes;
}

/** If the selection fails, all is selected. The campaign then meets the same problem, and reports it. */
const ALL = {
  selection: {
    isAll: true,
    reasons: [{ change: 'all changes', why: 'the runs that show what they affect did not end' }],
    unreached: [],
  },
  only: undefined,
};

/** @param ref empty: none was given @throws InputError NO_REPOSITORY, BAD_REF */
export function readChanges(ref: string, out: string): Changed {
  const own = [out, standardOut, knownFile, knownFolder].map((path) => slashed(resolve(path)));
  return { since: ref || 'HEAD', changes: changesSince(ref, realFolder(), own) };
}

/** The options of a campaign that tries only what is selected. The time for that counts towards its limit. */
export async function withSelections(
  options: CampaignOptions,
  { since, changes }: Changed,
  outlet: Outlet,
  stop: AbortSignal,
): Promise<CampaignOptions> {
  const { watchdogMs, timeLimitMs, graceMs = 0 } = options;
  const beganMs = performance.now();
  const end = Number.isFinite(timeLimitMs)
    ? AbortSignal.any([stop, AbortSignal.timeout(timeLimitMs + graceMs)])
    : stop;
  const names = options.scenarios.map(({ name }) => name);
  const progress = new Progress(outlet, names, Infinity, timeLimitMs);
  const isWhole = options.untilCovered !== undefined;
  const scenarios: ScenarioDescription[] = [];
  const selections: Selection[] = [];
  for (const [i, scenario] of options.scenarios.entries()) {
    const { ref } = scenario;
    const worker = acquireWorker();
    const cutOff = (): void => void worker.stop();
    const hear = (part: Part): void => (part.type === 'status' ? progress.hear(i, part.status) : undefined);
    end.addEventListener('abort', cutOff);
    const request = { type: 'select', ref, changes, isWhole } as const;
    const reply = end.aborted ? null : await orLost(worker.ask(request, watchdogMs * loadingFactor, hear));
    end.removeEventListener('abort', cutOff);
    // The campaign goes on with this worker, which has loaded the programs.
    if (reply instanceof WorkerLost) await worker.stop();
    else worker.release();
    const { selection, only } = reply instanceof WorkerLost || reply?.type !== 'selected' ? ALL : reply;
    scenarios.push({ ...scenario, ref: { ...ref, only } });
    selections.push({ since, ...selection, skippedSeeds: 0 });
  }
  progress.end();
  const leftMs = timeLimitMs - Math.ceil(performance.now() - beganMs);
  return {
    ...options,
    scenarios,
    selections,
    timeLimitMs: Math.max(0, leftMs),
    graceMs: options.graceMs && Math.max(0, options.graceMs + Math.min(0, leftMs)),
  };
}
