/** Faults and properties offer experiments. This makes the plan of the one that a seed is dealt. */
import assert from 'node:assert';
import type { Property } from '../../../properties/property.ts';
import { addCounters, type Counters } from '../../../reports/result/counts/counters.ts';
import type { SchemaLine } from '../../../sim/store.ts';
import type { HandedOver, HandOver, Scenario, ScenarioPlan } from '../types.ts';
import {
  deal,
  lastSeedOf,
  seedsOfTrials,
  type Dealt,
  type Offer,
  type SeedKind,
  type Turn,
} from '../schedule/deal.ts';
import type { Only, Selectable, Selecting, Usage, Watch } from './selection.ts';

export interface PlanContext {
  readonly scenario: Scenario;
  /** The plan of a seed with the scenario's own faults and load, before any experiment has changed it. */
  readonly drawn: (seed: number) => ScenarioPlan;
}

/** One way to test a system. It gets the facts that it needs from `learn()`. */
export interface Experiment {
  /** `leaks` gets no seeds of its own. It changes the plans of some others. */
  readonly kind: SeedKind | 'leaks';
  /** Only for a kind with a list: the number of seeds that it takes. */
  batches?(context: PlanContext): number;
  /** As in `Offer`. */
  wideBatches?(context: PlanContext): number;
  /** As in `Offer`. */
  themes?(context: PlanContext): number;
  /** The result may depend only on the arguments, and must be plain data. */
  plan(plan: ScenarioPlan, turn: Turn, context: PlanContext): ScenarioPlan;
  /** All that there is to try, each with the count 0. So the summary knows what is left. */
  listed?(context: PlanContext): Counters;
  handOver?(asked: HandOver, context: PlanContext): HandedOver;
  /** Without it, `run --changed` makes the seeds of this kind whenever a program loads changed code. */
  readonly selectable?: Selectable;
}

/** A fault or a property that takes part in the plans. */
export interface Planner {
  readonly experiments?: readonly Experiment[];
  /** Adds what it needs to the plan of each seed that has a load. */
  amendPlan?(plan: ScenarioPlan, context: PlanContext): ScenarioPlan;
  /** The functions that use the same data as this one, the closest first. */
  relatedFunctions?(name: string, context: PlanContext): readonly string[];
  /** The plan of every seed with a load, if the system is too broken for any other. */
  onlyPlan?(context: PlanContext): ScenarioPlan | null;
}

/** The load and the faults that the scenario draws itself. */
const asDrawn: Experiment = { kind: 'faults', plan: (plan) => plan };

/** By `Scenario.plan`. So a copy of a scenario that has plans of its own is not among them. */
export const experimentsBehind = new WeakMap<Scenario['plan'], Experiments>();

export class Experiments implements Selecting {
  readonly #planners: readonly Planner[];
  readonly #offered: readonly Experiment[];
  readonly #context: PlanContext;

  /** @param planners the faults of the scenario, then its properties. They change a plan in this order */
  constructor(planners: readonly object[], context: PlanContext) {
    this.#planners = planners;
    this.#offered = this.#planners.flatMap(({ experiments = [] }) => experiments);
    this.#context = context;
  }

  /** Whether its plans may need runs of the system. */
  get learns(): boolean {
    const isGenerated = this.#context.scenario.workload?.forSystem !== undefined;
    return (
      isGenerated || this.#offered.length > 0 || this.#planners.some((one) => one.amendPlan !== undefined)
    );
  }

  /** Whether all its plans start a failed program again. Those of `production()` do, and trials. */
  get restartsPrograms(): boolean {
    return (
      this.#planners.some((one) => one.onlyPlan !== undefined) || !this.#offer().kinds.includes('faults')
    );
  }

  drawn(seed: number): ScenarioPlan {
    return this.#context.drawn(seed);
  }

