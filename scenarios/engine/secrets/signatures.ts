/**
 * The signatures and tokens that the programs of this thread have made with a secret. Whoever reads one in a
 * report could use it. A campaign makes too many to share them, so each thread masks its own.
 */
import { watchUsesOfSecrets } from '../../../sim/platform/made-with-secrets.ts';
import { currentFinder, hasTakenSecrets } from './sources.ts';

/** A text that begins with so many characters of a signature has it, perhaps cut short. */
const START = 12;
/** Those of a set-up stay in its databases, so the first texts are kept beside the latest ones. */
const KEPT = 50_000;

interface Signature {
  /** Of the secret. */
  readonly name: string;
  /** Without padding and escapes. */
  readonly length: number;
}

/** By the start of their texts. */
const first = new Map<string, Signature>();
let latest = new Map<string, Signature>();
let earlier = new Map<string, Signature>();

const signatureAt = (text: string, at: number): Signature | undefined => {
  const start = text.slice(at, at + START);
  return first.get(start) ?? latest.get(start) ?? earlier.get(start);
};

export function watchSignatures(): void {
  watchUsesOfSecrets({ isNeeded: hasTakenSecrets, secretIn, made });
}

/** A program may have decoded its key, or have derived it from a secret. */
function secretIn(bytes: Buffer): string | undefined {
  const finder = currentFinder();
  for (const encoding of ['utf8', 'hex', 'base64', 'base64url'] as const) {
    const text = bytes.toString(encoding);
    const name = finder?.findIn(text)[0]?.secret.name ?? signatureAt(text, 0)?.name;
    if (name !== undefined) return name;
  }
  return undefined;
}

function made(name: string, bytes: Buffer): void {
  const hex = bytes.toString('hex');
  const base64 = bytes.toString('base64').replace(/=+$/, '');
  for (const text of [
    hex,
    hex.toUpperCase(),
    base64,
    encodeURIComponent(base64),
    bytes.toString('base64url'),
  ]) {
    if (text.length < START) continue;
    if (latest.size >= KEPT) {
      earlier = latest;
      latest = new Map();
    }
    (first.size < KEPT ? first : latest).set(text.slice(0, START), {
      name,
      length: decodeURIComponent(text).length,
    });
  }
}

export function hasSignatures(): boolean {
  return first.size > 0;
}

export function withoutSignatures(text: string): string {
  if (!hasSignatures()) return text;
  return text.replaceAll(/[\w+/%=-]{12,}/g, (word) => {
    for (let at = 0; at + START <= word.length; at += 1) {
      const found = signatureAt(word, at);
      if (found === undefined) continue;
      const rest = word.slice(at).replace(new RegExp(`^(%[\\dA-F]{2}|.){1,${found.length}}(=|%3D)*`), '');
      return `${word.slice(0, at)}\${SIGNED_WITH_${found.name}}${withoutSignatures(rest)}`;
    }
    return word;
  });
}
