/** A worker's part of `replay`: makes the run, and whatever the request asks for besides its result. */
import { recordInto } from '../../../properties/history/history-handlers.ts';
import { HistoryRecorder } from '../../../properties/history/history.ts';
import { isLinearizability } from '../../../properties/history/linearizability/linearizable.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { isBuiltIn } from '../../../properties/history/linearizability/models-by-name.ts';
import { defined } from '../../../core/assert.ts';
import { withWholeMessages } from '../../../sim/digest.ts';
import { planLengthUs } from '../../../sim/plan.ts';
import { describeScenario } from '../project/load-scenario.ts';
import { seedEpoch } from '../author/draw-plan.ts';
import { traitsOf } from '../author/system-kind.ts';
import type { Scenario } from '../author/scenario.ts';
import { changeLines, standsAmongChanges } from '../replay/change-lines.ts';
import { exportRun } from '../replay/export-run.ts';
import { LastStates } from '../replay/last-states.ts';
import type { pageOfRun } from '../replay/page-of-run.ts';
import { ProtocolTrace } from '../replay/protocol-trace.ts';
import type { TraceLine, TraceLines } from '../replay/trace-lines.ts';
import { printAsText } from '../run/print-as-text.ts';
import { recordAgain } from '../run/record-again.ts';
import type { RunOptions, SeedResult } from '../run/run-contract.ts';
import { explainSeed, runSeed } from '../run/run-seed.ts';
import type { Run } from '../run/system-runtime.ts';
import { recorderOf } from '../run/what-led-to.ts';
import type { Reply, Request } from './worker-messages.ts';
import type { WorkerTools } from './worker-service.ts';

/** Events in one message of a trace. Sending them one by one would cost more than the run. */
const eventsPerBatch = 512;
/** Each timeline of a warning costs a run. */
const warningsShownMax = 5;

/** The defaults of the optional fields suit synchronous processes. */
export interface Replaying {
  readonly makePage: typeof pageOfRun | undefined;
  /** The plan of the request, if the caller has drawn it already. */
  readonly plan?: Run['plan'];
  readonly lines?: TraceLines;
  readonly run?: typeof runSeed;
  /** Makes the record after the run, which then needs no recorder. It may reuse that of the timeline. */
  readonly recordAfter?:
    | ((options: RunOptions & Pick<Run, 'plan'>, result: SeedResult, ofTimeline?: RunRecord) => RunRecord)
    | undefined;
}

