/** Runs a seed twice, once for its trace and once for its timeline, and compares the two. */
import assert from 'node:assert/strict';
import type { Finding } from '../../../properties/finding.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { logOf } from '../../../reports/programs/log/log.ts';
import { joinAnswers } from '../../../reports/programs/join.ts';
import { foldAlike, foldRepeats } from '../../../reports/programs/fold.ts';
import { stepOf } from '../../../reports/programs/steps.ts';
import type { Timeline } from '../../../reports/timeline/step.ts';
import type { Scenario } from '../../../scenarios/engine/author/scenario.ts';
import { inMacrotask } from '../../../scenarios/engine/run/macrotask.ts';
import type { RunOptions } from '../../../scenarios/engine/run/run-contract.ts';
import { explainSeed, runSeed } from '../../../scenarios/engine/run/run-seed.ts';
import { falseSteps } from './false-steps.test-support.ts';
import { Trace } from './trace.test-support.ts';
import { runsPrograms } from '../../../properties/programs/traits.ts';

export type Comparison = ReturnType<typeof falseSteps>;

/** @param happenedAtUs backdates the finding to this instant, so that the trace goes on after the timeline */
export async function compareWithTrace(
  scenario: Scenario,
  seed: number,
  options: RunOptions = {},
  happenedAtUs?: number,
): Promise<Comparison> {
  const trace = new Trace();
  const { onSend, onEvent } = trace;
  const traced = await inMacrotask(() =>
    runSeed(scenario, seed, { ...options, onSend, onEvent, withTimeline: false }),
  );
  const records: RunRecord[] = [];
  const told = { ...options, findIsolation: false, onTimelineRecord: (one: RunRecord) => records.push(one) };
  // A run that holds gets the timeline of a finding at its last event.
  const finding: Finding = traced.findings[0] ?? {
    property: 'none',
    message: 'The run is over.',
    at: traced.virtualUs,
    seq: traced.events,
    nodes: [],
    evidence: [],
  };
  const { timeline = [] } = await inMacrotask(() =>
    traced.findings.length > 0 && happenedAtUs === undefined
      ? runSeed(scenario, seed, told)
      : explainSeed(scenario, seed, backdated(finding, trace, happenedAtUs), told),
  );
  const [record] = records;
  assert(record !== undefined && timeline.length > 0, 'the run has a timeline');
  const end = { seq: traced.events, at: trace.events.get(traced.events)!.at };
  return falseSteps([...timeline, ...possibleSteps(record)], { trace, hosts: record, end });
}

function backdated(finding: Finding, { events }: Trace, atUs: number | undefined): Finding {
  if (atUs === undefined) return finding;
  const { at, host } = [...events.values()].findLast((one) => one.at <= atUs && one.kind === 'deliver')!;
  return { ...finding, evidence: [{ at, node: host, text: 'was found wrong' }] };
}

/** A timeline shows few of the steps that it can choose from, so all of them are checked, in each form. */
function possibleSteps(record: RunRecord): Timeline {
  if (!runsPrograms(record.traits)) return [];
  const never = (): boolean => false;
  const lines = logOf(record, null);
  const joined = joinAnswers(lines, never, true);
  const rows = new Set([
    ...lines,
    ...joined,
    ...foldRepeats(joined, never, true),
    ...foldAlike(joined, never),
  ]);
  return [...rows].map((row, i) => stepOf(row, i + 1, new Map()));
}
