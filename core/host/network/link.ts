/**
 * Sends messages to one replica over TCP, and connects again whenever the connection breaks. A message is
 * dropped if there is no connection, or too much is queued already. The sender will repeat it, as in any
 * lossy network. So memory is bounded, and a slow peer delays only itself.
 *
 * Each replica connects to all others, and sends on its own links. A client receives its answers on the same
 * link.
 *
 * A connection can die without a sign: in a partition, or when its peer moves. TCP would wait for minutes, so
 * a quiet link sends pings, and one that stays silent is made anew.
 */
import { Redial } from '../../client/redial.ts';
import { Silence, tickMs } from '../../client/silence.ts';
import { levels } from '../../level.ts';
import type { Address } from './address.ts';
import { showAddress } from './address.ts';
import { Dial } from './dial.ts';
import type { Ending } from './dial.ts';
import { isPing, levelOf, ping } from './handshake.ts';
import type { Accepted, Greeting, Refusal, RefusalCode } from './handshake.ts';
import type { Network } from './network.ts';
import { printable } from '../notice-limit.ts';
import { OutQueue } from './out-queue.ts';

export interface LinkEvents {
  /** Whether the replica that answered, with the right id, is the known one. */
  accepts?(peer: Accepted): boolean;
  /** The connection is ready. A client may learn here that another replica listens at the address. */
  up?(peer: Accepted): void;
  refused?(refusal: Refusal): void;
  /**
   * The connection broke, or the first attempt failed. Called once until it is up again.
   * @param reason a code such as `ECONNREFUSED`, `timeout`, or the text of the notice
   */
  down?(reason: string): void;
  /**
   * A frame from the peer, after the greeting.
   * @returns false to close the connection, if the frame is invalid
   */
  frame?(frame: Uint8Array): boolean;
  /** One line for the operator. */
  notice(line: string): void;
}

/** A connection to one replica, until `close`. */
export class Link {
  readonly #address: Address;
  readonly #greeting: Greeting;
  readonly #network: Network;
  readonly #events: LinkEvents;
  /** The level of the replica that answered last (core/level.ts). */
  level = 0;
  /** Why the link is down, with the replica's address; `null` while it is up, or has not failed yet. */
  problem: { readonly text: string; readonly willLast: boolean; readonly code: RefusalCode | null } | null =
    null;
  #dial: Dial;
  /** `null` while the link is down. */
  #queue: OutQueue | null = null;
  /** Ticks while the link is up, and waits for the next attempt while it is down. */
  #timer: NodeJS.Timeout | undefined;
  readonly #silence = new Silence();
  #failures = 0;
  readonly #redial = new Redial();
  #closed = false;
  #reportedDown = false;
  #lastNotice = '';

  constructor(address: Address, greeting: Greeting, network: Network, events: LinkEvents) {
    this.#address = address;
    this.#greeting = greeting;
    this.#network = network;
    this.#events = events;
    network.tls?.watch();
    this.#dial = this.#newDial();
  }

  get isUp(): boolean {
    return this.#queue !== null;
  }

  /** Sends a frame with the next `flush`, or drops it. @returns whether it will be sent */
  send(frame: Uint8Array): boolean {
    return this.#queue?.send(frame) ?? false;
  }

  /** Writes all queued frames at once. */
  flush(): void {
    this.#queue?.flush();
  }

  /** Closes the connection for good. */
  close(): void {
    this.#closed = true;
    clearTimeout(this.#timer);
    this.#dial.end();
  }

  #newDial(): Dial {
    const plan = {
      address: this.#address,
      greeting: this.#greeting,
      network: this.#network,
      turn: this.#failures,
      handshakeMs: this.#redial.handshakeMs,
    };
    return new Dial(plan, {
      accepted: (peer, socket) => this.#accepted(peer, new OutQueue(socket)),
      heard: () => this.#silence.heard(),
      frame: (frame) => {
        if (!isPing(frame) && this.#events.frame?.(frame) !== true) this.#dial.end();
      },
      ended: (ending) => this.#ended(ending),
    });
  }

  #accepted(peer: Accepted, queue: OutQueue): void {
    if (this.#events.accepts?.(peer) === false) {
      return this.#dial.fail(
        'is not the known one: it has another folder, an old copy, or another state machine',
      );
    }
    this.#queue = queue;
    this.level = levelOf(peer.report);
    this.#reportedDown = false;
    this.#redial.connected();
    this.#lastNotice = '';
    this.problem = null;
    if (this.level >= levels.fleets) {
      // The first ping tells the listener that this side knows pings.
      queue.sendNow(ping);
      this.#silence.connected();
      this.#timer = setInterval(() => this.#tick(queue), tickMs);
    }
    this.#events.up?.(peer);
  }

  #tick(queue: OutQueue): void {
    const next = this.#silence.tick();
    if (next === 'ping') queue.sendNow(ping);
    if (next === 'dead') this.#dial.end({ kind: 'lost', cause: 'timeout' });
  }

  #ended(ending: Ending): void {
    if (!this.isUp) this.#failures += 1;
    this.#queue = null;
    clearTimeout(this.#timer);
    if (this.#closed) return;
    const willLast = ending.kind === 'failed' || ending.kind === 'refused';
    const waitMs = this.#redial.failed(willLast ? 'refused' : ending.kind);
    this.#timer = setTimeout(() => (this.#dial = this.#newDial()), waitMs);
    const reason = printable(reasonOf(ending));
    const text = `${this.#name} ${willLast ? reason : `cannot be reached (${reason})`}`;
    this.problem = { text, willLast, code: ending.kind === 'refused' ? ending.refusal.code : null };
    if (willLast) this.#notice(text);
    if (ending.kind === 'refused') this.#events.refused?.(ending.refusal);
    if (this.#reportedDown || this.#closed) return;
    this.#reportedDown = true;
    this.#events.down?.(reason);
  }

  /** Reports a problem once, until something else happens: it comes again with every attempt to connect. */
  #notice(line: string): void {
    if (line !== this.#lastNotice) this.#events.notice(line);
    this.#lastNotice = line;
  }

  /** A client only guesses the ids. */
  get #name(): string {
    const { role, target } = this.#greeting;
    return `${role === 'client' ? 'the replica' : `replica ${target}`} at ${showAddress(this.#address)}`;
  }
}

function reasonOf(ending: Ending): string {
  switch (ending.kind) {
    case 'lost':
      return ending.cause;
    case 'slow':
      return 'timeout';
    case 'failed':
      return ending.problem;
    case 'refused':
      return `refused: ${ending.refusal.code}: ${ending.refusal.text}`;
  }
}
