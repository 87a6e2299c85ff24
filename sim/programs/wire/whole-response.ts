/** Reads a whole response of HTTP/1. */
import { brotliDecompressSync, unzipSync } from 'node:zlib';
import { chunkedBody } from './whole-requests.ts';

export interface WholeResponse {
  readonly status: number;
  /** With names in lower case. */
  readonly headers: readonly (readonly [name: string, value: string])[];
  readonly body: string;
}

const HEAD = /^(?:HTTP\/\S+ 1\d\d.*?\r\n\r\n)*HTTP\/\S+ (\d+)(.*?)\r\n\r\n/s;

/** @param bytes one character for each. Null: they have no response */
export function wholeResponse(bytes: string): WholeResponse | null {
  const [head, status, lines = ''] = HEAD.exec(bytes) ?? [];
  if (head === undefined) return null;
  const headers = [...lines.matchAll(/\r\n([^:]+):\s*([^\r]*)/g)].map(
    ([, name = '', value = '']) => [name.toLowerCase(), value] as const,
  );
  const named = new Map(headers);
  const rest = bytes.slice(head.length);
  const body = Buffer.from(named.has('transfer-encoding') ? (chunkedBody(rest)?.text ?? '') : rest, 'latin1');
  return { status: Number(status), headers, body: String(unpacked(body, named.get('content-encoding'))) };
}

function unpacked(body: Buffer, encoding: string | undefined): Buffer {
  if (encoding === undefined) return body;
  try {
    return encoding === 'br' ? brotliDecompressSync(body) : unzipSync(body);
  } catch {
    return body;
  }
}
