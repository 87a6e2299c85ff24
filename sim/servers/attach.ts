/** Finds the programs of the built-in servers, and connects them with the simulator. */
import { extname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { CannotRun } from '../cannot-run.ts';
import type { Guest } from '../guest/index.ts';
import { makeTracer, noteSimulatorError } from '../guest/index.ts';
import { HeldStatements } from '../held-statements.ts';
import type { HostPorts } from '../host.ts';
import { makeBalancerHost } from './balancer/host.ts';
import { supervisorOf } from '../supervisor.ts';
import { makePostgresHost } from './postgres/host.ts';
import type { Simulator } from './simulator.ts';
import { SIMULATOR } from './simulator.ts';
import { makeStubHost } from './stub/host.ts';

/** By the random stream of their host, which stays the same across boots. */
const keptByHost = new WeakMap<object, object>();

/** @param name of its folder. The file has the extension of this one: `.js` after the build */
export function serverProgram(name: string): string {
  return fileURLToPath(new URL(`${name}/main${extname(import.meta.url)}`, import.meta.url));
}

/** The `Program.prepare` of a built-in server. */
export function attachServer(guest: Guest): void {
  const fleet = supervisorOf(guest.ports)?.fleet;
  const { random, statements: held = new HeldStatements() } = guest.ports as HostPorts;
  const value: Simulator = {
    // Stories follow a request through a balancer as through any program.
    tracer: guest.program.entry === serverProgram('balancer') ? null : makeTracer(guest),
    balancer: makeBalancerHost(guest),
    postgres: makePostgresHost(guest),
    stub: makeStubHost(guest),
    showData: (list) => void (guest.machine.listData = list),
    held,
    below: (bound) => random.below(bound),
    kept<T extends object>(make: () => T): T {
      if (!keptByHost.has(random)) keptByHost.set(random, make());
      return keptByHost.get(random) as T;
    },
    setUpData: () => guest.program.setUp?.read(),
    saveData: (save) => void (guest.machine.saveData = save),
    isDraining: (address) => guest.hostsOf(address).some((host) => fleet?.isDraining(host)),
    noteRefusal(answer, instead) {
      const message = `${guest.program.name} answered: ${answer}.`;
      noteSimulatorError(answer, new CannotRun('UNSUPPORTED', message, instead));
    },
  };
  Object.defineProperty(guest.globals['process'], SIMULATOR, { value });
}
