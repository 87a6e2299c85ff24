/**
 * Since Node 26.14, the parser joins the chunks of a chunked body that it reads at once. Before, each chunk
 * got a `data` event. A seed has the same run on all releases, so the chunks are parted again.
 */
import { compareVersions, runningVersion } from '../../../platform/node-version.ts';

export const joinsChunks = compareVersions(runningVersion, '26.14') >= 0;

const CRLF = '\r\n';

/** @param raw what the parser has read. It may begin and end within a chunk */
export function chunksOf(body: Buffer, raw: Buffer): readonly Buffer[] {
  for (let end = raw.indexOf(CRLF); end >= 0; end = raw.indexOf(CRLF, end + 1)) {
    const later = chunksAfter(raw, end);
    const firstLength = later.reduce((left, { length }) => left - length, body.length);
    if (later.length === 0 || firstLength <= 0 || firstLength > end) continue;
    const chunks = [raw.subarray(end - firstLength, end), ...later];
    if (Buffer.concat(chunks).equals(body)) return chunks.map((chunk) => Buffer.from(chunk));
  }
  return [body];
}

/** The data of the chunks that follow, if one ends at this index. */
function chunksAfter(raw: Buffer, end: number): readonly Buffer[] {
  const chunks: Buffer[] = [];
  for (let at = end; raw.toString('latin1', at, at + CRLF.length) === CRLF;) {
    const lineEnd = raw.indexOf(CRLF, at + CRLF.length);
    const line = lineEnd < 0 ? '' : raw.toString('latin1', at + CRLF.length, lineEnd);
    const size = parseInt(/^[\da-f]+(?=;|$)/i.exec(line)?.[0] ?? '0', 16);
    const from = lineEnd + CRLF.length;
    if (size === 0 || from >= raw.length) break;
    chunks.push(raw.subarray(from, from + size));
    at = from + size;
  }
  return chunks;
}
