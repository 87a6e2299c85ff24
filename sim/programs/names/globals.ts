/** The verdicts on global names. `verdicts.ts` explains them. */
import type { NamesByVersion } from './verdicts.ts';

/**
 * Programs have the language of the running Node, whatever version they see: its syntax cannot be hidden
 * either.
 */
const language = `
  AggregateError Array ArrayBuffer AsyncDisposableStack BigInt BigInt64Array BigUint64Array Boolean DataView
  DisposableStack Error EvalError Float16Array Float32Array Float64Array Function Infinity Int16Array
  Int32Array Int8Array Iterator JSON Map NaN Number Object Promise Proxy RangeError ReferenceError Reflect
  RegExp Set SharedArrayBuffer String SuppressedError Symbol SyntaxError TypeError URIError Uint16Array
  Uint32Array Uint8Array Uint8ClampedArray WeakMap WeakSet decodeURI decodeURIComponent encodeURI
  encodeURIComponent escape eval isFinite isNaN parseFloat parseInt undefined unescape`;

export const globals: NamesByVersion = {
  pure: `${language}
    AbortController ByteLengthQueuingStrategy CountQueuingStrategy Crypto CryptoKey CustomEvent DOMException
    EventTarget Headers MessageEvent PerformanceResourceTiming ReadableByteStreamController
    ReadableStream ReadableStreamBYOBReader ReadableStreamBYOBRequest ReadableStreamDefaultController
    ReadableStreamDefaultReader SubtleCrypto TextDecoder TextDecoderStream TextEncoder TextEncoderStream
    TransformStream TransformStreamDefaultController URLSearchParams WritableStream
    WritableStreamDefaultController WritableStreamDefaultWriter atob btoa structuredClone`,
  simulated: `
    AbortSignal Atomics Blob BroadcastChannel Buffer CompressionStream Date DecompressionStream Event File
    FinalizationRegistry FormData Intl Math MessageChannel MessagePort Performance PerformanceEntry PerformanceMark
    PerformanceMeasure PerformanceObserver PerformanceObserverEntryList Request Response URL WeakRef
    WebAssembly clearImmediate clearInterval clearTimeout console crypto fetch global globalThis performance
    process queueMicrotask setImmediate setInterval setTimeout`,
  22: { simulated: 'Navigator WebSocket navigator', absent: 'EventSource' },
  24: { pure: 'CloseEvent URLPattern' },
  26: {
    pure: 'ErrorEvent QuotaExceededError',
    simulated: 'Temporal',
    absent: 'Storage localStorage sessionStorage',
  },
};
