/** Turns a finding into what a colleague can run: a script for real servers, or the plan of a test. */
import type { Finding } from '../../../properties/finding.ts';
import { heartbeat } from '../../../sim/heartbeat.ts';
import type { HandedOver, HandOver, ScenarioPlan } from '../../programs/types.ts';
import { runSteered } from '../../programs/runtime/run-once.ts';
import type { PlanContext } from '../../programs/schedule/experiments.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { inPhase } from '../../engine/run/phases.ts';
import { requestsIn } from './plan/trial.ts';
import type { Survey } from './requests/operations.ts';
import { furtherRequestsOf } from './script/further-requests.ts';
import { scriptText } from './script/script-text.ts';
import type { Planned } from './script/script-world.ts';
import { taskOf, withTask, type Task, type TaskOf, type WorkingRoute } from './plan/task.ts';
import type { PairTrial } from './search/pairs.ts';
import { placesOfSecrets } from './trials/secrets.ts';
import type { TrialHarness } from './world/harness.ts';

const NO_SCRIPT = 'a script forces only a race of two requests';

export function handOver(
  asked: HandOver,
  context: PlanContext,
  surveyWith: (walk: Task['walk']) => Survey,
): HandedOver {
  const plan = asked.plan ?? planOfWarning(asked, context);
  if (plan === undefined) return { why: `seed ${asked.seed} no longer gives this warning` };
  const task = taskOf(plan);
  if (asked.format === 'vitest') return testOf(plan, task, context);
  if (task.type !== 'trial') return { why: `${NO_SCRIPT}, and this is a failure of a program` };
  const why = whyNoScript(task, context);
  if (why !== null) return { why };
  const { walk, roles } = task;
  const trial = task.trial as PairTrial;
  const further = furtherRequestsOf(trial.case, surveyWith(walk));
  const planned = inPhase('explain', 'the script', () =>
    resultOf<Planned>(withTask(plan, { type: 'script', walk, roles, trial, further }), context),
  );
  if (planned?.race !== undefined) {
    const { lookAt = [], ...race } = planned.race;
    return { script: scriptText(asked.finding.message, race), lookAt };
  }
  if (findingsOf(plan, context).length === 0) return { why: 'the repro no longer fails' };
  return {
    why: planned?.why ?? 'a program failed or hung when the requests were sent again',
  };
}

function whyNoScript({ trial }: TaskOf<'trial'>, { scenario }: PlanContext): string | null {
  if (trial.kind !== 'race') return `${NO_SCRIPT}, and this finding is of the kind "${trial.kind}"`;
  const { case: given, schedule } = trial as PairTrial;
  if (given.parties.some(({ http }) => http?.version !== 1))
    return 'a script sends only requests of HTTP/1, and this race needs other calls';
  if (schedule.type !== 'overlap') return `${NO_SCRIPT}, and this is a failure of a program`;
  if (schedule.hold === null) return 'no statement lies inside this race, so a proxy cannot force it';
  if (schedule.hold.isInside === true)
    return 'this race lies inside one statement, where a proxy cannot hold it';
  if (scenario.workload?.forClients?.some((candidate) => 'headers' in candidate) === true)
    return 'the workload computes headers with a function, which a script does not have';
  return null;
}

/** A warning has no repro. As a rule, it gets one. */
function planOfWarning({ seed, finding }: HandOver, { scenario }: PlanContext): ScenarioPlan | undefined {
  const plan = scenario.plan(seed);
  if (plan.trials === undefined) return undefined;
  const { runs = [] } = runSeed(scenario, seed, {
    plan: asRule(plan),
    withTimeline: false,
    onProgress: heartbeat,
  });
  const found = runs.find(({ result }) => result.findings[0]?.subject === finding.subject);
  return found && asRule(found.plan);
}

function asRule(plan: ScenarioPlan): ScenarioPlan {
  return withTask(plan, { ...taskOf(plan), isRule: true });
}

/** The test also checks that each request which works alone today goes on to work. */
function testOf(given: ScenarioPlan, task: Task, context: PlanContext): HandedOver {
  let plan = given;
  if (task.type === 'trial') {
    const mustWork = resultOf<readonly WorkingRoute[]>(withTask(given, { ...task, type: 'alone' }), context);
    // If a request crashes its program even alone, the test must only show that.
    plan = withTask(given, { ...task, mustWork: mustWork ?? [] });
  }
  const lookAt = task.type === 'trial' ? placesOfSecrets(requestsIn(task.trial.case)) : [];
  return { plan, fails: findingsOf(plan, context).length > 0, lookAt };
}

function findingsOf(plan: ScenarioPlan, { scenario }: PlanContext): readonly Finding[] {
  return runSeed(scenario, plan.world.seed, { plan, withTimeline: false, onProgress: heartbeat }).findings;
}

function resultOf<Result>(plan: ScenarioPlan, { scenario }: PlanContext): Result | undefined {
  const { steered } = runSteered(scenario, plan.world.seed, plan, { onProgress: heartbeat });
  return (steered as TrialHarness<Result>).result;
}
