/** Runs the calls that clients make after the healing (`later-calls.ts`) in a world. */
import type { CustomObservation, Envelope, Observation } from '../../../core/observe.ts';
import type { Ports, Process } from '../../../core/ports.ts';
import { Calls } from '../../../properties/programs/services/calls.ts';
import { ErrorLog } from '../../../properties/programs/services/error-log.ts';
import { Rotations } from '../../../properties/programs/services/rotations.ts';
import { Streaks } from '../../../properties/programs/services/streaks.ts';
import { serviceAt } from '../../../properties/programs/services/service-at.ts';
import { Census } from '../../../sim/programs/index.ts';
import { supervisorOf } from '../../../sim/supervisor.ts';
import type { ScenarioPlan, System } from '../../engine/author/scenario.ts';
import type { Caller } from '../../engine/run/clients.ts';
import { AFTERWARDS_TIMER } from '../../engine/run/load-timer.ts';
import { LastRest } from './last-rest.ts';
import { LaterCalls, sleep, type Script, type Stage, type Tried } from './later-calls.ts';
import { programsPlanOf } from '../programs-plan.ts';

const LOOK_US = 500_000;
/** A property looks at a call that hangs before the client gives it up. */
const SPARE_US = 200_000;
/** Work that the last call left behind may still set timers for this long. */
const LINGERS_US = 2_000_000;

export function hasRounds({ clients }: ScenarioPlan): boolean {
  return clients.some(({ afterwards }) => afterwards?.hasRounds === true);
}

export class AfterwardsDriver {
  /** Null if the plan has no rounds. */
  readonly #census: Census | null;
  readonly #beginUs: number;
  readonly #withinUs: number;
  readonly #nowUs: () => number;
  readonly #calls = new Calls(String);
  readonly #streaks: Streaks;
  readonly #rotations: Rotations;
  readonly #errors: ErrorLog;
  readonly #rest: LastRest;
  /** Whether a function that works without faults has hung, or has never worked again. */
  #isBroken = false;
  /** The clients that have not finished, by host, and those of them that are alive. */
  readonly #unfinished = new Map<number, LaterCalls>();
  readonly #busy = new Set<number>();
  /** Each listener hears the end of the call with its id. */
  readonly #listeners = new Map<number, (tried: Tried) => void>();

  /** Null if the plan has no such calls. @param beginUs when the load is closed, and hosts have booted */
  static of(
    system: System,
    plan: ScenarioPlan,
    beginUs: number,
    nowUs: () => number,
  ): AfterwardsDriver | null {
    const some = plan.clients.find(({ afterwards }) => afterwards !== undefined)?.afterwards;
    return some === undefined ? null : new AfterwardsDriver(system, plan, some.withinUs, beginUs, nowUs);
  }

  private constructor(
    system: System,
    plan: ScenarioPlan,
    withinUs: number,
    beginUs: number,
    nowUs: () => number,
  ) {
    const serviceOf = (host: number): string => serviceAt(system.services ?? [], host)?.name ?? 'a client';
    this.#census = hasRounds(plan) ? new Census(serviceOf) : null;
    this.#beginUs = beginUs;
    this.#withinUs = withinUs;
    this.#nowUs = nowUs;
    this.#streaks = new Streaks(withinUs);
    const programs = programsPlanOf(system, plan) ?? { services: [], rotations: [] };
    this.#rotations = new Rotations(programs);
    this.#errors = new ErrorLog(programs);
    this.#rest = new LastRest(programs, withinUs);
    for (const [i, { afterwards }] of plan.clients.entries())
      if (afterwards !== undefined) this.#unfinished.set(plan.world.servers + i, new LaterCalls(afterwards));
  }

  get isOver(): boolean {
    return this.#busy.size === 0;
  }

  /** Call it at each boot of any host. */
  include(ports: Ports): void {
    this.#census?.include(ports);
    this.#rest.include(ports);
  }

  /** Takes all observations and notes of the world. */
  observe(observation: Observation, envelope: Envelope): void {
    const { kind, id } = observation as CustomObservation;
    for (const { on } of [this.#calls, this.#streaks, this.#rotations, this.#errors, ...this.#rest.watches])
      on[kind]?.(observation as CustomObservation, envelope);
    if (kind === 'exited' || kind === 'threw') this.#busy.delete(envelope.node);
    const call = this.#calls.ended;
    if (kind !== 'completed' || call === null) return;
    const listener = this.#listeners.get(id as number);
    this.#listeners.delete(id as number);
    listener?.({ result: call.result, isHopeless: this.#streaks.add(call) !== null });
  }

  /** Wraps the process of a client so that it also makes these calls. */
  drivenBy(caller: Caller, process: Process): Process {
    const { ports } = caller;
    const later = this.#unfinished.get(ports.node);
    if (later === undefined) return process;
    this.#busy.add(ports.node);
    const script = this.#script(later, caller);
    const goOn = (): void => {
      const step = script.next();
      if (step.done !== true) return wakeIn(ports, step.value);
      this.#unfinished.delete(ports.node);
      this.#busy.delete(ports.node);
    };
    return {
      ...process,
      start: () => {
        process.start?.();
        goOn();
      },
      wake: (key) => (key === AFTERWARDS_TIMER ? goOn() : process.wake(key)),
    };
  }

  *#script(later: LaterCalls, caller: Caller): Script {
    const stage = this.#stageOf(caller);
    yield* sleep(stage, this.#beginUs - this.#nowUs());
    // A client's module may rely on making one call at a time. So only calls that hang get company.
    const isWaiting = (): boolean =>
      [...this.#calls.open.values()].some(({ client }) => client === caller.ports.node);
    while (isWaiting() && this.#nowUs() < this.#beginUs + this.#withinUs) yield LOOK_US;
    while (supervisorOf(caller.ports)?.fleet.isQuiet === true) yield LOOK_US;
    const isServed = yield* later.script(stage);
    this.#isBroken ||= !isServed;
    // Further findings in a broken system mostly have the same cause.
    if (this.#busy.size === 1 && !this.#isBroken) yield* this.#rest.script(stage, caller.ports);
  }

  #stageOf(caller: Caller): Stage {
    return {
      nowUs: this.#nowUs,
      call: (op) => this.#call(caller, op),
      leavesReplicaOut: () => this.#rotations.uneven.length > 0,
      printsErrors: () => this.#errors.goingOn(this.#nowUs()).length > 0,
      alone: () => this.#alone(),
      census: (calls, restUs) => ({ calls, held: this.#census!.take((restUs - LINGERS_US) / 1_000) }),
      note: (rest, restUs, isLast) => caller.ports.note?.({ kind: 'rested', ...rest, restUs, isLast }),
    };
  }

  *#call({ ports, client, ask }: Caller, op: unknown): Script<Tried | null> {
    const untilUs = this.#nowUs() + this.#withinUs + SPARE_US;
    const id = ask(op);
    let tried: Tried | null = null;
    this.#listeners.set(id, (ended) => {
      tried = ended;
      wakeIn(ports, 0);
    });
    client.invoke(id, op, 0);
    // Each call has an event of its own, also if the last one has ended at once.
    do yield tried === null ? untilUs - this.#nowUs() : 0;
    while (tried === null && this.#nowUs() < untilUs);
    this.#listeners.delete(id);
    return tried;
  }

  *#alone(): Script {
    while (this.#busy.size > 1) yield LOOK_US;
    this.#census!.countsAll = true;
  }
}

function wakeIn({ timers, clock }: Ports, us: number): void {
  timers.set(AFTERWARDS_TIMER, clock.monotonicUs() + us);
}
