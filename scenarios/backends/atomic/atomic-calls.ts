/** `atomicCalls()`: finds races and partial writes, by comparing with what the backend does undisturbed. */
import type { Property } from '../../../properties/property.ts';
import type { Planner } from '../../programs/schedule/experiments.ts';
import type { Scenario, ScenarioPlan } from '../../engine/author/scenario.ts';
import type { Steerer } from '../../programs/runtime/steerer.ts';
import { halfDoneExceptions } from '../production/warnings.ts';
import { trialExperiment } from './experiment.ts';
import { tryFixes } from './fixes/try-fixes.ts';
import { LeftOutLog } from './plan/caps.ts';
import { checkAtomicOptions, settingsOf, type AtomicCallsOptions, type Settings } from './plan/options.ts';
import { ID, taskOf } from './plan/task.ts';
import { CrashChecker } from './trials/crashes.ts';
import { checkRepro } from './trials/check-repro.ts';
import { SeedChecker } from './trials/check-seed.ts';
import { hostsOf } from './world/hosts.ts';
import { harnessOf } from './worlds.ts';

/**
 * Checks that each request of a client is atomic. Only for `services()`, and it needs no `faults`.
 *
 * - Two requests at once must do what they do one after the other, in some order.
 * - A request that a crash, a lost response or a failing stub hits must do all or nothing.
 * - Jobs, timers, start-ups, caches, users and pools must not race either. `skip` lists these kinds.
 *
 * A survey of the routes ranks the trials. Seed 1 makes the most promising ones, and later seeds take turns
 * with the faults. The first `plan()` of the scenario makes the survey, so it must not be called inside a
 * promise.
 *
 * ```ts
 * properties: [...healthy(), atomicCalls({ except: ['POST /likes + POST /likes'] })]
 * ```
 * @throws ScenarioError if an option is wrong, or if the scenario has no workload
 */
export function atomicCalls(options: AtomicCallsOptions = {}): Property {
  checkAtomicOptions(options);
  const settingsFor = ({ properties }: Scenario): Settings =>
    settingsOf(options, halfDoneExceptions(properties));
  const settingsOfPlan = (scenario: Scenario, plan: ScenarioPlan): Settings =>
    taskOf(plan).isRule === true
      ? { ...settingsFor(scenario), hasRules: true, isRule: () => true }
      : settingsFor(scenario);
  const property: Property & Planner & Steerer = {
    id: ID,
    sentence:
      'Two concurrent requests have the same outcome as if they had run one after the other, and each stores all of its writes or none.',
    assumes: [],
    needs: 'virtual-time',
    acrossGroups: true,
    goesOn: true,
    watch: () => ({ on: {} }),
    tryFixes: (scenario, asked) => tryFixes(scenario, asked, settingsFor(scenario)),
    experiments: [
      trialExperiment({ bodies: options.bodies, skip: options.skip, effort: options.effort }, settingsFor),
    ],
    steer: (scenario, plan, world) => harnessOf(scenario, plan, settingsOfPlan(scenario, plan), world),
    check(scenario, plan, first, checking) {
      const task = taskOf(plan);
      if (task.type !== 'trial' && task.type !== 'subjects') return first.result;
      const settings = settingsOfPlan(scenario, plan);
      const leftOut = new LeftOutLog(settings.effort);
      const check = {
        roles: task.roles,
        hosts: hostsOf(scenario, plan),
        settings,
        leftOut,
        isRestoring: false,
      };
      const crashes = new CrashChecker(scenario, check, checking.run);
      crashes.collect(plan, first);
      return task.type === 'trial'
        ? checkRepro(plan, task, first, check, crashes)
        : new SeedChecker(plan, task, first, check, checking, crashes).check();
    },
  };
  return property;
}
