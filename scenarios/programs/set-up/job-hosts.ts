/** The hosts of a set-up: the built-in servers, and one for each job. Jobs run one after another. */
import type { Ports, Process } from '../../../core/ports.ts';
import type { Program } from '../../../sim/programs/index.ts';
import { Kernel, machineCodec, PRINTED_LAST, whyNotUp } from '../../../sim/programs/index.ts';
import { attachServer, protocols, serverProgram } from '../../../sim/programs/servers/index.ts';
import type { System } from '../../engine/author/scenario.ts';
import { LOAD_TIMER } from '../../engine/run/load-timer.ts';
import { programKind } from '../runtime/runtime.ts';
import type { Job, SetUpOrder } from '../services/set-up.ts';

/** A job looks this often whether it is its turn. Before the first look, the servers have started. */
const LOOK_US = 100_000;
/** A server may listen first and migrate then. One that polls its database never gets quiet. */
const QUIET_US = 5_000_000;
const LISTENS_US_MAX = 60_000_000;

export class JobHosts {
  readonly system: System;
  readonly #order: SetUpOrder;
  /** The kernels, by host. A job has one from its start on. */
  readonly #kernels = new Map<number, Kernel>();

  constructor(order: SetUpOrder) {
    this.#order = order;
    const { servers, jobs } = order;
    const names = new Map<string, readonly number[]>();
    for (const [host, { name, service }] of servers.entries()) {
      names.set(service, [...(names.get(service) ?? []), host]);
      names.set(name, [host]);
    }
    for (const [i, { name }] of jobs.entries()) names.set(name, [servers.length + i]);
    const programs: readonly Program[] = [
      ...servers.map((one) => ({
        ...one,
        entry: serverProgram(one.kind),
        env: withoutFailures(one.env),
        prepare: attachServer,
        names,
      })),
      ...jobs.map((job) => ({ ...job, names, isJob: true as const })),
    ];
    this.system = {
      name: 'setup',
      kind: programKind(),
      servers: programs.length,
      hostNames: programs.map(({ name }) => name),
      codec: machineCodec(protocols),
      process: (ports) =>
        ports.node < servers.length
          ? this.#kernelOf(ports, programs[ports.node]!)
          : this.#inTurn(ports, programs[ports.node]!, jobs[ports.node - servers.length]!),
    };
  }

  /** The first job that has not ended well. */
  get job(): Job | undefined {
    return this.#order.jobs.find((_, i) => this.#kernelOfJob(i)?.service.life.exitCode !== 0);
  }

  /** Explains why that job has not ended. `missesHost` is true if it has failed to reach a host. */
  whyRunning(): { readonly facts: readonly string[]; readonly missesHost: boolean } {
    const kernel = this.#kernelOfJob(this.#order.jobs.indexOf(this.job!));
    if (kernel === undefined) return { facts: [], missesHost: false };
    const { unknownHosts, closedPorts } = kernel.service.machine.setbacks;
    return { facts: whyNotUp(kernel), missesHost: unknownHosts.size + closedPorts.size > 0 };
  }

  /** A server that catches its own failure may end with code 0, before it has made its tables. */
  warnings(): string[] {
    return this.#order.jobs.flatMap(({ ready, command }, i) => {
      const kernel = this.#kernelOfJob(i);
      if (!ready || kernel === undefined || kernel.endpoints.hasListened) return [];
      const printed = whyNotUp(kernel).flatMap((line) => (line.startsWith(' ') ? `"${line.trim()}"` : []));
      const output = printed.length === 0 ? 'It printed nothing' : `${PRINTED_LAST} ${printed.join(' ')}`;
      return `the set-up job ${command} has ready: true, but ended without listening. ${output}`;
    });
  }

  /** The data of the servers, by their names. */
  save(): ReadonlyMap<string, unknown> {
    const data = new Map<string, unknown>();
    for (const { service, machine } of this.#kernels.values())
      if (machine.saveData !== undefined) data.set(service.program.name, machine.saveData());
    return data;
  }

  #kernelOfJob(job: number): Kernel | undefined {
    return this.#kernels.get(this.#order.servers.length + job);
  }

  #kernelOf(ports: Ports, program: Program): Kernel {
    const kernel = new Kernel(ports, program);
    this.#kernels.set(ports.node, kernel);
    return kernel;
  }

  #inTurn(ports: Ports, program: Program, { ready }: Job): Process {
    const kernel = (): Kernel | undefined => this.#kernels.get(ports.node);
    const wait = (): void => ports.timers.set(LOAD_TIMER, ports.clock.monotonicUs() + LOOK_US);
    let [listensUs, quietUs] = [0, 0];
    const stopIfSettled = (running: Kernel): void => {
      if (running.endpoints.listening.length > 0)
        [listensUs, quietUs] = [listensUs + LOOK_US, quietUs + LOOK_US];
      if (quietUs < QUIET_US && listensUs < LISTENS_US_MAX) wait();
      else running.call(() => running.service.life.exit(0));
    };
    const look = (): void => {
      const running = kernel();
      if (running?.service.life.hasEnded) return;
      if (running !== undefined) return stopIfSettled(running);
      if (this.job?.name !== program.name) return wait();
      this.#kernelOf(ports, program).start();
      if (ready) wait();
    };
    return {
      start: wait,
      wake: (key) => (key === LOAD_TIMER ? look() : kernel()?.wake()),
      receive: (from, message) => {
        quietUs = 0;
        kernel()?.receive(from, message);
      },
      synced: (token, error) => kernel()?.synced(token, error),
      describe: () => kernel()?.describe() ?? null,
    };
  }
}

/** With its fixed seed, a stub would fail in every set-up or in none. */
function withoutFailures(env: Program['env']): Program['env'] {
  if (env['STUB'] === undefined) return env;
  const settings = JSON.parse(env['STUB']) as object;
  return { ...env, STUB: JSON.stringify({ ...settings, errors: 0, lostAnswers: 0, lateAnswers: 0 }) };
}
