/**
 * Signatures and encryption that need random numbers, with those of the seed. Node does the work on curves
 * and with the modulus.
 */
import type { KeyObject } from 'node:crypto';
import real from 'node:crypto';
import { unsupported } from '../../errors/errors.ts';
import { orderOf } from './curves.ts';
import { element, elementsIn, infoOf, integer, numbersIn, SEQUENCE } from './der.ts';
import type { Fill } from './numbers.ts';
import { bitsOf, bytesOf, drawBelow, inverse, numberOf, power } from './numbers.ts';

const { RSA_NO_PADDING, RSA_PKCS1_PADDING, RSA_PKCS1_OAEP_PADDING, RSA_PKCS1_PSS_PADDING } = real.constants;
const { RSA_PSS_SALTLEN_DIGEST } = real.constants;

interface KeyOptions {
  readonly padding?: number;
  readonly saltLength?: number;
  readonly dsaEncoding?: string;
  readonly oaepHash?: string;
  readonly oaepLabel?: NodeJS.ArrayBufferView;
}
export type Key = Parameters<typeof real.createPrivateKey>[0] | KeyObject;

function keyOf(key: Key): KeyObject {
  const inner = (key as { readonly key?: unknown }).key ?? key;
  return inner instanceof real.KeyObject ? inner : real.createPrivateKey(key as never);
}

/**
 * @param hash the hash of the data
 * @returns null if this kind of signature needs no random numbers
 */
export function signHash(fill: Fill, hash: () => Hashed, key: Key): Buffer | null {
  const known = keyOf(key);
  const options = key as KeyOptions;
  const type = known.asymmetricKeyType ?? '';
  if (type === 'ec' || type === 'dsa') {
    const signed =
      type === 'ec' ? signWithCurve(fill, hash().digest, known) : signDsa(fill, hash().digest, known);
    const [r, s, size] = signed;
    return options.dsaEncoding === 'ieee-p1363'
      ? Buffer.concat([bytesOf(r, size), bytesOf(s, size)])
      : element(SEQUENCE, integer(r), integer(s));
  }
  const isPss =
    options.padding === RSA_PKCS1_PSS_PADDING || (type === 'rsa-pss' && options.padding === undefined);
  return isPss && type.startsWith('rsa') ? signPss(fill, hash(), known, options.saltLength) : null;
}

export interface Hashed {
  readonly name: string;
  readonly digest: Buffer;
}

type Signed = readonly [r: bigint, s: bigint, size: number];

/** ECDSA (FIPS 186-5, 6.4.1). */
function signWithCurve(fill: Fill, digest: Buffer, key: KeyObject): Signed {
  const { namedCurve } = key.asymmetricKeyDetails as { readonly namedCurve?: string };
  if (namedCurve === undefined)
    throw unsupported('a signature with a curve that has no name', 'Use a key with a named curve.');
  const order = orderOf(namedCurve);
  const secret = numberOf(elementsIn(elementsIn(infoOf(key).secret)[0]!.content)[1]!.content);
  const curve = real.createECDH(namedCurve);
  return signWith(fill, digest, secret, order, (k) => {
    curve.setPrivateKey(bytesOf(k, Math.ceil(bitsOf(order) / 8)));
    const point = curve.getPublicKey();
    return numberOf(point.subarray(1, (point.length + 1) / 2));
  });
}

function signDsa(fill: Fill, digest: Buffer, key: KeyObject): Signed {
  const { parameters, secret } = infoOf(key);
  const [p, q, g] = numbersIn(parameters) as [bigint, bigint, bigint];
  return signWith(fill, digest, numbersIn(secret)[0]!, q, (k) => power(g, k, p));
}

function signWith(
  fill: Fill,
  digest: Buffer,
  secret: bigint,
  order: bigint,
  pointOf: (k: bigint) => bigint,
): Signed {
  const tooLong = Math.max(0, 8 * digest.length - bitsOf(order));
  const z = numberOf(digest) >> BigInt(tooLong);
  for (;;) {
    const k = drawBelow(fill, order);
    const r = pointOf(k) % order;
    const s = (inverse(k, order) * (z + r * secret)) % order;
    if (r !== 0n && s !== 0n) return [r, s, Math.ceil(bitsOf(order) / 8)];
  }
}