  planOf(seed: number): ScenarioPlan {
    if (this.#offered.length === 0) return this.#amended(this.#context.drawn(seed));
    const offer = this.#offer();
    const dealt = deal(seed, offer);
    const plan = this.#planFor(seed, dealt);
    if (offer.kinds.length === 1 && !offer.kinds.includes('trials')) return plan;
    const counters = addCounters(plan.counters, this.#counters(dealt, offer));
    return { ...plan, ...(counters && { counters }), lastSeed: dealt.lastSeed };
  }

  /** A plan with a load, for runs that are written by hand. It needs nothing that only the lists need. */
  usualPlan(): ScenarioPlan {
    return this.#planFor(1, { kind: 'delays', index: 0, pass: 0, isRepeat: false, leakRounds: 'if cheap' });
  }

  /** Seeds 1 to this one try each kind of experiment, each batch and each theme. 0: there is no list. */
  lastSeed(): number {
    return this.#offered.some((one) => one.batches !== undefined) ? lastSeedOf(this.#offer()) : 0;
  }

  seedsOfTrials(): readonly number[] {
    return this.#offered.some(({ kind }) => kind === 'trials') ? seedsOfTrials(this.#offer()) : [];
  }

  relatedFunctions(name: string): readonly string[] {
    return this.#planners.flatMap((one) => one.relatedFunctions?.(name, this.#context) ?? []);
  }

  handOver(asked: HandOver): HandedOver | undefined {
    return this.#offered.find((one) => one.handOver !== undefined)?.handOver?.(asked, this.#context);
  }

  usages(watch: Watch): readonly Usage[] {
    return this.#offered.flatMap(({ selectable }) => selectable?.usage(this.#context, watch) ?? []);
  }

  schema(): readonly SchemaLine[] | undefined {
    return this.#offered.find(({ selectable }) => selectable?.schema)?.selectable?.schema?.(this.#context);
  }

  pairs(only: Only, experiments = this.#offered): ReadonlyMap<string, boolean> {
    return new Map(
      experiments.flatMap(({ selectable }) => [...(selectable?.pairs(this.#context, only) ?? [])]),
    );
  }

  narrow(plan: ScenarioPlan, seed: number, only: Only): ScenarioPlan | null {
    const dealt = deal(seed, this.#offer());
    const [own] = this.#ofKind(dealt.kind).flatMap(({ selectable }) =>
      selectable === undefined ? [plan] : (selectable.narrow(plan, dealt, this.#context, only) ?? []),
    );
    return own === undefined
      ? null
      : { ...own, counters: this.#selectedIn(plan.counters, only), isPartial: true };
  }

  /** The summary must not wait for the pairs and kinds that are not selected. */
  #selectedIn(counters: Counters = {}, only: Only): Counters {
    const pairs = this.pairs(only);
    const isUnused = (kind: string): boolean => {
      const lists = this.#offered.filter((one) => one.kind === kind && one.selectable !== undefined);
      return lists.length > 0 && ![...this.pairs(only, lists).values()].includes(true);
    };
    return Object.fromEntries(
      Object.entries(counters).map(([section, counts]) => {
        const isLeftOut = (name: string): boolean =>
          section === 'experiments' ? isUnused(name) : pairs.get(name) === false;
        return [section, Object.fromEntries(Object.entries(counts).filter(([name]) => !isLeftOut(name)))];
      }),
    );
  }

  #offer(): Offer {
    const { faults, properties } = this.#context.scenario;
    const kinds = new Set(this.#offered.flatMap(({ kind }) => (kind === 'leaks' ? [] : [kind])));
    // Every scenario has `process-alive`, and trials check it, too.
    const needsNoLoad = (one: Property & Planner): boolean =>
      one.id === 'process-alive' || one.experiments?.some(({ kind }) => kind === 'trials') === true;
    const hasOnlyTrials = kinds.has('trials') && faults.length === 0 && properties.every(needsNoLoad);
    if (!hasOnlyTrials) kinds.add('faults');
    const themed = this.#offered.filter(({ themes }) => themes !== undefined);
    const themes = (): number => Math.max(...themed.map((mix) => mix.themes?.(this.#context) ?? 0));
    return {
      kinds: [...kinds],
      ...(themed.length > 0 && { themes }),
      hasLeakRounds: this.#offered.some(({ kind }) => kind === 'leaks'),
      wideBatches: () =>
        Math.max(...this.#ofKind('trials').map((one) => one.wideBatches?.(this.#context) ?? 0)),
      batches: (kind) =>
        Math.max(
          Number(hasOnlyTrials),
          ...this.#ofKind(kind).map((one) => one.batches?.(this.#context) ?? 0),
        ),
    };
  }

  #ofKind(kind: Experiment['kind']): readonly Experiment[] {
    const all = this.#offered.filter((one) => one.kind === kind);
    return all.length > 0 ? all : [asDrawn];
  }

  #planFor(seed: number, dealt: Dealt): ScenarioPlan {
    const context = this.#context;
    const planned = (kind: Experiment['kind'], turn: Turn, from: ScenarioPlan): ScenarioPlan =>
      this.#ofKind(kind).reduce((plan, experiment) => experiment.plan(plan, turn, context), from);
    if (dealt.kind === 'trials') return planned('trials', dealt, context.drawn(seed));
    const [only] = this.#planners.flatMap((one) => one.onlyPlan?.(context) ?? []);
    if (only !== undefined) return only;
    const plan = this.#amended(planned(dealt.kind, dealt, context.drawn(seed)));
    return dealt.leakRounds === undefined ? plan : planned('leaks', dealt, plan);
  }

  #amended(plan: ScenarioPlan): ScenarioPlan {
    assert(plan.trials === undefined, 'a plan of trials has no load to amend');
    return this.#planners.reduce((own, one) => one.amendPlan?.(own, this.#context) ?? own, plan);
  }

  /** A seed lists only what it has waited for. */
  #counters({ kind: own, lastSeed, lastSeedOfTrials }: Dealt, offer: Offer): Counters | undefined {
    const isKnown = (kind: Experiment['kind']): boolean => lastSeed !== undefined || kind === own;
    const isEmpty = (kind: SeedKind): boolean =>
      (kind === 'trials' || kind === 'sweep') && isKnown(kind) && offer.batches(kind) === 0;
    const kinds = offer.kinds.filter((kind) => !isEmpty(kind));
    const experiments = Object.fromEntries(kinds.map((kind) => [kind, Number(kind === own)]));
    const listed = this.#offered.map((one) => (isKnown(one.kind) ? one.listed?.(this.#context) : undefined));
    const ofTrials = lastSeedOfTrials !== undefined &&
      offer.kinds.includes('trials') && { 'atomic-last-seed': { [lastSeedOfTrials]: 0 } };
    return listed.reduce(addCounters, { experiments, ...ofTrials });
  }
}
