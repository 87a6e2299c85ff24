/**
 * Makes keys from the random numbers of the seed. Node's own functions cannot be seeded. But they check the
 * options, and a throw-away key of theirs tells how the algorithm and its parameters are written.
 */
import type { KeyObject } from 'node:crypto';
import real from 'node:crypto';
import { unsupported } from '../../errors/errors.ts';
import { orderOf } from './curves.ts';
import { element, infoOf, integer, numbersIn, OCTETS, privateKeyInfo, SEQUENCE } from './der.ts';
import { encrypted } from './encrypted-key.ts';
import type { Fill } from './numbers.ts';
import { bitsOf, bytesOf, drawBelow, drawPrime, inverse, numberOf, power } from './numbers.ts';

export interface Pair {
  readonly publicKey: unknown;
  readonly privateKey: unknown;
}
interface Encoding {
  readonly format?: string;
  readonly cipher?: string;
  readonly passphrase?: string | Buffer;
}
interface Options {
  readonly modulusLength?: number;
  readonly divisorLength?: number;
  readonly publicExponent?: number;
  readonly namedCurve?: string;
  readonly primeLength?: number;
  readonly generator?: number;
  readonly publicKeyEncoding?: Encoding;
  readonly privateKeyEncoding?: Encoding;
}

type Generate = (type: string, options?: object) => { readonly privateKey: KeyObject };
const generate = real.generateKeyPairSync as unknown as Generate;

/** Large enough for all options of RSA, and quick to make. */
const SMALL_BITS = 1024;

export function makePair(fill: Fill, type: string, given?: Options): Pair {
  if (given === undefined) generate(type);
  const options = given ?? {};
  const { publicKeyEncoding, privateKeyEncoding } = options;
  const privateKey = real.createPrivateKey({
    key: secretOf(fill, type, options),
    format: 'der',
    type: 'pkcs8',
  });
  const publicKey = real.createPublicKey(privateKey);
  return {
    publicKey: publicKeyEncoding === undefined ? publicKey : publicKey.export(publicKeyEncoding as never),
    privateKey:
      privateKeyEncoding === undefined
        ? privateKey
        : privateKeyEncoding.cipher === undefined
          ? privateKey.export(privateKeyEncoding as never)
          : encrypted(fill, privateKey, privateKeyEncoding as Required<Encoding>),
  };
}

/** @returns a private key in PKCS #8 */
function secretOf(fill: Fill, type: string, options: Options): Buffer {
  switch (type) {
    case 'rsa':
    case 'rsa-pss': {
      const { modulusLength: bits, publicExponent = 65_537 } = options;
      const isLarge = typeof bits === 'number' && bits > SMALL_BITS;
      const { algorithm } = infoOf(
        templateOf(type, isLarge ? { ...options, modulusLength: SMALL_BITS } : options),
      );
      return privateKeyInfo(algorithm, makeRsa(fill, bits!, BigInt(publicExponent)));
    }
    case 'ec': {
      const template = templateOf(type, options);
      // `P-256` has other names, too.
      const { namedCurve = options.namedCurve! } = template.asymmetricKeyDetails as {
        readonly namedCurve?: string;
      };
      const curve = real.createECDH(namedCurve);
      const order = orderOf(namedCurve);
      const secret = bytesOf(drawBelow(fill, order), Math.ceil(bitsOf(order) / 8));
      curve.setPrivateKey(secret);
      // The public key is a BIT STRING, which has no unused bits.
      const own = element(0xa1, element(0x03, Buffer.of(0), curve.getPublicKey()));
      return privateKeyInfo(
        infoOf(template).algorithm,
        element(SEQUENCE, integer(1n), element(OCTETS, secret), own),
      );
    }
    case 'dsa': {
      const { modulusLength: bits = 0, divisorLength = 224 } = options;
      if (!Number.isInteger(bits) || bits < 512 || bits > 10_000)
        return infoOf(templateOf(type, options)).secret;
      const q = drawPrime(fill, divisorLength);
      const p = drawPrime(fill, bits, { step: 2n * q });
      const g = power(2n, (p - 1n) / q, p);
      const algorithm = element(SEQUENCE, dsaName, element(SEQUENCE, ...[p, q, g].map(integer)));
      return privateKeyInfo(algorithm, integer(drawBelow(fill, q)));
    }
    case 'dh': {
      const { primeLength, ...others } = options;
      const isDrawn = Number.isInteger(primeLength) && primeLength! > 2;
      const drawn = isDrawn
        ? { prime: bytesOf(drawPrime(fill, primeLength!, { safe: true })) }
        : { primeLength };
      const { algorithm, parameters } = infoOf(
        templateOf(type, primeLength === undefined ? options : ({ ...others, ...drawn } as Options)),
      );
      return privateKeyInfo(algorithm, integer(drawExponent(fill, numbersIn(parameters)[0]!)));
    }
    default: {
      const { algorithm, secret } = infoOf(templateOf(type, options));
      if (!/^(ed|x)(25519|448)$/.test(type))
        throw unsupported(`A new key of type ${type}`, 'Load a key from a file.');
      return privateKeyInfo(algorithm, element(OCTETS, fill(Buffer.alloc(secret.length - 2))));
    }
  }
}

