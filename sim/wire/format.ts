/** Describes the data that programs send over connections, for traces and stories. */
import { formatHttp } from './http.ts';
import { formatHttp2 } from './http2.ts';
import { formatPostgres } from './postgres.ts';
import { formatRedis } from './redis.ts';

const TEXT_MAX = 160;
/** The number of bytes to examine. */
const BYTES_MAX = 2_000;
const decoder = new TextDecoder();

/**
 * The beginning of the data in readable form: `POST /charge {"order":7}`, `200 OK {"ok":true}`,
 * `SET lock:7 4f1c… PX 500 NX`.
 * @param asks whether the client sent it
 * @param max longer texts are cut
 */
export function formatBytes(data: Uint8Array, asks: boolean, max = TEXT_MAX): string {
  const start = data.subarray(0, BYTES_MAX);
  const text = decoder.decode(start);
  const words =
    formatHttp(text) ?? formatRedis(text, asks) ?? formatPostgres(start, asks) ?? formatHttp2(data) ?? text;
  const clean = words.replace(/[^\x20-\x7e\u00a0-\uffff]+/g, ' ').trim();
  return clean.length > max ? `${clean.slice(0, max - 1)}…` : clean;
}
