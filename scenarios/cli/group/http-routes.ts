/** The health routes and metrics of `serve --http`. They show no keys or values, and change nothing. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { IncomingMessage, Server } from 'node:http';
import { splitAddress } from '../../../core/host/network/address.ts';
import { systemCode } from '../../../core/host/host-error.ts';
import type { RunningReplica } from '../../../core/host/index.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { Metrics } from './metrics.ts';

/** Callers are not authenticated, so they must not use up the descriptors that the replica needs. */
const connectionsMax = 64;
const silenceMs = 5_000;

type Answer = readonly [status: number, body: string, contentType?: string];

export class HttpRoutes {
  readonly metrics = new Metrics();
  readonly #server: Server;
  /** `null` while it starts, or waits to join its group. */
  replica: RunningReplica | null = null;
  isStopping = false;

  private constructor() {
    const timeouts = {
      headersTimeout: silenceMs,
      requestTimeout: silenceMs,
      connectionsCheckingInterval: 1_000,
    };
    this.#server = createServer(timeouts, (request, response) => {
      void this.#answer(request)
        .catch((error: unknown): Answer => [500, `${String(error)}\n`])
        .then(([status, body, type = 'text/plain; charset=utf-8']) => {
          response.writeHead(status, { 'content-type': type, ...(status === 405 && { allow: 'GET, HEAD' }) });
          response.end(body);
        });
    });
    this.#server.maxConnections = connectionsMax;
    this.#server.timeout = silenceMs;
  }

  /** @throws InputError if the address is invalid or in use */
  static async listen(address: string, warn: (line: string) => void): Promise<HttpRoutes> {
    const hostAndPort = splitAddress(address);
    if (hostAndPort === null) {
      throw new InputError('BAD_ADDRESS', `--http takes an address; got "${address}".`, [
        'Write it as 127.0.0.1:9100.',
      ]);
    }
    const routes = new HttpRoutes();
    try {
      await once(routes.#server.listen(hostAndPort), 'listening');
    } catch (error) {
      throw new InputError('ADDRESS_NOT_BOUND', `cannot listen on ${address}: ${systemCode(error)}.`, [
        'Give --http a free port, at an address of this machine.',
      ]);
    }
    routes.#server.on('error', (error) => warn(`an HTTP connection was lost: ${systemCode(error)}`));
    return routes;
  }

  get url(): string {
    const { address, port } = this.#server.address() as { readonly address: string; readonly port: number };
    return `http://${address.includes(':') ? `[${address}]` : address}:${port}`;
  }

  close(): void {
    this.#server.close();
    this.#server.closeAllConnections();
  }

  async #answer({ method, url = '' }: IncomingMessage): Promise<Answer> {
    if (method !== 'GET' && method !== 'HEAD') return [405, 'use GET\n'];
    switch (url.split('?')[0]) {
      case '/livez':
        return [200, 'ok\n'];
      case '/readyz': {
        const why = await this.#whyNotReady();
        return why === null ? [200, 'ok\n'] : [503, `${why}\n`];
      }
      case '/metrics':
        return [200, await this.metrics.text(this.replica?.status() ?? null), this.metrics.contentType];
      default:
        return [404, 'the routes are /livez, /readyz and /metrics\n'];
    }
  }

  async #whyNotReady(): Promise<string | null> {
    if (this.isStopping) return 'this replica is stopping';
    return this.replica === null ? 'this replica is no member yet' : this.replica.whyNotReady();
  }
}
