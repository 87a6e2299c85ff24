/**
 * Derives keys for `@noble/hashes` with Node's own functions. The arguments alone decide whether it does, so
 * a run is the same with and without remembered results.
 */
import { createHash } from 'node:crypto';
import { NOBLE_HOOK } from '../../checkout/noble-hashes.ts';
import { pbkdf2Sync, scryptSync } from './derived-keys.ts';

type Input = string | Uint8Array;

interface ScryptSettings {
  readonly N: number;
  readonly r: number;
  readonly p: number;
  readonly dkLen: number;
  readonly onProgress: unknown;
}

interface Pbkdf2Settings {
  readonly c: number;
  readonly dkLen: number;
  readonly hash: ((data: Uint8Array) => Uint8Array) & { readonly blockLen: number };
}

/** Less work is quick in JavaScript, too, and the package would not pause in it. */
const ROUNDS_LEAST = 1_000;
const BLOCK_LENGTHS = { sha1: 64, sha224: 64, sha256: 64, sha384: 128, sha512: 128 };

/** Null: the package computes the key itself. */
const hook = Object.freeze({
  scrypt(password: Input, salt: Input, { N, r, p, dkLen, onProgress }: ScryptSettings): Buffer | null {
    if (onProgress !== undefined || N * r * p < ROUNDS_LEAST) return null;
    // The package has checked its own limit of memory.
    return unlessRefused(() => scryptSync(password, salt, dkLen, { N, r, p, maxmem: 2 ** 32 }));
  },
  pbkdf2(password: Input, salt: Input, { c, dkLen, hash }: Pbkdf2Settings): Buffer | null {
    const name = c < ROUNDS_LEAST ? undefined : nameOf(hash);
    return name === undefined ? null : unlessRefused(() => pbkdf2Sync(password, salt, c, dkLen, name));
  },
});

export function addNobleHook(global: object): void {
  Object.defineProperty(global, Symbol.for(NOBLE_HOOK), { value: hook, configurable: true });
}

/** The package's hashes have no names, so one digest tells them apart. */
function nameOf(hash: Pbkdf2Settings['hash']): string | undefined {
  const sample = Uint8Array.of(1, 2, 3);
  const digest = hash(sample);
  return Object.entries(BLOCK_LENGTHS).find(
    ([name, length]) => length === hash.blockLen && createHash(name).update(sample).digest().equals(digest),
  )?.[0];
}

/** OpenSSL has limits that the package has not, such as N < 2 ** (16 * r). */
function unlessRefused(derive: () => Buffer): Buffer | null {
  try {
    return derive();
  } catch {
    return null;
  }
}
