/** Clients that wait for keys, by BLPOP and its like. */
import type { Client, Wait } from './client.ts';
import { withoutResult } from './client.ts';
import { errors } from './errors.ts';
import type { Keyspace } from './keyspace.ts';
import type { Reply } from './reply.ts';
import type { Server } from './server.ts';

type Attempt = () => Reply | undefined;

export class WaitingClients {
  readonly #server: Server;
  readonly #run: (db: Keyspace, attempt: Attempt) => Reply | undefined;
  /** Keys that have changed since clients were served. */
  #ready: { readonly db: Keyspace; readonly key: string }[] = [];

  /** @param run runs the command of a client again, and stores its changes */
  constructor(server: Server, run: (db: Keyspace, attempt: Attempt) => Reply | undefined) {
    this.#server = server;
    this.#run = run;
  }

  changed(db: Keyspace, key: string): void {
    if (db.waiters.of(key).size > 0) this.#ready.push({ db, key });
  }

  wait(client: Client, wait: Wait): void {
    const { timeoutMs, keys } = wait;
    // Node cannot wait for more than 24 days.
    const ends = timeoutMs !== null && timeoutMs > 0 && timeoutMs < 2 ** 31;
    const timer = ends ? setTimeout(() => this.#giveUp(client), timeoutMs) : null;
    client.waiting = { ...wait, db: client.db, timer };
    for (const key of keys) client.db.waiters.add(key, client);
  }

  stop(client: Client): void {
    const { waiting } = client;
    if (waiting === null) return;
    if (waiting.timer !== null) clearTimeout(waiting.timer);
    for (const key of waiting.keys) waiting.db.waiters.remove(key, client);
    client.waiting = null;
  }

  #giveUp(client: Client): void {
    this.#server.nowMs = Date.now();
    this.endWithoutResult(client);
    this.#server.flush();
  }

  /** Ends a client's wait as a timeout does. */
  endWithoutResult(client: Client): void {
    this.answer(client, withoutResult(client.waiting!));
  }

  /** Ends a client's wait. */
  answer(client: Client, reply: Reply): void {
    this.stop(client);
    client.send(reply);
  }

  /** The client that has waited longest comes first. Its command may in turn serve another one. */
  serve(): void {
    const { trace } = this.#server;
    while (this.#ready.length > 0) {
      const ready = this.#ready;
      this.#ready = [];
      for (const { db, key } of ready) {
        for (const client of [...db.waiters.of(key)]) {
          const { waiting } = client;
          if (waiting === null) continue;
          const attempt: Attempt = () => waiting.attempt(key);
          const reply = this.#run(db, trace === null ? attempt : () => trace.during(client, attempt));
          // A key of another type does not end the wait.
          if (reply !== undefined && reply !== errors.wrongType) this.answer(client, reply);
        }
      }
    }
  }
}
