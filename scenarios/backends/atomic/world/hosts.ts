/** Tells race tests the role of each simulated host: client, user's program, database or outside service. */
import assert from 'node:assert';
import type { HostRole } from '../../../../properties/backends/atomic/steps.ts';
import { serviceAt } from '../../../../properties/programs/services/service-at.ts';
import type { ServiceFacts } from '../../../../sim/faults/faults.ts';
import { hostName, type WorldPlan } from '../../../../sim/plan.ts';
import { definitionOf } from '../../../../sim/programs/servers/index.ts';
import type { Scenario, ScenarioPlan } from '../../../engine/author/scenario.ts';

export class Hosts {
  readonly services: readonly ServiceFacts[];
  readonly clients: number;
  readonly #world: WorldPlan;
  readonly #roles: readonly HostRole[];

  constructor(services: readonly ServiceFacts[], world: WorldPlan) {
    this.services = services;
    this.clients = world.clients;
    this.#world = world;
    this.#roles = Array.from({ length: world.servers }, (_, host): HostRole => {
      const found = serviceAt(services, host);
      assert(found !== undefined, 'each server belongs to a service');
      const { name: service, kind } = found;
      const definition = definitionOf(kind);
      if (definition === undefined || definition.isProxy === true) return { service, role: 'service' };
      return { service, role: definition.faults.role === 'database' ? 'database' : 'outside' };
    });
  }

  /** Mails are no steps, so only the data shows them. */
  get hasMail(): boolean {
    return this.services.some(({ hosts }) => hosts.some((host) => this.isMail(host)));
  }

  isMail(host: number): boolean {
    return definitionOf(serviceAt(this.services, host)?.kind ?? '')?.detection?.holds === 'mail';
  }

  roleOf(host: number): HostRole {
    return this.#roles[host] ?? { service: 'client', role: 'service' };
  }

  nameOf(host: number): string {
    return hostName(host, this.#world);
  }

  /** @param client its number, from 0 */
  ofClient(client: number): number {
    return this.#world.servers + client;
  }

  isClient(host: number): boolean {
    return host >= this.#world.servers;
  }

  /** Whether it runs a program of the user's. */
  isProgram(host: number): boolean {
    return serviceAt(this.services, host)?.kind === 'program';
  }

  isProxy(host: number): boolean {
    return definitionOf(serviceAt(this.services, host)?.kind ?? '')?.isProxy === true;
  }

  replicasOf(host: number): readonly number[] {
    return serviceAt(this.services, host)?.hosts ?? [];
  }
}

export function hostsOf({ system }: Scenario, plan: ScenarioPlan): Hosts {
  return new Hosts(system.services ?? [], plan.world);
}
