/**
 * Joins a client to connections that break and come back, without I/O of its own. Real hosts and simulated
 * ones both use it, so the testbed runs what users get.
 */
import type { ClientMessage, Refusal } from '../client-messages.ts';
import { replicaCodec } from '../codec.ts';
import { readForLevel } from '../machine/queries.ts';
import type { Client } from './client.ts';
import { refusalToSend } from './unsendable.ts';

/** The connection to one replica. */
export interface ReplicaLink {
  readonly isUp: boolean;
  /** The level of the replica (core/level.ts), while the link is up. */
  readonly level: number;
  /** @returns false if the frame was dropped */
  send(frame: Uint8Array, message: ClientMessage): boolean;
}

export interface Surroundings {
  /** Undefined if the client no longer wants this connection. */
  linkTo(node: number): ReplicaLink | undefined;
  /** Asks for a call of `settle` soon, but not at once, because the client is in the middle of an input. */
  settleSoon(): void;
}

/** Drain the client after each call of a method. */
export class ConnectedClient {
  readonly #client: Client;
  readonly #around: Surroundings;
  /** The links that have dropped a message, which the client does not know yet. */
  readonly #dropping = new Set<number>();
  #refusals: { readonly from: number; readonly refusal: Refusal }[] = [];
  #willSettle = false;

  constructor(client: Client, around: Surroundings) {
    this.#client = client;
    this.#around = around;
  }

  /** The `send` of the client's outputs. */
  send(to: number, asked: ClientMessage): void {
    const link = this.#around.linkTo(to);
    if (link === undefined) return;
    const message = asked.type === 'read' ? { ...asked, op: readForLevel(asked.op, link.level) } : asked;
    const frame = replicaCodec.encode(message);
    const refusal = refusalToSend(message, frame.length, link.isUp ? link.level : null);
    if (refusal !== null) this.#refusals.push({ from: to, refusal });
    // A link that is up drops a frame only if too much is queued, and then the usual timeout fits.
    else if (link.send(frame, message) || link.isUp) return;
    else this.#dropping.add(to);
    if (!this.#willSettle) this.#around.settleSoon();
    this.#willSettle = true;
  }

  /** Tells the client what has become of the messages that were not sent. */
  settle(nowUs: number): void {
    this.#willSettle = false;
    const refusals = this.#refusals;
    this.#refusals = [];
    for (const { from, refusal } of refusals) this.#client.receive(nowUs, from, refusal);
    for (const node of this.#dropping) this.down(nowUs, node);
  }

  /** The replica with this id and level has accepted the client. */
  up(nowUs: number, node: number, id: number, level: number): void {
    if (this.#dropping.delete(node) && this.#client.rules.hearsOfDropAfterReconnect()) this.down(nowUs, node);
    this.#client.connected(nowUs, node, id, level);
  }

  /** The connection broke, or the first attempt to make it failed. */
  down(nowUs: number, node: number): void {
    this.#dropping.delete(node);
    this.#client.unreachable(nowUs, node);
  }
}
