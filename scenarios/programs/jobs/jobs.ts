/** The jobs of a worker for scenarios of programs. Those that are not here are the testbed's. */
import type { Explained } from '../../../reports/timeline/explanation.ts';
import { seedEpoch } from '../../engine/author/draw-plan.ts';
import { planOf } from '../../engine/author/plan-parts.ts';
import { runJob, testbedJob } from '../../engine/campaign/worker-jobs.ts';
import type { FoundRun, Reply, Request } from '../../engine/campaign/worker-messages.ts';
import type { Work, WorkerTools } from '../../engine/campaign/worker-service.ts';
import { inPhase, onStatus } from '../../engine/run/phases.ts';
import { shownPlan } from '../runtime/run-programs.ts';
import { withSeeks } from '../runtime/seeking-plan.ts';
import type { Sampler } from './busiest.ts';
import { placeWarnings } from './place-warnings.ts';
import { runOfCampaign } from './run-of-campaign.ts';
import { traitsOf } from '../../engine/author/system-kind.ts';
import { runsPrograms } from '../../../properties/programs/traits.ts';
import type { Scenario, SeedResult } from '../types.ts';

declare module '../../engine/campaign/worker-messages.ts' {
  interface Messages {
    readonly programs: { readonly request: ProgramRequest; readonly reply: ProgramReply };
  }
}

type ProgramRequest =
  /** The coverage that was counted since the last such request. `isLast`: also stop counting. */
  | { readonly type: 'take-coverage'; readonly isLast: boolean }
  /** Explains the violation by runs with one change each. A `known` message comes before each run. */
  | (FoundRun & { readonly type: 'experiment'; readonly runsMax: number | undefined });

type ProgramReply =
  /** Bytes, because masks for secrets would move the positions in source texts. */
  | { readonly type: 'coverage'; readonly taken: Uint8Array; readonly cpuMs: number }
  | { readonly type: 'experimented'; readonly explained: Explained | null };

export async function programJob(
  request: Request,
  scenario: Scenario,
  worker: WorkerTools,
): Promise<Work | undefined> {
  const onProgress = worker.beat;
  switch (request.type) {
    case 'plan':
      return () => {
        const { seed, isShown = false, seeks } = request;
        const plan = isShown ? shownPlan(scenario, seed, { onProgress }) : planOf(scenario, request);
        return { type: 'planned', plan: withSeeks(plan, seeks), seedEpoch };
      };
    case 'run':
      return campaignSeed(request, scenario, worker);
    case 'last-seed':
      return () => ({
        type: 'last-seed',
        seed: scenario.lastSeed?.() ?? 0,
        ofTrials: scenario.seedsOfTrials?.() ?? [],
      });
    case 'tell-seed': {
      const seeking = { ...scenario, plan: (seed: number) => withSeeks(scenario.plan(seed), request.seeks) };
      return testbedJob(request, seeking, worker);
    }
    case 'place-warnings':
      return () => {
        worker.beginReports();
        const { seed, warnings } = request;
        const places = inPhase('explain', `the warnings of seed ${seed}`, () =>
          placeWarnings(scenario, seed, warnings),
        );
        return { type: 'warnings-placed', places };
      };
    case 'replay':
      return (await import('./replay.ts')).replayOfPrograms(request, scenario, worker);
    case 'experiment': {
      const { explainRun } = await import('../explain/explain-run.ts');
      const { pinned, found, runsMax } = request;
      const onKnown = (known: Explained): void => worker.send({ type: 'known', known });
      const options = { runsMax, onProgress: () => onProgress(), onKnown };
      return () => ({ type: 'experimented', explained: explainRun(scenario, pinned, found, options) });
    }
    default:
      return testbedJob(request, scenario, worker);
  }
}

async function campaignSeed(
  request: Request & { type: 'run' },
  scenario: Scenario,
  worker: WorkerTools,
): Promise<Work> {
  const onFinding = (soFar: SeedResult): void => worker.send({ type: 'found', soFar, seedEpoch });
  const run = (tools = worker): Reply =>
    scenario.skips?.(request.seed) === true
      ? { type: 'skipped' }
      : runJob(request, scenario, tools, (_, seed, options) =>
          runOfCampaign(scenario, seed, { ...options, onFinding }, request.mayGoOn === true),
        );
  if (request.coverage === true) return (await import('../coverage/count-code.ts')).counting(run);
  // The first seed also learns, so users wait longest for it.
  if (request.seed !== 1 || !runsPrograms(traitsOf(scenario.system))) return run;
  const { Sampler } = await import('./busiest.ts');
  return () => sampled(new Sampler(), worker, run);
}

/** The sampler gets a look at each sign of life. */
function sampled(sampler: Sampler, worker: WorkerTools, run: (tools: WorkerTools) => Reply): Reply {
  const usual = onStatus((status) => {
    sampler.look();
    usual(status);
  });
  const beat = (virtualUs?: number): void => {
    sampler.look();
    worker.beat(virtualUs);
  };
  let reply: Reply;
  let busiest: ReturnType<Sampler['end']>;
  try {
    reply = run({ ...worker, beat });
  } finally {
    onStatus(usual);
    busiest = sampler.end();
  }
  return reply.type === 'ran' && busiest !== undefined ? { ...reply, busiest } : reply;
}
