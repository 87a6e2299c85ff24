/**
 * `node:crypto` with random numbers from the seed. Work that Node does on other threads is done at once, and
 * reported a moment later.
 */
import real from 'node:crypto';
import { promisify } from 'node:util';
import { isBuiltInProgram } from '../../checkout/own-code.ts';
import { validators } from '../../engine/node-errors.ts';
import { cryptoModule } from '../../engine/private-modules.ts';
import type { Guest } from '../../program/guest.ts';
import { pbkdf2Sync, scryptSync } from './derived-keys.ts';
import { classLike, makeExchanges } from './key-exchange.ts';
import type { Pair } from './key-pairs.ts';
import { makePair, makePrime, makeSecret } from './key-pairs.ts';
import { rememberingRefusals } from './no-keys.ts';
import { fillFrom } from './numbers.ts';
import { checkRange } from './ranges.ts';
import type { Key } from './signatures.ts';
import { publicEncrypt, signHash } from './signatures.ts';
import type { Seeded } from './web.ts';
import { makeSubtle } from './web.ts';
import { followSecrets } from './with-secrets.ts';

type Callback = (error: unknown, ...values: unknown[]) => void;

/** The duration of work on other threads, in microseconds. */
const RANDOM_US = 20;
const SIGN_US = 100;
const KEYS_US = 50_000;

const createPrivateKey = rememberingRefusals(real.createPrivateKey);
const createPublicKey = rememberingRefusals(real.createPublicKey);

