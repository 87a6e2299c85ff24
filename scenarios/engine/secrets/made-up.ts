/** Fake keys and passwords for generated scenarios. They pass the usual checks, and are never random. */
import { checkPrimeSync, createHash, createPrivateKey, createPublicKey, type KeyObject } from 'node:crypto';
import { keyPrefix } from './signs.ts';

const usualLength = 32;

function bytesOf(label: string, count: number): Buffer {
  return createHash('shake256', { outputLength: count }).update(`made up for ${label}`).digest();
}

/** Only the secret's kind, a well-known prefix and a length of 16 or more reach the result. */
export function madeUp(label: string, secret: string): string {
  const prefix = (keyPrefix.exec(secret)?.[0] ?? usualPrefix(label)).replace('_live_', '_test_');
  const rest = secret.replace(keyPrefix, '');
  // A cipher takes keys of certain lengths only, and many programs read them as hex.
  const isCipher = /ENCRYPT|CIPHER|AES|(^|_)(ENC|IV)(_|$)/i.test(label);
  const isHex = /^[\da-f]{16,}$/i.test(rest);
  const ofCipher = [16, 24, 64].includes(rest.length) ? rest.length : usualLength;
  const length = Math.min(
    512,
    isHex ? rest.length : isCipher ? ofCipher : Math.max(usualLength, rest.length),
  );
  const hex = bytesOf(label, length).toString('hex');
  if (/^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i.test(rest))
    return hex.replace(/^(.{8})(.{4})(.{3})(.{3})(.{12}).*/, '$1-$2-4$3-8$4-$5');
  if (/^\d{4,9}$/.test(rest) && /PIN/i.test(label)) return '1'.repeat(rest.length);
  if (isHex) return prefix + hex.slice(0, length);
  if (/^[A-Za-z\d+/]{22,512}={0,2}$/.test(rest) && rest.length % 4 === 0 && /[=+/]/.test(rest))
    return prefix + bytesOf(label, Buffer.byteLength(rest, 'base64')).toString('base64');
  if (isCipher) return prefix + hex.slice(0, length);
  return `${prefix}${/PASS|PWD/i.test(label) ? 'Made-up_1' : 'madeUp1'}${hex}`.slice(
    0,
    prefix.length + length,
  );
}

function usualPrefix(label: string): string {
  if (!/STRIPE/i.test(label)) return '';
  return /WEBHOOK/i.test(label) ? 'whsec_' : /PUBLI/i.test(label) ? 'pk_test_' : 'sk_test_';
}

/** One half of a pair of RSA keys, if the variable holds a key in PEM, or is meant to. */
export function madeUpKey(name: string, value: string): string | undefined {
  const isEncoded = value.startsWith('LS0tLS1CRUdJT') || /BASE_?64|B64/i.test(name);
  const text = isEncoded ? Buffer.from(value, 'base64').toString() : value;
  const [, held] = /^\s*-----BEGIN [A-Z ]*(PRIVATE|PUBLIC) KEY/.exec(text) ?? [];
  const [, meant] = /(?:JWT|RSA|TOKEN|AUTH).*(PRIVATE|PUBLIC)_?KEY(_?(BASE_?64|B64|PEM))?$/.exec(name) ?? [];
  const half = held ?? (/[/.]\w/.test(value) ? undefined : meant);
  if (half === undefined) return undefined;
  rsaKey ??= makeRsaKey();
  const pem = String(
    half === 'PRIVATE'
      ? rsaKey.export({ type: 'pkcs8', format: 'pem' })
      : createPublicKey(rsaKey).export({ type: 'spki', format: 'pem' }),
  );
  if (isEncoded) return Buffer.from(pem).toString('base64');
  return value.includes('\\n') ? pem.replaceAll('\n', '\\n') : pem;
}

let rsaKey: KeyObject | undefined;

/** Not `generateKeyPair`, with which the same project would get another scenario each time. */
function makeRsaKey(): KeyObject {
  const e = 65_537n;
  const prime = (label: string): bigint => {
    let candidate = BigInt(`0x${bytesOf(label, 128).toString('hex')}`) | (3n << 1022n) | 1n;
    while (candidate % e === 1n || !checkPrimeSync(candidate)) candidate += 2n;
    return candidate;
  };
  const [p, q] = [prime('p'), prime('q')];
  const d = inverse(e, (p - 1n) * (q - 1n));
  const numbers = { n: p * q, e, d, p, q, dp: d % (p - 1n), dq: d % (q - 1n), qi: inverse(q, p) };
  const encoded = Object.entries(numbers).map(([name, number]) => {
    const hex = number.toString(16);
    return [name, Buffer.from(hex.length % 2 === 0 ? hex : `0${hex}`, 'hex').toString('base64url')] as const;
  });
  return createPrivateKey({ format: 'jwk', key: { kty: 'RSA', ...Object.fromEntries(encoded) } });
}

/** The extended algorithm of Euclid. */
function inverse(number: bigint, modulus: bigint): bigint {
  let [a, b, x, y] = [number, modulus, 1n, 0n];
  while (b !== 0n) [a, b, x, y] = [b, a % b, y, x - (a / b) * y];
  return ((x % modulus) + modulus) % modulus;
}

/** A service account of Google, whose clients parse the key at their start. */
export function madeUpAccount(): string {
  const key = madeUpKey('', '-----BEGIN PRIVATE KEY');
  return JSON.stringify({ project_id: 'made-up', client_email: 'made-up@example.com', private_key: key });
}
