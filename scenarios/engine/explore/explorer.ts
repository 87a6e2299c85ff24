/** Runs schedules of a scenario one by one, and finds what else can happen in each. */
import type { Codec } from '../../../core/ports.ts';
import { neverRan, unexpectedlyUnchecked } from '../../../reports/result/unchecked.ts';
import { plainCodec } from '../../../sim/digest.ts';
import { holdsMessage, type Deviation } from '../../../sim/explore/schedule.ts';
import { Survey } from '../../../sim/explore/survey.ts';
import { Witness, type ToldDeviation } from '../../../sim/explore/witness.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';
import type { SeedResult } from '../run/run-contract.ts';
import { runSeed } from '../run/run-seed.ts';
import { verifyRun } from '../run/verify-run.ts';
import type { Bounds } from './bounds.ts';
import { calmPlan, withDeviations } from './calm-plan.ts';
import type { FoundSchedule } from './search.ts';

export interface Explored {
  /** Equal for runs that no host and no property can tell apart at their last deviation. */
  readonly digest: number;
  /** Deviations that could follow. */
  readonly possible: readonly Deviation[];
  /** When it violated a property, in virtual microseconds; null: it held. */
  readonly violatedUs: number | null;
  /**
   * The first event that was another one when the same schedule ran again; null: none was, or it ran once.
   */
  readonly difference: string | null;
  /** Properties that are not checked, or not in the end. */
  readonly switchedOff: readonly string[];
  /** The properties that had nothing to check. */
  readonly idle: readonly string[];
}

/** A schedule that violates a property, with its run. */
export interface Violating {
  readonly deviations: readonly ToldDeviation[];
  /** The plan that runs it again. */
  readonly plan: ScenarioPlan;
  readonly result: SeedResult;
}

export class Explorer {
  /** With the number of operations that the clients ask: some scenarios have fewer than were allowed. */
  readonly bounds: Required<Bounds>;
  private readonly scenario: Scenario;
  private readonly plan: ScenarioPlan;
  private readonly onRun: () => void;
  /** The digests of this search's runs. A run with fewer deviations than the last begins a new search. */
  private known = new Set<number>();
  private level = 0;

  /** @param onRun called after each run, so that a worker can show that it is alive */
  constructor(scenario: Scenario, bounds: Required<Bounds>, onRun: () => void = () => {}) {
    this.onRun = onRun;
    this.scenario = scenario;
    this.plan = calmPlan(scenario, bounds);
    this.bounds = { ...bounds, operations: this.plan.clients.flatMap((client) => client.operations).length };
  }

  /** @returns null if an earlier run was the same */
  run(deviations: readonly Deviation[]): Explored | null {
    if (deviations.length < this.level) this.known = new Set();
    this.level = deviations.length;
    const { scenario, bounds, known } = this;
    const { world } = this.plan;
    const crashes = deviations.filter(({ kind }) => kind === 'crash').length;
    const survey = new Survey({
      servers: world.servers,
      hosts: world.servers + world.clients,
      codec: this.codec,
      crashes: crashes < bounds.crashes,
      others: deviations.length - crashes < bounds.deviations,
      hold: bounds.hold,
      isSingle: deviations.length === 1,
      isKnown: (digest) => known.has(digest),
    });
    const plan = withDeviations(this.plan, deviations);
    const { findings, switchedOff, counters } = runSeed(scenario, world.seed, {
      plan,
      scout: survey,
      withTimeline: false,
    });
    const { digest, possible, isKnown, nowUs } = survey;
    known.add(digest);
    this.onRun();
    if (isKnown) return null;
    const violatedUs = findings.length === 0 ? null : nowUs;
    // Repeating a run triples its cost, so only the few simplest schedules are checked for determinism.
    const isRepeated = deviations.length <= 1 && !deviations.some(holdsMessage);
    const difference = isRepeated ? this.differenceIn(plan) : null;
    return { digest, possible, violatedUs, difference, switchedOff, idle: idleIn(scenario, counters) };
  }

  /** Runs a schedule again for its timeline. */
  explain({ deviations, untilUs }: FoundSchedule): Violating {
    const { world, ...rest } = withDeviations(this.plan, deviations);
    const plan = { ...rest, world: { ...world, phases: { ...world.phases, faultPhaseUs: untilUs } } };
    const witness = new Witness(this.codec);
    runSeed(this.scenario, world.seed, { plan, scout: witness, withTimeline: false });
    return {
      deviations: witness.deviationsInWords,
      plan,
      result: runSeed(this.scenario, world.seed, { plan }),
    };
  }

  private differenceIn(plan: ScenarioPlan): string | null {
    const verified = verifyRun(this.scenario, { plan });
    return verified.same ? null : verified.message;
  }

  private get codec(): Codec {
    return this.scenario.system.codec ?? plainCodec;
  }
}

/** A property that checks only the end of a run is skipped, which matters if no other one has work. */
function idleIn({ spec }: Scenario, counters: SeedResult['counters']): readonly string[] {
  const unchecked = unexpectedlyUnchecked({ counters }).map(({ property }) => property);
  const listed = (spec?.properties ?? []).map(({ id }) => id);
  return listed.every((id) => unchecked.includes(id))
    ? listed
    : listed.filter((id) => neverRan(id, { counters }) !== null);
}
