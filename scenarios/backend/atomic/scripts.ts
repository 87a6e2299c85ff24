/** Gives the world of each task its script. */
import { CannotRun } from '../../../sim/cannot-run.ts';
import { Steering } from '../../../sim/steering.ts';
import type { World } from '../../../sim/world.ts';
import type { Scenario, ScenarioPlan, Workload } from '../../engine/author/scenario.ts';
import { explore } from './routes/explorer.ts';
import type { Tried } from './trials/cheap-trials.ts';
import { tryCheaply } from './trials/cheap-trials.ts';
import { tryFreshly, walkTo } from './trials/fresh-trial.ts';
import { Hosts } from './world/hosts.ts';
import { withoutTrials } from './requests/kinds.ts';
import type { Script } from './world/lab.ts';
import { Lab } from './world/lab.ts';
import { climb } from './baseline/ladders.ts';
import type { Settings } from './options.ts';
import { progressOf } from './trials/search.ts';
import { Obstacle } from './world/starts.ts';
import { survey } from './baseline/survey.ts';
import type { Task } from './task.ts';
import { taskOf } from './task.ts';

export function hostsOf({ system }: Scenario, plan: ScenarioPlan): Hosts {
  return new Hosts(system.services ?? [], plan.world);
}

export function labOf(scenario: Scenario, plan: ScenarioPlan, settings: Settings, world: () => World): Lab {
  const task = taskOf(plan);
  const isTold = task.type === 'trial' && task.isTold;
  return new Lab(hostsOf(scenario, plan), world, isTold, (lab) =>
    scriptOf(lab, task, settings, scenario.workload!),
  );
}

function* scriptOf(lab: Lab, task: Task, settings: Settings, workload: Workload): Script<unknown> {
  // Steering is no public interface, so another installation may steer in another way.
  if (!(lab.steering instanceof Steering))
    throw new CannotRun(
      'UNSUPPORTED',
      'atomicCalls() comes from another installation of Stormglass than the one that runs it.',
      'Run npx stormglass in the project of the scenario.',
    );
  const { comparesBody } = settings;
  try {
    switch (task.type) {
      case 'routes':
        return yield* explore(lab, workload);
      case 'survey':
        return yield* survey(lab, task.walk, comparesBody);
      case 'ladder':
        yield* walkTo(lab, task.walk, task.start);
        return yield* climb(lab, task.ladder);
      case 'trial':
        return yield* tryFreshly({ lab, roles: task.roles, comparesBody }, task);
      case 'subjects': {
        const { roles, subjects } = task;
        const tried: Tried = {
          progress: new Map(subjects.map((one) => [one.name, progressOf(one)])),
          trials: 0,
        };
        lab.result = tried;
        if (task.walk.length > 0)
          yield* tryCheaply({ lab, roles, comparesBody }, task, { roles, hosts: lab.hosts, settings }, tried);
        return tried;
      }
    }
  } catch (error) {
    if (!(error instanceof Obstacle)) throw error;
    if (task.type !== 'survey') return null;
    return withoutTrials(
      task.walk,
      `no trial was made, because Stormglass cannot put back the data of ${error.message}`,
    );
  }
}
