/** Replays the one trial in a repro of `atomicCalls()`, and checks whether it still fails. */
import type { ScenarioPlan } from '../../../engine/author/scenario.ts';
import type { SeedResult } from '../../../engine/run/run-contract.ts';
import type { RunSteered, SteeredRun } from '../../../programs/runtime/steerer.ts';
import { kindOf } from '../kinds/index.ts';
import { ID, withTask, type TaskOf, type WorkingRoute } from '../plan/task.ts';
import type { Subject, Trial } from '../plan/trial.ts';
import { progressOf, type TrialChecker, type Verdict } from '../search/kind.ts';
import { isAccepted, searchSubject } from '../search/search.ts';
import type { TrialHarness } from '../world/harness.ts';
import type { CrashChecker } from './crashes.ts';
import { withFound } from './found.ts';
import { FreshRuns, resultOf } from './fresh-runs.ts';
import { withEditLines } from './needed-edits.ts';

export function checkRepro(
  plan: ScenarioPlan,
  task: TaskOf<'trial'>,
  first: SteeredRun,
  checker: TrialChecker,
  crashes: CrashChecker,
): SeedResult {
  const { trial } = task;
  const isSkipped = task.mustWork === undefined && isAccepted(kindOf(trial), trial.case, checker.settings);
  const crashed = isSkipped ? null : crashes.resultOf(plan, task, first);
  if (crashed !== null) return crashed;
  const result = checkOutcome(plan, task, first, checker, crashes.run);
  if (isSkipped || result.findings.length > 0) return result;
  // A fix may have moved the crash, or turned a race into one, as a unique index does.
  const [other] = crashes.confirmAll().flatMap((confirmed) => confirmed.result.findings);
  if (other === undefined) return result;
  // The evidence is of another run.
  return {
    ...result,
    undecided: [],
    findings: [{ ...other, evidence: [], at: result.virtualUs, seq: result.events }],
  };
}

function checkOutcome(
  plan: ScenarioPlan,
  task: TaskOf<'trial'>,
  first: SteeredRun,
  checker: TrialChecker,
  run: RunSteered,
): SeedResult {
  const { trial } = task;
  const { result } = first;
  const kind = kindOf(trial);
  if (result.findings.length > 0) {
    if (task.hasReferences !== true || resultOf(first) === undefined)
      return withEditLines(result, task.walk, trial.case);
    // The code has changed, and a program now fails on restored data. It may do so only there.
    const alone = { ...task, hasReferences: false };
    return checkOutcome(plan, alone, run(withTask(plan, alone)), checker, run);
  }
  if (task.mustWork === undefined && isAccepted(kind, trial.case, checker.settings)) return result;
  const fresh = new FreshRuns(plan, task.walk, checker, run);
  let verdict = fresh.verdictOf(trial, first);
  const hasAim = kind.aimOf?.(trial.schedule) != null;
  const isStepGone = hasAim && resultOf(first)?.outcome.hit === null;
  if (verdict.state === 'passed' && isStepGone) verdict = checkOtherSteps(trial, fresh);
  else if (verdict.state === 'passed' && task.mustWork !== undefined && hasAim) {
    // A second check before the write only moves the race.
    const elsewhere = checkOtherSteps(trial, fresh);
    if (elsewhere.state === 'found') verdict = elsewhere;
  }
  if (verdict.state !== 'found' || !verdict.isHarmful) verdict = brokenRequest(plan, task, run) ?? verdict;
  if (verdict.state === 'undecided')
    return { ...result, undecided: [{ property: ID, message: verdict.why }] };
  const settings =
    task.mustWork === undefined ? checker.settings : { ...checker.settings, exceptsFinding: () => false };
  return verdict.state === 'passed' ? result : withFound(result, verdict, trial, settings, task.walk);
}

/** A trial also passes if its requests no longer do anything. A test must notice that. */
function brokenRequest(plan: ScenarioPlan, task: TaskOf<'trial'>, run: RunSteered): Verdict | null {
  const { mustWork = [] } = task;
  if (mustWork.length === 0) return null;
  const { result: working = [] } = run(withTask(plan, { ...task, type: 'alone' })).steered as TrialHarness<
    WorkingRoute[]
  >;
  for (const { route, writes } of mustWork) {
    const now = working.find((known) => known.route === route);
    if (now === undefined || (writes && !now.writes))
      return {
        state: 'undecided',
        why: `${route} no longer ${now === undefined ? 'succeeds' : 'writes'}, even alone`,
      };
  }
  return null;
}

/** The step of a repro is gone, because the code has changed. So the steps that it has now are tried. */
function checkOtherSteps(trial: Trial, fresh: FreshRuns): Verdict {
  const subject: Subject = {
    kind: trial.kind,
    name: '',
    cases: [{ ...trial.case, expected: { status: '', writes: false } }],
    depth: 'all',
    usesMemory: false,
  };
  const progress = progressOf(subject);
  fresh.answer(searchSubject(kindOf(subject), subject, fresh.checker, progress));
  for (const suspect of progress.suspects) {
    const { verdict } = fresh.confirm(suspect.trial, true);
    if (verdict.state !== 'found') continue;
    const { described } = verdict;
    // The evidence is of another run.
    return { ...verdict, described: { ...described, violation: { ...described.violation, evidence: [] } } };
  }
  if (progress.hasVerdict && progress.left.size === 0) return { state: 'passed' };
  return {
    state: 'undecided',
    why: 'the code has changed, and no trial fits this repro. Run the scenario again',
  };
}
