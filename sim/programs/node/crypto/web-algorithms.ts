/** The algorithms of `crypto.subtle`, and the forms of their names and data in `node:crypto`. */
import type real from 'node:crypto';
import { unsupported } from '../../errors/errors.ts';
import { currentGuest } from '../../program/current.ts';
import { seenBy } from '../../program/seen-node.ts';

export type Name = string | { readonly name: string };
export interface Algorithm {
  readonly name: string;
  readonly hash?: Name;
  readonly namedCurve?: string;
  readonly length?: number;
  readonly modulusLength?: number;
  readonly publicExponent?: Uint8Array;
  readonly saltLength?: number;
  readonly iv?: BufferSource;
  readonly counter?: BufferSource;
  readonly additionalData?: BufferSource;
  readonly tagLength?: number;
  readonly label?: BufferSource;
  readonly salt?: BufferSource;
  readonly info?: BufferSource;
  readonly iterations?: number;
  readonly public?: CryptoKey;
}
export type CryptoKey = Parameters<typeof real.KeyObject.from>[0];
export type BufferSource = ArrayBuffer | NodeJS.ArrayBufferView;

const known = [
  ...['SHA-1', 'SHA-256', 'SHA-384', 'SHA-512', 'HMAC', 'HKDF', 'PBKDF2', 'ECDSA', 'ECDH'],
  ...['Ed25519', 'Ed448', 'X25519', 'X448', 'RSASSA-PKCS1-v1_5', 'RSA-PSS', 'RSA-OAEP'],
  ...['AES-CBC', 'AES-CTR', 'AES-GCM', 'AES-KW'],
];

const ofNode24 = /^(AES-OCB|Argon2|ChaCha20-Poly1305|cSHAKE|KMAC|KT\d|ML-|SHA3-|TurboSHAKE)/i;

export const error = (message: string, name: string): DOMException => new DOMException(message, name);

export function algorithmOf(given: Name): Algorithm {
  const name = typeof given === 'string' ? given : given?.name;
  const found = known.find((one) => one.toLowerCase() === String(name).toLowerCase());
  const guest = currentGuest();
  if (guest !== null && seenBy(guest).major >= 24 && ofNode24.test(String(name)))
    throw unsupported(`The algorithm ${name} of WebCrypto`, `Use one of ${known.join(', ')}.`);
  if (found === undefined) throw error('Unrecognized algorithm name', 'NotSupportedError');
  return typeof given === 'string' ? { name: found } : { ...given, name: found };
}

export function hashOf(name: Name | undefined): string {
  return algorithmOf(name as Name)
    .name.replace('-', '')
    .toLowerCase();
}

export function bytes(data: BufferSource | undefined): Buffer {
  if (data === undefined) return Buffer.alloc(0);
  if (ArrayBuffer.isView(data)) return Buffer.from(data.buffer, data.byteOffset, data.byteLength);
  return Buffer.from(data);
}

export function exact(data: Uint8Array): ArrayBuffer {
  return Uint8Array.from(data).buffer;
}
