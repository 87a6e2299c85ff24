/**
 * Takes the clients through the stages of a plan together. A stage begins when all clients have finished the
 * earlier ones. So a fault begins only after the system has recovered from the last one, and cannot mend what
 * that one broke. The plan and the outcomes decide this, never a property.
 */
import type { CustomObservation, Envelope, Observation } from '../../../core/observe.ts';
import { Calls } from '../../../properties/programs/services/calls.ts';
import type { World } from '../../../sim/world.ts';
import { startOf } from '../../engine/author/plan-parts.ts';
import type { LoadStage, ScenarioPlan } from '../../engine/author/scenario.ts';
import { AFTER_STAGES, type StageGate } from '../../engine/run/load-driver.ts';

/** Clients look at multiples of this time, so they begin a stage together. */
export const LOOK_US = 50_000;
export class LoadStages {
  readonly #stages: readonly LoadStage[];
  readonly #world: () => World;
  readonly #firstClient: number;
  readonly #healedAtUs: number;
  readonly #calls = new Calls(String);
  /** The stage of each client's next call. */
  readonly #reached: number[];
  /** The clients whose last call of a check was not served. No later stage begins while there are any. */
  readonly #unserved = new Set<number>();
  /** The latest stage in which each client has called. */
  readonly #called: number[];
  /** An experiment may have taken the fault of a stage out of the plan. */
  readonly #plannedFaults: ReadonlySet<number>;
  readonly #endedFaults = new Set<number>();
  /** The faults of the current stage. Those of the start do not wait for their stage. */
  #armed: readonly number[] = [];
  readonly #ofStart: ReadonlySet<number>;

  constructor(stages: readonly LoadStage[], { world: plan }: ScenarioPlan, world: () => World) {
    this.#stages = stages;
    this.#world = world;
    this.#firstClient = plan.servers;
    this.#plannedFaults = new Set(plan.episodes.map(({ id }) => id));
    this.#ofStart = new Set(plan.episodes.flatMap((one) => (startOf(one) === 0 ? one.id : [])));
    this.#healedAtUs = plan.phases.faultPhaseUs;
    this.#reached = Array<number>(plan.clients).fill(0);
    this.#called = Array<number>(plan.clients).fill(-1);
  }

  /** Takes all observations and notes of the world. */
  observe(observation: Observation, envelope: Envelope): void {
    const note = observation as CustomObservation;
    this.#calls.on[note.kind]?.(note, envelope);
    if (note.kind === 'faultEnded') this.#endedFaults.add(note['episode'] as number);
    const call = note.kind === 'completed' ? this.#calls.ended : null;
    if (call !== null && call.result !== 'broken') this.#unserved.delete(call.client - this.#firstClient);
  }

  gateOf(client: number): StageGate {
    return {
      isDone: (stage) => stage !== AFTER_STAGES && (this.#isHealed || this.#isDone(stage, client)),
      reach: (stage) => void (this.#reached[client] = stage),
      isOpen: (stage) => (stage === AFTER_STAGES ? this.#isHealed : this.#isOpen(stage)),
      call: (stage) => this.#call(stage, client),
      untilNextLookUs: (stage) => this.#untilNextLookUs(stage),
    };
  }

  get #isHealed(): boolean {
    return this.#world().nowUs >= this.#healedAtUs;
  }

  #isOpen(stage: number): boolean {
    return (
      this.#reached.every((reached) => reached >= stage) &&
      [...this.#unserved].every((client) => this.#called[client] === stage)
    );
  }

  #untilNextLookUs(stage: number): number {
    const { nowUs } = this.#world();
    const hasGivenUp = [...this.#unserved].some((client) => this.#reached[client]! > this.#called[client]!);
    const waitsForHealing = hasGivenUp || stage === AFTER_STAGES;
    return Math.max(LOOK_US - (nowUs % LOOK_US), waitsForHealing ? this.#healedAtUs - nowUs : 0);
  }

  #isDone(stage: number, client: number): boolean {
    const { faults = [], isCheck = false } = this.#stages[stage] ?? {};
    if (isCheck) return this.#called[client] === stage && !this.#unserved.has(client);
    const planned = faults.filter((id) => this.#plannedFaults.has(id));
    if (planned.length === 0) return this.#called[client] === stage;
    return planned.every((id) => this.#endedFaults.has(id));
  }

  #call(stage: number, client: number): void {
    const { faults = [], isCheck = false } = this.#stages[stage] ?? {};
    if (!this.#called.includes(stage)) {
      for (const id of this.#armed) this.#world().dropTrigger(id);
      this.#armed = faults.filter((id) => !this.#ofStart.has(id));
      for (const id of this.#armed) this.#world().armTrigger(id);
    }
    this.#called[client] = stage;
    if (isCheck) this.#unserved.add(client);
  }
}
