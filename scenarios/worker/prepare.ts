/**
 * Joins the jobs of all layers. A scenario of the Raft catalogue gets those of the testbed, so its worker
 * loads nothing else. A user's file imports the whole package anyway.
 */
import assert from 'node:assert';
import type { Read } from '../../sim/platform/real-reads.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import { testbedJob } from '../engine/campaign/worker-jobs.ts';
import type { Request } from '../engine/campaign/worker-messages.ts';
import type { Prepare, Work, WorkerTools } from '../engine/campaign/worker-service.ts';
import { describeScenario, type LoadedScenario } from '../engine/project/load-scenario.ts';
import { machineFilesOf } from '../engine/project/machine-files.ts';
import { plantedId, sourceOf, type ScenarioRef, type Source } from '../engine/project/scenario-ref.ts';
import { checkFit } from '../engine/replay/repro-fit.ts';
import { ignoring } from '../engine/run/ignoring.ts';
import { loadRef, loadSource } from './load.ts';
import { bugsWith, layers, loadReports, scenarioOfLayer } from '../layer.ts';
import type { LayerJobs } from '../layer.ts';

export interface JobOptions {
  /** All that this thread has read of the disk. Without it, what programs learn is not cached. */
  readonly reads?: () => readonly Read[];
  /** Tests pass scenarios that are in no file. */
  readonly load?: (ref: ScenarioRef) => Promise<Scenario>;
}

export function allJobs({ reads, load = loadRef }: JobOptions = {}): Prepare {
  const loaded = new Map<string, Scenario>();
  let jobs: LayerJobs | undefined;
  const lowerLayers = async (worker: WorkerTools): Promise<LayerJobs | undefined> => {
    if (jobs !== undefined) return jobs;
    jobs = await worker.loading(async () => {
      await loadReports();
      return layers.findLast((layer) => layer.jobs)?.jobs?.();
    });
    if (reads !== undefined) jobs?.setUpWorker(reads);
    return jobs;
  };
  return async (request, worker) => {
    const loadOnce = async (ref: ScenarioRef): Promise<Scenario> => {
      const key = `${ref.from}\n${ref.file}\n${ref.exportName}\n${ref.name}`;
      const scenario = loaded.get(key) ?? (await load(ref));
      loaded.set(key, scenario);
      worker.beat();
      return scenario;
    };
    if (request.type === 'describe') {
      if (!request.sources.every(isOfRaft)) await lowerLayers(worker);
      return describing(request.sources);
    }
    if ('ref' in request && (mayNeedOnlyTestbed(request) || (await lowerLayers(worker)) === undefined)) {
      const scenario = ignoring(await loadOnce(request.ref), request.ref.ignore);
      if ('pinned' in request && request.pinned !== null) checkFit(scenario, request.pinned);
      const work = await testbedJob(request, scenario, worker);
      if (work !== undefined) return work;
    }
    const work = await (await lowerLayers(worker))?.job(request, loadOnce, worker);
    assert(work !== undefined, 'some layer has a job for each request');
    return work;
  };
}

async function describing(sources: readonly Source[]): Promise<Work> {
  const all: LoadedScenario[] = [];
  for (const source of sources) all.push(...(await loadSource(source)));
  return () => ({
    type: 'described',
    scenarios: all.map((one) => ({
      ref: one.ref,
      ...describeScenario(one.scenario),
      machineFiles: machineFilesOf(one),
    })),
  });
}

/** The whole catalogue counts, because only a run of their scenarios needs the lower layers. */
function isOfRaft(source: Source): boolean {
  if (source.from !== 'catalogue') return false;
  return source.names?.some((name) => scenarioOfLayer(name) ?? bugsWith(plantedId(name))) !== true;
}

/** Options such as `--coverage`, `--changed` and `--print` belong to the lower layers, for any scenario. */
function mayNeedOnlyTestbed(request: Request & { ref: ScenarioRef }): boolean {
  if (!isOfRaft(sourceOf(request.ref)) || request.ref.only !== undefined) return false;
  if (request.type === 'run') return request.coverage !== true;
  return request.type !== 'replay' || request.print === undefined;
}