/** DSA (RFC 3279). */
const dsaName = Buffer.from('06072a8648ce380401', 'hex');

/** @throws what Node throws for these options */
function templateOf(type: string, options: Options): KeyObject {
  const { privateKey } = generate(type, options);
  if (privateKey instanceof real.KeyObject) return privateKey;
  const { publicKeyEncoding: _public, privateKeyEncoding: _private, ...rest } = options;
  return generate(type, rest).privateKey;
}

/** An RSA private key (RFC 8017, A.1.2). */
function makeRsa(fill: Fill, bits: number, e: bigint): Buffer {
  const suits = (prime: bigint): boolean => inverse(e, prime - 1n) !== 0n;
  const p = drawPrime(fill, Math.ceil(bits / 2), { suits });
  const q = drawPrime(fill, Math.floor(bits / 2), { suits: (prime) => prime !== p && suits(prime) });
  const d = inverse(e, (p - 1n) * (q - 1n));
  const numbers = [0n, p * q, e, d, p, q, d % (p - 1n), d % (q - 1n), inverse(q, p)];
  return element(SEQUENCE, ...numbers.map(integer));
}

/** The bits of private keys for known groups, as OpenSSL chooses them. */
const exponentBits: { readonly [bits: number]: number } = {
  2048: 225,
  3072: 275,
  4096: 325,
  6144: 375,
  8192: 400,
};

/** A private key for the exchange of Diffie and Hellman. */
export function drawExponent(fill: Fill, prime: bigint): bigint {
  const bits = exponentBits[bitsOf(prime)] ?? bitsOf(prime) - 1;
  return drawBelow(fill, 1n << BigInt(bits)) | (1n << BigInt(bits - 1));
}

/** `crypto.generateKey` */
export function makeSecret(fill: Fill, type: 'hmac' | 'aes', options: { length: number }): KeyObject {
  const { symmetricKeySize } = real.generateKeySync(type, options);
  return real.createSecretKey(fill(Buffer.alloc(symmetricKeySize!)));
}

/** `crypto.generatePrime` */
export function makePrime(
  fill: Fill,
  size: number,
  options: { add?: bigint | Buffer; rem?: bigint | Buffer; safe?: boolean; bigint?: boolean } = {},
): bigint | ArrayBuffer {
  // Node checks the arguments.
  if (!(Number.isInteger(size) && size >= 3 && options.safe === true))
    real.generatePrimeSync(size, options as never);
  const valueOf = (value: bigint | Buffer | undefined, otherwise: bigint): bigint =>
    value === undefined ? otherwise : typeof value === 'bigint' ? value : numberOf(value);
  const step = valueOf(options.add, 2n);
  const rem = valueOf(options.rem, options.safe === true && step > 2n ? 3n : 1n);
  const prime = drawPrime(fill, size, { step, rem, safe: options.safe === true });
  return options.bigint === true ? prime : Uint8Array.from(bytesOf(prime, Math.ceil(size / 8))).buffer;
}
