/** One request of a client, through all attempts to pass it to a replica. */
import type { ClientRequest, IncomingMessage, ServerResponse } from 'node:http';
import type { BalancerSettings } from './settings.ts';

/** nginx sends every other method again (`proxy_next_upstream`, without `non_idempotent`). */
const sentOnce = new Set(['POST', 'PATCH', 'LOCK']);

export class Exchange {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  /** Whether the client asks for another protocol. */
  readonly isUpgrade: boolean;
  /** How long nothing may pass between the balancer and the replica. */
  readonly timeoutMs: number;
  /** The pieces of the body that have left. Null: the request is never sent again. */
  #sent: Buffer[] | null;
  #hasBegun = false;

  constructor(
    request: IncomingMessage,
    response: ServerResponse,
    isUpgrade: boolean,
    { timeoutMs, resend }: BalancerSettings,
  ) {
    this.request = request;
    this.response = response;
    this.isUpgrade = isUpgrade;
    this.timeoutMs = timeoutMs;
    this.#sent = resend && !sentOnce.has(request.method!) ? [] : null;
  }

  get mayBeResent(): boolean {
    return this.#sent !== null;
  }

  /** Sends the body from its first byte. */
  sendBody(onward: ClientRequest): void {
    if (this.isUpgrade) return void onward.end();
    for (const piece of this.#sent ?? []) onward.write(piece);
    this.request.pipe(onward);
    if (!this.#hasBegun) this.request.on('data', (piece: Buffer) => this.#sent?.push(piece));
    this.#hasBegun = true;
  }

  /** Once a response has begun, no other replica gets the request. */
  stopResending(): void {
    this.#sent = null;
  }

  /** The rest of the body would block the client's next request. */
  dropBody(): void {
    this.stopResending();
    if (this.#hasBegun) this.request.unpipe().resume();
  }
}
