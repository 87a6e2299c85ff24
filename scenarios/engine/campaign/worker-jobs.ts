/** The jobs that a worker does for any scenario. Each loads only the code that it needs. */
import { seedEpoch } from '../author/draw-plan.ts';
import { planOf } from '../author/plan-parts.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';
import { boundsFor, type Bounds } from '../explore/bounds.ts';
import type { Explorer } from '../explore/explorer.ts';
import { inPhase } from '../run/phases.ts';
import { printAsText } from '../run/print-as-text.ts';
import { explainSeed, runSeed, followUpsOf } from '../run/run-seed.ts';
import { NEAR_MISS } from '../run/second-runs/near-misses.ts';
import { processMs, usedMs } from '../run/thread-time.ts';
import { verifySeed } from '../run/verify-run.ts';
import type { OtherSeeds } from '../shrink/other-seeds.ts';
import type { SmallerRun } from '../shrink/shrink-repro.ts';
import type { Reply, Request } from './worker-messages.ts';
import type { Work, WorkerTools } from './worker-service.ts';

/** Undefined if the request is for a lower layer. */
export async function testbedJob(
  request: Request,
  scenario: Scenario,
  worker: WorkerTools,
): Promise<Work | undefined> {
  const onProgress = worker.beat;
  switch (request.type) {
    case 'plan':
      return () => ({ type: 'planned', plan: planOf(scenario, request), seedEpoch });
    case 'second-run':
      return () => {
        const plan = (): ScenarioPlan => scenario.plan(request.seed);
        const mayHaveOne = followUpsOf(scenario).some((one) => one.mayViolate?.(scenario, plan));
        if (!mayHaveOne) return { type: 'second-run', nearMisses: {} };
        const options = {
          secondRuns: true,
          withTimeline: false,
          onProgress,
          onSecondRun: announcing(worker.send),
        };
        const result = runSeed(scenario, request.seed, options);
        const { secondRun, undecided } = result;
        const warnings = (result.warnings ?? []).filter(({ finding }) => finding.rule === NEAR_MISS);
        return { type: 'second-run', nearMisses: { secondRun, warnings, undecided } };
      };
    case 'run':
      return () => runJob(request, scenario, worker);
    case 'tell-seed':
      return () => {
        worker.beginReports();
        const { seed, finding, findIsolation } = request;
        const options = { plan: planOf(scenario, request), findIsolation, onProgress };
        const ledTo = inPhase('explain', `seed ${seed}`, () => explainSeed(scenario, seed, finding, options));
        return { type: 'seed-explained', ledTo };
      };
    case 'replay': {
      const { replayJob } = await import('./replay-job.ts');
      const makePage = request.page && (await import('../replay/page-of-run.ts')).pageOfRun;
      return () => replayJob(request, scenario, worker, { makePage });
    }
    case 'shrink': {
      const { shrinkRepro } = await import('./after-violation.ts');
      const { pinned, found, eventsMax, isNew = false, calls, otherSeeds } = request;
      const { cpuMs = Infinity, untilProcessMs = Infinity } = request;
      const beganMs = usedMs();
      const isLate = (): boolean => usedMs() - beganMs >= cpuMs || processMs() >= untilProcessMs;
      // Each of them, because the next run may never end: then the last one sent is the result.
      const onSmaller = (smaller: SmallerRun): void => worker.send({ type: 'smaller', ...smaller });
      const options = {
        eventsMax,
        isNew,
        calls,
        otherSeeds,
        isLate,
        onProgress: () => onProgress(),
        onSmaller,
        onStep: (name: string) => worker.send({ type: 'trying', name }),
      };
      return () => ({ type: 'shrunk', outcome: shrinkRepro(scenario, pinned, found, options) });
    }
    case 'other-seeds': {
      const { tryOtherSeeds } = await import('./after-violation.ts');
      const { pinned, found, runsMax, violatedMax, eventsMax } = request;
      const onRun = (tried: OtherSeeds, seed: number): void =>
        worker.send({ type: 'seed-begins', tried, seed });
      const options = { runsMax, violatedMax, eventsMax, onProgress: () => onProgress(), onRun };
      return () => ({ type: 'tried-seeds', tried: tryOtherSeeds(scenario, pinned, found, options) });
    }
    case 'write-test': {
      const { exactTest } = await import('./after-violation.ts');
      const { pinned, found, eventsMax } = request;
      const rule = scenario.properties.find(({ id }) => id === found.property)?.sentence ?? '';
      return () => {
        const test = exactTest(scenario, pinned, found, eventsMax, () => onProgress());
        return { type: 'test-written', test, rule };
      };
    }
    case 'explore': {
      const explorer = await explorerOf(scenario, request.bounds, worker);
      const { bounds } = explorer;
      return () => ({ type: 'explored', bounds, runs: request.schedules.map((one) => explorer.run(one)) });
    }
    case 'explain': {
      const explorer = await explorerOf(scenario, request.bounds, worker);
      return () => ({ type: 'explained-order', violation: explorer.explain(request.violation), seedEpoch });
    }
    case 'what-if': {
      const { runWhatIf } = await import('./after-violation.ts');
      const { subject, run } = request;
      return () => ({ type: 'answered', outcome: runWhatIf(scenario, subject, run, onProgress) });
    }
    default:
      return undefined;
  }
}

