/** Explains the violation of a run of programs by repeating the run with one thing changed. */
import type { Explained, Explanation, Wait, ExplainOptions } from '../../../reports/timeline/explanation.ts';
import { besideOf } from '../../../reports/programs/beside.ts';
import type { Line } from '../../../reports/programs/log/line.ts';
import { programTimeline } from '../../../reports/programs/program-timeline.ts';
import { counted, exact } from '../../../reports/words/figures.ts';
import { faultsOf } from '../../engine/author/plan-parts.ts';
import { traitsOf } from '../../engine/author/system-kind.ts';
import type { Scenario } from '../../engine/author/scenario.ts';
import type { Pinned } from '../../engine/replay/repro-fit.ts';
import { recordedSought, type FoundViolation } from '../../engine/run/same-violation.ts';
import type { Result } from './evidence.ts';
import { ExperimentRunner, OutOfRuns } from './experiment-runner.ts';
import { search } from './search.ts';
import { alsoNeeded, faultSwitches, onlyDelays, onlyFault, stubSwitches, type Switch } from './switches.ts';
import { findWaits } from './waits/find-waits.ts';
import { detailOf } from '../../../properties/finding.ts';

/** The share of the budget that the search for what waits may take. */
const waitsShare = 0.2;

/** The results of the experiments so far. */
interface Known {
  waits: readonly Wait[];
  added: readonly Line[];
  result: Result | null;
  readonly also: string[];
  isSearched: boolean;
  isComplete: boolean;
}

/** Null if the run does not show the violation, or is of a kind that experiments cannot explain. */
export function explainRun(
  scenario: Scenario,
  run: Pinned,
  found: FoundViolation,
  { runsMax, onProgress, onKnown }: ExplainOptions,
): Explained | null {
  // Experiments move calls and faults in time, which stages do not allow. Shrinking removes them.
  if (!traitsOf(scenario.system).tracesRequests || run.plan.stages !== undefined) return null;
  const known: Known = { waits: [], added: [], result: null, also: [], isSearched: false, isComplete: false };
  const onRun = (): void => onKnown?.(explained(runner!, known));
  const runner: ExperimentRunner | null = ExperimentRunner.open(scenario, run, recordedSought(found), {
    runsMax,
    onProgress,
    onRun,
  });
  if (runner === null) return null;
  try {
    onRun();
    // Edits that merge badly are always concurrent. That one message overtook another explains nothing.
    if (detailOf(runner.finding, 'sync')?.stuck?.differing !== undefined && faultsOf(run.plan).length === 0)
      return null;
    const forWaits = Math.ceil(runner.runsLeft * waitsShare);
    // The replicas of a sync engine always wait for a timer or a message.
    const waiting =
      detailOf(runner.finding, 'sync')?.stuck === undefined || runner.finding.rule === 'never-opened'
        ? findWaits(scenario, run, runner.finding, { runsMax: forWaits, onProgress })
        : { runs: 0, waits: [], steps: [], isComplete: true };
    runner.spend(waiting.runs);
    known.waits = waiting.waits;
    known.added = waiting.steps;
    known.result = onlyFault(runner);
    const searched = search(runner);
    if (searched?.cause !== undefined || known.result === null) known.result = searched;
    known.isSearched = true;
    addFurtherNeeds(runner, known);
    known.isComplete = waiting.isComplete;
  } catch (error) {
    if (!(error instanceof OutOfRuns)) throw error;
  }
  return explained(runner, known);
}

function addFurtherNeeds(runner: ExperimentRunner, { result, also }: Known): void {
  if (result?.outcome !== 'condition') return;
  for (const one of [
    ...faultSwitches(runner).filter((fault) => meetsCalls(runner, fault)),
    ...stubSwitches(runner),
  ]) {
    const sentence = one.line?.id === result.decides ? null : alsoNeeded(runner, result.failing, one);
    if (sentence !== null) also.push(sentence);
  }
}

/** A delay that was over before the first call can only have shifted the timing. */
function meetsCalls({ base: { record, log } }: ExperimentRunner, { line }: Switch): boolean {
  const fault = record.faults.find(({ seq }) => seq === line?.seq)!;
  return !onlyDelays(fault) || fault.toUs >= (log.find(({ kind }) => kind === 'call')?.at ?? 0);
}

function explained(runner: ExperimentRunner, known: Known): Explained {
  const { result, waits, added, isComplete } = known;
  const { record, log } = runner.base;
  const { named = [], decides = null, nearest = null } = result ?? {};
  const told = programTimeline(record, log, runner.finding, {
    named,
    decides,
    added,
    pending: waits.map(({ text }) => text),
    holding: nearest?.experiment.log ?? null,
  });
  const [condition = withoutResult(runner, known), ...also] = result?.sentences(told.letters) ?? [];
  const explanation: Explanation = {
    outcome: result?.outcome ?? (known.isSearched ? 'none' : 'open'),
    condition,
    ...(result?.cause !== undefined && { cause: result.cause(told.letters) }),
    also: [...also, ...known.also],
    ...(nearest !== null && {
      beside: besideOf(
        nearest.change(told.letters),
        { failing: log, holding: nearest.experiment.log },
        named,
        told,
      ),
    }),
    waits,
    runs: runner.runs,
    isComplete,
  };
  return { timeline: told.timeline, explanation };
}

function withoutResult({ runs, passed: held }: ExperimentRunner, { isSearched }: Known): string {
  if (isSearched)
    return `No cause was found: in ${counted(runs, 'run')}, no small change removed the violation reliably.`;
  if (runs === 0) return 'The search for a cause ended before its first run.';
  const soFar =
    held === 0 ? '' : ` In ${exact(held)} of them the violation was gone, but that may be chance.`;
  return `The search for a cause ended after ${counted(runs, 'run')}, without a result.${soFar}`;
}