export function makeCrypto(guest: Guest): object {
  const { random } = guest.ports;
  const fill = fillFrom(random);
  /** Callbacks run in the asynchronous context of the call. */
  const work = (us: number, callback: () => void): void => void guest.work(us, guest.bound(callback));
  const reported = (us: number, callback: Callback, compute: () => unknown): void => {
    work(us, () => {
      let value: unknown;
      try {
        value = compute();
      } catch (error) {
        callback(error);
        return;
      }
      callback(null, value);
    });
  };
  /** These functions take a callback or return at once. */
  const either =
    (us: number, compute: (...args: never[]) => unknown) =>
    (...args: unknown[]): unknown => {
      const callback = typeof args.at(-1) === 'function' ? (args.pop() as Callback) : null;
      const computed = (): unknown => compute(...(args as never[]));
      if (callback === null) return computed();
      reported(us, callback, computed);
      return undefined;
    };
  const later =
    (us: number, compute: (...args: never[]) => unknown) =>
    (...args: unknown[]): unknown => {
      checkCallback(typeof args.at(-1) === 'function' ? args.at(-1) : undefined);
      return either(us, compute)(...args);
    };
  /** On Node, these functions report success with `undefined`, others with `null`. */
  const ofPrimes =
    (us: number, compute: (...args: never[]) => unknown) =>
    (...args: unknown[]): unknown => {
      const callback = args.at(-1);
      if (typeof callback !== 'function') return later(us, compute)(...args);
      const notify: Callback = (error, value) => void (callback as Callback)(error ?? undefined, value);
      return later(us, compute)(...args.slice(0, -1), notify);
    };
  const { library } = guest;
  /**
   * A function of Node's library. Its module is loaded on first use, because most programs need none of them.
   */
  const node =
    (name: string, module = 'random') =>
    (...args: unknown[]): unknown =>
      cryptoModule(library, module)[name]!(...args);
  const randomBytes = node('randomBytes');
  const randomUUID = (options?: unknown): unknown => {
    const isPlain =
      options === undefined || (options as { disableEntropyCache?: unknown })?.disableEntropyCache === false;
    // Node draws many at once, to save time.
    return node('randomUUID')(isPlain ? { disableEntropyCache: true } : options);
  };
  const randomInt = (...args: unknown[]): unknown => {
    const isFromZero = args[1] === undefined || typeof args[1] === 'function';
    const [min, max, callback] = isFromZero ? [0, ...args] : args;
    if (callback !== undefined) checkCallback(callback);
    checkRange(min, max, isFromZero);
    const size = (max as number) - (min as number);
    const part = random.below(1 << 30) / 2 ** 30;
    const number =
      (min as number) + Math.floor((size > 1 << 30 ? part + random.below(1 << 20) / 2 ** 50 : part) * size);
    if (callback === undefined) return number;
    work(RANDOM_US, () => (callback as Callback)(undefined, number));
    return undefined;
  };
  const sign = (algorithm: string | null | undefined, data: NodeJS.ArrayBufferView, key: Key): Buffer => {
    // OpenSSL also takes the name of a signature for that of its hash.
    const name = algorithm ?? 'sha256';
    const hash = (): { name: string; digest: Buffer } => ({
      name,
      digest: real.createHash(name).update(data).digest(),
    });
    return (key ? signHash(fill, hash, key) : null) ?? real.sign(algorithm, data, key as never);
  };
  const createSign = (...args: Parameters<typeof real.createSign>): real.Sign => {
    const made = real.createSign(...args);
    const [name] = args;
    const hash = real.createHash(name);
    const inner = { update: made.update.bind(made) as Update, sign: made.sign.bind(made) as Update };
    return Object.assign(made, {
      update(...data: [never]) {
        inner.update(...data);
        hash.update(...data);
        return made;
      },
      sign(key: Key, encoding?: BufferEncoding | 'buffer') {
        const own = key == null ? null : signHash(fill, () => ({ name, digest: hash.digest() }), key);
        if (own === null) return inner.sign(key, encoding);
        return encoding === undefined || encoding === 'buffer' ? own : own.toString(encoding);
      },
    }) as real.Sign;
  };
  const generateKeyPairSync = (type: string, options?: object): Pair => makePair(fill, type, options);
  const generateKeyPair = (type: string, ...rest: unknown[]): void => {
    const callback = (typeof rest.at(-1) === 'function' ? rest.pop() : undefined) as Callback;
    checkCallback(callback);
    // Node refuses wrong options at once.
    const { publicKey, privateKey } = generateKeyPairSync(type, rest[0] as object);
    work(KEYS_US, () => callback(null, publicKey, privateKey));
  };
  const pairs = (type: string, options?: object): Promise<unknown> =>
    new Promise((resolve) =>
      generateKeyPair(type, options, (_error: unknown, publicKey: unknown, privateKey: unknown) =>
        resolve({ publicKey, privateKey }),
      ),
    );
  const wait = (): Promise<void> => new Promise((resolve) => work(SIGN_US, resolve));
  const seeded = { generateKeyPairSync, sign, randomBytes, publicEncrypt: publicEncrypt.bind(null, fill) };
  const subtle = makeSubtle(seeded as unknown as Seeded, wait);
  const exports = {
    ...real,
    ...makeExchanges(fill),
    ...seeded,
    createPrivateKey,
    createPublicKey,
    generateKeyPair: Object.assign(generateKeyPair, { [promisify.custom]: pairs }),
    generateKeySync: makeSecret.bind(null, fill),
    generateKey: later(KEYS_US, makeSecret.bind(null, fill)),
    generatePrimeSync: makePrime.bind(null, fill),
    generatePrime: ofPrimes(KEYS_US, makePrime.bind(null, fill)),
    randomUUID,
    pseudoRandomBytes: randomBytes,
    randomInt,
    getRandomValues: node('getRandomValues'),
    subtle,
    randomFillSync: node('randomFillSync'),
    randomFill: node('randomFill'),
    createSign,
    Sign: classLike(real.Sign, createSign),
    diffieHellman: either(SIGN_US, real.diffieHellman),
    argon2: later(KEYS_US, real.argon2Sync),
    ...('randomUUIDv7' in real && {
      randomUUIDv7: () => node('randomUUIDv7')({ disableEntropyCache: true }),
    }),
    sign: either(SIGN_US, sign),
    verify: either(SIGN_US, real.verify as (...args: never[]) => unknown),
    checkPrime: ofPrimes(SIGN_US, real.checkPrimeSync),
    pbkdf2: node('pbkdf2', 'pbkdf2'),
    pbkdf2Sync: (...args: Parameters<typeof pbkdf2Sync>) => pbkdf2Sync(...args),
    scrypt: node('scrypt', 'scrypt'),
    scryptSync: (...args: Parameters<typeof scryptSync>) => scryptSync(...args),
    hkdf: node('hkdf', 'hkdf'),
    webcrypto: withPrototype(
      { getRandomValues: node('getRandomValues'), randomUUID, subtle },
      real.webcrypto,
    ),
  };
  return isBuiltInProgram(guest.program.entry) ? exports : followSecrets(exports);
}

function checkCallback(callback: unknown): void {
  validators().validateFunction(callback, 'callback');
}

type Update = (...args: unknown[]) => unknown;

/** An object of the same class. Its functions are not listed, as on Node. */
function withPrototype(functions: { readonly [name: string]: unknown }, like: object): object {
  const own = Object.entries(functions).map(([name, value]) => [
    name,
    { value, writable: true, configurable: true },
  ]);
  return Object.create(Object.getPrototypeOf(like) as object, Object.fromEntries(own)) as object;
}
