/** One attempt to connect to a replica: the lookup of its name, TCP, TLS, and the greeting. */
import { connect } from 'node:net';
import type { Socket } from 'node:net';
import { defined } from '../../assert.ts';
import { showAddress } from './address.ts';
import type { Address } from './address.ts';
import { DialQueue } from './dial-queue.ts';
import { FrameReader } from './frames.ts';
import {
  decodeHandshake,
  encodeHandshake,
  encodeRefusal,
  frameLimitOf,
  handshakeBytesMax,
} from './handshake.ts';
import type { Accepted, Greeting, Handshake, Refusal } from './handshake.ts';
import { systemCode } from '../host-error.ts';
import { hostNames } from './name-lookup.ts';
import type { Network } from './network.ts';
import { isOwnUserAt, mark, markOf, Proofs } from './same-user.ts';
import { secretFile } from './secret.ts';
import { mismatchOf, replicaIdentity } from '../tls/identity.ts';
import type { Identity } from '../tls/identity.ts';
import type { MutualTls } from '../tls/mutual-tls.ts';

/** TCP repeats a lost SYN after 1, 3 and 7 s. A new attempt finds the end of a partition sooner. */
const connectMs = 1_000;

const dials = new DialQueue();

export interface Plan {
  readonly address: Address;
  readonly greeting: Greeting;
  readonly network: Network;
  /** Picks one of the addresses of a name. */
  readonly turn: number;
  /** How long TLS and the greeting may take. */
  readonly handshakeMs: number;
}

export type Ending =
  /** Nobody answered, or the connection broke. */
  | { readonly kind: 'lost'; readonly cause: string }
  /** The connection was made, and the handshake took too long. */
  | { readonly kind: 'slow' }
  /** `problem` is the rest of "the replica …". */
  | { readonly kind: 'failed'; readonly problem: string }
  | { readonly kind: 'refused'; readonly refusal: Refusal };

export interface DialEvents {
  accepted(peer: Accepted, socket: Socket): void;
  /** Bytes have arrived, perhaps only a part of a frame. */
  heard(): void;
  frame(frame: Uint8Array): void;
  /** Called once, and last. */
  ended(ending: Ending): void;
}

export class Dial {
  readonly #plan: Plan;
  readonly #events: DialEvents;
  readonly #leaveQueue: () => void;
  #socket: Socket | null = null;
  #deadline: NodeJS.Timeout | undefined;
  /** The identities come from the certificate of the other end; `null` without TLS. */
  #identities: readonly Identity[] | null = null;
  /** `null` until the replica has sent a challenge. */
  #proofs: Proofs | null = null;
  #isProven = false;
  #isAccepted = false;
  #hasEnded = false;

