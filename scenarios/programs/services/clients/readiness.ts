/** A client waits before its first call until the services are ready, as a deployment's traffic does. */
import { untraced } from '../../../../sim/programs/index.ts';
import type { Guest } from '../../../../sim/programs/index.ts';
import { supervisorOf } from '../../../../sim/supervisor.ts';

/** A service with `ready`. */
export interface Awaited {
  readonly replicas: readonly { readonly name: string; readonly host: number }[];
  /** The service's health route; null: it only has to listen. */
  readonly path: string | null;
  /** Null: any port. */
  readonly port: number | null;
}

const LOOK_US = 50_000;
const PROBE_US = 250_000;
const PROBE_MS_MAX = 2_000;
/** A fault may have hit a replica at its start. So the others wait for it only this long. */
const STRAGGLER_US = 2_000_000;

export class Readiness {
  /** The host that the client waits for, and what it lacks; null: it waits for none. */
  obstacle: { readonly host: number; readonly what: string } | null = null;
  readonly #client: Guest;

  constructor(client: Guest) {
    this.#client = client;
  }

  /** Call it as the client's program. */
  async wait(services: readonly Awaited[]): Promise<void> {
    for (const service of services) await this.#waitFor(service);
    this.obstacle = null;
  }

  async #waitFor(service: Awaited): Promise<void> {
    const client = this.#client;
    // A shrunk run leaves hosts out.
    const left = new Set(service.replicas.filter(({ host }) => client.ports.servers.includes(host)));
    let untilUs = Infinity;
    while (left.size > 0 && client.clockUs < untilUs) {
      for (const replica of left) {
        const { name, host } = replica;
        this.obstacle ??= { host, what: `${name} did not listen` };
        const what = await this.#lackOf(replica, service);
        if (what !== null) this.obstacle = { host, what: `${name} ${what}` };
        else if (left.has(replica)) {
          left.delete(replica);
          untilUs = Math.min(untilUs, client.clockUs + STRAGGLER_US);
        }
      }
      const listens = [...left].some(({ host }) => this.#portsOf(host, service).length > 0);
      if (left.size > 0)
        await new Promise<void>((resolve) => client.work(listens ? PROBE_US : LOOK_US, resolve));
    }
  }

  #portsOf(host: number, { port }: Awaited): readonly number[] {
    const ports = supervisorOf(this.#client.ports)?.fleet.of(host).listening() ?? [];
    return ports.filter((one) => port === null || one === port);
  }

  /** @returns the rest of a sentence; null: it is ready */
  async #lackOf({ name, host }: Awaited['replicas'][number], service: Awaited): Promise<string | null> {
    let lack = 'did not listen';
    for (const port of this.#portsOf(host, service)) {
      if (service.path === null) return null;
      const outcome = await untraced(this.#client, () =>
        this.#probe(`http://${name}:${port}${service.path}`),
      );
      if (outcome === null) return null;
      lack = `${outcome} GET ${service.path} on port ${port}`;
    }
    return lack;
  }

  async #probe(url: string): Promise<string | null> {
    const { fetch, AbortSignal } = this.#client.globals['globalThis'] as typeof globalThis;
    try {
      // Calls must not inherit a connection that tracing leaves out.
      const headers = { connection: 'close' };
      const answer = await fetch(url, {
        headers,
        redirect: 'manual',
        signal: AbortSignal.timeout(PROBE_MS_MAX),
      });
      await answer.arrayBuffer();
      // As for a probe of Kubernetes, a redirect is a success.
      return answer.status < 400 ? null : `answered ${answer.status} to`;
    } catch {
      return 'did not answer';
    }
  }
}
