/**
 * The steps of a deployment on one machine: drain, SIGTERM, at worst SIGKILL, and wait until the next program
 * is ready. The supervisor of the host has the phase, because a crash ends the kernel.
 */
import type { Ports } from '../../../core/ports.ts';
import type { Alarm } from '../../streams/connection.ts';
import { isSegment } from '../../streams/segment.ts';
import type { Rollout, Supervisor } from '../../supervisor.ts';
import { KILLED, signals } from '../linux/numbers.ts';
import type { MachineNetwork } from '../network/machine-network.ts';
import { listensForSignal, signalFirst } from '../node/process/signals.ts';
import { noteKeptAlive } from '../trace/kept-alive.ts';
import type { RunningProgram } from './running-program.ts';

/** How long SIGTERM waits for a request. */
const REQUEST_WAIT_US = 1_000_000;
/** By then the program has usually read the request, and not yet answered it. */
const AFTER_REQUEST_US = 200;

/** A replacement needs these parts of the kernel. */
export interface Replaced {
  readonly ports: Ports;
  readonly networkStack: MachineNetwork;
  readonly service: RunningProgram;
  /** Whether the program has ended, and will start again. */
  readonly willRestart: boolean;
}

export class Replacement {
  readonly #kernel: Replaced;
  readonly #supervisor: Supervisor;
  /** The rollout whose drain has begun here. */
  #rollout: Rollout | null = null;
  #nextStep: Alarm | null = null;
  #awaitsRequest = false;

  constructor(kernel: Replaced, supervisor: Supervisor) {
    this.#kernel = kernel;
    this.#supervisor = supervisor;
    supervisor.listening = () => kernel.networkStack.endpoints.listening;
    supervisor.variable = (name) => variableOf(kernel.service, name);
    // A crash has done the work of the signals.
    if (supervisor.phase !== 'serving') supervisor.startNext();
  }

  /** Whether the program has got SIGTERM from a deployment. */
  get isStopping(): boolean {
    return this.#supervisor.phase === 'stopping';
  }

  /** Call it at the end of each event. */
  look(): void {
    const supervisor = this.#supervisor;
    const { networkStack, service, willRestart } = this.#kernel;
    const listens = (): boolean => networkStack.endpoints.listening.length > 0;
    supervisor.hasListened ||= listens();
    if (supervisor.phase === 'draining' && supervisor.rollout !== this.#rollout) this.#drain();
    if (supervisor.phase !== 'starting' || willRestart) return;
    if (!service.life.isAlive || !supervisor.hasListened || listens()) supervisor.finish();
  }

  /** A server is busy after a request. Other programs, such as workers, are after any data. */
  received(message: unknown): void {
    if (!this.#awaitsRequest || !isSegment(message) || message.data === null) return;
    if (message.isFromClient || !this.#supervisor.hasListened)
      this.#then(AFTER_REQUEST_US, () => this.#terminate());
  }

  /** The program has ended, or its machine has stopped. */
  ended(): void {
    this.#cancel();
    if (this.#supervisor.phase !== 'serving') this.#supervisor.startNext();
  }

  #drain(): void {
    this.#rollout = this.#supervisor.rollout;
    if (!this.#kernel.service.life.isAlive) return this.ended();
    const { drainUs, meetsRequest } = this.#rollout!.deployment;
    this.#then(drainUs, () => {
      if (!meetsRequest) return this.#terminate();
      this.#then(REQUEST_WAIT_US, () => this.#terminate());
      this.#awaitsRequest = true;
    });
  }

  #terminate(): void {
    const { ports, service } = this.#kernel;
    const { graceUs } = this.#rollout!.deployment;
    const { stopSignal: signal, isPid1 = false } = service.program;
    const isIgnored = isPid1 && !listensForSignal(service, signal ?? 'SIGTERM');
    this.#supervisor.stop();
    this.#rollout!.touch();
    ports.emit({ kind: 'sigterm', graceUs, ...(signal && { signal }), ...(isIgnored && { isIgnored }) });
    signalFirst(service, signal ?? 'SIGTERM');
    this.#then(graceUs, () => this.#kill(graceUs));
  }

  #kill(graceUs: number): void {
    const { ports, service, networkStack } = this.#kernel;
    const { listening, connections } = networkStack.endpoints;
    const peers = [...new Set(connections.map(({ address }) => address.peer))];
    noteKeptAlive(service);
    ports.emit({ kind: 'graceOutlasted', graceUs, listening, peers });
    service.life.end({
      code: KILLED + signals['SIGKILL']!,
      failure: null,
      isClean: false,
      signal: 'SIGKILL',
    });
  }

  /** Replaces the next step. It is not taken if the rollout has been cancelled meanwhile. */
  #then(us: number, step: () => void): void {
    this.#cancel();
    this.#nextStep = this.#kernel.networkStack.alarm(us, () => {
      this.#cancel();
      if (this.#supervisor.rollout === this.#rollout) step();
    });
  }

  #cancel(): void {
    this.#nextStep?.cancel();
    this.#nextStep = null;
    this.#awaitsRequest = false;
  }
}

/** A program has no globals before it starts. */
function variableOf(service: RunningProgram, name: string): string | undefined {
  const process = (service.globals as RunningProgram['globals'] | undefined)?.['process'];
  return (process as NodeJS.Process | undefined)?.env[name] ?? service.program.env[name];
}
