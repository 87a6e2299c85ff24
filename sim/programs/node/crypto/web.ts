/**
 * `crypto.subtle`. Node imports keys, so they are real `CryptoKey`s, and checks what they may do. The work
 * that Node does on other threads is done here by the functions of `node:crypto`, with random numbers from
 * the seed.
 */
import type { KeyObject } from 'node:crypto';
import real from 'node:crypto';
import { codedError } from '../../engine/node-errors.ts';
import type { Algorithm, BufferSource, CryptoKey, Name } from './web-algorithms.ts';
import { algorithmOf, bytes, error, exact, hashOf } from './web-algorithms.ts';
import { argumentsOf } from './web-arguments.ts';
import { checkBaseKey, derived } from './web-derived.ts';
import { makers, noteCall } from './with-secrets.ts';

type Usage = CryptoKey['usages'][number];

interface Subtle {
  importKey(
    format: string,
    data: unknown,
    algorithm: unknown,
    extractable: boolean,
    usages: readonly string[],
  ): Promise<CryptoKey>;
  exportKey(format: string, key: CryptoKey): Promise<unknown>;
}

/** The functions of `node:crypto` that use random numbers of the seed. */
export interface Seeded {
  generateKeyPairSync(
    type: string,
    options?: object,
  ): { readonly publicKey: KeyObject; readonly privateKey: KeyObject };
  sign(algorithm: string | null, data: Buffer, key: object): Buffer;
  publicEncrypt(key: object, data: Buffer): Buffer;
  randomBytes(size: number): Buffer;
}

const { subtle: node } = real.webcrypto as unknown as { readonly subtle: Subtle };
const { RSA_PKCS1_PSS_PADDING, RSA_PKCS1_OAEP_PADDING } = real.constants;

const privateUses = new Set(['sign', 'decrypt', 'unwrapKey', 'deriveKey', 'deriveBits']);

/** The initial value for wrapped keys (RFC 3394). */
const wrapIv = Buffer.alloc(8, 0xa6);

/** A key that may be used so. */
function keyFor(use: string, { name }: Algorithm, key: CryptoKey): KeyObject {
  if (key.algorithm.name !== name) throw error('Key algorithm mismatch', 'InvalidAccessError');
  if (!key.usages.includes(use as Usage))
    throw error(`Unable to use this key to ${use}`, 'InvalidAccessError');
  return real.KeyObject.from(key);
}

const withoutUsages = (): Error => error('Usages cannot be empty when creating a key.', 'SyntaxError');

