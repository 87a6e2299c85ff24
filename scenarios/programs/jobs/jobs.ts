/** The jobs of a worker for scenarios of programs. Those that are not here are the testbed's. */
import type { RunRecord } from '../../../properties/run/run-record.ts';
import type { Explained } from '../../../reports/story/explanation.ts';
import { watchingTimers } from '../../../sim/guest/index.ts';
import { seedEpoch } from '../../engine/author/draw-plan.ts';
import { traitsOf } from '../../engine/author/runtime-of.ts';
import type { Scenario } from '../../engine/author/scenario.ts';
import { runJob, testbedJob } from '../../engine/campaign/worker-jobs.ts';
import type { FoundRun, Reply, Request } from '../../engine/campaign/worker-messages.ts';
import type { Work, WorkerTools } from '../../engine/campaign/worker-service.ts';
import { TraceLines } from '../../engine/replay/trace-lines.ts';
import { inPhase, onStatus } from '../../engine/run/phases.ts';
import type { SeedResult } from '../../engine/run/run-contract.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { shownPlan } from '../runtime/run-programs.ts';
import { withSeeks } from '../runtime/seeking-plan.ts';
import type { Sampler } from './busiest.ts';
import { placeWarnings } from './place-warnings.ts';
import { ProgramTrace } from './program-trace.ts';
import { recordForPage } from './record-for-page.ts';
import { runOfCampaign } from './run-of-campaign.ts';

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

export async function programJob(request: Request, scenario: Scenario, worker: WorkerTools): Promise<Work> {
  const onProgress = worker.beat;
  switch (request.type) {
    case 'plan':
      return () => {
        const { seed, isShown = false, seeks } = request;
        const plan = isShown ? shownPlan(scenario, seed, { onProgress }) : scenario.plan(seed);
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
      return replay(request, scenario, worker);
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
  if (request.seed !== 1 || scenario.system.services === undefined) return run;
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

async function replay(
  request: Request & { type: 'replay' },
  scenario: Scenario,
  worker: WorkerTools,
): Promise<Work> {
  const { replayJob } = await import('../../engine/campaign/replay-job.ts');
  const makePage = request.page && (await import('./page-of-any-run.ts')).pageOfAnyRun;
  const Printer = request.print && (await import('../print/printing.ts')).Printing;
  return () => {
    const { system } = scenario;
    const { tracesRequests } = traitsOf(system);
    const lines = tracesRequests && system.codec ? new ProgramTrace(system.codec) : new TraceLines();
    const printing = Printer && new Printer(request.print ?? [], (text) => lines.value(text));
    const { trials } = request.pinned?.plan ?? scenario.plan(request.seed);
    // Only the verdict says where programs need stacks.
    const recordsLater =
      tracesRequests &&
      request.page !== undefined &&
      !request.trace &&
      [request.exports, request.until, request.print, trials].every((one) => one === undefined);
    let ofStory: RunRecord | undefined;
    let notPrinted: readonly string[] | undefined;
    const reply = replayJob(request, scenario, worker, {
      makePage,
      lines,
      run(_, seed, options) {
        const run = (): SeedResult =>
          runSeed(scenario, seed, { ...options, onStoryRecord: (record) => (ofStory = record) });
        const result =
          request.trace && lines instanceof ProgramTrace
            ? watchingTimers((timer) => lines.timerRan(timer), run)
            : run();
        notPrinted = printing?.end();
        return result;
      },
      recordAfter: recordsLater
        ? (options, result) => recordForPage(scenario, options, result, ofStory)
        : undefined,
    });
    return { ...reply, ...(notPrinted !== undefined && { notPrinted }) };
  };
}
