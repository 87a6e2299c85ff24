/**
 * The clients of the kill test. All run in this process with one monotonic clock, and each has one operation
 * at a time. Their operations are the history.
 */
import { randomInt } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { systemClock } from '../../core/host/clock.ts';
import { GroupClient } from '../../core/host/index.ts';
import type { Completion, NetworkOptions } from '../../core/host/index.ts';
import type { RegisterOperation } from '../../core/machine/registers/registers.ts';
import type { Envelope, Observation } from '../../core/observe.ts';
import type { RecordedObservation } from '../../scenarios/engine/recording/observation-file.ts';

export interface LoadOptions {
  readonly peers: readonly string[];
  readonly network?: NetworkOptions;
  readonly clients: number;
  readonly keys: number;
  /** Mean wait between two operations of a client; 0: none. */
  readonly thinkMs: number;
  /** Number of servers. Clients are numbered after them. */
  readonly servers: number;
  /** The clients take turns with these classes, which may be of older releases. Default: this one's. */
  readonly classes?: readonly (typeof GroupClient)[];
}

/** Runs until `end` is called. */
export class Load {
  readonly #options: LoadOptions;
  readonly #clients: GroupClient[];
  /** A client that takes the place of another one knows nothing of its session, so it is a new boot. */
  readonly #boots = new Map<number, number>();
  readonly #running: Promise<void>[];
  readonly #versions = new Map<string, number>();
  readonly history: RecordedObservation[] = [];
  /** Times of acknowledged writes, in microseconds of the monotonic clock, in ascending order. */
  readonly acknowledgedAt: number[] = [];
  #lastId = 0;
  #ending = false;

  constructor(options: LoadOptions) {
    this.#options = options;
    this.#clients = Array.from({ length: options.clients }, (_, i) => this.#connect(options.peers, i));
    this.#running = this.#clients.map((_, i) => this.#run(i));
  }

  /** One client hangs up, mostly in the middle of an operation. A new one takes its place. */
  hangUp(peers: readonly string[]): void {
    const process = randomInt(this.#clients.length);
    this.#clients[process]!.close();
    this.#clients[process] = this.#connect(peers, process);
    this.#boots.set(process, (this.#boots.get(process) ?? 1) + 1);
  }

  /** Waits for open operations, then reads every key once more: acknowledged writes must still be there. */
  async end(): Promise<void> {
    this.#ending = true;
    await Promise.all(this.#running);
    const reader = this.#clients[0]!;
    for (let key = 0; key < this.#options.keys; key += 1)
      await this.#ask(reader, 0, { f: 'get', key: `k${key}` });
    for (const client of this.#clients) client.close();
  }

  /** Number of operations by outcome. */
  counts(): { readonly ok: number; readonly fail: number; readonly info: number } {
    const counts = { ok: 0, fail: 0, info: 0 };
    for (const { observation } of this.history) {
      if (observation.kind === 'completed') counts[(observation as unknown as Completion).outcome] += 1;
    }
    return counts;
  }

  async #run(process: number): Promise<void> {
    const { keys, thinkMs } = this.#options;
    while (!this.#ending) {
      const key = `k${randomInt(keys)}`;
      await this.#ask(this.#clients[process]!, process, this.#draw(key));
      if (thinkMs > 0) await sleep(randomInt(2 * thinkMs + 1));
    }
  }

  #draw(key: string): RegisterOperation {
    const kind = randomInt(10);
    // All values are distinct, so a read identifies the write that it saw.
    const value = this.#lastId + 1;
    if (kind < 5) return { f: 'put', key, value };
    if (kind < 8) return { f: 'get', key };
    if (kind < 9) return { f: 'cas', key, version: this.#versions.get(key) ?? 0, value };
    return { f: 'delete', key };
  }

  async #ask(client: GroupClient, process: number, op: RegisterOperation): Promise<void> {
    this.#lastId += 1;
    const id = this.#lastId;
    const boot = this.#boots.get(process) ?? 1;
    this.#note(process, boot, { kind: 'invoked', process, id, op });
    const ended = await client.execute(op);
    this.#note(process, boot, { kind: 'completed', process, id, ...ended });
    if (ended.outcome !== 'ok') return;
    const { version } = (ended.value ?? {}) as { readonly version?: number };
    if (version !== undefined) this.#versions.set(op.key, version);
    if (op.f !== 'get') this.acknowledgedAt.push(this.history.at(-1)!.envelope.at);
  }

  #note(process: number, boot: number, observation: Observation): void {
    const at = systemClock.monotonicUs();
    const envelope: Envelope = { at, node: this.#options.servers + process, group: 0, boot, seq: 0 };
    this.history.push({ observation, envelope });
  }

  #connect(peers: readonly string[], process: number): GroupClient {
    const { classes = [GroupClient], network } = this.#options;
    const Client = classes[Math.floor(process / 2) % classes.length]!;
    return new Client({ peers, ...network, readsAt: process % 2 === 0 ? 'leader' : 'any' });
  }
}