/** @param wait the time that the work takes on other threads */
export function makeSubtle(seeded: Seeded, wait: () => Promise<void>): object {
  const signed = (algorithm: Algorithm, key: CryptoKey, data: BufferSource): Buffer => {
    const own = keyFor('sign', algorithm, key);
    const hash = (key.algorithm as Algorithm).hash ?? algorithm.hash;
    if (algorithm.name === 'HMAC') return real.createHmac(hashOf(hash), own).update(bytes(data)).digest();
    return seeded.sign(hash === undefined ? null : hashOf(hash), bytes(data), optionsOf(algorithm, own));
  };
  const verified = (
    algorithm: Algorithm,
    key: CryptoKey,
    signature: BufferSource,
    data: BufferSource,
  ): boolean => {
    const own = keyFor('verify', algorithm, key);
    const hash = (key.algorithm as Algorithm).hash ?? algorithm.hash;
    const given = bytes(signature);
    if (algorithm.name !== 'HMAC')
      return real.verify(
        hash === undefined ? null : hashOf(hash),
        bytes(data),
        optionsOf(algorithm, own) as never,
        given,
      );
    const right = real.createHmac(hashOf(hash), own).update(bytes(data)).digest();
    return right.length === given.length && real.timingSafeEqual(right, given);
  };
  const encrypted = (use: string, algorithm: Algorithm, key: CryptoKey, data: BufferSource): Buffer => {
    const own = keyFor(use, algorithm, key);
    if (algorithm.name === 'RSA-OAEP') return seeded.publicEncrypt(oaepOf(algorithm, key, own), bytes(data));
    return withCipher(algorithm, own, bytes(data), true);
  };
  const decrypted = (use: string, algorithm: Algorithm, key: CryptoKey, data: BufferSource): Buffer => {
    const own = keyFor(use, algorithm, key);
    if (algorithm.name === 'RSA-OAEP') return real.privateDecrypt(oaepOf(algorithm, key, own), bytes(data));
    return withCipher(algorithm, own, bytes(data), false);
  };
  const generated = async (
    algorithm: Algorithm,
    extractable: boolean,
    usages: readonly Usage[],
  ): Promise<unknown> => {
    const { name, hash, namedCurve, modulusLength, publicExponent } = algorithm;
    if (name === 'HMAC' || name.startsWith('AES')) {
      const blocks = /384|512/.test(hashOf(hash ?? 'SHA-1')) ? 1024 : 512;
      const size = Math.ceil((algorithm.length ?? blocks) / 8);
      if (name !== 'HMAC' && ![16, 24, 32].includes(size))
        throw error('AES key length must be 128, 192, or 256 bits', 'OperationError');
      if (usages.length === 0) throw withoutUsages();
      return node.importKey('raw', seeded.randomBytes(size), algorithm, extractable, usages);
    }
    const curves: { readonly [name: string]: string } = {
      'P-256': 'prime256v1',
      'P-384': 'secp384r1',
      'P-521': 'secp521r1',
    };
    const type = name.startsWith('RSA') ? 'rsa' : name.startsWith('EC') ? 'ec' : name.toLowerCase();
    if (type === 'ec' && !Object.hasOwn(curves, namedCurve!))
      throw error('Unrecognized namedCurve', 'NotSupportedError');
    const exponent =
      publicExponent === undefined ? undefined : Number(`0x${bytes(publicExponent).toString('hex')}`);
    const pair = seeded.generateKeyPairSync(type, {
      ...(type === 'rsa' && { modulusLength, publicExponent: exponent }),
      ...(type === 'ec' && { namedCurve: curves[namedCurve!] }),
    });
    const isPrivate = (use: Usage): boolean => privateUses.has(use);
    const own = pair.privateKey.export({ type: 'pkcs8', format: 'der' });
    const others = pair.publicKey.export({ type: 'spki', format: 'der' });
    const privateKey = await node.importKey('pkcs8', own, algorithm, extractable, usages.filter(isPrivate));
    if (privateKey.usages.length === 0) throw withoutUsages();
    const publicUses = usages.filter((use) => !isPrivate(use));
    return { publicKey: await node.importKey('spki', others, algorithm, true, publicUses), privateKey };
  };

  const exported = async (format: string, key: CryptoKey): Promise<unknown> => {
    if (!key.extractable) throw error('key is not extractable', 'InvalidAccessError');
    const own = real.KeyObject.from(key);
    if (format === 'jwk') return node.exportKey(format, key);
    if (format === 'spki' && key.type === 'public') return exact(own.export({ type: 'spki', format: 'der' }));
    if (format === 'pkcs8' && key.type === 'private')
      return exact(own.export({ type: 'pkcs8', format: 'der' }));
    if (format === 'raw' && key.type === 'secret') return exact(own.export());
    if (format === 'raw' && key.type === 'public' && !key.algorithm.name.startsWith('RSA')) {
      const { x = '', y } = own.export({ format: 'jwk' });
      const parts = [x, y ?? ''].map((one) => Buffer.from(one, 'base64url'));
      return exact(Buffer.concat([...(y === undefined ? [] : [Buffer.of(4)]), ...parts]));
    }
    throw error(
      `Unable to export a ${key.algorithm.name} ${key.type} key using ${format} format`,
      'NotSupportedError',
    );
  };

  const functions: { readonly [name: string]: (...args: never[]) => unknown } = {
    digest: (algorithm: Name, data: BufferSource) =>
      exact(real.createHash(hashOf(algorithm)).update(bytes(data)).digest()),
    sign: (algorithm: Name, key: CryptoKey, data: BufferSource) =>
      exact(signed(algorithmOf(algorithm), key, data)),
    verify: (algorithm: Name, key: CryptoKey, signature: BufferSource, data: BufferSource) =>
      verified(algorithmOf(algorithm), key, signature, data),
    encrypt: (algorithm: Name, key: CryptoKey, data: BufferSource) =>
      exact(encrypted('encrypt', algorithmOf(algorithm), key, data)),
    decrypt: (algorithm: Name, key: CryptoKey, data: BufferSource) =>
      exact(decrypted('decrypt', algorithmOf(algorithm), key, data)),
    deriveBits: (algorithm: Name, key: CryptoKey, length: number | null) => {
      const own = algorithmOf(algorithm);
      checkBaseKey('deriveBits', own, key);
      return exact(derived(own, key, length));
    },
    deriveKey: (
      algorithm: Name,
      key: CryptoKey,
      type: Name,
      extractable: boolean,
      usages: readonly Usage[],
    ) => {
      const [own, wanted] = [algorithmOf(algorithm), algorithmOf(type)];
      checkBaseKey('deriveKey', own, key);
      const blocks = /384|512/.test(hashOf(wanted.hash ?? 'SHA-1')) ? 1024 : 512;
      const length = wanted.length ?? (wanted.name === 'HMAC' ? blocks : null);
      return node.importKey('raw', derived(own, key, length), type, extractable, usages);
    },
    generateKey: (algorithm: Name, extractable: boolean, usages: readonly Usage[]) =>
      generated(algorithmOf(algorithm), extractable, usages),
    exportKey: exported,
    wrapKey: async (format: string, key: CryptoKey, by: CryptoKey, algorithm: Name) => {
      const data = await exported(format, key);
      const own = algorithmOf(algorithm);
      const text = format === 'jwk' ? jsonOf(data, own) : (data as ArrayBuffer);
      return exact(encrypted('wrapKey', own, by, text));
    },
    unwrapKey: (
      format: string,
      data: BufferSource,
      by: CryptoKey,
      algorithm: Name,
      type: Name,
      extractable: boolean,
      usages: readonly Usage[],
    ) => {
      const found = decrypted('unwrapKey', algorithmOf(algorithm), by, data);
      return node.importKey(
        format,
        format === 'jwk' ? JSON.parse(String(found)) : found,
        type,
        extractable,
        usages,
      );
    },
  };
  const own = Object.create(Object.getPrototypeOf(node) as object) as Record<string, unknown>;
  const define = (name: string, value: unknown): void =>
    void Object.defineProperty(own, name, { value, writable: true, configurable: true });
  for (const [name, compute] of Object.entries(functions))
    define(name, async function (this: unknown, ...args: unknown[]) {
      let given: readonly unknown[] = [];
      let refusal: unknown = null;
      try {
        if (this !== own) throw wrongReceiver();
        given = argumentsOf(name, args);
      } catch (problem) {
        refusal = problem;
      }
      // Releases of Node differ in the mistakes that they find at the call. So all mistakes are reported
      // after the same time.
      await wait();
      if (refusal !== null) throw refusal;
      try {
        const result: unknown = await compute(...(given as never[]));
        if (makers.includes(name)) noteCall(null, given, result);
        return result;
      } catch (problem) {
        // Only Node's own errors have a code: the work itself failed.
        if (problem instanceof DOMException || !(problem instanceof Error) || problem instanceof TypeError)
          throw problem;
        throw Object.assign(
          error('The operation failed for an operation-specific reason', 'OperationError'),
          { cause: problem },
        );
      }
    });
  // An import computes nothing that takes time.
  define('importKey', (...args: Parameters<Subtle['importKey']>) => node.importKey(...args));
  return own;
}

