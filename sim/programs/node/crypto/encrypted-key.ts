/**
 * A private key with a password, as `generateKeyPair` writes it: PBES2 (RFC 8018, A.4), whose salt is drawn
 * by the seed.
 */
import type { KeyObject } from 'node:crypto';
import real from 'node:crypto';
import { unsupported } from '../../errors/errors.ts';
import type { Holder } from '../../program/intercept.ts';
import { intercept } from '../../program/intercept.ts';
import { element, integer, OCTETS, SEQUENCE } from './der.ts';
import type { Fill } from './numbers.ts';
import { fillFrom } from './numbers.ts';

const ROUNDS = 2048;

const names = {
  pbes2: '06092a864886f70d01050d',
  pbkdf2: '06092a864886f70d01050c',
  hmacSha256: '06082a864886f70d0209',
  'aes-128-cbc': '060960864801650304 0102',
  'aes-192-cbc': '060960864801650304 0116',
  'aes-256-cbc': '060960864801650304 012a',
  'des-ede3-cbc': '06082a864886f70d0307',
} as const;

const nameOf = (name: keyof typeof names): Buffer => Buffer.from(names[name].replace(' ', ''), 'hex');

interface Encoding {
  readonly type?: string;
  readonly format?: string;
  readonly cipher: string;
  readonly passphrase: string | Buffer;
}

export function encrypted(fill: Fill, key: KeyObject, encoding: Encoding): string | Buffer {
  const { cipher, passphrase, format, type } = encoding;
  const name = (
    cipher === 'aes256' ? 'aes-256-cbc' : cipher === 'aes128' ? 'aes-128-cbc' : cipher
  ).toLowerCase();
  if (!Object.hasOwn(names, name))
    throw unsupported(`a private key with the cipher ${cipher}`, "Use 'aes-256-cbc'.");
  if (type !== 'pkcs8')
    return traditional(fill, String(key.export({ type, format: 'pem' } as never)), name, passphrase);
  const { keyLength, ivLength } = real.getCipherInfo(name)!;
  const salt = fill(Buffer.alloc(8));
  const iv = fill(Buffer.alloc(ivLength!));
  const secret = real.pbkdf2Sync(passphrase, salt, ROUNDS, keyLength, 'sha256');
  const work = real.createCipheriv(name, secret, iv);
  const data = Buffer.concat([work.update(key.export({ type: 'pkcs8', format: 'der' })), work.final()]);
  const hash = element(SEQUENCE, nameOf('hmacSha256'), Buffer.of(5, 0));
  const derivation = element(SEQUENCE, element(OCTETS, salt), integer(BigInt(ROUNDS)), hash);
  const scheme = element(
    SEQUENCE,
    element(SEQUENCE, nameOf('pbkdf2'), derivation),
    element(SEQUENCE, nameOf(name as keyof typeof names), element(OCTETS, iv)),
  );
  const whole = element(SEQUENCE, element(SEQUENCE, nameOf('pbes2'), scheme), element(OCTETS, data));
  if (format === 'der') return whole;
  return `-----BEGIN ENCRYPTED PRIVATE KEY-----\n${linesOf(whole)}\n-----END ENCRYPTED PRIVATE KEY-----\n`;
}

/** The older format of OpenSSL for PKCS #1 and SEC 1, which names the cipher in front of the text. */
function traditional(fill: Fill, pem: string, cipher: string, passphrase: string | Buffer): string {
  const { keyLength, ivLength } = real.getCipherInfo(cipher)!;
  const iv = fill(Buffer.alloc(ivLength!));
  let secret = Buffer.alloc(0);
  for (let part = secret; secret.length < keyLength; secret = Buffer.concat([secret, part]))
    part = real.createHash('md5').update(part).update(passphrase).update(iv.subarray(0, 8)).digest();
  const work = real.createCipheriv(cipher, secret.subarray(0, keyLength), iv);
  const [first, ...rest] = pem.trimEnd().split('\n');
  const data = work.update(Buffer.from(rest.slice(0, -1).join(''), 'base64'));
  const head = `Proc-Type: 4,ENCRYPTED\nDEK-Info: ${cipher.toUpperCase()},${iv.toString('hex').toUpperCase()}`;
  return `${first}\n${head}\n\n${linesOf(Buffer.concat([data, work.final()]))}\n${rest.at(-1)}\n`;
}

function linesOf(data: Buffer): string {
  return data
    .toString('base64')
    .match(/.{1,64}/g)!
    .join('\n');
}

/** Programs share the class of keys. With a password, `privateKey.export` draws random numbers, too. */
export function interceptKeyExport(): void {
  const { privateKey } = real.generateKeyPairSync('ed25519');
  const prototype = Object.getPrototypeOf(privateKey) as Holder;
  intercept(prototype, 'export', ({ ports }, theirs) => {
    return function (this: unknown, options: unknown) {
      const { cipher } = (options ?? {}) as Partial<Encoding>;
      const text = Reflect.apply(theirs, this, [options]);
      return cipher == null
        ? text
        : encrypted(fillFrom(ports.random), this as KeyObject, options as Encoding);
    };
  });
}
