/** The few parts of DER that private keys consist of (RFC 5958). */
import type { KeyObject } from 'node:crypto';
import { bytesOf, numberOf } from './numbers.ts';

/** An element: its tag, and its content. */
interface Element {
  readonly tag: number;
  readonly whole: Buffer;
  readonly content: Buffer;
}

export const SEQUENCE = 0x30;
const INTEGER = 0x02;
export const OCTETS = 0x04;

export function element(tag: number, ...parts: readonly Uint8Array[]): Buffer {
  const content = Buffer.concat(parts);
  const { length } = content;
  const size = length < 0x80 ? Buffer.of(length) : bytesOf(BigInt(length));
  return Buffer.concat([
    Buffer.of(tag),
    ...(length < 0x80 ? [] : [Buffer.of(0x80 | size.length)]),
    size,
    content,
  ]);
}

export function integer(value: bigint): Buffer {
  const bytes = bytesOf(value);
  return element(INTEGER, bytes[0]! >= 0x80 ? Buffer.concat([Buffer.of(0), bytes]) : bytes);
}

export function elementsIn(bytes: Buffer): readonly Element[] {
  const found: Element[] = [];
  for (let at = 0; at < bytes.length;) {
    const [tag, first] = [bytes[at]!, bytes[at + 1]!];
    const sizes = first < 0x80 ? 0 : first & 0x7f;
    const start = at + 2 + sizes;
    const length = sizes === 0 ? first : Number(numberOf(bytes.subarray(at + 2, start)));
    found.push({
      tag,
      whole: bytes.subarray(at, start + length),
      content: bytes.subarray(start, start + length),
    });
    at = start + length;
  }
  return found;
}

export function numbersIn(bytes: Buffer): readonly bigint[] {
  return elementsIn(bytes)
    .filter(({ tag }) => tag === INTEGER)
    .map(({ content }) => numberOf(content));
}

/** The algorithm of a private key, and its secret. */
export interface PrivateKeyInfo {
  /** The algorithm with its parameters, as an element. */
  readonly algorithm: Buffer;
  readonly parameters: Buffer;
  readonly secret: Buffer;
}

export function infoOf(key: KeyObject): PrivateKeyInfo {
  const [, algorithm, secret] = elementsIn(
    elementsIn(key.export({ type: 'pkcs8', format: 'der' }))[0]!.content,
  );
  const [, parameters] = elementsIn(algorithm!.content);
  return {
    algorithm: algorithm!.whole,
    parameters: parameters?.content ?? Buffer.alloc(0),
    secret: secret!.content,
  };
}

/** A private key in the format PKCS #8. */
export function privateKeyInfo(algorithm: Buffer, secret: Buffer): Buffer {
  return element(SEQUENCE, integer(0n), algorithm, element(OCTETS, secret));
}
