/** One replica behind the balancer: its address, whether it gets requests, and the connections to it. */
/* eslint-disable no-console -- what it prints is told in stories */
import { Agent } from 'node:http';
import type { Socket } from 'node:net';
import { connect } from 'node:net';
import { simulator } from '../simulator.ts';
import type { BalancerSettings } from './settings.ts';

/** Failed health checks in a row that take a replica out. */
const failuresMax = { starting: 50, healthy: 2, unhealthy: Infinity };

/** `starting`: its newest process has not passed a health check yet. */
type Health = keyof typeof failuresMax;

export class Replica {
  readonly name: string;
  /** Keeps idle connections for the next request. */
  readonly agent: Agent;
  /** Null until its name has been found. */
  address: string | null = null;
  #health: Health = 'starting';
  #failures = 0;

  constructor(name: string, { port, idleMs }: BalancerSettings) {
    this.name = name;
    this.agent = Object.assign(new Agent({ keepAlive: true, maxFreeSockets: Infinity }), {
      // Node's own would send keep-alive probes.
      createConnection: () => connect({ host: this.address!, port, noDelay: true }),
      // Node's own would follow the server's hint: `Keep-Alive: timeout=5`.
      keepSocketAlive: (socket: Socket) => {
        socket.setTimeout(idleMs);
        return idleMs > 0 && this.#health !== 'unhealthy' && socket.remoteAddress === this.address;
      },
    });
  }

  /** Whether a deployment is about to stop it, or has stopped it. Its connections stay open. */
  get isDraining(): boolean {
    return simulator()!.isDraining(this.name);
  }

  /** Only a healthy one gets requests. */
  currentHealth(): Health {
    if (this.isDraining) [this.#health, this.#failures] = ['starting', 0];
    return this.#health;
  }

  isAt(address: string): void {
    if (address === this.address) return;
    if (this.address !== null) console.log(`${this.name} has moved to ${address}`);
    this.address = address;
    this.#closeIdle();
  }

  passedCheck(): void {
    if (this.#health === 'unhealthy') console.log(`${this.name} is healthy, and gets requests`);
    [this.#health, this.#failures] = ['healthy', 0];
  }

  failedCheck(why: string): void {
    this.#failures += 1;
    if (this.#failures < failuresMax[this.#health]) return;
    console.warn(`${this.name} is unhealthy, and gets no requests: ${why}`);
    this.#health = 'unhealthy';
    this.#closeIdle();
  }

  #closeIdle(): void {
    for (const socket of Object.values(this.agent.freeSockets).flat()) socket?.destroy();
  }
}
