/**
 * The supervisor keeps what a platform such as Kubernetes knows of the program of each host: its version, and
 * how far a deployment has come. This outlives crashes. The kernel of the host takes the steps
 * (guest/kernel/replacement.ts).
 */
import type { Ports } from '../core/ports.ts';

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
  /** Gives the kernel an event. */
  wake = (): void => {};

  constructor(fleet: Fleet) {
    this.fleet = fleet;
  }

  begin(rollout: Rollout): void {
    this.rollout = rollout;
    this.phase = 'draining';
    this.wake();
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

/** The supervisors of a world. */
export class Fleet {
  readonly #all: readonly Supervisor[];

  constructor(hosts: number) {
    this.#all = Array.from({ length: hosts }, () => new Supervisor(this));
  }

  of(host: number): Supervisor {
    return this.#all[host]!;
  }

  /** Whether a balancer should send no new request to this host. */
  isDraining(host: number): boolean {
    const { phase = 'serving', rollout } = this.#all[host] ?? {};
    // Without time to drain, requests come until SIGTERM.
    return phase !== 'serving' && !(phase === 'draining' && rollout!.deployment.drainUs === 0);
  }

  get isDeploying(): boolean {
    return this.#all.some(({ phase }) => phase !== 'serving');
  }

  get isQuiet(): boolean {
    return this.#all.some(({ phase, rollout }) => phase === 'stopping' && rollout!.deployment.isQuiet);
  }
}

/** Undefined outside a simulated world. */
export function supervisorOf(ports: Ports & { readonly supervisor?: Supervisor }): Supervisor | undefined {
  return ports.supervisor;
}
