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
import { Lab, type Needs, type Script } from './world/lab.ts';
import { Obstacle, waitOrThrow } from './world/starts.ts';
import { walkTo } from './world/walk.ts';

type WholeTask = Task &
  (TaskOf<'subjects' | 'trial' | 'alone'> | { type: 'survey' | 'schema' } | LimitTask | FixTask | ScriptTask);

const SERVERS_START_US = 10_000_000;

export function labOf(scenario: Scenario, plan: ScenarioPlan, settings: Settings, world: () => World): Lab {
  const task = taskOf(plan);
  const hosts = hostsOf(scenario, plan);
  return new Lab(hosts, world, { ...needsOf(task, hosts), effort: settings.effort }, (lab) =>
    guarded(lab, task, settings),
  );
}

function needsOf(task: Task, hosts: Hosts): Needs {
  const holdsTimers = ({ heldTimers }: Case): boolean => heldTimers !== undefined;
  // Without a walk, clients would only log in.
  const clients = Array.from({ length: hosts.clients }, (_, client) => hosts.ofClient(client));
  if (task.type === 'schema') {
    const programs = hosts.services.flatMap((service) => (service.kind === 'program' ? service.hosts : []));
    return { isTold: false, watchesTimers: false, keptDown: [...programs, ...clients] };
  }
  if (task.type === 'trial') {
    const { keptDown } = task.trial.case;
    return {
      isTold: task.isTold,
      watchesTimers: holdsTimers(task.trial.case),
      keptDown: keptDown === undefined ? [] : [...keptDown, ...clients],
    };
  }
  const watchesTimers =
    task.type === 'subjects'
      ? task.subjects.some(({ cases }) => cases.some(holdsTimers))
      : task.type === 'survey' || skipsTime(task as WholeTask);
  return { isTold: false, watchesTimers, keptDown: [] };
}

function skipsTime(task: WholeTask): boolean {
  return task.type === 'fix' && task.work.type === 'walk' && task.work.duplicates !== undefined;
}

/** After an obstacle, the result is what the script has set so far. */
function* guarded(lab: Lab, task: Task, settings: Settings): Script<unknown> {
  try {
    return yield* scriptOf(lab, task as WholeTask, settings);
  } catch (error) {
    if (!(error instanceof Obstacle)) throw error;
    if (task.type !== 'survey' || lab.result !== undefined) return lab.result;
    const why = `no race was tested, because Stormglass cannot restore the data of ${error.message}`;
    return withoutTrials(task.walk, why);
  }
}

function* scriptOf(lab: Lab, task: WholeTask, settings: Settings): Script<unknown> {
  const { comparesBody } = settings;
  switch (task.type) {
    case 'fix':
      return yield* runFixTask(lab, task, settings);
    case 'survey':
      lab.endAtCrashLoop(withoutTrials(task.walk));
      return yield* survey(lab, task.walk, settings);
    case 'schema':
      yield* lab.sleep(SERVERS_START_US);
      yield* waitOrThrow(lab, () => lab.data.obstacle());
      return lab.data.schema();
    case 'limits': {
      const found: Limit[] = [];
      lab.result = found;
      yield* findLimits(lab, task, found);
      return found;
    }
    case 'ladder':
      yield* walkTo(lab, task.walk, task.start);
      return yield* climb(lab, task.ladder);
    case 'alone':
      return yield* routesThatWork(lab, task);
    case 'script':
      return yield* planScript({ lab, roles: task.roles, comparesBody }, task);
    case 'trial':
    case 'subjects': {
      const { roles } = task;
      const bench = { lab, roles, comparesBody };
      const judge = { roles, hosts: lab.hosts, settings, leftOut: lab.leftOut, isRestoring: true };
      yield* task.type === 'trial' ? tryFresh(bench, task, judge) : searchAll(bench, task, judge);
      return lab.result;
    }
  }
}
