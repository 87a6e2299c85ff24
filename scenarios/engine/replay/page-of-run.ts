/** Collects the data for the page of a run, in the worker that made the run and has its scenario loaded. */
import type { Finding } from '../../../properties/finding.ts';
import type { HistoryRecorder } from '../../../properties/history/history.ts';
import { hostsOf } from '../../../properties/run/hosts.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { runPageOf } from '../../../reports/page/data/run-page-of.ts';
import type { PlacedHistory, RunAbout, RunPage } from '../../../reports/page/run-page.ts';
import { placesOf } from '../../../reports/result/places.ts';
import type { Timeline } from '../../../reports/timeline/step.ts';
import { buildTimeline } from '../../../reports/timeline/timeline.ts';
import { traitsOf } from '../author/system-kind.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';
import { buildIdentity } from '../project/build-identity.ts';
import type { ScenarioRef } from '../project/scenario-ref.ts';
import type { SeedResult } from '../run/run-contract.ts';
import { codeExcerpts } from '../sources/code-excerpts.ts';
import { SourceFiles } from '../sources/source-files.ts';
import { placedHistory } from './placed-history.ts';
import type { Pinned } from './repro-fit.ts';
import { vitestText } from './vitest-text.ts';
import { askWhatIf, graceUs, type WhatIfQuestion } from './what-if.ts';
import { treatmentOf } from '../../../reports/layer.ts';
import { hasKnownCause } from '../../../properties/finding.ts';

/** Data for the page that the run itself does not have. */
export interface PageRequest {
  /** The property whose violation the page explains; null: the first one violated, if any. */
  readonly property: string | null;
  /** The violation, if the run has to stop before it: an event that never ends. */
  readonly finding: Finding | null;
  /**
   * If this is the lowest of several seeds of a campaign with the same kind of violation: the number of those
   * seeds.
   */
  readonly failingSeeds: number | null;
  readonly command: string;
  /** The command that goes on with the experiments, if their budget ended. */
  readonly goOn?: string | null;
  /** Also run the seed without each fault, and with other random numbers. */
  readonly whatIf: boolean;
}

/** A run recorded to its end, or as far as it can go. */
export interface RecordedRun {
  readonly scenario: Scenario;
  readonly ref: ScenarioRef;
  readonly seed: number;
  /** From a repro; null: the plan was drawn from the seed. */
  readonly pinned: Pinned | null;
  readonly plan: ScenarioPlan;
  readonly result: SeedResult;
  readonly record: RunRecord;
  /** The clients' history, if the run has reached its end with one group. It saves a run. */
  readonly history?: HistoryRecorder | undefined;
  /** Called now and then with the virtual time, so that a worker can show that it is alive. */
  readonly onProgress: (virtualUs: number) => void;
}

export interface MadePage {
  readonly page: RunPage;
  readonly whatIf?: WhatIfQuestion;
}

/**
 * Makes the page, except for parts that need more runs.
 * @param tell makes the timeline of a finding that has none yet
 */
export function pageOfRun(run: RecordedRun, request: PageRequest, tell = buildTimeline): MadePage {
  const { scenario, plan, pinned, result, record } = run;
  const finding = findingToShow(result, request);
  const timeline = finding === null ? [] : timelineOfFinding(run, finding, tell);
  const [open] = result.undecided;
  const property = finding?.property ?? open?.property;
  const rule = scenario.properties.find(({ id }) => id === property)?.sentence ?? null;
  const page = runPageOf({
    record,
    finding,
    timeline,
    code:
      finding === null || treatmentOf(finding).wholeDetails === undefined
        ? []
        : codeExcerpts(placesOf({ finding, servers: 0 }), new SourceFiles(scenario.system.folders)),
    ...(finding === result.findings[0] && { isolation: result.isolation, explanation: result.explanation }),
    goOn: request.goOn,
    rule,
    undecided: finding === null ? (open ?? null) : null,
    checked: {
      properties: scenario.properties.length,
      switchedOff: result.switchedOff,
      counters: result.counters,
    },
    about: aboutRun(run, request),
    linearizability: request.finding === null ? placed(run, finding) : null,
    whatIf: null,
  });
  if (!request.whatIf || finding === null || request.finding !== null || plan.trials !== undefined)
    return { page };
  if (hasKnownCause(finding)) return { page };
  const { decisions = [] } = pinned ?? {};
  const reported = { ...result, findings: [finding, ...result.findings.filter((one) => one !== finding)] };
  const { progressBoundUs } = scenario;
  const triesCalm = traitsOf(scenario.system).isSlow === true;
  const facts = {
    plan,
    result: reported,
    timeline,
    steps: record.steps,
    faults: record.faults,
    decisions,
    progressBoundUs,
    triesCalm,
  };
  return { page, whatIf: askWhatIf(facts) };
}

function timelineOfFinding(
  { result, record }: RecordedRun,
  finding: Finding,
  tell: typeof buildTimeline,
): Timeline {
  const known = finding === result.findings[0] ? result.timeline : undefined;
  return known ?? tell(record, finding);
}

/** The history of clients, checked again in a run that goes to its end. */
function placed(run: RecordedRun, finding: Finding | null): PlacedHistory | null {
  const { scenario, seed, plan, pinned, result, onProgress } = run;
  // Only the calls that were open at the violation need their responses, and a run of programs is slow.
  const end = finding !== null && traitsOf(scenario.system).isSlow && { untilUs: finding.at + graceUs };
  return placedHistory(
    scenario,
    seed,
    finding,
    result.switchedOff,
    { ...pinned, ...end, plan, onProgress },
    run.history,
  );
}

/** The requested violation, or another one if the run now has that instead, as after a change of the code. */
function findingToShow({ findings }: SeedResult, { property, finding }: PageRequest): Finding | null {
  return findings.find((one) => one.property === property) ?? findings[0] ?? finding;
}

function aboutRun(run: RecordedRun, request: PageRequest): RunAbout {
  const { scenario, ref, seed, plan, pinned, result, record } = run;
  const { servers, clients, absent } = plan.world;
  // The seed of a trial also shows its finding.
  const drawn =
    pinned === null ||
    plan.trials !== undefined ||
    JSON.stringify(scenario.plan(seed)) === JSON.stringify(pinned.plan);
  return {
    scenario: scenario.name,
    seed,
    // If a run stopped before an event that never ends, its hash covers only the beginning.
    hash: request.finding === null ? result.hash : null,
    traits: record.traits,
    ...buildIdentity(),
    ...hostsOf(plan.world),
    hosts: servers + clients,
    ...(absent !== undefined && { absent }),
    events: Math.max(record.events, result.events),
    untilUs: record.untilUs,
    failingSeeds: request.failingSeeds,
    command: request.command,
    vitestTest: vitestText(ref, seed, drawn),
  };
}
