/** Paths and names, as programs give and get them: text or bytes. */
import { Buffer, isUtf8 } from 'node:buffer';

export type Path = string | Uint8Array;
/** How a program wants to get names; undefined: as text. */
export type Encoding = BufferEncoding | 'buffer' | null | undefined;

/**
 * A byte that belongs to no character of UTF-8 becomes a surrogate of its own, so that the text of each name
 * differs from all others.
 */
const ODD = 0xdc00;
const odd = /[\udc80-\udcff]/;

export function pathAsString(path: Path): string {
  if (typeof path === 'string') return path;
  const bytes = Buffer.from(path.buffer, path.byteOffset, path.byteLength);
  if (isUtf8(bytes)) return bytes.toString();
  return Array.from(bytes, (byte) => String.fromCharCode(byte < 0x80 ? byte : ODD + byte)).join('');
}

function bytesOf(text: string): Buffer {
  if (!odd.test(text)) return Buffer.from(text);
  return Buffer.from(Array.from(text, (letter) => letter.charCodeAt(0) & 0xff));
}

export function inEncoding(text: string, encoding: Encoding): string | Buffer {
  if (encoding === 'buffer') return bytesOf(text);
  const isPlain = encoding == null || encoding === 'utf8' || encoding === 'utf-8';
  if (isPlain && !odd.test(text)) return text;
  return bytesOf(text).toString(encoding ?? 'utf8');
}
