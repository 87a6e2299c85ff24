/** Starts the generator that controls one simulation of `atomicCalls()`, as the task in its plan demands. */
import type { World } from '../../../sim/world.ts';
import type { Scenario, ScenarioPlan } from '../../engine/author/scenario.ts';
import { runFixTask, type FixTask } from './fixes/fix-world.ts';
import type { Settings } from './plan/options.ts';
import { taskOf, type Task, type TaskOf } from './plan/task.ts';
import type { Case } from './plan/trial.ts';
import { withoutTrials } from './requests/operations.ts';
import { planScript, type ScriptTask } from './script/script-world.ts';
import { climb } from './survey/ladders.ts';
import { findLimits, type Limit, type LimitTask } from './survey/limits.ts';
import { survey } from './survey/survey.ts';
import { routesThatWork } from './trials/alone.ts';
import { tryFresh } from './trials/fresh-world.ts';
import { searchAll } from './trials/search-world.ts';
import { hostsOf, type Hosts } from './world/hosts.ts';
import { TrialHarness, type Needs, type Script } from './world/harness.ts';
import { Obstacle, waitOrThrow } from './world/starts.ts';
import { walkTo } from './world/walk.ts';

type WholeTask = Task &
  (TaskOf<'subjects' | 'trial' | 'alone'> | { type: 'survey' | 'schema' } | LimitTask | FixTask | ScriptTask);

const SERVERS_START_US = 10_000_000;

export function harnessOf(
  scenario: Scenario,
  plan: ScenarioPlan,
  settings: Settings,
  world: () => World,
): TrialHarness {
  const task = taskOf(plan);
  const hosts = hostsOf(scenario, plan);
  return new TrialHarness(hosts, world, { ...needsOf(task, hosts), effort: settings.effort }, (harness) =>
    guarded(harness, task, settings),
  );
}

function needsOf(task: Task, hosts: Hosts): Needs {
  const holdsTimers = ({ heldTimers }: Case): boolean => heldTimers !== undefined;
  // Without a walk, clients would only log in.
  const clients = Array.from({ length: hosts.clients }, (_, client) => hosts.ofClient(client));
  if (task.type === 'schema') {
    const programs = hosts.services.flatMap((service) => (service.kind === 'program' ? service.hosts : []));
    return { needsLines: false, watchesTimers: false, keptDown: [...programs, ...clients] };
  }
  if (task.type === 'trial') {
    const { keptDown } = task.trial.case;
    return {
      needsLines: task.isTold,
      watchesTimers: holdsTimers(task.trial.case),
      keptDown: keptDown === undefined ? [] : [...keptDown, ...clients],
    };
  }
  const watchesTimers =
    task.type === 'subjects'
      ? task.subjects.some(({ cases }) => cases.some(holdsTimers))
      : task.type === 'survey' || skipsTime(task as WholeTask);
  return { needsLines: false, watchesTimers, keptDown: [] };
}

function skipsTime(task: WholeTask): boolean {
  return task.type === 'fix' && task.work.type === 'walk' && task.work.duplicates !== undefined;
}

/** After an obstacle, the result is what the script has set so far. */
function* guarded(harness: TrialHarness, task: Task, settings: Settings): Script<unknown> {
  try {
    return yield* scriptOf(harness, task as WholeTask, settings);
  } catch (error) {
    if (!(error instanceof Obstacle)) throw error;
    if (task.type !== 'survey' || harness.result !== undefined) return harness.result;
    const why = `no race was tested, because Stormglass cannot restore the data of ${error.message}`;
    return withoutTrials(task.walk, why);
  }
}

function* scriptOf(harness: TrialHarness, task: WholeTask, settings: Settings): Script<unknown> {
  const { comparesBody } = settings;
  switch (task.type) {
    case 'fix':
      return yield* runFixTask(harness, task, settings);
    case 'survey':
      harness.endAtCrashLoop(withoutTrials(task.walk));
      return yield* survey(harness, task.walk, settings);
    case 'schema':
      yield* harness.sleep(SERVERS_START_US);
      yield* waitOrThrow(harness, () => harness.data.obstacle());
      return harness.data.schema();
    case 'limits': {
      const found: Limit[] = [];
      harness.result = found;
      yield* findLimits(harness, task, found);
      return found;
    }
    case 'ladder':
      yield* walkTo(harness, task.walk, task.start);
      return yield* climb(harness, task.ladder);
    case 'alone':
      return yield* routesThatWork(harness, task);
    case 'script':
      return yield* planScript({ harness, roles: task.roles, comparesBody }, task);
    case 'trial':
    case 'subjects': {
      const { roles } = task;
      const bench = { harness, roles, comparesBody };
      const check = { roles, hosts: harness.hosts, settings, leftOut: harness.leftOut, isRestoring: true };
      yield* task.type === 'trial' ? tryFresh(bench, task, check) : searchAll(bench, task, check);
      return harness.result;
    }
  }
}
