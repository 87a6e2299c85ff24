/**
 * A connection that another process made. That one is a *stranger* until its greeting is accepted. A stranger
 * has little time, and may send only small frames: the greeting, and a proof if it is asked for one.
 */
import type { Socket } from 'node:net';
import { tickMs } from '../../client/silence.ts';
import { isOperator } from './admission.ts';
import { showAddress } from './address.ts';
import { FrameReader } from './frames.ts';
import {
  decodeHandshake,
  encodeHandshake,
  encodeRefusal,
  frameLimitOf,
  handshakeBytesMax,
  isPing,
  ping,
} from './handshake.ts';
import type { Greeting, Refusal } from './handshake.ts';
import { printable } from '../notice-limit.ts';
import { OutQueue } from './out-queue.ts';
import { Proofs } from './same-user.ts';
import { showIdentity } from '../tls/identity.ts';
import type { Identity } from '../tls/identity.ts';
import type { MutualTls } from '../tls/mutual-tls.ts';

/** The first bytes of a TLS connection: the type of a handshake record, and two bytes of its version. */
const tlsStart = { bytes: 3, type: 0x16, major: 3 } as const;

/** Time is counted in ticks, so that a pause of this process is not taken for one of the caller. */
const ticksMax = {
  firstBytes: 2_000 / tickMs,
  greeting: 5_000 / tickMs,
  frame: 30_000 / tickMs,
  silence: 30_000 / tickMs,
} as const;

/** The process at the other end of a connection. */
export interface Caller extends Greeting {
  /** The caller may change the members and the limits, and take a backup. Without TLS, every client may. */
  readonly isOperator: boolean;
  /** Logs a line about it, with its address and the name in its certificate, but not too often. */
  complain(text: string): void;
}

/** Receives the frames of a caller that was let in. */
export interface Receiver {
  /** @returns false if the frame is invalid */
  frame(frame: Uint8Array): boolean;
  closed(): void;
}

export interface IncomingEvents {
  /** Whether a caller must prove that it knows the user's secret. */
  needsProof(): boolean;
  refuses(greeting: Greeting, identities: readonly Identity[] | null): Refusal | null;
  admitted(caller: Caller, queue: OutQueue): Receiver;
  /** The connection's incomplete frame takes so many bytes more. */
  grew(bytes: number): void;
  readonly notice: (text: string) => void;
  closed(): void;
}

export class Incoming {
  readonly host: string;
  /** The caller's address, and the name in its certificate: `10.0.0.7:41234, client web`. */
  origin: string;
  /** The TLS socket, once there is one. */
  #socket: Socket;
  readonly #events: IncomingEvents;
  readonly #reader = new FrameReader(handshakeBytesMax);
  #identities: readonly Identity[] | null = null;
  /** The greeting that waits for the caller's proof. */
  #challenged: { readonly greeting: Greeting; readonly proofs: Proofs } | null = null;
  #admitted: { readonly name: string; readonly queue: OutQueue; readonly receiver: Receiver } | null = null;
  /** The connection was refused or closed, so nothing that it sends counts. */
  #isOver = false;
  #hasSpoken = false;
  #knowsPings = false;
  /** `socket.bytesWritten` at the last tick. */
  #written = 0;
  readonly #ticksSince = { start: 0, bytes: 0, frame: 0 };

  constructor(socket: Socket, tls: MutualTls | null, events: IncomingEvents) {
    this.host = (socket.remoteAddress ?? 'unknown').replace(/^::ffff:/, '');
    this.origin = showAddress({ host: this.host, port: socket.remotePort ?? 0 });
    this.#socket = socket;
    this.#events = events;
    socket.on('error', () => {});
    socket.once('close', () => this.close());
    this.#awaitFirstBytes(tls);
  }

  /** The memory that an incomplete frame and unsent answers take. */
  get heldBytes(): number {
    return this.#reader.heldBytes + (this.#admitted?.queue.queuedBytes ?? 0);
  }

