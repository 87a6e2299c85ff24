/**
 * Remembers the results of `scrypt` and `pbkdf2`. They are slow on purpose, and each world of a scenario
 * hashes the same passwords with the same salts. A program cannot tell a remembered result from a new one.
 */
import real from 'node:crypto';
import { types } from 'node:util';

const RESULTS_MAX = 4_096;
const BYTES_MAX = 1_024;
const SCRYPT_OPTIONS = ['N', 'cost', 'r', 'blockSize', 'p', 'parallelization', 'maxmem'];

/** The one that was used last comes last. */
const results = new Map<string, Uint8Array>();

/**
 * @param inputs all that decides the result
 * @param derive may throw, or return null for a failure. Neither is remembered
 * @returns bytes that the caller may change
 */
export function remembered<Bytes extends ArrayBuffer | null>(
  inputs: readonly unknown[],
  derive: () => Bytes,
): Bytes | ArrayBuffer {
  const key = keyOf(inputs);
  if (key === null) return derive();
  const known = results.get(key);
  if (known !== undefined) {
    results.delete(key);
    results.set(key, known);
    return known.slice().buffer;
  }
  const derived = derive();
  if (derived === null || derived.byteLength > BYTES_MAX) return derived;
  results.set(key, new Uint8Array(derived).slice());
  const [oldest = key] = results.keys();
  if (results.size > RESULTS_MAX) results.delete(oldest);
  return derived;
}

export function pbkdf2Sync(...args: Parameters<typeof real.pbkdf2Sync>): Buffer {
  return Buffer.from(remembered(['pbkdf2', ...args], () => bytesOf(real.pbkdf2Sync(...args))));
}

export function scryptSync(...args: Parameters<typeof real.scryptSync>): Buffer {
  const [password, salt, length, options = {}] = args;
  const settings =
    typeof options === 'object' && options !== null
      ? SCRYPT_OPTIONS.map((name) => Reflect.get(options, name) as unknown)
      : [options];
  const derive = (): ArrayBuffer => bytesOf(real.scryptSync(...args));
  return Buffer.from(remembered(['scrypt', password, salt, length, ...settings], derive));
}

function bytesOf(buffer: Buffer): ArrayBuffer {
  return new Uint8Array(buffer).buffer;
}

/** Null: an input is of another type, so Node will probably refuse it. */
function keyOf(inputs: readonly unknown[]): string | null {
  const hash = real.createHash('sha256');
  for (const input of inputs) {
    const part = partOf(input);
    if (part === null) return null;
    hash.update(`${typeof input} ${part.byteLength} `).update(part);
  }
  return hash.digest('base64');
}

function partOf(input: unknown): NodeJS.ArrayBufferView | null {
  if (types.isArrayBufferView(input)) return input;
  if (types.isAnyArrayBuffer(input)) return new Uint8Array(input);
  if (Object.is(input, -0)) return null;
  const isPlain = typeof input === 'string' || typeof input === 'number' || input === undefined;
  return isPlain ? Buffer.from(String(input)) : null;
}
