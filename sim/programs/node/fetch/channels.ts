/**
 * Publishes the requests of `fetch` to tracing tools, on the channels that Node's `fetch` has for them. They
 * may add headers.
 */
import { Buffer } from 'node:buffer';
import type { Channel } from 'node:diagnostics_channel';
import type { ClientRequest, IncomingMessage } from 'node:http';
import type { Guest } from '../../program/guest.ts';

type Headers = Record<string, string | number>;

/** A request, as these tools know it. */
interface TracedRequest {
  readonly origin: string;
  readonly path: string;
  readonly method: string;
  /** Names, each before its value. */
  readonly headers: string[];
  addHeader(name: string, value: string): TracedRequest;
}

/** @returns call it with the request that is sent */
export function publishRequest(
  guest: Guest,
  { origin, pathname, search }: URL,
  method: string,
  headers: Headers,
): (request: ClientRequest) => void {
  const { channel } = guest.builtin('diagnostics_channel') as { channel: (name: string) => Channel };
  // Mostly nobody listens.
  let reported: TracedRequest | undefined;
  const notify = (name: string, about: () => object = () => ({})): void => {
    const to = channel(`undici:${name}`);
    if (to.hasSubscribers) to.publish({ request: (reported ??= describe()), ...about() });
  };
  const describe = (): TracedRequest => {
    const all = Object.entries(headers).flat().map(String);
    const addHeader = (name: string, value: string): TracedRequest => {
      headers[name] = value;
      all.push(name, value);
      return reported!;
    };
    return { origin, path: pathname + search, method, headers: all, addHeader };
  };
  notify('request:create');
  return (request) => {
    request.on('socket', (socket) => {
      const sends = (): void => notify('client:sendHeaders', () => ({ socket }));
      if (socket.connecting) socket.once('connect', sends);
      else sends();
    });
    request.on('finish', () => notify('request:bodySent'));
    request.on('error', (error) => notify('request:error', () => ({ error })));
    request.on('response', (answer: IncomingMessage) => {
      notify('request:headers', () => {
        const { statusCode, statusMessage: statusText, rawHeaders } = answer;
        return { response: { statusCode, statusText, headers: rawHeaders.map((word) => Buffer.from(word)) } };
      });
      answer.on('end', () => notify('request:trailers', () => ({ trailers: [] })));
    });
  };
}
