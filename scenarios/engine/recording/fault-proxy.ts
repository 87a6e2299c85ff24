/**
 * A proxy that makes the connections between a client and a real server unreliable: it delays data, and cuts
 * connections before a request is forwarded or instead of its reply. The client cannot distinguish the two
 * cases, so it does not know whether the server executed the request.
 *
 * It never changes, reorders or repeats bytes, because TCP prevents that.
 */
import { connect, createServer } from 'node:net';
import type { AddressInfo, Server, Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { badOption } from '../../../core/text/bad-option.ts';
import { streamOf } from '../../../sim/random/random.ts';
import type { Stream } from '../../../sim/random/random.ts';

/**
 * Faults of a proxy. All are whole numbers; the default is 0. A chunk is the data that arrives at once:
 * mostly one request or one reply.
 */
export interface ProxyFaults {
  /** Largest delay of a chunk in milliseconds. */
  readonly delayMsMax?: number;
  /** One in this many chunks is delayed by `stallMs` instead; 0: none. */
  readonly stallOneIn?: number;
  /** The length of such a stall in milliseconds. */
  readonly stallMs?: number;
  /**
   * For one in this many requests the connection is cut, before the request or instead of its reply; 0: none.
   */
  readonly cutOneIn?: number;
}

/** Address of the server, and the faults. */
export interface FaultProxyOptions extends ProxyFaults {
  /** The server's port. */
  readonly port: number;
  /** The server's host; default `127.0.0.1`. The proxy itself listens on loopback only. */
  readonly host?: string;
  /** Decides the faults of each chunk and connection; default 1. */
  readonly seed?: number;
}

/** Direction: to the server, or back. */
export type ProxyWay = 'requests' | 'replies';

interface Passage {
  readonly client: Socket;
  readonly server: Socket;
  /** Aborts pending delays when the connection ends. */
  readonly over: AbortController;
  /** Cut the connection instead of delivering the next reply. */
  unanswered: boolean;
}

/**
 * A TCP proxy that delays and cuts the connections to a real server.
 * ```ts
 * const proxy = await FaultProxy.start({ port: 6379, seed: 7, delayMsMax: 5, cutOneIn: 20 });
 * const client = createClient({ host: '127.0.0.1', port: proxy.port });
 * // …
 * await proxy.close();
 * ```
 *
 * The seed decides the faults for each connection, in order of connecting, and for each chunk. It does not
 * decide when data arrives, nor how TCP splits long messages. So the faults repeat exactly only for a client
 * with one connection and one request at a time. Other clients get similar faults.
 */
export class FaultProxy {
  readonly #server: Server;
  readonly #to: { readonly port: number; readonly host: string };
  readonly #seed: number;
  readonly #passages = new Set<Passage>();
  readonly #held = new Map<ProxyWay, { readonly until: Promise<void>; readonly release: () => void }>();
  readonly #cuts = { requests: 0, replies: 0 };
  #faults: Required<ProxyFaults>;
  #connections = 0;

  private constructor({ port, host = '127.0.0.1', seed = 1, ...faults }: FaultProxyOptions) {
    whole('port', port, 1, 65_535);
    this.#to = { port, host };
    this.#seed = whole('seed', seed, 0, Number.MAX_SAFE_INTEGER);
    this.#faults = complete(faults);
    // A client may close its sending side and still wait for the answer.
    this.#server = createServer({ allowHalfOpen: true }, (client) => this.#pass(client));
  }

  /**
   * Starts a proxy on a free port of loopback.
   * @throws RangeError if a number is not whole or out of bounds
   */
  static async start(options: FaultProxyOptions): Promise<FaultProxy> {
    const proxy = new FaultProxy(options);
    await new Promise<void>((resolve, reject) => {
      proxy.#server.once('error', reject);
      proxy.#server.listen(0, '127.0.0.1', resolve);
    });
    return proxy;
  }

  /** The port for clients, on `127.0.0.1`. */
  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  /** Number of connections cut before a request was forwarded, and instead of a reply. */
  get cuts(): { readonly [W in ProxyWay]: number } {
    return { ...this.#cuts };
  }

  /** Replaces the faults from now on; without an argument there are none. @throws RangeError as `start` */
  setFaults(faults: ProxyFaults = {}): void {
    this.#faults = complete(faults);
  }

  /** Holds back all data in this direction, on all connections, until `release`. */
  hold(way: ProxyWay): void {
    if (this.#held.has(way)) return;
    let release!: () => void;
    const until = new Promise<void>((resolve) => (release = resolve));
    this.#held.set(way, { until, release });
  }

  /** Forwards the data that was held back. */
  release(): void {
    for (const { release } of this.#held.values()) release();
    this.#held.clear();
  }

  /** Cuts every connection, with its data in transit. Clients can connect again. */
  cutAll(): void {
    for (const passage of this.#passages) end(passage);
  }

  /** Cuts every connection and stops listening. Nothing keeps the process alive afterwards. */
  async close(): Promise<void> {
    const closed = new Promise((resolve) => this.#server.close(resolve));
    this.cutAll();
    this.release();
    await closed;
  }

  #pass(client: Socket): void {
    const server = connect({ ...this.#to, allowHalfOpen: true });
    const passage: Passage = { client, server, over: new AbortController(), unanswered: false };
    this.#passages.add(passage);
    for (const socket of [client, server]) {
      socket.setNoDelay(true);
      socket.on('error', () => end(passage));
      socket.on('close', () => {
        if (client.closed && server.closed) this.#passages.delete(passage);
      });
    }
    const name = `proxy/${this.#connections++}`;
    this.#carry(passage, 'requests', streamOf(this.#seed, `${name}/requests`));
    this.#carry(passage, 'replies', streamOf(this.#seed, `${name}/replies`));
  }

  /** Forwards chunks in their order, each after the previous one, then the end of the stream. */
  #carry(passage: Passage, way: ProxyWay, draws: Stream): void {
    const { client, server } = passage;
    const [from, to] = way === 'requests' ? [client, server] : [server, client];
    let sent = Promise.resolve();
    from.on('data', (chunk: Buffer) => {
      from.pause();
      sent = this.#forward(passage, way, to, chunk, draws).then(() => void from.resume());
    });
    from.on('end', () => void sent.then(() => to.end()));
  }

  async #forward(passage: Passage, way: ProxyWay, to: Socket, chunk: Buffer, draws: Stream): Promise<void> {
    const { delayMsMax, stallOneIn, stallMs, cutOneIn } = this.#faults;
    // Always the same number of draws, so that changed faults do not shift later ones.
    const [delay, stall, cut, before] = [
      draws.between(0, delayMsMax),
      draws.u32(),
      draws.u32(),
      draws.below(2) === 0,
    ];
    const ms = stallOneIn > 0 && stall % stallOneIn === 0 ? stallMs : delay;
    const { signal } = passage.over;
    if (ms > 0) await sleep(ms, undefined, { signal }).catch(() => undefined);
    await this.#held.get(way)?.until;
    if (signal.aborted) return;
    if (way === 'requests' && cutOneIn > 0 && cut % cutOneIn === 0) {
      if (before) return this.#cut(passage, way);
      passage.unanswered = true;
    }
    if (way === 'replies' && passage.unanswered) return this.#cut(passage, way);
    // The callback is called when the chunk is sent, or when it never will be.
    await new Promise<void>((resolve) => to.write(chunk, () => resolve()));
  }

  #cut(passage: Passage, way: ProxyWay): void {
    this.#cuts[way] += 1;
    end(passage);
  }
}

function end({ client, server, over }: Passage): void {
  over.abort();
  client.destroy();
  server.destroy();
}

/** Longest delay of a timer, in ms. */
const delayLimit = 2 ** 31 - 1;

function complete(faults: ProxyFaults): Required<ProxyFaults> {
  const { delayMsMax = 0, stallOneIn = 0, stallMs = 0, cutOneIn = 0 } = faults;
  return {
    delayMsMax: whole('delayMsMax', delayMsMax, 0, delayLimit),
    stallOneIn: whole('stallOneIn', stallOneIn, 0, delayLimit),
    stallMs: whole('stallMs', stallMs, 0, delayLimit),
    cutOneIn: whole('cutOneIn', cutOneIn, 0, delayLimit),
  };
}

function whole(name: string, value: number, least: number, most: number): number {
  if (Number.isSafeInteger(value) && value >= least && value <= most) return value;
  throw badOption(`${name} takes a whole number from ${least} to ${most}; got ${String(value)}`);
}
