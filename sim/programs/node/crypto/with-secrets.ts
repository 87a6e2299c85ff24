/**
 * Follows secrets through `node:crypto`. What a call makes from a secret is secret, too: a key, an unfinished
 * hash, or the bytes of a signature. A run is the same whether or not its secrets are followed.
 */
import { KeyObject } from 'node:crypto';
import { types } from 'node:util';
import { isObject } from '../../../../core/text/plain-data.ts';
import { isPlain } from '../../../../core/text/realms.ts';
import { secretsWatcher } from '../../../platform/made-with-secrets.ts';
import { outside } from '../../program/current.ts';
import type { AnyFunction, Holder } from '../../program/intercept.ts';

/** The functions that make something. What decrypts or verifies returns the program's own data. */
export const makers: readonly string[] = [
  ...['createCipheriv', 'createHash', 'createHmac', 'createPrivateKey', 'createSign', 'hash', 'sign'],
  ...['hkdf', 'hkdfSync', 'pbkdf2', 'pbkdf2Sync', 'scrypt', 'scryptSync'],
  ...['deriveBits', 'deriveKey', 'digest', 'encrypt'],
  ...['copy', 'end', 'final', 'read', 'update', 'write'],
];

/** Of a long document, only so much is searched at each end, where programs put a secret. */
const END_BYTES = 8_192;

/** The objects that hold a secret, with its name. */
const holders = new WeakMap<object, string>();

/** @param holder the exports of `node:crypto`, or a hash that one of them has made */
export function followSecrets<T extends object>(holder: T): T {
  for (const name of makers) {
    const real = (holder as Holder)[name];
    if (typeof real !== 'function') continue;
    const value = new Proxy(real as AnyFunction, { apply: followed });
    const enumerable = Object.prototype.propertyIsEnumerable.call(holder, name);
    Object.defineProperty(holder, name, { value, enumerable, writable: true, configurable: true });
  }
  return holder;
}

function followed(real: AnyFunction, self: unknown, args: unknown[]): unknown {
  if (secretsWatcher()?.isNeeded() !== true) return Reflect.apply(real, self, args);
  const callback = args.at(-1);
  if (typeof callback === 'function' && !isUnfinished(self)) {
    const noting = (...results: unknown[]): unknown => {
      noteCall(null, args, results[1]);
      return (callback as AnyFunction)(...results);
    };
    return Reflect.apply(real, self, args.with(-1, noting));
  }
  const result = Reflect.apply(real, self, args);
  if (isUnfinished(result) && result !== self) followSecrets(result);
  noteCall(self, args, result);
  return result;
}

/** A hash, a signature or a cipher that takes more data. */
function isUnfinished(value: unknown): value is object {
  return isObject(value) && 'update' in value;
}

/** It runs outside of the program, whose memory for short buffers it must not use. */
export const noteCall = outside((self: unknown, args: readonly unknown[], result: unknown): void => {
  const watcher = secretsWatcher();
  if (watcher?.isNeeded() !== true) return;
  const secretIn = (value: unknown): string | undefined => {
    const held = isObject(value) ? holders.get(value) : undefined;
    const bytes = held === undefined ? bytesOf(value, 'utf8') : null;
    if (bytes === null) return held;
    const end = bytes.length > END_BYTES ? watcher.secretIn(bytes.subarray(-END_BYTES)) : undefined;
    return end ?? watcher.secretIn(bytes.subarray(0, END_BYTES));
  };
  // A key may be a field of options.
  const inputs = args.flatMap((one) => (isObject(one) && isPlain(one) ? Object.values(one) : [one]));
  const name = [self, ...inputs].map(secretIn).find((one) => one !== undefined);
  if (name === undefined) return;
  if (isUnfinished(self)) holders.set(self, name);
  // A function that returns a text has its encoding as the last argument. That of `hash` may be missing.
  const last = String(args.findLast((one) => typeof one === 'string'));
  const bytes = bytesOf(result, Buffer.isEncoding(last) ? last : 'hex');
  if (bytes !== null) watcher.made(name, bytes);
  if (isObject(result)) holders.set(result, name);
});

function bytesOf(value: unknown, encoding: BufferEncoding): Buffer | null {
  if (typeof value === 'string') return Buffer.from(value, encoding);
  if (ArrayBuffer.isView(value)) return Buffer.from(value.buffer, value.byteOffset, value.byteLength);
  if (types.isArrayBuffer(value)) return Buffer.from(value);
  const key = types.isCryptoKey(value) ? KeyObject.from(value) : value;
  if (!types.isKeyObject(key) || key.type === 'public') return null;
  return key.type === 'secret' ? key.export() : key.export({ type: 'pkcs8', format: 'der' });
}
