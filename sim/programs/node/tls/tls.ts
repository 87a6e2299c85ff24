/**
 * TLS without encryption. Both ends exchange names, protocols and certificates, and check them as with the
 * real one; the data after that is plain. Real records have random lengths, which would change the timing of
 * a run.
 */
import { Buffer } from 'node:buffer';
import { X509Certificate } from 'node:crypto';
import type { Binding } from '../../engine/binding.ts';
import { handleProperty, parseX509 } from '../../engine/private-parts.ts';
import { unsupported } from '../../errors/errors.ts';
import { isBuiltIn } from '../../trace/tracing.ts';
import { follow } from '../../trace/trail.ts';
import type { Request, Surroundings } from '../handles/handle.ts';
import { watchOwner } from '../handles/handle.ts';
import type { Arrival } from '../handles/stream.ts';
import { Stream } from '../handles/stream.ts';
import type { VerifyError } from './certificates.ts';
import { verifyChain } from './certificates.ts';
import type { Context, Versions } from './secure-context.ts';
import { nameOfVersion } from './secure-context.ts';
import type { TrustedCertificate } from './trusted-certificate.ts';
import { trustedCertificate } from './trusted-certificate.ts';

/** The first byte of a handshake, as in the real protocol. */
const HANDSHAKE = 0x16;
const HEAD = 5;
/** The longest keys and identities that OpenSSL allows, in bytes. */
const PSK_MAX = 256;
const IDENTITY_MAX = 128;

/** Certificates as base64, the own one first. */
interface Hello {
  readonly name: string | null;
  readonly protocols: readonly string[];
  readonly certificates: readonly string[];
  readonly versions: Versions;
  /** From an earlier connection. */
  readonly session?: string | undefined;
  /** A key that both ends know, in place of a certificate. */
  readonly key?: { readonly identity: string; readonly psk: string } | undefined;
}
interface Answer {
  readonly version: number;
  readonly protocol: string | false;
  readonly certificates: readonly string[];
  /** A built-in server sends this in place of a certificate. */
  readonly trusted?: TrustedCertificate | undefined;
  /** The server wants a certificate of the client, which has none. */
  readonly isRefusal: boolean;
  /** The name of the server's sessions, and whether the client came with one of them. */
  readonly sessions: string;
  readonly isReused: boolean;
}
type Message =
  | { readonly hello: Hello }
  | { readonly answer: Answer }
  | { readonly alert: string }
  | { readonly finished: true };

/** A write, or the end of the stream. */
interface Waiting {
  readonly request: Request;
  readonly go: () => void;
}

/** The names in OpenSSL and in the standard. */
const newCipher = ['TLS_AES_256_GCM_SHA384', 'TLS_AES_256_GCM_SHA384'] as const;
const oldCipher = ['ECDHE-RSA-AES256-GCM-SHA384', 'TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384'] as const;