/** RSASSA-PSS (RFC 8017, 9.1.1). */
function signPss(fill: Fill, { name, digest }: Hashed, key: KeyObject, wanted?: number): Buffer {
  const details = key.asymmetricKeyDetails as {
    readonly modulusLength: number;
    readonly mgf1HashAlgorithm?: string;
    readonly hashAlgorithm?: string;
    readonly saltLength?: number;
  };
  const bits = details.modulusLength - 1;
  const size = Math.ceil(bits / 8);
  const most = size - digest.length - 2;
  const length = wanted === RSA_PSS_SALTLEN_DIGEST ? digest.length : (wanted ?? details.saltLength ?? most);
  const salt = fill(Buffer.alloc(length < 0 ? Math.max(0, most) : length));
  const isAllowed =
    details.hashAlgorithm === undefined || details.hashAlgorithm === name.toLowerCase().replace('rsa-', '');
  // Node says what is wrong.
  if (salt.length > most || salt.length < (details.saltLength ?? 0) || !isAllowed)
    real.sign(name, digest, { key, padding: RSA_PKCS1_PSS_PADDING, saltLength: salt.length });
  const hash = real.createHash(name).update(Buffer.alloc(8)).update(digest).update(salt).digest();
  const data = Buffer.concat([Buffer.alloc(size - salt.length - hash.length - 2), Buffer.of(1), salt]);
  const masked = mixed(data, hash, details.mgf1HashAlgorithm ?? name);
  masked[0]! &= 0xff >> (8 * size - bits);
  const block = Buffer.concat([masked, hash, Buffer.of(0xbc)]);
  const whole = Buffer.concat([Buffer.alloc(Math.ceil(details.modulusLength / 8) - size), block]);
  return real.privateEncrypt({ key: plainRsa(key), padding: RSA_NO_PADDING }, whole);
}

/** The same key, for any use. */
function plainRsa(key: KeyObject): KeyObject {
  if (key.asymmetricKeyType === 'rsa') return key;
  return real.createPrivateKey({ key: infoOf(key).secret, format: 'der', type: 'pkcs1' });
}

/** Combines data with a mask that is made from a text (MGF1: RFC 8017, B.2.1). */
function mixed(data: Buffer, text: Buffer, hash: string): Buffer {
  const parts: Buffer[] = [];
  for (let i = 0, length = 0; length < data.length; i += 1) {
    const part = real
      .createHash(hash)
      .update(text)
      .update(bytesOf(BigInt(i), 4))
      .digest();
    parts.push(part);
    length += part.length;
  }
  const mask = Buffer.concat(parts);
  return Buffer.from(data.map((byte, i) => byte ^ mask[i]!));
}

/** `crypto.publicEncrypt` */
export function publicEncrypt(fill: Fill, key: Key, given: NodeJS.ArrayBufferView | string): Buffer {
  // Node checks the arguments. Only the random numbers are its own.
  const theirs = real.publicEncrypt(key as never, given as never);
  const { padding = RSA_PKCS1_OAEP_PADDING, oaepHash = 'sha1', oaepLabel } = key as KeyOptions;
  if (padding === RSA_NO_PADDING) return theirs;
  const inner = (key as { readonly key?: unknown }).key ?? key;
  const known = inner instanceof real.KeyObject ? inner : real.createPublicKey(key as never);
  const data =
    typeof given === 'string'
      ? Buffer.from(given)
      : Buffer.from(given.buffer, given.byteOffset, given.byteLength);
  const size = theirs.length;
  const block =
    padding === RSA_PKCS1_PADDING ? padded(fill, data, size) : hidden(fill, data, size, oaepHash, oaepLabel);
  return real.publicEncrypt({ key: known, padding: RSA_NO_PADDING }, block);
}

/** RSAES-PKCS1-v1_5 (RFC 8017, 7.2.1). */
function padded(fill: Fill, data: Buffer, size: number): Buffer {
  const random = fill(Buffer.alloc(size - data.length - 3)).map((byte) => byte || 1);
  return Buffer.concat([Buffer.of(0, 2), random, Buffer.of(0), data]);
}

/** RSAES-OAEP (RFC 8017, 7.1.1). */
function hidden(
  fill: Fill,
  data: Buffer,
  size: number,
  hash: string,
  label: NodeJS.ArrayBufferView = Buffer.alloc(0),
): Buffer {
  const sum = real.createHash(hash).update(label).digest();
  const rest = Buffer.alloc(size - data.length - 2 * sum.length - 2);
  const seed = fill(Buffer.alloc(sum.length));
  const block = mixed(Buffer.concat([sum, rest, Buffer.of(1), data]), seed, hash);
  return Buffer.concat([Buffer.of(0), mixed(seed, block, hash), block]);
}
