/** The jobs that a worker thread does for backends, such as trying fixes or selecting for `run --changed`. */
import { serialize } from 'node:v8';
import type { Fixes } from '../../properties/programs/data/fixes.ts';
import { CannotRun } from '../../sim/cannot-run.ts';
import { onCompiled } from '../../sim/programs/index.ts';
import type { Read } from '../../sim/platform/real-reads.ts';
import { tuneForPrograms } from '../engine/campaign/engine.ts';
import type { FoundRun, Request } from '../engine/campaign/worker-messages.ts';
import type { Work, WorkerTools } from '../engine/campaign/worker-service.ts';
import type { ScenarioRef } from '../engine/project/scenario-ref.ts';
import { checkFit, type Pinned } from '../engine/replay/repro-fit.ts';
import { ignoring } from '../engine/run/ignoring.ts';
import { narrowed } from './changed/narrowed.ts';
import type { HandedOver, HandOver, Scenario } from '../programs/types.ts';
import { programJob } from '../programs/jobs/jobs.ts';
import { runSteered } from '../programs/runtime/run-once.ts';
import { runPrograms } from '../programs/runtime/run-programs.ts';
import { misfitOfTrial, steererOf, type RunSteered } from '../programs/runtime/steerer.ts';
import { startCaching } from '../programs/schedule/learning.ts';
import { startingFirst } from '../programs/start/first-start.ts';
import type { Changes } from './changed/git.ts';
import { enterCopy, oldSchemaOf, type OldSchema } from './changed/old-schema.ts';
import { select, type Asked, type Selected } from './changed/select.ts';
import { kindOf } from '../engine/author/system-kind.ts';

declare module '../engine/campaign/worker-messages.ts' {
  interface Messages {
    readonly backends: { readonly request: BackendRequest; readonly reply: BackendReply };
  }
}

type BackendRequest =
  /** Find out what these changes select. */
  | ({ readonly type: 'select' } & Asked)
  /** Run the set-up of a scenario in `copy`, which has the files from before these changes. */
  | {
      readonly type: 'old-schema';
      readonly ref: ScenarioRef;
      readonly copy: string;
      readonly changes: Changes;
    }
  /** Tries the fixes of a race. */
  | (Omit<FoundRun, 'found'> & { readonly type: 'try-fixes'; readonly seed: number; readonly fixes: Fixes })
  | { readonly type: 'hand-over'; readonly ref: ScenarioRef; readonly asked: HandOver };

type BackendReply =
  | ({ readonly type: 'selected' } & Pick<Selected, 'selection'> & Pick<ScenarioRef, 'only'>)
  | { readonly type: 'old-schema'; readonly schema: OldSchema | null }
  | { readonly type: 'tried-fixes'; readonly fixes: Fixes }
  | { readonly type: 'handed-over'; readonly handedOver: HandedOver };

export function setUpWorker(reads: () => readonly Read[]): void {
  // Sources have no hash that tells their version.
  startCaching({ reads, mayStore: !import.meta.url.endsWith('.ts') });
  onCompiled(tuneForPrograms);
}

export async function job(
  request: Exclude<Request, { type: 'describe' }>,
  load: (ref: ScenarioRef) => Promise<Scenario>,
  worker: WorkerTools,
): Promise<Work | undefined> {
  if (request.type === 'take-coverage')
    return (await import('../programs/coverage/count-code.ts')).taking(request.isLast);
  if (request.type === 'old-schema') enterCopy(request.copy, request.changes);
  const { only, ignore } = request.ref;
  const scenario: Scenario = ignoring(narrowed(startingFirst(await load(request.ref)), only), ignore);
  const pinned = 'pinned' in request ? request.pinned : null;
  if (pinned !== null) checkFit(scenario, pinned, misfitOfTrial);
  checkInstallation(scenario, pinned);
  switch (request.type) {
    case 'select':
      return () => {
        const { selection, only: tried } = select(scenario, request);
        return { type: 'selected', selection, only: tried === null ? undefined : serialize(tried) };
      };
    case 'old-schema':
      return () => ({ type: 'old-schema', schema: oldSchemaOf(scenario, request.copy, request.changes) });
    case 'try-fixes':
      return () => {
        const { seed, fixes } = request;
        const run: RunSteered = (plan) => runSteered(scenario, seed, plan, { onProgress: worker.beat });
        const tried = steererOf(scenario)?.tryFixes?.(scenario, {
          fixes,
          plan: request.pinned.plan,
          seed,
          run,
        });
        return { type: 'tried-fixes', fixes: tried ?? fixes };
      };
    case 'hand-over': {
      const { asked } = request;
      if (asked.plan !== undefined)
        checkFit(scenario, { plan: asked.plan, decisions: [], resolutions: [] }, misfitOfTrial);
      const none = { why: 'the scenario no longer has atomicCalls()' };
      return () => ({ type: 'handed-over', handedOver: scenario.handOver?.(asked) ?? none });
    }
    default:
      return programJob(request, scenario, worker);
  }
}

/**
 * The jobs and the trials of `atomicCalls()` share much that is no public interface.
 * @throws CannotRun if the scenario imports another installation than the command
 */
function checkInstallation(scenario: Scenario, pinned: Pinned | null): void {
  const runtime = kindOf(scenario.system).runtime;
  const hasTrials = pinned === null ? steererOf(scenario) !== undefined : pinned.plan.trials !== undefined;
  if (!hasTrials || runtime === undefined || runtime.run === runPrograms) return;
  throw new CannotRun(
    'UNSUPPORTED',
    'atomicCalls() comes from another installation of Stormglass than the one that runs it.',
    'Run npx stormglass in the project of the scenario.',
  );
}