export function makeTlsWrap(around: Surroundings): Binding {
  const { guest } = around;
  const onpskexchange = handleProperty('onpskexchange');
  type Parent = Stream & { trace?: () => void };

  class TLSWrap extends Stream {
    /* Node's library sets these. */
    declare onerror: (error: Error) => void;
    declare onhandshakestart: (now: number) => void;
    declare onhandshakedone: () => void;
    declare onnewsession: (id: Buffer, session: Buffer) => void;
    declare oncertcb: (info: object) => void;
    declare ALPNCallback: (protocols: Buffer) => number | undefined;
    declare sni_context: Context | undefined;
    readonly #parent: Parent;
    readonly #isServer: boolean;
    #context: Context;
    /** Whether a server asks the client for its certificate, and refuses a client that has none. */
    #asksForCertificate = false;
    #needsCertificate = false;
    #asksForContext = false;
    #asksForProtocol = false;
    /** Whether the handshake is over. */
    #isOpen = false;
    /** The part of the handshake that has arrived and is not complete. */
    #received = Buffer.alloc(0);
    #hello: Hello = { name: null, protocols: [], certificates: [], versions: [0, 0] };
    /** The version of TLS that both ends speak. */
    #version = 0;
    /** Protocols that this end knows, and the one that was chosen (ALPN). */
    #protocols: readonly string[] = [];
    #protocol: string | false = false;
    /** The newest session that the client got from the server. */
    #session: Buffer | undefined;
    #asksForSessions = false;
    #isReused = false;
    /** Whether both ends know the same key, and so need no certificate. */
    #usesKey = false;
    #peer: readonly X509Certificate[] = [];
    #trusted: TrustedCertificate | undefined;
    /** Messages of the handshake that wait for an earlier write. */
    readonly #greetings: Uint8Array[] = [];
    /** These writes wait for the handshake, or for an earlier write. */
    #out: Waiting[] = [];
    #isWriting = false;

    constructor(parent: Parent, context: Context, isServer: boolean) {
      super(around);
      this.#parent = parent;
      this.#context = context;
      this.#isServer = isServer;
      Stream.takeOver(parent, this, (what) => this.#receive(what));
    }

    /* The handshake. */

    start(): void {
      this.#parent.readStart();
      if (this.#isServer) return;
      const certificates = this.#context.chain.map(base64);
      const given = this.#known('', PSK_MAX, IDENTITY_MAX) as { identity: string; psk: Buffer } | undefined;
      const key = given && { identity: given.identity, psk: hex(given.psk) };
      const { versions } = this.#context;
      this.#say({ hello: { ...this.#hello, certificates, versions, key } });
    }

    /** Asks the program for a key that both ends know. */
    #known(...args: unknown[]): unknown {
      const ask = (this as unknown as Record<symbol, ((...args: unknown[]) => unknown) | undefined>)[
        onpskexchange
      ];
      return ask === undefined ? undefined : Reflect.apply(ask, this, args);
    }

    #say(message: Message): void {
      const text = Buffer.from(JSON.stringify(message));
      const head = Buffer.alloc(HEAD);
      head[0] = HANDSHAKE;
      head.writeUInt32BE(text.length, 1);
      this.#greetings.push(Buffer.concat([head, text]));
      this.#sendNext();
    }

    /** Data that had arrived before there was TLS. */
    receive(data: Uint8Array): void {
      this.#receive(data);
    }
    #receive(what: Arrival): void {
      if (typeof what === 'number' || this.#isOpen) return this.arrives(what);
      this.#received = Buffer.concat([this.#received, what]);
      if (this.#received[0] !== HANDSHAKE) {
        this.#fails(
          this.#isServer ? 'ERR_SSL_HTTP_REQUEST' : 'ERR_SSL_WRONG_VERSION_NUMBER',
          this.#isServer ? 'http request' : 'wrong version number',
        );
        return;
      }
      while (!this.#isOpen && this.#received.length >= HEAD) {
        const end = HEAD + this.#received.readUInt32BE(1);
        if (this.#received.length < end) return;
        const message = JSON.parse(this.#received.toString('utf8', HEAD, end)) as Message;
        this.#received = this.#received.subarray(end);
        this.#greeted(message);
      }
      if (this.#isOpen && this.#received.length > 0) this.arrives(this.#received);
    }

    #greeted(message: Message): void {
      if ('alert' in message)
        this.#fails(`ERR_SSL_${message.alert.toUpperCase().replaceAll(' ', '_')}`, message.alert);
      else if ('hello' in message) {
        this.#hello = message.hello;
        if (this.#asksForCertificate) this.#peer = message.hello.certificates.map(fromBase64);
        this.onhandshakestart(Math.floor(guest.nowUs() / 1000));
        if (this.#asksForContext) this.oncertcb({ servername: message.hello.name ?? '', OCSPRequest: false });
        else this.certCbDone();
      } else if ('answer' in message) {
        this.#peer = message.answer.certificates.map(fromBase64);
        this.#trusted = message.answer.trusted;
        this.#version = message.answer.version;
        this.#protocol = message.answer.protocol;
        this.#usesKey = this.#peer.length === 0 && this.#trusted === undefined;
        this.#isReused = message.answer.isReused;
        this.#say({ finished: true });
        if (!this.#isReused) this.#getsSessions(message.answer.sessions);
        this.#opens();
        if (message.answer.isRefusal)
          this.#fails('ERR_SSL_TLSV13_ALERT_CERTIFICATE_REQUIRED', 'tlsv13 alert certificate required');
      } else this.#opens();
    }
    /** The server's program has chosen its certificate. */
    certCbDone(): void {
      this.#context = this.sni_context ?? this.#context;
      const { chain } = this.#context;
      const { key } = this.#hello;
      const own = key && (this.#known(key.identity, PSK_MAX) as Buffer | undefined);
      this.#usesKey = own !== undefined && hex(own) === key?.psk;
      const [[leastHere, mostHere], [least, most]] = [this.#context.versions, this.#hello.versions];
      this.#version = Math.min(mostHere, most);
      if (this.#version < Math.max(leastHere, least)) {
        this.#say({ alert: 'tlsv1 alert protocol version' });
        this.#fails('ERR_SSL_UNSUPPORTED_PROTOCOL', 'unsupported protocol');
        return;
      }
      const trusted =
        chain.length === 0 && isBuiltIn(guest) ? trustedCertificate(guest, this.#hello.name) : undefined;
      if (chain.length === 0 && !this.#usesKey && trusted === undefined) {
        this.#say({ alert: 'sslv3 alert handshake failure' });
        this.#fails('ERR_SSL_NO_SHARED_CIPHER', 'no shared cipher');
        return;
      }
      const protocol = this.#chooseProtocol();
      if (protocol === null) {
        this.#say({ alert: 'tlsv1 alert no application protocol' });
        this.#fails('ERR_SSL_NO_APPLICATION_PROTOCOL', 'no application protocol');
        return;
      }
      this.#protocol = protocol;
      const certificates = this.#usesKey ? [] : chain.map(base64);
      const sessions = `session of ${guest.ports.node}.${guest.ports.boot}`;
      this.#isReused = this.#hello.session?.startsWith(sessions) === true;
      const isRefusal = this.#needsCertificate && this.#peer.length === 0 && !this.#usesKey;
      this.#say({
        answer: {
          version: this.#version,
          protocol: this.#protocol,
          certificates,
          trusted,
          isRefusal,
          sessions,
          isReused: this.#isReused,
        },
      });
      if (isRefusal)
        this.#fails('ERR_SSL_PEER_DID_NOT_RETURN_A_CERTIFICATE', 'peer did not return a certificate');
    }
    /** @returns false: one end has no protocols; null: they have none in common */
    #chooseProtocol(): string | false | null {
      const offered = this.#hello.protocols;
      if (offered.length === 0) return false;
      if (!this.#asksForProtocol)
        return this.#protocols.length > 0 && (this.#protocols.find((one) => offered.includes(one)) ?? null);
      const at = this.ALPNCallback(
        Buffer.concat(
          offered.map((one) => Buffer.from(`${String.fromCharCode(one.length)}${one}`, 'latin1')),
        ),
      );
      let offset = 0;
      for (const one of offered) {
        if (offset === at) return one;
        offset += one.length + 1;
      }
      return null;
    }

    /**
     * TLS 1.3 has two when the connection is open, and none of use before. Older versions have one from the
     * start.
     */
    #getsSessions(name: string): void {
      const get = (number: number): void => {
        this.#session = Buffer.from(`${name}, ${number}`);
        if (this.#asksForSessions && number > 0)
          this.onnewsession(Buffer.from(String(number)), this.#session);
      };
      if (this.getProtocol() !== 'TLSv1.3') return get(1);
      get(0);
      for (const number of [1, 2]) this.soon(() => this.isClosed || get(number));
    }

    #opens(): void {
      this.#isOpen = true;
      this.onhandshakedone();
      this.#sendNext();
    }
    #fails(code: string, reason: string): void {
      if (this.#dropsWaiting('EPROTO', reason)) return;
      this.onerror(Object.assign(new Error(reason), { code, reason, library: 'SSL routines' }));
    }
    /** @returns whether something waited */
    #dropsWaiting(code: string, reason: string): boolean {
      const waiting = this.#out.splice(0);
      for (const { request } of waiting) {
        request.error = reason;
        request.oncomplete(around.code(code), this);
      }
      return waiting.length > 0;
    }

    /* Data. */

    protected override startsReading(): void {
      this.#parent.readStart();
    }
    protected override stopsReading(): void {
      if (this.#isOpen) this.#parent.readStop();
    }
    override put(request: Request, chunks: readonly Uint8Array[]): number | null {
      if (this.#isOpen && !this.#isWriting && this.#out.length === 0) return this.#send(chunks, request);
      this.#out.push({
        request,
        go: () => {
          const error = this.#send(chunks, request);
          if (error !== null) request.oncomplete(error, this);
        },
      });
      return null;
    }
    override shutdown(request: Request): number {
      if (!this.#isWriting && this.#out.length === 0) return this.#parent.shutdown(request);
      this.#out.push({ request, go: () => void this.#parent.shutdown(request) });
      return 0;
    }
    /** The stream below takes one write at a time. */
    #send(chunks: readonly Uint8Array[], request: Request | null): number | null {
      const oncomplete = (status: number): void => {
        this.#isWriting = false;
        request?.oncomplete(status, this);
        this.#sendNext();
      };
      const error = this.#parent.put({ oncomplete }, chunks);
      this.#isWriting = error === null;
      return error;
    }
    #sendNext(): void {
      while (!this.#isWriting) {
        const greeting = this.#greetings.shift();
        if (greeting !== undefined) this.#send([greeting], null);
        else if (this.#isOpen && this.#out.length > 0) this.#out.shift()!.go();
        else return;
      }
    }
    protected override closes(): void {}
    destroySSL(): void {
      this.isClosed = true;
      this.#dropsWaiting('ECANCELED', 'the connection was closed');
    }

    /* What the program asks and sets. */

    verifyError(): VerifyError | null {
      if (this.#usesKey || this.#trusted !== undefined) return null;
      const { trusted: own, usesRoots } = this.#context;
      return verifyChain(this.#peer, { own, usesRoots }, guest.wallMs());
    }
    hasPeerCertificate(): boolean {
      return this.#peer.length > 0;
    }
    getPeerCertificate(isDetailed: boolean): object | undefined {
      return this.#trusted ?? legacyOf(this.#peer, isDetailed);
    }
    getCertificate(): object | undefined {
      return legacyOf(this.#context.chain, false);
    }
    getPeerX509Certificate(): object | undefined {
      return this.#peer[0] && parseX509(this.#peer[0].raw);
    }
    getX509Certificate(): object | undefined {
      const [own] = this.#context.chain;
      return own && parseX509(own.raw);
    }
    setVerifyMode(asks: boolean, rejects: boolean): void {
      this.#asksForCertificate = asks;
      this.#needsCertificate = asks && rejects;
    }
    setKeyCert(context: Context): void {
      this.#context = context;
    }
    enableCertCb(): void {
      this.#asksForContext = true;
    }
    enableALPNCb(): void {
      this.#asksForProtocol = true;
    }
    setServername(name: string): void {
      this.#hello = { ...this.#hello, name };
    }
    getServername(): string | false {
      return this.#hello.name ?? false;
    }
    /** @param all each protocol after its length */
    setALPNProtocols(all: Uint8Array): void {
      const protocols: string[] = [];
      for (let at = 0; at < all.length; at += all[at]! + 1)
        protocols.push(Buffer.from(all.subarray(at + 1, at + 1 + all[at]!)).toString('latin1'));
      this.#protocols = protocols;
      if (!this.#isServer) this.#hello = { ...this.#hello, protocols };
    }
    getALPNNegotiatedProtocol(): string | false {
      return this.#protocol;
    }
    getProtocol(): string {
      return nameOfVersion(this.#version);
    }
    getCipher(): object {
      const version = this.getProtocol();
      const [name, standardName] = version === 'TLSv1.3' ? newCipher : oldCipher;
      return { name, standardName, version };
    }
    getEphemeralKeyInfo(): object | null {
      return this.#isServer ? null : { type: 'ECDH', name: 'X25519', size: 253 };
    }
    getSharedSigalgs(): readonly string[] {
      return [];
    }
    isSessionReused(): boolean {
      return this.#isReused;
    }
    getSession(): Buffer | undefined {
      return this.#session;
    }
    setSession(session: Buffer): void {
      this.#session = session;
      this.#hello = { ...this.#hello, session: session.toString() };
    }
    enableSessionCallbacks(): void {
      this.#asksForSessions = true;
    }
    setMaxSendFragment(): number {
      return 1;
    }
    exportKeyingMaterial(): never {
      throw unsupported('exportKeyingMaterial()', 'Nothing is encrypted here.');
    }
    renegotiate(): never {
      throw unsupported('renegotiate()', 'TLS 1.3 has none.');
    }

    /** In a recorded run, requests are followed on this socket, not on the one below. */
    owned(socket: object): void {
      if (this.#parent.trace === undefined) return;
      this.trail = this.#parent.trail = follow(guest, socket);
      this.#parent.trace();
    }
  }
  watchOwner(TLSWrap, (handle, socket) => handle.owned(socket));
  // OCSP and logs of keys do not exist here. Programs that ask get nothing.
  for (const name of [
    ...['enableTrace', 'enableKeylogCallback', 'endParser', 'clientHelloDone'],
    ...['loadSession', 'getTLSTicket', 'getFinished', 'getPeerFinished'],
    ...['requestOCSP', 'setOCSPResponse', 'enablePskCallback', 'setPskIdentityHint'],
    ...['writesIssuedByPrevListenerDone'],
  ])
    Object.defineProperty(TLSWrap.prototype, name, { value() {}, writable: true });
  const wrap = (parent: Parent, context: Context, isServer: boolean): TLSWrap =>
    new TLSWrap(parent, context, isServer);
  return { TLSWrap, wrap };
}

function hex(key: Uint8Array): string {
  return Buffer.from(key).toString('hex');
}
function base64({ raw }: X509Certificate): string {
  return raw.toString('base64');
}
function fromBase64(text: string): X509Certificate {
  return new X509Certificate(Buffer.from(text, 'base64'));
}

function legacyOf([first, ...more]: readonly X509Certificate[], isDetailed: boolean): object | undefined {
  if (first === undefined) return undefined;
  const own = { ...first.toLegacyObject(), infoAccess: first.infoAccess };
  return isDetailed ? { ...own, issuerCertificate: legacyOf(more, true) ?? own } : own;
}
