/** Passes one request to a replica, and its answer back. */
/* eslint-disable no-console -- what it prints is told in stories */
import type { ClientRequest, IncomingMessage, ServerResponse } from 'node:http';
import { request as send, STATUS_CODES } from 'node:http';
import type { Socket } from 'node:net';
import { answerHeaders, headOf, requestHeaders } from './headers.ts';
import type { Replica } from './replica.ts';

/** An Application Load Balancer waits this long for a connection. */
const CONNECT_MS = 10_000;

export interface Exchange {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  /** Whether the client asks for another protocol. */
  readonly isUpgrade: boolean;
  /** How long nothing may pass between the balancer and the replica. */
  readonly timeoutMs: number;
}

/** @param replicas in the order in which to try them. The next one only gets a request that was not sent */
export function forward(exchange: Exchange, replicas: readonly Replica[]): void {
  const { request, response, isUpgrade, timeoutMs } = exchange;
  const [replica, ...others] = replicas;
  if (replica === undefined) return refuse(exchange, 503, 'no replica is healthy');
  const { name, agent } = replica;
  const headers = requestHeaders(request, isUpgrade);
  const onward = send({ host: name, agent, method: request.method, path: request.url, headers });
  let isSent = false;
  let isOver = false;

  const abort = (): void => {
    isOver = true;
    onward.destroy();
    // The rest of the body would block the client's next request.
    if (isSent && !isUpgrade) request.unpipe(onward).resume();
  };
  const fail = (status: 502 | 504, why: string): void => {
    if (isOver) return;
    abort();
    response.off('close', abort);
    const rest = isSent ? [] : others.filter((one) => one.currentHealth() === 'healthy');
    // The pool may hand out a connection whose end it has just seen.
    if (!isSent && onward.reusedSocket) forward(exchange, replicas);
    else if (rest.length > 0) forward(exchange, rest);
    else refuse(exchange, status, why);
  };
  const begin = (): void => {
    isSent = true;
    onward.socket!.setTimeout(timeoutMs);
    // Here, tracing still knows which request this is.
    onward.flushHeaders();
    if (isUpgrade) onward.end();
    else request.pipe(onward);
  };

  // After a whole exchange, this leaves the connection in the pool.
  response.on('close', abort);
  onward.on('socket', (socket) => {
    const timedOut = (): void =>
      fail(504, isSent ? `${name} was silent for ${timeoutMs} ms` : `${name} did not accept a connection`);
    socket.on('timeout', timedOut);
    onward.on('close', () => socket.off('timeout', timedOut));
    if (socket.connecting) socket.setTimeout(Math.min(CONNECT_MS, timeoutMs)).once('connect', begin);
    else if (socket.writable) begin();
    else fail(502, `${name} closed the connection`);
  });
  onward.on('error', (error) => fail(502, problemOf(name, onward, error)));
  onward.on('response', (answer) => {
    if (answer.statusCode! < 200) return fail(502, `${name} sent the status ${answer.statusCode}`);
    answer.on('error', () => fail(502, `${name} closed the connection`));
    passAnswer(answer, response);
  });
  onward.on('upgrade', (answer, socket, head) => {
    if (!isUpgrade) return fail(502, `${name} changed the protocol unasked`);
    isOver = true;
    request.socket.write(Buffer.concat([Buffer.from(headOf(answer), 'latin1'), head]));
    tunnel(request.socket, socket, timeoutMs);
  });
}

function passAnswer(answer: IncomingMessage, response: ServerResponse): void {
  response.writeHead(answer.statusCode!, [...answerHeaders(answer), ...connectionHeader(response)]);
  // The first piece of a stream may be long in coming.
  if (answer.headers['content-length'] === undefined) response.flushHeaders();
  answer.pipe(response);
}

/** Each end gets what the other one sends. Once one has closed, the other is closed, too. */
function tunnel(client: Socket, server: Socket, timeoutMs: number): void {
  for (const [one, other] of [
    [client, server],
    [server, client],
  ] as const) {
    one.setTimeout(timeoutMs, () => one.destroy());
    one.on('error', () => other.destroy());
    one.on('close', () => other.destroySoon());
    one.pipe(other);
  }
}

/** If a part of the answer has left already, only the end of the connection can tell the client. */
function refuse({ request, response }: Exchange, status: number, why: string): void {
  const what = response.headersSent ? 'cut off the response to' : `${status} for`;
  console.warn(`${what} ${request.method} ${request.url}: ${why}`);
  if (response.headersSent) return void response.destroy();
  const text = STATUS_CODES[status]!;
  const about = ['Content-Type', 'text/plain', 'Content-Length', `${text.length}`];
  response.writeHead(status, [...about, ...connectionHeader(response)]).end(text);
}

/** With this header, Node adds no keep-alive hint. The usual balancers send none. */
function connectionHeader({ shouldKeepAlive }: ServerResponse): string[] {
  return ['Connection', shouldKeepAlive ? 'keep-alive' : 'close'];
}

function problemOf(name: string, { reusedSocket }: ClientRequest, { code }: NodeJS.ErrnoException): string {
  if (code === 'ECONNREFUSED') return `${name} refused the connection`;
  if (code?.startsWith('HPE_') === true) return `the response of ${name} is not valid HTTP`;
  if (code !== 'ECONNRESET' && code !== 'EPIPE') return `the connection to ${name} failed with ${code}`;
  return `${name} closed ${reusedSocket ? 'a keep-alive' : 'the'} connection without a response`;
}
