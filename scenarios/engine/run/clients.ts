/** The clients of a world: their load, their calls after the healing, and the `atEnd` functions. */
import type { Ports, Process } from '../../../core/ports.ts';
import { supervisorOf, type Fleet } from '../../../sim/supervisor.ts';
import type { World } from '../../../sim/world.ts';
import type { ScenarioPlan, System } from '../author/scenario.ts';
import { OPEN_CALLS_US, settlesFromUs } from '../author/settle-plan.ts';
import { AfterwardsDriver, type Caller } from './afterwards.ts';
import { BOOT_US, FinalCalls } from './final-calls.ts';
import { Load } from './load-driver.ts';
import { LoadStages } from './load-stages.ts';
import type { SteeredWorld } from './steerer.ts';

export class Clients {
  readonly finalCalls: FinalCalls | null;
  readonly afterwards: AfterwardsDriver | null;
  readonly stages: LoadStages | null;
  readonly #system: System;
  readonly #plan: ScenarioPlan;
  readonly #world: () => World;
  readonly #steered: SteeredWorld | null;
  readonly #loads: readonly Load[];
  /** From then on, clients begin no planned call. Infinity: the plan does not settle. */
  readonly #closedAtUs: number;
  #fleet: Fleet | undefined;

  constructor(system: System, plan: ScenarioPlan, world: () => World, steered: SteeredWorld | null) {
    const closedAtUs = settlesFromUs(plan) ?? Infinity;
    const settles = closedAtUs !== Infinity;
    const isClosed = (): boolean => settles && world().nowUs >= closedAtUs;
    this.#system = system;
    this.#plan = plan;
    this.#world = world;
    this.#steered = steered;
    this.#closedAtUs = closedAtUs;
    this.stages = plan.stages === undefined ? null : new LoadStages(plan.stages, plan, world);
    this.#loads = plan.clients.map(
      (client, i) => new Load(client, i, plan.world.clients, isClosed, this.stages?.gateOf(i)),
    );
    this.afterwards = settles
      ? AfterwardsDriver.of(system, plan, closedAtUs + BOOT_US, () => world().nowUs)
      : null;
    const loadIsOver = settles ? (): boolean => this.loadIsOver : null;
    this.finalCalls =
      plan.atEnd === undefined ? null : new FinalCalls(plan.atEnd, plan, this.#loads, world, loadIsOver);
  }

  /** Never in a plan that does not settle. Calls that hang are not waited for, but a deployment is. */
  get loadIsOver(): boolean {
    const sinceUs = this.#world().nowUs - this.#closedAtUs;
    if (sinceUs < BOOT_US || this.afterwards?.isOver === false || this.#fleet?.isDeploying === true)
      return false;
    return sinceUs >= OPEN_CALLS_US || !this.#loads.some((load) => load.isBusy);
  }

  /** Call it at each boot of any host, before its process is made. */
  meet(ports: Ports): void {
    this.#fleet = supervisorOf(ports)?.fleet;
    this.afterwards?.include(ports);
  }

  /** The process of a client's boot. */
  boot(ports: Ports): Process {
    const { configuration, groups = [], world } = this.#plan;
    const system = this.#system;
    const load = this.#loads[ports.node - world.servers];
    if (load === undefined) throw new Error(`the plan has no load for host ${ports.node}`);
    let caller!: Caller;
    const loaded = load.boot(ports, (done, waits, ask) => {
      if (system.client === undefined) throw new Error(`the system "${system.name}" has no client`);
      caller = { ports, ask, client: system.client(ports, configuration, done, waits, ask, groups) };
      return caller.client;
    });
    const driven =
      this.#steered?.drive(caller, loaded) ?? this.afterwards?.drivenBy(caller, loaded) ?? loaded;
    const judges = this.finalCalls !== null && ports.node === world.servers;
    return judges ? this.finalCalls.drivenBy(ports, caller.client, driven) : driven;
  }
}