  /** @param problem is the rest of a notice that begins with the caller's name */
  drop(problem: string): void {
    if (!this.#isOver) this.#events.notice(`${this.#admitted?.name ?? 'a stranger'} ${problem}`);
    this.close();
  }

  close(): void {
    this.#isOver = true;
    this.#socket.destroy();
    this.#events.closed();
    const admitted = this.#admitted;
    this.#admitted = null;
    admitted?.receiver.closed();
  }

  tick(): void {
    const since = this.#ticksSince;
    since.start += 1;
    since.bytes += 1;
    since.frame = this.#reader.heldBytes > 0 ? since.frame + 1 : 0;
    if (this.#admitted === null) {
      const allowed = this.#hasSpoken ? ticksMax.greeting : ticksMax.firstBytes;
      if (since.start > allowed) this.drop(`sent no greeting within ${secondsOf(allowed)}`);
    } else if (since.frame > ticksMax.frame) {
      this.drop(`did not finish a frame within ${secondsOf(ticksMax.frame)}`);
    } else if (since.bytes > ticksMax.silence) {
      // Older releases are silent while they are idle. None of them speaks TLS.
      if (this.#knowsPings || this.#identities !== null) this.close();
    } else if (this.#knowsPings) this.#showLife(this.#admitted.queue);
  }

  /** On a slow network the caller's ping waits behind its other frames. So any bytes get an answer. */
  #showLife(queue: OutQueue): void {
    const hasHeard = this.#ticksSince.bytes === 1;
    if (hasHeard && this.#socket.bytesWritten === this.#written) queue.sendNow(ping);
    this.#written = this.#socket.bytesWritten;
  }

  /** The first bytes tell TLS from plain text. An idle connection costs no memory for TLS until then. */
  #awaitFirstBytes(tls: MutualTls | null): void {
    const socket = this.#socket;
    const look = (): void => {
      const first = socket.read(tlsStart.bytes) as Buffer | null;
      if (first === null) return;
      socket.off('readable', look);
      if (first.length < tlsStart.bytes) return this.close();
      socket.unshift(first);
      this.#hasSpoken = true;
      this.#begin(tls, beginsTls(first));
    };
    socket.on('readable', look);
  }

  #begin(tls: MutualTls | null, speaksTls: boolean): void {
    if (speaksTls !== (tls !== null)) {
      const text = speaksTls
        ? 'it speaks TLS, and this replica was started without'
        : 'it speaks plain text, and this replica needs TLS (--ca, --cert and --key)';
      return this.#refuse('a stranger', { code: 'TLS_MISMATCH', text });
    }
    if (tls === null) return this.#read();
    tls.accept(this.#socket, {
      failed: (code) => this.drop(`failed in the TLS handshake (${code})`),
      secured: (socket) => {
        this.#socket = socket;
        // An error of TLS leaves the socket open.
        socket.on('error', () => this.close()).once('close', () => this.close());
        const verdict = tls.checkPeer(socket);
        if ('problem' in verdict) {
          return this.#refuse('a stranger', { code: 'BAD_CERTIFICATE', text: verdict.problem });
        }
        this.#identities = verdict.identities;
        this.origin = printable([this.origin, ...verdict.identities.map(showIdentity)].join(', '));
        this.#read();
      },
    });
  }

  #read(): void {
    const take = (frame: Uint8Array): boolean => {
      this.#take(frame);
      return !this.#isOver;
    };
    this.#socket.on('data', (chunk: Buffer) => {
      if (this.#isOver) return;
      this.#ticksSince.bytes = 0;
      const before = this.#reader.heldBytes;
      const problem = this.#reader.push(chunk, take);
      if (problem !== null) this.drop(`sent ${problem}`);
      else if (this.#reader.heldBytes > before) this.#events.grew(this.#reader.heldBytes - before);
    });
    this.#socket.resume();
  }

  #take(frame: Uint8Array): void {
    this.#ticksSince.frame = 0;
    if (this.#admitted === null) this.#greeted(frame);
    else if (isPing(frame)) {
      this.#knowsPings = true;
      this.#admitted.queue.sendNow(ping);
    } else if (!this.#admitted.receiver.frame(frame)) this.drop('sent what is no message of the protocol');
  }

  #greeted(frame: Uint8Array): void {
    const said = decodeHandshake(frame);
    if (said?.kind === 'refused') return this.drop(`does not trust this replica, and says: ${said.text}`);
    if (this.#challenged !== null) {
      const answer = this.#challenged.proofs.check(said);
      if (!('proof' in answer)) return this.#refuse('a stranger', answer);
      this.#socket.write(encodeHandshake(answer));
      return this.#admit(this.#challenged.greeting);
    }
    if (said?.kind !== 'greeting') return this.drop('does not speak this protocol');
    if (!this.#events.needsProof()) return this.#admit(said);
    this.#challenged = { greeting: said, proofs: new Proofs(this.#socket) };
    this.#socket.write(encodeHandshake(this.#challenged.proofs.challenge));
  }

  #admit(said: Greeting): void {
    const name = said.role === 'client' ? 'a client' : `replica ${said.id}`;
    const refusal = this.#events.refuses(said, this.#identities);
    if (refusal !== null) return this.#refuse(name, refusal);
    this.#reader.limit = frameLimitOf(said);
    const caller = { ...said, isOperator: isOperator(said, this.#identities), complain: this.#events.notice };
    const queue = new OutQueue(this.#socket);
    this.#admitted = { name, queue, receiver: this.#events.admitted(caller, queue) };
  }

  /** Closing with unread input would reset the connection, and the caller might not get the reason. */
  #refuse(name: string, refusal: Refusal): void {
    this.#isOver = true;
    this.#events.notice(`${name} was refused: ${refusal.code}: ${refusal.text}`);
    const socket = this.#socket;
    socket.end(encodeRefusal({ code: refusal.code, text: printable(refusal.text) }));
    let unread = 0;
    socket
      .on('data', (chunk: Buffer) => (unread += chunk.length) > handshakeBytesMax && this.close())
      .resume();
  }
}

/** A record of the TLS handshake has its type and version there. As a length, they exceed any greeting. */
function beginsTls([type, major, minor]: Uint8Array): boolean {
  return type === tlsStart.type && major === tlsStart.major && minor !== 0;
}

function secondsOf(ticks: number): string {
  return `${(ticks * tickMs) / 1_000} s`;
}
