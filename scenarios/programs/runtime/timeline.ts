/** Finds what led to a violation of programs, as `whatLedTo` does for synchronous processes. */
import type { Envelope, Observation } from '../../../core/observe.ts';
import { requestsIn, type Finding, detailOf } from '../../../properties/finding.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { callsOfTimeline } from '../../../reports/programs/calls-of-timeline.ts';
import { logOf } from '../../../reports/programs/log/log.ts';
import { programTimeline } from '../../../reports/programs/program-timeline.ts';
import { completeErrors } from '../../../sim/programs/index.ts';
import type { RunOptions } from '../../engine/run/run-contract.ts';
import type { RunRecorder } from '../../engine/run/run-recorder.ts';
import { stepWhile } from '../../engine/run/run-to-end.ts';
import { repeating } from '../../engine/run/second-runs/further-options.ts';
import type { Run } from '../../engine/run/system-runtime.ts';
import { happenedAtUs, LastEvents, recorderOf, type LedTo } from '../../engine/run/what-led-to.ts';
import { checkedRun } from './checked-run.ts';
import { isolationOf, type Again } from './isolation.ts';
import { makeProgramWorld } from './program-world.ts';
import { needsFewStacks, StackWindows } from './stack-windows.ts';

/** The time that a timeline waits for the response to its last request. */
const RESPONSE_US = 2_000_000;
const ignore = (): void => {};

/** Call it inside `aroundPlan`. */
export function explainPrograms(run: Run, finding: Finding): LedTo {
  const last = new LastEvents(run.plan, finding);
  const record = recordUpTo(run, finding, last);
  run.options.onTimelineRecord?.(record);
  const log = logOf(record, finding);
  const { timeline } = programTimeline(record, log, finding);
  const isolation =
    run.options.findIsolation === false ? null : isolationOf(record, timeline, finding, again(run, finding));
  return {
    lastEvents: last.events,
    timeline,
    calls: callsOfTimeline(record, log, finding),
    ...(isolation !== null && { isolation }),
  };
}

function recordUpTo(run: Run, finding: Finding, last: LastEvents): RunRecord {
  const { scenario, plan, options } = run;
  // The steps of a timeline come from `beginning`, which ends when the finding happened. `recorder` goes on
  // until the finding was reported, because a step that says "never got it" must be true of the whole trace.
  const recorder = recorderOf(scenario, plan);
  const beginning = recorderOf(scenario, plan);
  recorder.copyTo = beginning;
  let windows = needsFewStacks(finding) ? new StackWindows(finding.evidence) : null;
  const onEntering: RunOptions['onEntering'] = (event, atUs, host) => {
    recorder.stacks = windows?.at(atUs) ?? 'all';
    options.onEntering?.(event, atUs, host);
  };
  const observe = (observation: Observation, envelope: Envelope): void => {
    windows?.observe(observation, envelope);
    if (observation.kind === 'invoked') recorder.stacks = windows?.at(envelope.at) ?? 'all';
  };
  const recording = { ...options, onEntering, recorder, onEvent: last.hear };
  const { world } = makeProgramWorld({ ...run, options: recording }, observe);
  const runWhile = (goesOn: () => boolean): void => stepWhile(world, goesOn, options.onProgress);
  runWhile(() => !last.isAtFinding);
  const traced = beginning.close();
  const write = lastWriteOf(finding);
  const givesUpUs = world.nowUs + RESPONSE_US;
  // A driver with a pool or a queue shows who has asked only when it reads the response.
  runWhile(() => write !== undefined && !traced.has(write) && world.nowUs <= givesUpUs);
  recorder.copyTo = undefined;
  // No evidence is left, so the rest of the run takes no stacks.
  windows = new StackWindows([]);
  runWhile(() => world.events < finding.seq);
  // The timeline is built before the tracing ends, and needs the lines that threw.
  completeErrors();
  const recordOf = (one: RunRecorder): RunRecord => one.record(scenario.name, plan.world.seed, plan.world);
  const cut = recordOf(beginning);
  return world.events > cut.events ? { ...cut, whole: recordOf(recorder) } : cut;
}

/** The request with which the timeline of a race or a half-done request ends. */
function lastWriteOf(finding: Finding): string | undefined {
  const last = requestsIn(finding).at(-1)?.observation?.['request'];
  const endsAtWrite =
    detailOf(finding, 'lost-update')?.racing !== undefined || detailOf(finding, 'trial')?.trial !== undefined;
  return endsAtWrite && typeof last === 'string' ? last : undefined;
}

/** Repeats the run for the test of isolation. Requests have their ids only in a recorded run. */
function again(run: Run, finding: Finding): Again {
  const { scenario, plan, options } = run;
  return {
    runUntil(isOver) {
      const recording = { ...options, recorder: recorderOf(scenario, plan), onEvent: ignore };
      const { world } = makeProgramWorld({ ...run, options: recording }, ignore);
      stepWhile(world, () => !isOver() && world.nowUs <= happenedAtUs(finding), options.onProgress);
    },
    check() {
      const same = { ...repeating(options), recorder: recorderOf(scenario, plan) };
      const { findings, undecided } = checkedRun({ scenario, seed: plan.world.seed, plan, options: same });
      return [...findings, ...undecided].map(({ message }) => message);
    },
  };
}
