/**
 * Sends messages to one replica over TCP, and connects again whenever the connection breaks. A message is
 * dropped if there is no connection, or too much is queued already. The sender will repeat it, as in any
 * lossy network. So memory is bounded, and a slow peer delays only itself.
 *
 * Each replica connects to all others, and sends on its own links. A client receives its answers on the same
 * link.
 */
import { connect } from 'node:net';
import type { Address } from './address.ts';
import { showAddress } from './address.ts';
import { FrameReader } from './frames.ts';
import { decodeHandshake, encodeHandshake, levelOf } from './handshake.ts';
import type { Accepted, Greeting, Refusal } from './handshake.ts';
import type { Network } from './network.ts';
import { OutQueue } from './out-queue.ts';

/**
 * The wait before the next attempt to connect doubles up to `last`, which adds to each outage. A refusal will
 * hardly change soon.
 */
const backoffMs = { first: 20, last: 100, refused: 500 } as const;
/** How long a greeting may wait for its answer. */
const greetingMs = 2_000;

export interface LinkEvents {
  /** Whether the replica that answered, with the right id, is the known one. */
  accepts?(peer: Accepted): boolean;
  /** The connection is ready. A client may learn here that another replica listens at the address. */
  up?(peer: Accepted): void;
  refused?(refusal: Refusal): void;
  /** The connection broke, or the first attempt failed. Called once until it is up again. */
  down?(): void;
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
  readonly #events: LinkEvents;
  isUp = false;
  /** The level of the replica that answered last (core/level.ts). */
  level = 0;
  #closed = false;
  #waitMs: number = backoffMs.first;
  #timer: NodeJS.Timeout | null = null;
  #reportedDown = false;
  #lastNotice = '';
  /** Of the newest socket. */
  #queue: OutQueue | null = null;

  constructor(address: Address, greeting: Greeting, _network: Network, events: LinkEvents) {
    this.#address = address;
    this.#greeting = greeting;
    this.#events = events;
    this.#dial();
  }

  /** Sends a frame with the next `flush`, or drops it. @returns whether it will be sent */
  send(frame: Uint8Array): boolean {
    return this.isUp && this.#queue!.send(frame);
  }

  /** Writes all queued frames at once. */
  flush(): void {
    if (this.isUp) this.#queue!.flush();
  }

  /** Closes the connection for good. */
  close(): void {
    this.#closed = true;
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#queue?.hangUp();
  }

  #dial(): void {
    this.#timer = null;
    const socket = connect({ host: this.#address.host, port: this.#address.port, noDelay: true });
    this.#queue = new OutQueue(socket);
    const reader = new FrameReader();
    const tooLong = setTimeout(() => socket.destroy(), greetingMs);
    socket.on('connect', () => socket.write(encodeHandshake(this.#greeting)));
    socket.on('data', (chunk) => {
      const problem = reader.push(chunk, (frame) => {
        const goesOn = this.isUp ? this.#events.frame?.(frame) === true : this.#answered(frame);
        if (this.isUp) clearTimeout(tooLong);
        if (!goesOn) socket.destroy();
        return goesOn && !this.#closed;
      });
      if (problem === null) return;
      this.#notice(`${this.#name()} sent ${problem}`);
      socket.destroy();
    });
    // `close` follows. Operators need no notice of each peer that is down.
    socket.on('error', () => {});
    socket.on('close', () => {
      clearTimeout(tooLong);
      this.#lost();
    });
  }

  #answered(frame: Uint8Array): boolean {
    const answer = decodeHandshake(frame);
    const { role, target } = this.#greeting;
    if (answer?.kind === 'accepted' && (role === 'client' || answer.id === target)) {
      if (this.#events.accepts?.(answer) !== false) {
        this.isUp = true;
        this.level = levelOf(answer.report);
        this.#reportedDown = false;
        this.#waitMs = backoffMs.first;
        this.#lastNotice = '';
        this.#events.up?.(answer);
        return true;
      }
      this.#notice(`${this.#name()} is not the known one: it has another folder, or an old copy`);
    } else if (answer?.kind === 'refused') {
      this.#notice(`${this.#name()} refused: ${answer.code}: ${answer.text}`);
      this.#events.refused?.(answer);
    } else this.#notice(`${this.#name()} does not speak this protocol`);
    this.#waitMs = backoffMs.refused;
    return false;
  }

  #lost(): void {
    this.isUp = false;
    if (this.#closed) return;
    this.#timer = setTimeout(() => this.#dial(), this.#waitMs);
    this.#waitMs = Math.min(backoffMs.last, this.#waitMs * 2);
    if (this.#reportedDown) return;
    this.#reportedDown = true;
    this.#events.down?.();
  }

  #name(): string {
    return `replica ${this.#greeting.target} at ${showAddress(this.#address)}`;
  }

  /**
   * Reports a line once, until something else happens: a refusal comes again with every attempt to connect.
   */
  #notice(line: string): void {
    if (line === this.#lastNotice) return;
    this.#lastNotice = line;
    this.#events.notice(line);
  }
}
