/** Writes each key once, so that every loss can be counted, and takes turns under a lock. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { GroupClient } from '../../core/host/index.ts';

/** For each client. Together they stay below the group's limit of keys. */
const keysMax = 4_000;
const gapMs = 20;

export class Ledger {
  readonly acknowledged = new Map<string, number>();
  /** In the order in which the work under the lock began. */
  readonly tokens: number[] = [];
  readonly #clients: readonly GroupClient[];
  readonly #running: readonly Promise<void>[];
  #ending = false;

  constructor(clients: readonly GroupClient[]) {
    this.#clients = clients;
    this.#running = clients.map((client, i) => this.#run(client, i));
  }

  get doTokensRise(): boolean {
    return this.tokens.every((token, i) => i === 0 || token > this.tokens[i - 1]!);
  }

  /** Stops, and lets each client read every key. @returns how many acknowledged writes one of them missed */
  async end(): Promise<number> {
    this.#ending = true;
    await Promise.all(this.#running);
    let lost = 0;
    for (const [key, value] of this.acknowledged) {
      const found = await Promise.all(this.#clients.map((client) => client.execute({ f: 'get', key })));
      if (found.some((read) => (read.value as { readonly value?: unknown } | null)?.value !== value))
        lost += 1;
    }
    for (const client of this.#clients) client.close();
    return lost;
  }

  async #run(client: GroupClient, number: number): Promise<void> {
    for (let value = 0; value < keysMax && !this.#ending; value += 1) {
      const key = `ledger/${number}/${value}`;
      // A write or a turn that fails has promised nothing.
      await client.put(key, value).then(
        () => this.acknowledged.set(key, value),
        () => {},
      );
      if (value % 10 === 0) {
        await client
          .withLock('ledger', ({ token }) => Promise.resolve(this.tokens.push(token)))
          .catch(() => {});
      }
      await sleep(gapMs);
    }
  }
}
