/** Adds to a replay what programs have: their trace, the values of `--print`, and their parts of the page. */
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { watchingTimers } from '../../../sim/programs/index.ts';
import { traitsOf } from '../../engine/author/system-kind.ts';
import type { Scenario, ScenarioPlan } from '../../engine/author/scenario.ts';
import { replayJob } from '../../engine/campaign/replay-job.ts';
import type { Request } from '../../engine/campaign/worker-messages.ts';
import type { Work, WorkerTools } from '../../engine/campaign/worker-service.ts';
import { ProtocolTrace } from '../../engine/replay/protocol-trace.ts';
import type { RunOptions, SeedResult } from '../../engine/run/run-contract.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { recorderOf } from '../../engine/run/what-led-to.ts';
import { needsFewStacks } from '../runtime/stack-windows.ts';
import { ProgramTrace } from './program-trace.ts';

export async function replayOfPrograms(
  request: Request & { type: 'replay' },
  scenario: Scenario,
  worker: WorkerTools,
): Promise<Work> {
  const makePage = request.page && (await import('./page-of-any-run.ts')).pageOfAnyRun;
  const Printer = request.print && (await import('../print/printing.ts')).Printing;
  return () => {
    const { system } = scenario;
    const { tracesRequests } = traitsOf(system);
    const trace = tracesRequests && system.codec ? new ProgramTrace(system.codec) : undefined;
    const lines = trace ?? new ProtocolTrace(system.codec);
    const printing = Printer && new Printer(request.print ?? [], (text) => lines.value(text));
    if (traitsOf(system).showsStates === true) printing?.includeLoadedFiles();
    const plan = request.pinned?.plan ?? scenario.plan(request.seed);
    // Only the verdict says where programs need stacks.
    const recordsLater =
      tracesRequests &&
      request.page !== undefined &&
      !request.trace &&
      [request.exports, request.until, request.print, plan.trials].every((one) => one === undefined);
    let notPrinted: readonly string[] | undefined;
    const reply = replayJob(request, scenario, worker, {
      makePage,
      plan,
      lines,
      run(_, seed, options) {
        const run = (): SeedResult => runSeed(scenario, seed, options);
        const result = request.trace ? watchingTimers((timer) => trace?.timerRan(timer), run) : run();
        notPrinted = printing?.end();
        return result;
      },
      recordAfter: recordsLater
        ? (options, result, ofTimeline) => recordForPage(scenario, options, result, ofTimeline)
        : undefined,
    });
    return { ...reply, ...(notPrinted !== undefined && { notPrinted }) };
  };
}

/**
 * A recorded run is slow, so this avoids one if it can.
 * @param result of the run, which has been made without a recorder
 * @param ofTimeline the record from which its timeline was made. It ends at the last evidence
 */
function recordForPage(
  scenario: Scenario,
  options: RunOptions & { readonly plan: ScenarioPlan },
  { findings: [finding], seed, events }: SeedResult,
  ofTimeline: RunRecord | undefined,
): RunRecord {
  if (
    finding !== undefined &&
    ofTimeline !== undefined &&
    (ofTimeline.events >= events || needsFewStacks(finding))
  )
    return ofTimeline;
  const recorder = recorderOf(scenario, options.plan);
  // Without a timeline, a page names no line.
  if (finding === undefined) recorder.stacks = 'none';
  runSeed(scenario, seed, { ...options, recorder, withTimeline: false });
  return recorder.record(scenario.name, seed, options.plan.world);
}
