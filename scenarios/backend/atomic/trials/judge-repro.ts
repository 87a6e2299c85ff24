/** Judges the one trial of a repro. */
import type { Outcome } from '../../../../properties/atomic/outcome.ts';
import type { ScenarioPlan } from '../../../engine/author/scenario.ts';
import type { SeedResult } from '../../../engine/run/run-contract.ts';
import type { RunSteered, SteeredRun } from '../../../engine/run/steerer.ts';
import { ID, withFound } from './found.ts';
import type { Verdict } from './fresh-runs.ts';
import { FreshRuns } from './fresh-runs.ts';
import type { Lab } from '../world/lab.ts';
import type { Searcher } from './search.ts';
import { progressOf, search } from './search.ts';
import type { TaskOf } from '../task.ts';
import type { Request, Subject } from '../trial.ts';

export function judgeRepro(
  plan: ScenarioPlan,
  task: TaskOf<'trial'>,
  { result, steered }: SteeredRun,
  searcher: Searcher,
  run: RunSteered,
): SeedResult {
  if (result.findings.length > 0 || isAccepted(task, searcher)) return result;
  const fresh = new FreshRuns(plan, task.walk, searcher, run);
  const outcome = (steered as Lab<Outcome | null>).result ?? null;
  let verdict = fresh.judge(task, outcome);
  if (verdict.state === 'passed' && outcome!.hit === null) verdict = judgeOtherSteps(task, fresh, searcher);
  if (verdict.state === 'undecided')
    return { ...result, undecided: [{ property: ID, message: verdict.why }] };
  return verdict.state === 'passed' ? result : withFound(result, verdict, task.trial, searcher);
}

function isAccepted({ trial, usual = [] }: TaskOf<'trial'>, { settings }: Searcher): boolean {
  const { requests } = trial.case;
  const [a, b] = requests as [Request, Request?];
  if (requests.some(({ route, call }) => settings.exceptsRoute(route, call))) return true;
  return b === undefined
    ? settings.exceptsSingle(a.route, a.call, usual)
    : settings.exceptsPair(a.route, b.route);
}

/** The step of a repro is gone, because the code has changed. So the steps that it has now are tried. */
function judgeOtherSteps({ trial, usual }: TaskOf<'trial'>, fresh: FreshRuns, searcher: Searcher): Verdict {
  if (trial.schedule.type === 'overlap' && trial.schedule.hold === null) return { state: 'passed' };
  const subject: Subject = {
    name: '',
    cases: [{ ...trial.case, expected: { status: '', writes: false } }],
    usesMemory: false,
    ...(usual && { usual }),
  };
  const progress = progressOf(subject);
  fresh.answer(search(subject, searcher, progress));
  for (const suspect of progress.suspects) {
    const { verdict } = fresh.tell(suspect.trial, usual);
    // The evidence is of another run.
    if (verdict.state === 'found')
      return {
        ...verdict,
        told: { ...verdict.told, violation: { ...verdict.told.violation, evidence: [] } },
      };
  }
  if (progress.hasVerdict && progress.left.size === 0) return { state: 'passed' };
  return {
    state: 'undecided',
    why: 'the code has changed, and no trial fits this repro. Run the scenario again',
  };
}
