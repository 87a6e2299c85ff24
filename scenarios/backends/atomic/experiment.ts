/** Connects `atomicCalls()` to a campaign: turns a seed into the plan for one batch of its race tests. */
import { isDeepStrictEqual } from 'node:util';
import { addCounters } from '../../../reports/result/counts/counters.ts';
import type { Experiment, PlanContext } from '../../programs/schedule/experiments.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import type { Turn } from '../../programs/schedule/deal.ts';
import { handOver } from './hand-over.ts';
import type { Settings, SurveyOptions } from './plan/options.ts';
import type { Survey } from './requests/operations.ts';
import { Surveyor } from './survey/learn-survey.ts';
import type { PlannedCall } from './plan/trial.ts';
import { batchAt, laterSeedsOf, type LaterSeeds } from './list/later-seeds.ts';
import { BATCHES_MAX, TrialList } from './list/trial-list.ts';
import { usageIn } from './list/usage.ts';
import { traitsOf } from '../../engine/author/system-kind.ts';
import { runsPrograms } from '../../../properties/programs/traits.ts';
import type { Scenario, ScenarioPlan, Workload } from '../../programs/types.ts';

export function trialExperiment(
  options: SurveyOptions,
  settingsFor: (scenario: Scenario) => Settings,
): Experiment {
  const kept = new WeakMap<Scenario, Lists>();
  const listsOf = (context: PlanContext): Lists => {
    const lists = kept.get(context.scenario) ?? new Lists(context, options, settingsFor(context.scenario));
    kept.set(context.scenario, lists);
    return lists;
  };
  return {
    kind: 'trials',
    batches: (context) => listsOf(context).first.length + listsOf(context).laterSeeds.count,
    wideBatches: (context) => listsOf(context).first.wideBatches,
    plan: (_, turn, context) => listsOf(context).planOf(turn),
    listed: (context) => listsOf(context).first.counters,
    handOver: (asked, context) => handOver(asked, context, (calls) => listsOf(context).surveyWith(calls)),
    selectable: {
      usage: (context, watch) => usageIn(listsOf(context).surveyor(0).survey(watch), watch.marks),
      schema: (context) => listsOf(context).surveyor(0).schema(),
      pairs: (context, only) => listsOf(context).first.pairs(only),
      narrow(plan, turn, context, only) {
        const lists = listsOf(context);
        const { isLater, index } = batchAt(turn.index, lists.laterSeeds);
        // Nothing has shown which code the later routes run.
        return isLater ? plan : lists.ofPass(turn.pass).narrow(plan, { ...turn, index }, only);
      },
    },
  };
}

/** The lists of one scenario. Each is made when it is first needed. */
class Lists {
  readonly #context: PlanContext;
  readonly #options: SurveyOptions;
  readonly #settings: Settings;
  #first: TrialList | undefined;
  #ofLatestPass: TrialList | undefined;
  #ofLaterRoutes: TrialList | undefined;

  constructor(context: PlanContext, options: SurveyOptions, settings: Settings) {
    this.#context = context;
    this.#options = options;
    this.#settings = settings;
  }

  get first(): TrialList {
    return (this.#first ??= new TrialList(this.surveyor(0), this.#settings));
  }

  get laterSeeds(): LaterSeeds {
    const { length, wideBatches } = this.first;
    return laterSeedsOf(length, wideBatches, this.#context.scenario.workload?.later?.seeds ?? 0);
  }

  surveyor(pass: number): Surveyor {
    return new Surveyor(this.#context, workloadOf(this.#context), pass, this.#options);
  }

  ofPass(pass: number): TrialList {
    if (pass === 0) return this.first;
    if (this.#ofLatestPass?.pass !== pass)
      this.#ofLatestPass = new TrialList(this.surveyor(pass), this.#settings);
    return this.#ofLatestPass;
  }

  planOf({ index: place, pass }: Turn): ScenarioPlan {
    const { laterSeeds } = this;
    const { isLater, index } = batchAt(place, laterSeeds);
    if (!isLater) return this.ofPass(pass).planOf(index, this.first.length);
    const surveyor = this.#laterSurveyor();
    this.#ofLaterRoutes ??= new TrialList(surveyor, this.#settings, this.first);
    const counters = addCounters(this.#ofLaterRoutes.counters, surveyor.workload.counters);
    // That list may be longer than its seeds, so each pass goes on where the last one has ended.
    const done = pass * (laterSeeds.count + BATCHES_MAX - 1);
    return {
      ...this.#ofLaterRoutes.planOf(done + index, done + laterSeeds.count),
      ...(counters && { counters }),
    };
  }

  /** The survey from whose walk these calls come. */
  surveyWith(calls: readonly PlannedCall[]): Survey {
    const { walk = [], later } = workloadOf(this.#context);
    // The calls of other workloads follow, and differ in each pass.
    const isOfFirst = calls.every(({ op, index }, i) => isDeepStrictEqual(op, walk[index ?? i]?.op ?? op));
    return (isOfFirst || later === undefined ? this.surveyor(0) : this.#laterSurveyor()).survey();
  }

  #laterSurveyor(): Surveyor {
    const workload = workloadOf(this.#context);
    const later = { ...workload, ...workload.later?.find(), functions: [], hasLongCalls: true };
    return new Surveyor(this.#context, later, 0, this.#options, 'later');
  }
}

/** @throws ScenarioError */
function workloadOf({ scenario, drawn }: PlanContext): Workload {
  const { name, system, workload } = scenario;
  if (!runsPrograms(traitsOf(system)))
    throw new ScenarioError(
      `scenario "${name}": atomicCalls() checks the requests of programs, and this system runs none.`,
      'Write process: services({ … }), or leave out this property.',
    );
  if (workload === undefined || drawn(1).clients.length === 0)
    throw new ScenarioError(
      `scenario "${name}": atomicCalls() needs clients with a workload.`,
      'Write workload: calls({ … }), or workload: openApi(…).',
    );
  return workload;
}