export function replayJob(
  request: Request & { type: 'replay' },
  scenario: Scenario,
  worker: WorkerTools,
  how: Replaying,
): Reply & { type: 'ran' } {
  const { ref, seed, pinned, page } = request;
  const { plan = pinned?.plan ?? scenario.plan(seed) } = how;
  const { lines = new ProtocolTrace(scenario.system.codec), run = runSeed } = how;
  let ofTimeline: RunRecord | undefined;
  const recordOwn: Replaying['recordAfter'] = (same, result) =>
    recordAgain({ scenario, seed, plan, options: same }, result, ofTimeline);
  // Only the result says where a page needs the states of a user's protocol. `--changes` needs all of them.
  const recordsLater =
    traitsOf(scenario.system).showsStates === true &&
    page !== undefined &&
    !request.trace &&
    request.until === undefined;
  const recordAfter = how.recordAfter ?? (recordsLater ? recordOwn : undefined);
  let batch: TraceLine[] = [];
  const flush = (): void => {
    if (batch.length > 0) worker.send({ type: 'traced', events: batch });
    batch = [];
  };
  const recorder = request.history === true || page !== undefined ? new HistoryRecorder() : null;
  const showsChanges = request.trace && request.changes === true;
  const amongChanges: TraceLine[] = [];
  const lastStates = new LastStates(request.dump ?? []);
  const recordsAll = request.exports !== undefined || page !== undefined || showsChanges;
  const runRecorder = recordsAll && recordAfter === undefined ? recorderOf(scenario, plan) : undefined;
  const options: RunOptions = {
    ...pinned,
    listsAllFaults: request.listsAllFaults === true,
    ...(runRecorder !== undefined && { recorder: runRecorder }),
    ...(recorder !== null && { listener: recordInto(recorder, (plan.groups?.length ?? 0) > 1) }),
    ...(request.until !== undefined && { until: request.until }),
    ...(request.dump !== undefined && { dump: request.dump }),
    dumpData: request.dumpData,
    onStep: lastStates.stepped,
    onTimelineRecord: (record) => (ofTimeline = record),
    ...(worker.onBeforeLast !== undefined && { onBeforeLast: worker.onBeforeLast }),
    onProgress: (us) => {
      worker.beat(us);
      flush();
    },
    ...(request.locate === true && { onEntering: worker.onEntering }),
    ...(request.trace && {
      onObservation: (observation, { node }) => lines.observed(observation, node),
      onSend: (sent) => lines.sent(sent),
      onEvent: (event, delivered) => {
        const all = lines.linesOf(event, delivered);
        if (showsChanges) amongChanges.push(...all.filter(standsAmongChanges));
        else batch.push(...all);
        if (batch.length >= eventsPerBatch) flush();
      },
    }),
  };
  const isOwnTrace = request.trace && traitsOf(scenario.system).showsStates === true;
  const toTrace = (text: string): void => text.split('\n').forEach((line) => lines.printed(line));
  const onPrint = isOwnTrace ? toTrace : request.isAloud === true ? printAsText : undefined;
  const runOnce = (): SeedResult =>
    run(scenario, seed, { ...options, onPrint, secondRuns: false, withTimeline: !request.trace });
  const own = request.isWhole === true ? withWholeMessages(runOnce) : runOnce();
  const linesAfter = isOwnTrace ? lines.linesAfter(own.events, own.virtualUs) : [];
  const { secondRun, warnings = [], undecided } = request.nearMisses ?? {};
  const ran = {
    ...own,
    ...(own.views !== undefined && { views: own.views.map(lastStates.addTo) }),
    ...(secondRun !== undefined && { secondRun }),
    undecided: own.undecided.filter(
      ({ property }) => undecided?.some((open) => open.property === property) ?? true,
    ),
    ...(warnings.length > 0 && { warnings: [...(own.warnings ?? []), ...warnings] }),
  };
  const [finding] = ran.findings;
  // The run for the timeline is not traced.
  const needsTimeline = request.trace && finding !== undefined;
  const example = needsTimeline ? { ...ran, ...explainSeed(scenario, seed, finding, options) } : ran;
  const result =
    example.hash === request.explained?.hash
      ? { ...example, ...request.explained, hash: example.hash }
      : example;
  worker.beginReports();
  flush();
  const record =
    recordAfter?.({ ...pinned, plan, onProgress: worker.beat }, result, ofTimeline) ??
    runRecorder?.record(scenario.name, seed, plan.world);
  const wholeRecord = (): RunRecord => defined(record, 'a run with exports, changes or a page is recorded');
  batch = [...(showsChanges ? changeLines(wholeRecord(), amongChanges) : []), ...linesAfter];
  flush();
  const exported = (request.exports ?? []).map(
    (format) => [format, exportRun(format, wholeRecord(), result.findings[0] ?? null)] as const,
  );
  const isWhole = result.virtualUs >= planLengthUs(plan.world) && plan.groups === undefined;
  const history = isWhole ? (recorder ?? undefined) : undefined;
  const recorded = { scenario, ref, seed, pinned, plan, result, history, onProgress: worker.beat };
  const made = page && how.makePage?.({ ...recorded, record: wholeRecord() }, page);
  return {
    type: 'ran',
    result,
    plan,
    seedEpoch,
    difference: null,
    // The warnings of a seed's trials come from other runs.
    suspected: result.warnings
      ?.slice(0, result.runs === undefined ? warningsShownMax : 0)
      .map((one) => explainSeed(scenario, seed, one.finding, { ...options, findIsolation: false })),
    described: describeScenario(scenario),
    ...made,
    ...(record !== undefined && { exports: Object.fromEntries(exported) }),
    ...(recorder !== null &&
      request.history === true && {
        history: {
          operations: recorder.history(),
          sessionEnds: recorder.sessionEnds(),
          checkedBy: scenario.properties.filter(isLinearizability).map(({ model }) => ({
            name: model.name,
            builtIn: isBuiltIn(model),
          })),
        },
      }),
  };
}