  constructor(plan: Plan, events: DialEvents) {
    this.#plan = plan;
    this.#events = events;
    this.#leaveQueue = dials.enter(showAddress(plan.address), () => {
      hostNames.addressesOf(plan.address.host).then(
        (hosts) => this.#connect(defined(hosts[plan.turn % hosts.length], 'a name has an address')),
        (error: unknown) => this.fail(`cannot be reached: its name was not found (${systemCode(error)})`),
      );
    });
  }

  end(ending: Ending = { kind: 'lost', cause: 'closed' }): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    clearTimeout(this.#deadline);
    this.#socket?.destroy();
    this.#leaveQueue();
    this.#events.ended(ending);
  }

  fail(problem: string): void {
    this.end({ kind: 'failed', problem });
  }

  #connect(host: string): void {
    if (this.#hasEnded) return;
    const { address, network, handshakeMs } = this.#plan;
    const objection = network.objectionTo(address);
    if (objection !== null) return this.fail(`is not dialled: ${objection.message}`);
    const socket = this.#use(connect({ host, port: address.port, noDelay: true }));
    this.#endAfter(connectMs, { kind: 'lost', cause: 'timeout' });
    socket.once('connect', () => {
      this.#endAfter(handshakeMs, { kind: 'slow' });
      if (network.tls === null) this.#greet(socket);
      else this.#secure(socket, network.tls);
    });
  }

  #use<S extends Socket>(socket: S): S {
    this.#socket = socket;
    socket.on('error', (error) => this.end(endingOf(systemCode(error))));
    socket.on('close', () => this.end());
    return socket;
  }

  /** After a pause of this process, timers run first. The input that has arrived meanwhile gets a turn. */
  #endAfter(ms: number, ending: Ending): void {
    clearTimeout(this.#deadline);
    const deadline = setTimeout(
      () => setImmediate(() => this.#deadline === deadline && this.end(ending)),
      ms,
    );
    this.#deadline = deadline;
  }

  #secure(plain: Socket, tls: MutualTls): void {
    const socket = this.#use(tls.connect(plain));
    socket.once('secureConnect', () => {
      const verdict = tls.checkPeer(socket);
      if ('problem' in verdict) return this.#distrust(socket, verdict.problem);
      const { cluster, role, target } = this.#plan.greeting;
      // A client may have another list of peers, so it learns the id from the answer.
      const wanted =
        role === 'client' ? ({ cluster, role: 'replica' } as const) : replicaIdentity(cluster, target);
      const mismatch = mismatchOf(verdict.identities, wanted);
      if (mismatch !== null) return this.#distrust(socket, `its certificate ${mismatch}`);
      this.#identities = verdict.identities;
      this.#greet(socket);
    });
  }

  /** The other side is told why, for its own log. */
  #distrust(socket: Socket, text: string): void {
    socket.end(encodeRefusal({ code: 'BAD_CERTIFICATE', text }));
    socket.resume();
    const ending = { kind: 'failed', problem: `is not trusted: ${text}` } as const;
    socket.prependListener('error', () => this.end(ending)).prependListener('end', () => this.end(ending));
    this.#endAfter(connectMs, ending);
  }

  #greet(socket: Socket): void {
    const reader = new FrameReader(handshakeBytesMax);
    const take = (frame: Uint8Array): boolean => {
      if (this.#isAccepted) this.#events.frame(frame);
      else {
        reader.limit = frameLimitOf(this.#plan.greeting);
        this.#answered(frame, socket);
      }
      return !this.#hasEnded;
    };
    socket.on('data', (chunk: Buffer) => {
      this.#events.heard();
      const problem = reader.push(chunk, take);
      if (problem !== null) this.fail(this.#isAccepted ? `sent ${problem}` : 'does not speak this protocol');
    });
    socket.write(encodeHandshake(this.#plan.greeting));
  }

  #answered(frame: Uint8Array, socket: Socket): void {
    const answer = decodeHandshake(frame);
    if (!this.#isProven && !this.#mayBelieve(answer, socket)) return;
    const { cluster, role, target } = this.#plan.greeting;
    if (answer?.kind === 'refused') return this.end({ kind: 'refused', refusal: answer });
    if (answer?.kind !== 'accepted' || (role === 'replica' && answer.id !== target)) {
      return this.fail('does not speak this protocol');
    }
    const mismatch = this.#identities && mismatchOf(this.#identities, replicaIdentity(cluster, answer.id));
    if (mismatch !== null) return this.fail(`is not trusted: its certificate ${mismatch}`);
    clearTimeout(this.#deadline);
    this.#deadline = undefined;
    this.#isAccepted = true;
    this.#leaveQueue();
    this.#events.accepted(answer, socket);
  }

  /**
   * Takes a step in the exchange of proofs (same-user.ts). Even a refusal needs one, since `OLD_COPY` ends a
   * replica for good.
   * @returns true if the replica needs no proof, and so this is its answer to the greeting
   */
  #mayBelieve(said: Handshake | null, socket: Socket): boolean {
    const { address, network } = this.#plan;
    const refused = said?.kind === 'refused' ? said : null;
    if (this.#proofs?.believes(said) === true) {
      this.#isProven = true;
      mark(address);
    } else if (this.#proofs !== null) {
      if (refused?.code === 'OTHER_USER') {
        const text = `${refused.text}. To let this user in, copy that file to ${secretFile()}, with this user as its owner and mode 600`;
        this.end({ kind: 'refused', refusal: { code: refused.code, text } });
      } else if (refused?.code === 'BAD_SECRET') this.end({ kind: 'refused', refusal: refused });
      else this.fail(`is not trusted: it does not know the secret in ${secretFile()}`);
    } else if (refused?.nonce !== undefined) {
      this.#proofs = new Proofs(socket);
      const answer = this.#proofs.answer(refused.nonce);
      if ('proof' in answer) socket.write(encodeHandshake(answer));
      else this.end({ kind: 'refused', refusal: answer });
    } else if (!network.expectsProofAt(address) || isOwnUserAt(socket)) return true;
    else {
      this.fail(
        `is not trusted: it runs as another user, and gives no proof of the secret. If a group that admits all users runs there now, remove ${markOf(address)}`,
      );
    }
    return false;
  }
}

/** Operators need no notice of each peer that is down. They do need one of TLS that fails. */
function endingOf(code: string): Ending {
  if (/^ERR_SSL_(WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG)/.test(code)) {
    return { kind: 'failed', problem: 'does not speak TLS, and this process does' };
  }
  return code.startsWith('ERR_SSL')
    ? { kind: 'failed', problem: `broke off TLS (${code})` }
    : { kind: 'lost', cause: code };
}
