/** Describes the data that programs send over connections, for traces and timelines. */
import { formatHttp } from './http.ts';
import { formatHttp2 } from './http2.ts';
import type { NamedProtocol } from './protocol.ts';

const TEXT_MAX = 160;
/** The number of bytes to examine. */
const BYTES_MAX = 2_000;
const decoder = new TextDecoder();

/**
 * The beginning of the data in readable form: `POST /charge {"order":7}`, `200 OK {"ok":true}`,
 * `SET lock:7 4f1c… PX 500 NX`.
 * @param asks whether the client sent it
 * @param protocols those that it knows beside HTTP
 * @param max longer texts are cut
 */
export function formatBytes(
  data: Uint8Array,
  asks: boolean,
  protocols: readonly NamedProtocol[] = [],
  max = TEXT_MAX,
): string {
  const start = data.subarray(0, BYTES_MAX);
  let words = formatHttp(decoder.decode(start));
  for (const { protocol } of protocols) words ??= protocol.format(start, asks);
  words ??= formatHttp2(data) ?? formatPayload(data);
  const clean = words.replace(/[^\x20-\x7e\u00a0-\uffff]+/g, ' ').trim();
  return clean.length > max ? `${clean.slice(0, max - 1)}…` : clean;
}

const HEX_BYTES = 16;

/** Any data: text as it is, otherwise its length and its first bytes. */
export function formatPayload(data: Uint8Array, length = data.length): string {
  const start = data.subarray(0, BYTES_MAX);
  // A character may be cut at either end.
  const text = decoder.decode(start);
  if (!/[\x00-\x08\x0e-\x1f]|[^\ufffd]\ufffd+[^\ufffd]|^\ufffd+$/.test(text))
    return length > start.length ? `${text}… (${length} bytes)` : text;
  const hex = [...data.subarray(0, HEX_BYTES)].map((byte) => byte.toString(16).padStart(2, '0'));
  const words = text.match(/[\x20-\x7e]{4,}/g)?.join(' ');
  const size = `${length} ${length === 1 ? 'byte' : 'bytes'}`;
  const more = length > HEX_BYTES ? ' …' : '';
  return `${size}: ${hex.join(' ')}${more}${words === undefined ? '' : `, with the text ${words}`}`;
}

/** A chunk of an unknown protocol. Its line breaks are escaped, because they often end its messages. */
export function formatChunk(data: Uint8Array): string {
  return formatPayload(data).replaceAll('\r', '\\r').replaceAll('\n', '\\n');
}