function wrongReceiver(): Error {
  return codedError('ERR_INVALID_THIS', 'SubtleCrypto');
}

/** The options of a signature in `node:crypto`. */
function optionsOf({ name, saltLength }: Algorithm, key: KeyObject): object {
  return {
    key,
    ...(name === 'RSA-PSS' && { padding: RSA_PKCS1_PSS_PADDING, saltLength }),
    ...(name === 'ECDSA' && { dsaEncoding: 'ieee-p1363' }),
  };
}

/** AES-KW wraps only multiples of 8 bytes. */
function jsonOf(data: unknown, { name }: Algorithm): Buffer {
  const text = JSON.stringify(data);
  return Buffer.from(name === 'AES-KW' ? text.padEnd(8 * Math.ceil(text.length / 8)) : text);
}

function oaepOf(
  { label }: Algorithm,
  key: CryptoKey,
  own: KeyObject,
): { key: KeyObject; padding: number; oaepHash: string } {
  const oaepHash = hashOf((key.algorithm as Algorithm).hash);
  return {
    key: own,
    padding: RSA_PKCS1_OAEP_PADDING,
    oaepHash,
    ...(label !== undefined && { oaepLabel: bytes(label) }),
  };
}

function withCipher(algorithm: Algorithm, key: KeyObject, data: Buffer, isEncryption: boolean): Buffer {
  const { name, iv, counter, additionalData, tagLength = 128 } = algorithm;
  const bits = 8 * key.symmetricKeySize!;
  const mode =
    name === 'AES-KW' ? `id-aes${bits}-wrap` : `aes-${bits}-${name.slice('AES-'.length).toLowerCase()}`;
  const start = name === 'AES-KW' ? wrapIv : bytes(counter ?? iv);
  const options = { authTagLength: tagLength / 8 };
  if (name !== 'AES-GCM') {
    const cipher = isEncryption
      ? real.createCipheriv(mode, key, start)
      : real.createDecipheriv(mode, key, start);
    return Buffer.concat([cipher.update(data), cipher.final()]);
  }
  const gcm = mode as 'aes-256-gcm';
  if (isEncryption) {
    const cipher = real.createCipheriv(gcm, key, start, options);
    if (additionalData !== undefined) cipher.setAAD(bytes(additionalData));
    return Buffer.concat([cipher.update(data), cipher.final(), cipher.getAuthTag()]);
  }
  const end = data.length - options.authTagLength;
  if (end < 0) throw error('The provided data is too small.', 'OperationError');
  const decipher = real.createDecipheriv(gcm, key, start, options);
  if (additionalData !== undefined) decipher.setAAD(bytes(additionalData));
  decipher.setAuthTag(data.subarray(end));
  return Buffer.concat([decipher.update(data.subarray(0, end)), decipher.final()]);
}
