/** The clients of a world: their load, and the `atEnd` functions. */
import type { Ports, Process } from '../../../core/ports.ts';
import { supervisorOf, type Fleet } from '../../../sim/supervisor.ts';
import type { World } from '../../../sim/world.ts';
import type { Ask, ClientProcess } from '../author/scenario.ts';
import { OPEN_CALLS_US, settlesFromUs } from '../author/settle-plan.ts';
import { BOOT_US, FinalCalls } from './final-calls.ts';
import { Load, type StageGate } from './load-driver.ts';
import type { Run } from './system-runtime.ts';
import { whereThrown } from './thrown.ts';

/** The parts of a client's boot that make a call. */
export interface Caller {
  readonly ports: Ports;
  readonly client: ClientProcess;
  readonly ask: Ask;
}

export class Clients {
  readonly finalCalls: FinalCalls | null;
  readonly #run: Run;
  readonly #world: () => World;
  readonly #loads: readonly Load[];
  /** From then on, clients begin no planned call. Infinity: the plan does not settle. */
  readonly #closedAtUs: number;
  #fleet: Fleet | undefined;

  /** @param gateOf holds the load of a client back, if the plan has stages */
  constructor(run: Run, world: () => World, gateOf?: (client: number) => StageGate | undefined) {
    const { plan } = run;
    const closedAtUs = settlesFromUs(plan) ?? Infinity;
    const settles = closedAtUs !== Infinity;
    const isClosed = (): boolean => settles && world().nowUs >= closedAtUs;
    this.#run = run;
    this.#world = world;
    this.#closedAtUs = closedAtUs;
    this.#loads = plan.clients.map(
      (client, i) => new Load(client, i, plan.world.clients, isClosed, gateOf?.(i)),
    );
    const loadIsOver = settles ? (): boolean => this.loadIsOver : null;
    const framesOf = (error: unknown): readonly string[] => this.framesOf(error);
    this.finalCalls =
      plan.atEnd === undefined
        ? null
        : new FinalCalls(plan.atEnd, plan, this.#loads, world, loadIsOver, framesOf);
  }

  /** Whether the time for planned calls is over. */
  protected get isClosed(): boolean {
    return this.#world().nowUs >= this.#closedAtUs;
  }

  /** Never in a plan that does not settle. Calls that hang are not waited for, but a deployment is. */
  get loadIsOver(): boolean {
    const sinceUs = this.#world().nowUs - this.#closedAtUs;
    if (sinceUs < BOOT_US || this.#fleet?.isDeploying === true) return false;
    return sinceUs >= OPEN_CALLS_US || !this.#loads.some((load) => load.isBusy);
  }

  /** Call it at each boot of any host, before its process is made. */
  meet(ports: Ports): void {
    this.#fleet = supervisorOf(ports)?.fleet;
  }

  /** The process of a client's boot. */
  boot(ports: Ports): Process {
    const { configuration, groups = [], world } = this.#run.plan;
    const { system } = this.#run.scenario;
    const load = this.#loads[ports.node - world.servers];
    if (load === undefined) throw new Error(`the plan has no load for host ${ports.node}`);
    let caller!: Caller;
    const loaded = load.boot(ports, (done, waits, ask) => {
      if (system.client === undefined) throw new Error(`the system "${system.name}" has no client`);
      caller = { ports, ask, client: system.client(ports, configuration, done, waits, ask, groups) };
      return caller.client;
    });
    const driven = this.drive(caller, loaded);
    const checks = this.finalCalls !== null && ports.node === world.servers;
    return checks ? this.finalCalls.drivenBy(ports, caller.client, driven) : driven;
  }

  /** A subclass may wrap the process of a client, to make calls that the plan does not list. */
  protected drive(_caller: Caller, process: Process): Process {
    return process;
  }

  /** The stack frames of an error that an `atEnd` function has thrown. */
  protected framesOf(error: unknown): readonly string[] {
    return whereThrown(error);
  }
}
