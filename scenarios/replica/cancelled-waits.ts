/**
 * Cancels requests for locks whose plan says so: `{ f: 'acquire', …, cancelAfterUs }`. A plan cannot name the
 * request, because its number is not known yet.
 */
import { never } from '../../core/never.ts';
import type { Client } from '../../core/client/client.ts';
import type { Operation } from '../../core/machine/operations.ts';
import type { Ask } from '../engine/author/scenario.ts';

/** The planned cancels in one boot of a client host. */
export class CancelledWaits {
  readonly #client: Client;
  readonly #ask: Ask;
  /** When to cancel each request, by its id. */
  readonly #due = new Map<number, number>();

  constructor(client: Client, ask: Ask) {
    this.#client = client;
    this.#ask = ask;
  }

  /** @returns the request itself, without the time after which it is cancelled */
  planned(nowUs: number, id: number, operation: Operation & { readonly cancelAfterUs?: number }): Operation {
    if (operation.cancelAfterUs === undefined) return operation;
    const { cancelAfterUs, ...request } = operation;
    this.#due.set(id, nowUs + cancelAfterUs);
    return request;
  }

  ended(id: number): void {
    this.#due.delete(id);
  }

  nextWakeUs(): number {
    let next = never;
    for (const atUs of this.#due.values()) next = Math.min(next, atUs);
    return next;
  }

  wake(nowUs: number): void {
    if (this.#due.size === 0) return;
    for (const [id, atUs] of [...this.#due]) {
      if (nowUs < atUs) continue;
      this.#due.delete(id);
      const cancel = { f: 'cancelOf', id } as const;
      this.#client.submit(nowUs, this.#ask(cancel), cancel);
    }
  }
}