/** Runs one seed of a campaign, without a timeline. @param run takes the place of `runSeed` */
export function runJob(
  { seed, verify, locate }: Request & { type: 'run' },
  scenario: Scenario,
  { beat, onEntering, send }: WorkerTools,
  run = runSeed,
): Reply {
  const plan = scenario.plan(seed);
  const result = run(scenario, seed, {
    plan,
    secondRuns: true,
    withTimeline: false,
    onProgress: beat,
    ...(locate ? { onEntering, onSecondRun: announcing(send) } : { onPrint: printAsText }),
  });
  beat(result.virtualUs);
  // A violation stops its run early, so that its hash cannot be compared. One with a subject had its own run.
  const isWhole =
    result.secondRun !== undefined || result.findings.every(({ subject }) => subject !== undefined);
  // After a lost folder, the result may be that of the run with synced folders, which has its own hash.
  const isOfOtherPlan =
    result.followUps?.some((one) => one.reason === 'lost-folder' && one.hash === result.hash) === true;
  const verified = verify
    ? verifySeed(scenario, seed, isWhole && !isOfOtherPlan ? result.hash : null, beat, result.events)
    : null;
  const violated = result.findings.length > 0;
  return {
    type: 'ran',
    // Only a replay compares checkpoints, and only for violations.
    result: violated ? result : { ...result, checkpoints: [] },
    // A client may have changed its arguments.
    plan: violated || result.warnings !== undefined ? scenario.plan(seed) : null,
    seedEpoch,
    difference: verified?.same === false ? verified.message : null,
  };
}

/** If a second run never ends, the main thread needs its plan for the repro. */
function announcing(send: WorkerTools['send']): (plan: ScenarioPlan) => void {
  return (plan) => send({ type: 'second-run-begins', plan });
}

/** The last explorer is kept, because it remembers the runs that it has seen. */
let exploring:
  | { readonly key: string; readonly worker: WorkerTools; readonly explorer: Explorer }
  | undefined;

async function explorerOf(
  scenario: Scenario,
  given: Partial<Bounds>,
  worker: WorkerTools,
): Promise<Explorer> {
  const key = JSON.stringify([scenario.name, given]);
  if (exploring?.key !== key || exploring.worker !== worker) {
    const { Explorer } = await import('../explore/explorer.ts');
    exploring = {
      key,
      worker,
      explorer: new Explorer(scenario, boundsFor(scenario, given), () => worker.beat()),
    };
  }
  return exploring.explorer;
}
