/** One replica behind the balancer: its address, whether it gets requests, and the connections to it. */
/* eslint-disable no-console -- what it prints is shown in timelines */
import { Agent } from 'node:http';
import type { Socket } from 'node:net';
import { connect } from 'node:net';
import type { Stage } from '../../../supervisor.ts';
import type { BalancerHost } from './host.ts';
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
  /** Whether its health is still that of a process that has got SIGTERM. */
  #wasLate = false;
  readonly #settings: BalancerSettings;
  readonly #platform: BalancerHost;

  constructor(name: string, settings: BalancerSettings, platform: BalancerHost) {
    const { port, idleMs } = settings;
    this.name = name;
    this.#settings = settings;
    this.#platform = platform;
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

  /** How far its deployment has come. Its connections stay open at each stage. */
  get stage(): Stage {
    return this.#platform.stageOf(this.name, this.#settings.afterSigtermMs);
  }

  /** Whether it has got SIGTERM, and the balancer does not know that yet. */
  get isLate(): boolean {
    return this.stage === 'late' || this.stage === 'gone';
  }

  currentHealth(): Health {
    const { stage, isLate } = this;
    if (stage === 'drained' || (this.#wasLate && !isLate)) [this.#health, this.#failures] = ['starting', 0];
    this.#wasLate = isLate;
    return this.#health;
  }

  /** Whether it may get a request for which no better replica is left. */
  get getsRequests(): boolean {
    const health = this.currentHealth();
    return (
      health === 'healthy' || (health === 'unhealthy' && this.#settings.failOpen && this.address !== null)
    );
  }

  /** It no longer listens, although it still gets requests after its SIGTERM. */
  noteRefused(request: string): void {
    this.#platform.noteClosedEarly(this.name, request, this.#settings.afterSigtermMs);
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
    const unless = this.#settings.failOpen ? ' while another one is healthy' : '';
    console.warn(`${this.name} is unhealthy, and gets no requests${unless}: ${why}`);
    this.#health = 'unhealthy';
    this.#closeIdle();
  }

  #closeIdle(): void {
    for (const socket of Object.values(this.agent.freeSockets).flat()) socket?.destroy();
  }
}
