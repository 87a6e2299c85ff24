/**
 * The classes for the key exchange of Diffie and Hellman, with private keys from the seed. Node computes the
 * public ones.
 */
import real from 'node:crypto';
import { orderOf } from './curves.ts';
import { drawExponent } from './key-pairs.ts';
import type { Fill } from './numbers.ts';
import { bitsOf, bytesOf, drawBelow, drawPrime, numberOf } from './numbers.ts';

interface Exchange {
  generateKeys(...encoding: unknown[]): unknown;
  getPrime(): Buffer;
}
type ExchangeFactory = (...args: never[]) => unknown;

/** In groups, Node hides this function from programs. */
const { setPrivateKey } = real.DiffieHellman.prototype as unknown as {
  setPrivateKey(this: Exchange, key: Buffer): void;
};

export function makeExchanges(fill: Fill): Record<string, unknown> {
  const drawn = (exchange: Exchange, draw: () => Buffer): Exchange => {
    const { generateKeys } = exchange;
    let hasKey = false;
    return hidden(exchange, {
      generateKeys(...encoding: unknown[]) {
        if (!hasKey) setPrivateKey.call(exchange, draw());
        hasKey = true;
        return Reflect.apply(generateKeys, exchange, encoding) as unknown;
      },
      ...('setPrivateKey' in exchange && {
        setPrivateKey(...given: unknown[]) {
          hasKey = true;
          return Reflect.apply(setPrivateKey, exchange, given) as unknown;
        },
      }),
    });
  };
  const withPrime = (exchange: Exchange): Exchange =>
    drawn(exchange, () => bytesOf(drawExponent(fill, numberOf(exchange.getPrime()))));
  const createECDH = (curve: string): Exchange => {
    const exchange = real.createECDH(curve);
    // Each call makes a new key. Node computes the public one as soon as the private one is set.
    const generateKeys = (...encoding: []): unknown => {
      const order = orderOf(curve);
      exchange.setPrivateKey(bytesOf(drawBelow(fill, order), Math.ceil(bitsOf(order) / 8)));
      return exchange.getPublicKey(...encoding);
    };
    return hidden(exchange as unknown as Exchange, { generateKeys });
  };
  const createDiffieHellman = (...[size, ...rest]: unknown[]): Exchange => {
    const isSize = typeof size === 'number' && Number.isInteger(size) && size > 2 && size <= 10_000;
    const prime = isSize ? bytesOf(drawPrime(fill, size, { safe: true })) : size;
    return withPrime(
      (real.createDiffieHellman as ExchangeFactory)(...([prime, ...rest] as never[])) as Exchange,
    );
  };
  const createDiffieHellmanGroup = (name: string): Exchange =>
    withPrime(real.createDiffieHellmanGroup(name) as unknown as Exchange);
  return {
    createECDH,
    createDiffieHellman,
    createDiffieHellmanGroup,
    getDiffieHellman: createDiffieHellmanGroup,
    ECDH: classLike(real.ECDH, createECDH),
    DiffieHellman: classLike(real.DiffieHellman, createDiffieHellman),
    DiffieHellmanGroup: classLike(real.DiffieHellmanGroup, createDiffieHellmanGroup),
  };
}

/** Adds functions that no listing shows. */
function hidden(exchange: Exchange, functions: object): Exchange {
  for (const [name, value] of Object.entries(functions))
    Object.defineProperty(exchange, name, { value, writable: true, configurable: true });
  return exchange;
}

/** Node's classes may be called with `new`, or without it. Static functions need no random numbers. */
export function classLike(Class: { readonly prototype: object }, create: ExchangeFactory): unknown {
  const own = function (...args: unknown[]): unknown {
    return create(...(args as never[]));
  };
  return Object.setPrototypeOf(Object.assign(own, { prototype: Class.prototype }), Class) as unknown;
}
