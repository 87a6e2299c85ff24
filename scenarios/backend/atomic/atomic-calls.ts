/** `atomicCalls()`: finds races and half-done requests, with the application as its own model. */
import type { Property } from '../../../properties/property.ts';
import { processAlive } from '../../../properties/process-alive.ts';
import type { Counters } from '../../../reports/result/counters.ts';
import type { AmendContext, SeedSharer } from '../../engine/author/amend-plan.ts';
import { baselineRun } from '../../engine/author/baseline-runs.ts';
import type { Scenario, ScenarioPlan } from '../../engine/author/scenario.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import type { Steerer } from '../../engine/run/steerer.ts';
import { halfDoneExceptions } from '../production/suspicions.ts';
import { BASELINE_SEED, baselineOf } from './baseline/baseline.ts';
import { ID } from './trials/found.ts';
import { judgeRepro } from './trials/judge-repro.ts';
import { SeedJudge } from './trials/judge-seed.ts';
import type { Baseline } from './requests/kinds.ts';
import type { AtomicCallsOptions, Settings } from './options.ts';
import { checkOptions, settingsOf } from './options.ts';
import { hostsOf, labOf } from './scripts.ts';
import { lastSeedOf, seedOfTurn, shareOf } from './list/seeds.ts';
import { partsOf, subjectsOf } from './list/subjects.ts';
import { quietPlan, taskOf, withTask } from './task.ts';
import type { Subject } from './trial.ts';

/** All that the seeds of a scenario try. */
interface TrialList {
  readonly quiet: ScenarioPlan;
  readonly baseline: Baseline;
  readonly parts: readonly (readonly Subject[])[];
}

/**
 * Checks that each request of a client is atomic. Only for `services()`, and it needs no `faults`.
 *
 * - Two requests at once must do what they do one after the other, in some order.
 * - A request that a crash, a lost response or a failing stub hits must do all or nothing.
 *
 * A baseline run chooses the trials, and each seed tries a part of them. Beside faults or other properties,
 * the trials take half of the seeds until all are tried. The first `plan()` of the scenario makes the
 * baseline run, so it must not be called inside a promise.
 *
 * ```ts
 * properties: [...healthy(), atomicCalls({ except: ['POST /likes + POST /likes'] })]
 * ```
 * @throws ScenarioError if an option is wrong, or if the scenario has no workload
 */
export function atomicCalls(options: AtomicCallsOptions = {}): Property {
  checkOptions(options);
  const settingsFor = ({ properties }: Scenario): Settings =>
    settingsOf(options, halfDoneExceptions(properties));
  const lists = new WeakMap<Scenario, TrialList>();
  const listOf = (context: AmendContext): TrialList => {
    const { scenario, drawn } = context;
    if (!lists.has(scenario)) {
      checkWorkload(scenario, drawn(BASELINE_SEED));
      const quiet = quietPlan(drawn(BASELINE_SEED));
      const baseline = baselineRun(scenario, ID, () => baselineOf(context, quiet, options.bodies));
      lists.set(scenario, { quiet, baseline, parts: partsOf(subjectsOf(baseline, settingsFor(scenario))) });
    }
    return lists.get(scenario)!;
  };
  const isAloneIn = ({ faults, properties }: Scenario): boolean =>
    faults.length === 0 && properties.every((one) => one === property || one === processAlive);
  const property: Property & SeedSharer & Steerer = {
    id: ID,
    sentence: 'Two requests at once do what they do one after the other, and each does all or nothing.',
    assumes: [],
    needs: 'virtual-time',
    acrossGroups: true,
    goesOn: true,
    watch: () => ({ on: {} }),
    shareSeed(seed, context) {
      const list = listOf(context);
      const {
        quiet,
        baseline: { walk, roles, whyNone },
        parts,
      } = list;
      const isAlone = isAloneIn(context.scenario);
      const share = shareOf(seed, parts.length, isAlone);
      const counters = countersOf(list, isAlone);
      if ('turn' in share) return { turn: share.turn, counters };
      const subjects = parts[share.part];
      return {
        plan: withTask(quiet, {
          type: 'subjects',
          walk: subjects ? walk : [],
          roles,
          subjects: subjects ?? [],
          whyNone: subjects && whyNone,
        }),
        counters,
      };
    },
    lastSeed(turns, context) {
      const { length } = listOf(context).parts;
      return Math.max(lastSeedOf(length, isAloneIn(context.scenario)), seedOfTurn(turns, length));
    },
    steer: (scenario, plan, world) => labOf(scenario, plan, settingsFor(scenario), world),
    judge(scenario, plan, first, run) {
      const task = taskOf(plan);
      if (task.type !== 'trial' && task.type !== 'subjects') return first.result;
      const searcher = { roles: task.roles, hosts: hostsOf(scenario, plan), settings: settingsFor(scenario) };
      return task.type === 'trial'
        ? judgeRepro(plan, task, first, searcher, run)
        : new SeedJudge(plan, task, searcher, run).judge(first);
    },
  };
  return property;
}

function checkWorkload({ name, system, workload }: Scenario, { clients }: ScenarioPlan): void {
  if (system.services === undefined)
    throw new ScenarioError(
      `scenario "${name}": atomicCalls() judges the requests of programs, and this system runs none.`,
      'Write process: services({ … }), or leave out this property.',
    );
  if (workload === undefined || clients.length === 0)
    throw new ScenarioError(
      `scenario "${name}": atomicCalls() needs clients with a workload.`,
      'Write workload: calls({ … }), or workload: openApi(…).',
    );
}

/** Every seed lists all subjects, so that the summary knows which are left. */
function countersOf({ baseline, parts }: TrialList, isAlone: boolean): Counters {
  const zeros = (names: readonly string[]): { [name: string]: number } =>
    Object.fromEntries(names.map((name) => [name, 0]));
  const namesOf = (isSingle: boolean): readonly string[] =>
    parts.flat().flatMap(({ name, usual }) => ((usual !== undefined) === isSingle ? [name] : []));
  return {
    'atomic-pairs': zeros(namesOf(false)),
    'atomic-singles': zeros(namesOf(true)),
    'atomic-untried': zeros(baseline.untried),
    'atomic-last-seed': zeros([String(lastSeedOf(parts.length, isAlone))]),
    judged: zeros([`${ID} trials`]),
  };
}
