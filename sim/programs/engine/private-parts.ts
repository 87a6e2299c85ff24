/** Private functions, classes and symbols of Node that simulated modules borrow. */
import { internals } from './internals.ts';

/** Node's class with the methods of both `EventTarget` and `EventEmitter`. */
export interface NodeEventTarget extends EventTarget {
  on(type: string, listener: (value: unknown) => void): this;
  once(type: string, listener: () => void): this;
  emit(type: string, value: unknown): boolean;
}
interface EventTargets {
  readonly NodeEventTarget: new () => NodeEventTarget;
  readonly defineEventHandler: (prototype: object, type: string) => void;
  readonly kCreateEvent: symbol;
  readonly kNewListener: symbol;
  readonly kRemoveListener: symbol;
}

export function eventTargets(): EventTargets {
  return internals().require('internal/event_target') as EventTargets;
}

interface ErrorCopies {
  serializeError(error: unknown): Uint8Array;
  deserializeError(bytes: Uint8Array): unknown;
}

/** How an error travels between threads. */
export function errorCopies(): ErrorCopies {
  return internals().require('internal/error_serdes') as ErrorCopies;
}

type Convert = (value: unknown, about: { readonly prefix: string; readonly context: string }) => unknown;

interface Conversions {
  readonly converters: { readonly [type: string]: Convert };
  requiredArguments(given: number, required: number, about: { readonly prefix: string }): void;
}
interface Algorithms {
  normalizeAlgorithm(algorithm: unknown, use: string): object;
}

/** The checks of the arguments of `crypto.subtle`. */
export function webCryptoConversions(): Conversions {
  return internals().require('internal/crypto/webidl') as Conversions;
}

export function webCryptoAlgorithms(): Algorithms {
  return internals().require('internal/crypto/util') as Algorithms;
}

export function parseX509(certificate: Buffer): object {
  return (internals().internalBinding('crypto')['parseX509'] as typeof parseX509)(certificate);
}

/** Node's copy of the package minimatch. */
export function minimatch<Matcher>(): { Minimatch: new (pattern: string, options: object) => Matcher } {
  return internals().require('internal/deps/minimatch/index') as ReturnType<typeof minimatch<Matcher>>;
}

export function newAsyncId(): number {
  return (internals().require('internal/async_hooks') as { newAsyncId(): number }).newAsyncId();
}

/**
 * A property that Node's library sets on handles. `owner_symbol`: the socket or stream of the handle.
 * `onpskexchange`: the callback of TLS for keys that both ends know.
 */
export function handleProperty(name: 'owner_symbol' | 'onpskexchange'): symbol {
  return internals().internalBinding('symbols')[name] as symbol;
}

/** The native object behind a stream of Node. */
export function handleOf(stream: object): object {
  return (stream as { _handle: object })._handle;
}

/** Where Node's library expects the results of reads and writes in the state array of streams. */
export interface StreamFields {
  readonly kReadBytesOrError: number;
  readonly kArrayBufferOffset: number;
  readonly kBytesWritten: number;
  readonly kLastWriteWasAsync: number;
  /** Only in newer versions of Node. */
  readonly kLastWriteErr: number;
}

export function streamFields(): StreamFields {
  return internals().internalBinding('stream_wrap') as unknown as StreamFields;
}

/** Node marks the memory that its short buffers share. */
export function isMarkedUntransferable(object: object): boolean {
  const symbols = internals().internalBinding('util')['privateSymbols'] as Record<string, symbol>;
  return Reflect.get(object, symbols['untransferable_object_private_symbol']!) !== undefined;
}
