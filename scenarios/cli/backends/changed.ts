/** `run --changed` first finds out what the changes select in each scenario. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import type { Selection } from '../../../reports/result/selection.ts';
import { realPath, isIn, realFolder, slashed } from '../../../sim/platform/real-paths.ts';
import type { CampaignOptions } from '../../engine/campaign/campaign-options.ts';
import { loadingFactor, orLost } from '../../engine/campaign/replies.ts';
import type { Part, Reply, Request } from '../../engine/campaign/worker-messages.ts';
import { acquireWorker, WorkerLost } from '../../engine/campaign/worker-thread.ts';
import { mayNeedOldSchema } from '../../backends/changed/edits.ts';
import { checkOutBase, changesSince, type Changes } from '../../backends/changed/git.ts';
import type { OldSchema } from '../../backends/changed/old-schema.ts';
import { knownFile, knownFolder } from '../../engine/project/known-names.ts';
import { standardOut, type Outlet } from '../../engine/output/outlet.ts';
import type { ScenarioDescription, ScenarioRef } from '../../engine/project/scenario-ref.ts';
import { Progress } from '../progress.ts';
import type { Select } from '../parts.ts';

interface Changed {
  readonly since: string;
  readonly changes: Changes;
}

/** Null: the worker was lost. */
type Ask = (request: Request, isReused: boolean) => Promise<Reply | null>;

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
export function selectorOfChanges(ref: string, out: string): Select {
  const own = [out, standardOut, knownFile, knownFolder].map((path) => slashed(resolve(path)));
  const changed = { since: ref || 'HEAD', changes: changesSince(ref, realFolder(), own) };
  return (options, outlet, stop) => withSelections(options, changed, outlet, stop);
}

/** The options of a campaign that tries only what is selected. The time for that counts towards its limit. */
async function withSelections(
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
  const progress = new Progress(outlet, options.scenarios, Infinity, timeLimitMs);
  const isWhole = options.untilCovered !== undefined;
  const scenarios: ScenarioDescription[] = [];
  const selections: Selection[] = [];
  for (const [i, scenario] of options.scenarios.entries()) {
    const { ref } = scenario;
    const ask: Ask = async (request, isReused) => {
      const worker = acquireWorker();
      const cutOff = (): void => void worker.stop();
      const hear = (part: Part): void => (part.type === 'status' ? progress.hear(i, part.status) : undefined);
      end.addEventListener('abort', cutOff);
      const reply = end.aborted ? null : await orLost(worker.ask(request, watchdogMs * loadingFactor, hear));
      end.removeEventListener('abort', cutOff);
      if (reply instanceof WorkerLost || !isReused) await worker.stop();
      else worker.release();
      return reply instanceof WorkerLost ? null : reply;
    };
    const oldSchema = mayNeedOldSchema(changes.files) ? await oldSchemaOf(ref, changes, ask) : null;
    // The campaign goes on with this worker, which has loaded the programs.
    const reply = await ask({ type: 'select', ref, changes, oldSchema, isWhole }, true);
    const { selection, only } = reply?.type === 'selected' ? reply : ALL;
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

/** Null: it is not to be had, for whatever reason. All is selected then. */
async function oldSchemaOf(ref: ScenarioRef, changes: Changes, ask: Ask): Promise<OldSchema | null> {
  const file = realPath(ref.file);
  if (ref.from !== 'file' || !isIn(file, changes.top)) return null;
  // A released worker has read today's files. After this turn, none is left.
  await setImmediate();
  let folder: string | undefined;
  try {
    folder = realPath(mkdtempSync(join(tmpdir(), 'stormglass-')));
    const copy = checkOutBase(changes, folder);
    const old = { ...ref, file: copy + file.slice(changes.top.length) };
    const reply = await ask({ type: 'old-schema', ref: old, copy, changes }, false);
    return reply?.type === 'old-schema' ? reply.schema : null;
  } catch {
    return null;
  } finally {
    if (folder !== undefined) rmSync(folder, { recursive: true, force: true });
  }
}
