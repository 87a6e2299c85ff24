/**
 * The supervisor keeps what a platform such as Kubernetes knows of the program of each host: its version, and
 * how far a deployment has come. This outlives crashes. The kernel of the host takes the steps
 * (programs/kernel/replacement.ts).
 */
import type { Ports, Process } from '../core/ports.ts';
import { defined } from '../core/assert.ts';

/** How a deployment replaces each program. */
export interface Deployment {
  /** From taking the replica out of service to SIGTERM. */
  readonly drainUs: number;
  /** From SIGTERM to SIGKILL. */
  readonly graceUs: number;
  /** The position among the versions of the service; null: the version stays. */
  readonly version: number | null;
  /** SIGTERM waits a moment for a request, so that the program is busy. */
  readonly meetsRequest: boolean;
  /** Clients begin no call between SIGTERM and the end of the program. */
  readonly isQuiet: boolean;
}

/** A deployment to some hosts, one after another. */
export class Rollout {
  readonly deployment: Deployment;
  /** Called at each SIGTERM. */
  readonly touch: () => void;
  readonly #end: () => void;
  #waiting: Supervisor[];
  #current: Supervisor | undefined;

  /** @param end called when the last host is ready, or at once if another rollout is on one of the hosts */
  constructor(hosts: readonly Supervisor[], deployment: Deployment, touch: () => void, end: () => void) {
    this.deployment = deployment;
    this.touch = touch;
    this.#end = end;
    this.#waiting = hosts.some(({ rollout }) => rollout !== null) ? [] : [...hosts];
    this.goOn();
  }

  goOn(): void {
    this.#current = this.#waiting.shift();
    if (this.#current === undefined) this.#end();
    else this.#current.begin(this);
  }

  /** No further program gets SIGTERM. One that has got it keeps its whole grace time. */
  cancel(): void {
    this.#waiting = [];
    if (this.#current?.phase === 'draining') this.#current.finish();
  }
}

/**
 * A replica, as a balancer treats it. `drained`: it gets no new requests. `late`: it has got SIGTERM, and
 * still gets them. `gone`: the same, but that program has ended.
 */
export type Stage = 'serving' | 'drained' | 'late' | 'gone';

export class Supervisor {
  readonly fleet: Fleet;
  version = 0;
  phase: 'serving' | 'draining' | 'stopping' | 'starting' = 'serving';
  /** Null exactly while it is `serving`. */
  rollout: Rollout | null = null;
  /** Whether a program has ever listened here. Then its successor is ready only when it listens. */
  hasListened = false;
  /** The ports on which its programs listen now. */
  listening = (): readonly number[] => [];
  /** A variable of its program, also one that the program has loaded from a file. */
  variable: (name: string) => string | undefined = () => undefined;
  /** Gives the kernel an event. */
  wake = (): void => {};
  #sigtermAtUs = -Infinity;

  constructor(fleet: Fleet) {
    this.fleet = fleet;
  }

  get deployment(): Rollout['deployment'] {
    return defined(this.rollout, 'a host that is not serving has a rollout').deployment;
  }

  begin(rollout: Rollout): void {
    this.rollout = rollout;
    this.phase = 'draining';
    this.wake();
  }

  /** The program gets SIGTERM now. */
  stop(): void {
    this.phase = 'stopping';
    this.#sigtermAtUs = this.fleet.nowUs();
  }

  /**
   * @param lateUs Kubernetes removes an endpoint while it sends SIGTERM, so a balancer may learn of it this
   *   much later. 0: the balancer is told first
   */
  stage(lateUs: number): Stage {
    const { phase } = this;
    if (this.fleet.nowUs() < this.#sigtermAtUs + lateUs) return phase === 'stopping' ? 'late' : 'gone';
    // Without time to drain, requests come until SIGTERM.
    const isUntold = phase === 'draining' && (lateUs > 0 || this.deployment.drainUs === 0);
    return phase === 'serving' || isUntold ? 'serving' : 'drained';
  }

  /** The old program is gone, for whatever reason. */
  startNext(): void {
    this.version = this.rollout?.deployment.version ?? this.version;
    this.phase = 'starting';
  }

  finish(): void {
    const { rollout } = this;
    this.rollout = null;
    this.phase = 'serving';
    rollout?.goOn();
  }
}

/** What the programs and the load may know of the faults. */
interface Conditions {
  isPaused(): boolean;
  /** Whether all faults have ended for good. */
  isHealed(): boolean;
  /** Whether the host's own link is down, so that it can reach no other host, not even a client. */
  isCutOff(host: number): boolean;
}

const calm: Conditions = {
  isPaused: () => false,
  isHealed: () => false,
  isCutOff: () => false,
};

/** The supervisors of a world. */
export class Fleet {
  readonly #all: readonly Supervisor[];

  /** The time of the world. */
  readonly nowUs: () => number;
  /** The process that runs on a host now; null if there is none. */
  readonly processOf: (host: number) => Process | null;

  readonly conditions: Conditions;

  constructor(hosts: number, nowUs = () => 0, processOf: Fleet['processOf'] = () => null, conditions = calm) {
    this.conditions = conditions;
    this.processOf = processOf;
    this.nowUs = nowUs;
    this.#all = Array.from({ length: hosts }, () => new Supervisor(this));
  }

  of(host: number): Supervisor {
    return defined(this.#all[host], 'each host has a supervisor');
  }

  get isDeploying(): boolean {
    return this.#all.some(({ phase }) => phase !== 'serving');
  }

  /** Whether clients must begin no call now. */
  get isQuiet(): boolean {
    if (this.conditions.isPaused()) return true;
    return this.#all.some((one) => one.phase === 'stopping' && one.deployment.isQuiet);
  }
}

/** Undefined outside a simulated world. */
export function supervisorOf(ports: Ports & { readonly supervisor?: Supervisor }): Supervisor | undefined {
  return ports.supervisor;
}
