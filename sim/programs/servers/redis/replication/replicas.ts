/** The replicas of this server: who follows, and how far each of them is. */
import type { Client } from '../client.ts';
import { requestOf } from '../requests.ts';
import { commandsOf } from '../persistence/rewriting.ts';
import type { Server } from '../server.ts';
import type { History } from './history.ts';

export interface Replica {
  readonly client: Client;
  /** Until it has a copy of all data. */
  isWaiting: boolean;
  readonly sinceMs: number;
  /** The replica has confirmed the stream up to here, and when. */
  offset: number;
  heardAtMs: number;
}

/** A client that waits until replicas have its writes. */
interface Waiter {
  readonly client: Client;
  readonly mark: Client['waiting'];
  readonly count: number;
  readonly offset: number;
}

const inSeconds = (ms: number): number => Math.floor(ms / 1000);

export class Replicas {
  readonly #server: Server;
  readonly #history: History;
  readonly #all = new Map<Client, Replica>();
  #waiters: Waiter[] = [];
  /** The database of the latest command. Replicas have to know it. */
  #database = -1;
  /** When the last one left. */
  goneAtMs = 0;

  constructor(server: Server, history: History) {
    this.#server = server;
    this.#history = history;
  }

  get all(): readonly Replica[] {
    return [...this.#all.values()];
  }
  has(client: Client): boolean {
    return this.#all.has(client);
  }
  get size(): number {
    return this.#all.size;
  }

  lagOf({ heardAtMs }: Replica): number {
    return inSeconds(this.#server.nowMs) - inSeconds(heardAtMs);
  }
  /** How many are near enough for `min-replicas-to-write`. */
  get good(): number {
    const most = this.#server.settings.number('min-replicas-max-lag');
    return this.all.filter((replica) => !replica.isWaiting && this.lagOf(replica) <= most).length;
  }

  /** A replica wants to go on from this offset of a history, or asks for a copy of all data. */
  add(client: Client, id: string, offset: number): void {
    const { nowMs } = this.#server;
    const replica = { client, isWaiting: true, sinceMs: nowMs, offset: 0, heardAtMs: nowMs };
    this.#all.set(client, replica);
    const missed = this.#history.since(id, offset);
    if (missed !== null) {
      replica.isWaiting = false;
      this.#send(client, `+CONTINUE ${this.#history.id}\r\n${missed}`);
      return;
    }
    if (!this.#history.isKept) this.#history.startAnew();
    this.#history.keep();
    this.copyToThoseWhoWait();
  }

  remove(client: Client): void {
    if (this.#all.delete(client) && this.size === 0) this.goneAtMs = this.#server.nowMs;
  }

  /** Replicas connect again, and learn of another history then. */
  disconnectAll(): void {
    for (const client of this.#all.keys()) {
      client.closing = true;
      this.#server.hasOutput(client);
    }
  }

  /** One copy serves all who ask within `repl-diskless-sync-delay`. */
  copyToThoseWhoWait(): void {
    const waiting = this.all.filter(({ isWaiting }) => isWaiting);
    const { nowMs, settings } = this.#server;
    const delayMs = 1000 * settings.number('repl-diskless-sync-delay');
    if (!waiting.some(({ sinceMs }) => nowMs - sinceMs >= delayMs)) return;
    const data = [...commandsOf(this.#server.databases)].map(requestOf).join('');
    const { id, offset } = this.#history;
    for (const replica of waiting) {
      replica.isWaiting = false;
      replica.heardAtMs = nowMs;
      this.#send(replica.client, `+FULLRESYNC ${id} ${offset}\r\n$${data.length}\r\n${data}`);
    }
    this.nameDatabase();
  }

  /** The next command names its database. */
  nameDatabase(): void {
    this.#database = -1;
  }

  /** Sends a change, or something else that replicas must know. @param database null: it does not matter */
  feed(database: number | null, words: readonly string[]): void {
    if (!this.#history.isKept) return;
    const select =
      database === null || database === this.#database ? '' : requestOf(['SELECT', `${database}`]);
    if (database !== null) this.#database = database;
    this.forward(select + requestOf(words));
  }

  /** Sends the bytes of the stream as they are. */
  forward(bytes: string): void {
    this.#history.append(bytes, this.#server.settings.number('repl-backlog-size'));
    for (const { client, isWaiting } of this.#all.values()) if (!isWaiting) this.#send(client, bytes);
  }

  /** For those who wait: they know that this server lives. */
  greet(): void {
    for (const { client, isWaiting } of this.#all.values()) if (isWaiting) this.#send(client, '\n');
  }

  #send(client: Client, bytes: string): void {
    client.output += bytes;
    this.#server.hasOutput(client);
  }

  /* Confirmations. */

  confirmed(client: Client, offset: number): void {
    const replica = this.#all.get(client);
    if (replica === undefined) return;
    replica.offset = Math.max(replica.offset, offset);
    replica.heardAtMs = this.#server.nowMs;
    this.#waiters = this.#waiters.filter((waiter) => !this.#isDone(waiter));
  }

  countAt(offset: number): number {
    return this.all.filter((replica) => !replica.isWaiting && replica.offset >= offset).length;
  }

  /**
   * WAIT: answers when so many replicas have the client's writes, or with the number that have them in time.
   */
  wait(client: Client, count: number, timeoutMs: number): number | undefined {
    const { offset } = client;
    const now = this.countAt(offset);
    if (now >= count || !client.mayWait) return now;
    const { waiting } = this.#server;
    const has = (): number => this.countAt(offset);
    const wait = { keys: [], timeoutMs, attempt: () => undefined, otherwise: has };
    waiting.wait(client, wait);
    // Clients that have given up, or disconnected, wait no longer.
    this.#waiters = this.#waiters.filter((waiter) => waiter.client.waiting === waiter.mark);
    this.#waiters.push({ client, mark: client.waiting, count, offset });
    this.feed(null, ['REPLCONF', 'GETACK', '*']);
    return undefined;
  }

  #isDone({ client, mark, count, offset }: Waiter): boolean {
    const has = this.countAt(offset);
    const isWaiting = client.waiting === mark;
    if (isWaiting && has < count) return false;
    if (isWaiting) this.#server.waiting.answer(client, has);
    return true;
  }
}
