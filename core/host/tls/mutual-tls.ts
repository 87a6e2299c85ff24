/**
 * Makes the TLS connections of a process, and checks the certificates at their other ends.
 *
 * Node is told not to reject a certificate by itself, because it would hang up without a reason for either
 * side. So each caller must ask `checkPeer` before it reads or writes.
 */
import { constants } from 'node:crypto';
import type { X509Certificate } from 'node:crypto';
import type { Socket } from 'node:net';
import { connect, createServer } from 'node:tls';
import type { Server, TLSSocket } from 'node:tls';
import { systemCode } from '../host-error.ts';
import type { Log } from '../log-to.ts';
import type { Credentials, TlsFiles } from './credentials.ts';
import { identitiesOf } from './identity.ts';
import type { Identity, Wanted } from './identity.ts';
import { Renewal } from './renewal.ts';
import { endOf, untimeliness } from './validity.ts';

const lookEveryMs = 1_000;
/** Hundreds of handshakes in one turn of the event loop would hold up heartbeats, and depose a leader. */
const handshakesInTurn = 2;
/**
 * libuv accepts one connection in a turn. If each turn had handshakes, a real client would wait for seconds
 * behind a flood in the kernel's queue. So they yield to new connections, but only for so many turns.
 */
const yieldedTurnsMax = 32;

/** A verdict names the other end, or has a sentence about "its certificate" that says what is wrong. */
export type Verdict = { readonly identities: readonly Identity[] } | { readonly problem: string };

export interface HandshakeEvents {
  secured(socket: TLSSocket): void;
  failed(code: string): void;
}

export class MutualTls {
  readonly #renewal: Renewal;
  /** Connections whose certificates were found good, and when those expire. */
  readonly #trusted = new Map<TLSSocket, number>();
  /** Handshakes that callers have begun, by `endsOf` their connections. */
  readonly #accepting = new Map<string, HandshakeEvents>();
  /** These connections have not been answered yet. */
  readonly #waiting = new Set<Socket>();
  #answering: NodeJS.Immediate | null = null;
  #hasNewcomer = false;
  #yieldedTurns = 0;
  #server: { readonly of: Credentials; readonly server: Server } | null = null;
  #timer: NodeJS.Timeout | null = null;
  #closed = false;

  /** @throws HostError `BAD_TLS` */
  constructor(files: TlsFiles, own: Wanted, log: Log) {
    this.#renewal = new Renewal(files, own, log);
  }

  /** Begins to follow the files. */
  watch(): void {
    if (this.#timer !== null) return;
    this.#lookSoon();
    this.#renewal.warn();
  }

  close(): void {
    this.#closed = true;
    if (this.#timer !== null) clearTimeout(this.#timer);
  }

  /** Begins the handshake on a connection that this process made. It ends with the event `secureConnect`. */
  connect(socket: Socket): TLSSocket {
    return connect({
      socket,
      secureContext: this.#renewal.current.context,
      rejectUnauthorized: false,
      checkServerIdentity: () => undefined,
    });
  }

  /** Answers the handshake on a connection that another process made. */
  accept(socket: Socket, events: HandshakeEvents): void {
    const ends = endsOf(socket);
    this.#accepting.set(ends, events);
    socket.once('close', () => {
      this.#waiting.delete(socket);
      if (this.#accepting.get(ends) === events) this.#accepting.delete(ends);
    });
    this.#waiting.add(socket);
    this.#hasNewcomer = true;
    this.#answerSoon();
  }

  /** The newest come first: under a flood, the oldest have given up by the time of their answer. */
  #answerSoon(): void {
    this.#answering ??= setImmediate(() => {
      this.#answering = null;
      const yields = this.#hasNewcomer && this.#yieldedTurns < yieldedTurnsMax;
      this.#hasNewcomer = false;
      this.#yieldedTurns = yields ? this.#yieldedTurns + 1 : 0;
      if (yields) return this.#answerSoon();
      for (const socket of [...this.#waiting].slice(-handshakesInTurn)) {
        this.#waiting.delete(socket);
        if (!socket.destroyed) this.#currentServer().emit('connection', socket);
      }
      if (this.#waiting.size > 0) this.#answerSoon();
    });
  }

  /** Checks the other end after the handshake. A good connection is closed when its certificate expires. */
  checkPeer(socket: TLSSocket): Verdict {
    const certificate = socket.getPeerX509Certificate();
    if (certificate === undefined) return { problem: 'it showed no certificate' };
    if (!socket.authorized) {
      return { problem: `its certificate ${distrustOf(String(socket.authorizationError), certificate)}` };
    }
    this.#trusted.set(socket, endOf(certificate));
    socket.once('close', () => this.#trusted.delete(socket));
    return { identities: identitiesOf(certificate) };
  }

  #currentServer(): Server {
    const { current } = this.#renewal;
    if (this.#server?.of === current) return this.#server.server;
    const server = createServer({
      ...current.options,
      requestCert: true,
      rejectUnauthorized: false,
      // A resumed session would skip the check of the certificate.
      secureOptions: constants.SSL_OP_NO_TICKET,
    });
    server.on('secureConnection', (socket) => {
      const events = this.#accepting.get(endsOf(socket));
      // The authorities may have changed during the handshake.
      if (events === undefined || current !== this.#renewal.current) socket.destroy();
      else events.secured(socket);
    });
    server.on('tlsClientError', (error, socket) => {
      this.#accepting.get(endsOf(socket))?.failed(systemCode(error));
      socket.destroy();
    });
    this.#server = { of: current, server };
    return server;
  }

  #lookSoon(): void {
    if (!this.#closed) this.#timer = setTimeout(() => void this.#look(), lookEveryMs).unref();
  }

  /** A connection must not outlive the trust in it. Those that still deserve it are made again at once. */
  async #look(): Promise<void> {
    const before = this.#renewal.current;
    await this.#renewal.look();
    const isTrustLess = hasLostAuthority(before, this.#renewal.current);
    for (const [socket, end] of this.#trusted) if (isTrustLess || Date.now() > end) socket.destroy();
    this.#lookSoon();
  }
}

function hasLostAuthority(before: Credentials, now: Credentials): boolean {
  return before.authorities.some((old) => !now.authorities.some((one) => one.raw.equals(old.raw)));
}

function endsOf({ remoteAddress, remotePort, localAddress }: Socket): string {
  return `${remoteAddress} ${remotePort} ${localAddress}`;
}

/** @param code names an error of OpenSSL's verification */
function distrustOf(code: string, certificate: X509Certificate): string {
  switch (code) {
    case 'CERT_HAS_EXPIRED':
    case 'CERT_NOT_YET_VALID':
      return untimeliness(certificate, Date.now()) ?? `has an authority that is not valid now (${code})`;
    case 'INVALID_PURPOSE':
      return 'is not meant for this side of a connection (see its extended key usage)';
    case 'UNABLE_TO_VERIFY_LEAF_SIGNATURE':
    case 'UNABLE_TO_GET_ISSUER_CERT':
    case 'UNABLE_TO_GET_ISSUER_CERT_LOCALLY':
    case 'DEPTH_ZERO_SELF_SIGNED_CERT':
    case 'SELF_SIGNED_CERT_IN_CHAIN':
    case 'CERT_SIGNATURE_FAILURE':
      return `is from an unknown authority (${(certificate.issuer ?? '').replaceAll('\n', ', ')})`;
    default:
      return `is not valid (${code})`;
  }
}
