/** Derives bits for `crypto.subtle` from passwords and keys. */
import real from 'node:crypto';
import { pbkdf2Sync } from './derived-keys.ts';
import type { Algorithm, CryptoKey } from './web-algorithms.ts';
import { bytes, error, hashOf } from './web-algorithms.ts';

export function checkBaseKey(use: 'deriveBits' | 'deriveKey', { name }: Algorithm, key: CryptoKey): void {
  if (!key.usages.includes(use)) throw error(`baseKey does not have ${use} usage`, 'InvalidAccessError');
  if (key.algorithm.name !== name) throw error('Key algorithm mismatch', 'InvalidAccessError');
}

/** @param length in bits; null: all that there are */
export function derived(algorithm: Algorithm, key: CryptoKey, length: number | null): Buffer {
  const own = real.KeyObject.from(key);
  if (algorithm.name !== 'PBKDF2' && algorithm.name !== 'HKDF') return sharedSecret(algorithm, key, length);
  if (length === 0) return Buffer.alloc(0);
  if (length === null) throw error('length cannot be null', 'OperationError');
  if (length % 8 !== 0) throw error('length must be a multiple of 8', 'OperationError');
  const { salt, info, iterations } = algorithm;
  if (iterations === 0) throw error('iterations cannot be zero', 'OperationError');
  const hash = hashOf(algorithm.hash);
  return algorithm.name === 'PBKDF2'
    ? pbkdf2Sync(own.export(), bytes(salt), iterations!, length / 8, hash)
    : Buffer.from(real.hkdfSync(hash, own, bytes(salt), bytes(info), length / 8));
}

function sharedSecret({ public: other }: Algorithm, key: CryptoKey, length: number | null): Buffer {
  const refuse = (message: string): never => {
    throw error(message, 'InvalidAccessError');
  };
  const [theirs, ours] = [other!.algorithm as Algorithm, key.algorithm as Algorithm];
  if (other!.type !== 'public') refuse('algorithm.public must be a public key');
  if (key.type !== 'private') refuse('baseKey must be a private key');
  if (theirs.name !== ours.name) refuse('The public and private keys must be of the same type');
  if (theirs.namedCurve !== ours.namedCurve) refuse('Named curve mismatch');
  const secret = real.diffieHellman({
    privateKey: real.KeyObject.from(key),
    publicKey: real.KeyObject.from(other!),
  });
  if (length === null) return secret;
  const size = Math.ceil(length / 8);
  if (secret.length < size) throw error('derived bit length is too small', 'OperationError');
  const part = secret.subarray(0, size);
  // The bits after the last one are zero.
  if (length % 8 !== 0) part[size - 1]! &= 0xff << (8 - (length % 8));
  return part;
}
