import { withBody } from '../../../core/text/status-line.ts';

const REQUEST = /^([A-Z]{3,10}) (\S+) HTTP\/1\.[01]\r\n/;
const RESPONSE = /^HTTP\/1\.[01] (\d{3}[^\r]*)\r\n/;

/** The first line of a message and its body; null if it is not HTTP. */
export function formatHttp(text: string): string | null {
  const request = REQUEST.exec(text);
  const head = request === null ? RESPONSE.exec(text)?.[1] : `${request[1]!} ${request[2]!}`;
  if (head === undefined) return null;
  const bodyAt = text.indexOf('\r\n\r\n');
  if (bodyAt < 0) return head;
  const isChunked = /\r\ntransfer-encoding: *chunked/i.test(text.slice(0, bodyAt));
  const body = text.slice(bodyAt + 4);
  // Removes the line with the length before each chunk.
  return withBody(head, isChunked ? body.replace(/(^|\r\n)[0-9a-f]+\r\n/gi, '') : body);
}
