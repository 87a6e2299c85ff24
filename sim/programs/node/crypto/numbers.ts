/** Big numbers for keys and signatures, drawn by the seed. */
import real from 'node:crypto';
import type { Random } from '../../../../core/ports.ts';

/** Fills bytes with random numbers from the seed. */
export type Fill = <V extends ArrayBufferView>(view: V) => V;

export function fillFrom(random: Random): Fill {
  return (view) => {
    const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
    for (let i = 0; i < bytes.length; i += 1) bytes[i] = random.below(256);
    return view;
  };
}

export function numberOf(bytes: Uint8Array): bigint {
  return BigInt(`0x${Buffer.from(bytes).toString('hex') || '0'}`);
}

/** @param length default: as many bytes as it needs */
export function bytesOf(value: bigint, length = 0): Buffer {
  const digits = value.toString(16);
  return Buffer.from(digits.padStart(Math.max(2 * length, digits.length + (digits.length % 2)), '0'), 'hex');
}

export function bitsOf(value: bigint): number {
  return value.toString(2).length;
}

/** From 1 to `limit` - 1. */
export function drawBelow(fill: Fill, limit: bigint): bigint {
  // So many more bits that each number is equally probable, as FIPS 186-5 (A.2.1) wants it.
  return (numberOf(fill(Buffer.alloc(Math.ceil(bitsOf(limit) / 8) + 8))) % (limit - 1n)) + 1n;
}

export function power(base: bigint, exponent: bigint, modulus: bigint): bigint {
  let result = 1n;
  let square = base % modulus;
  for (let rest = exponent; rest > 0n; rest >>= 1n) {
    if ((rest & 1n) === 1n) result = (result * square) % modulus;
    square = (square * square) % modulus;
  }
  return result;
}

/** The inverse of a number; 0: it has none. */
export function inverse(value: bigint, modulus: bigint): bigint {
  let [a, b, x, y] = [value % modulus, modulus, 1n, 0n];
  while (a !== 0n) [a, b, x, y] = [b % a, a, y - (b / a) * x, x];
  return b === 1n ? ((y % modulus) + modulus) % modulus : 0n;
}

const smallPrimes = (() => {
  const found: number[] = [];
  for (let n = 3; n < 4000; n += 2) if (found.every((prime) => n % prime !== 0)) found.push(n);
  return found;
})();

interface Wanted {
  /** The prime minus `rem` is a multiple of it; default 2. */
  readonly step?: bigint;
  readonly rem?: bigint;
  /** Whether half of it must be a prime, too. */
  readonly safe?: boolean;
  readonly suits?: (prime: bigint) => boolean;
}

/** Draws a prime with exactly this many bits, whose highest two are set. */
export function drawPrime(fill: Fill, bits: number, wanted: Wanted = {}): bigint {
  const { step = 2n, rem = 1n, safe = false, suits = () => true } = wanted;
  for (;;) {
    const drawn = numberOf(fill(Buffer.alloc(Math.ceil(bits / 8)))) & ((1n << BigInt(bits)) - 1n);
    const high = drawn | (bits > 2 ? 3n << BigInt(bits - 2) : 1n << BigInt(bits - 1));
    const first = high - (high % step) + (rem % step);
    // Most candidates are multiples of small primes, which small numbers show.
    const sieve = smallPrimes.map((prime) => {
      const big = BigInt(prime);
      return { prime, first: Number(first % big), step: Number(step % big) };
    });
    for (let i = 0; i < 8 * bits; i += 1) {
      const candidate = first + BigInt(i) * step;
      if (bitsOf(candidate) !== bits) break;
      const isMultiple = sieve.some(({ prime, first, step }) => {
        const rest = (first + i * step) % prime;
        return (rest === 0 && candidate !== BigInt(prime)) || (safe && rest === 1 && bits > 13);
      });
      if (isMultiple || !suits(candidate) || !isPrime(candidate)) continue;
      if (!safe || isPrime(candidate >> 1n)) return candidate;
    }
  }
}

function isPrime(candidate: bigint): boolean {
  return candidate > 1n && real.checkPrimeSync(candidate);
}
