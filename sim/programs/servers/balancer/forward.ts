/** Passes one request to a replica, and its answer back. */
/* eslint-disable no-console -- what it prints is shown in timelines */
import { AsyncResource } from 'node:async_hooks';
import type { ClientRequest, IncomingMessage, ServerResponse } from 'node:http';
import { request as send, STATUS_CODES } from 'node:http';
import type { Socket } from 'node:net';
import type { Exchange } from './exchange.ts';
import { answerHeaders, headOf, requestHeaders } from './headers.ts';
import type { Replica } from './replica.ts';

/** An Application Load Balancer waits this long for a connection. */
const CONNECT_MS = 10_000;

/** @param replicas in the order in which to try them */
export function forward(exchange: Exchange, replicas: readonly Replica[]): void {
  const { request, response, isUpgrade, timeoutMs } = exchange;
  const [replica, ...others] = replicas;
  if (replica === undefined) return refuse(exchange, 503, 'no replica is healthy');
  const { name, agent } = replica;
  const line = `${request.method} ${request.url}`;
  if (replica.stage === 'gone') {
    replica.noteRefused(line);
    return refuse(exchange, 502, `${name} has ended`);
  }
  const headers = requestHeaders(request, isUpgrade);
  const onward = send({ host: name, agent, method: request.method, path: request.url, headers });
  let isSent = false;
  let isOver = false;

  const abort = (): void => {
    isOver = true;
    onward.destroy();
    exchange.dropBody();
  };
  const whoIsNext = (status: 502 | 504): readonly Replica[] => {
    // The pool may hand out a connection whose end it has just seen.
    if (!isSent && onward.reusedSocket) return replicas;
    if (isSent && !exchange.mayBeResent) return [];
    // Behind a Service of Kubernetes, nobody tries another replica for a request that comes too late.
    if (replica.isLate && !isSent) return [];
    const rest = others.filter((one) => one.getsRequests);
    // A keep-alive connection that fails does not count as a try (`ngx_http_upstream_next`).
    return onward.reusedSocket && status === 502 && rest.length === 0 ? [replica] : rest;
  };
  // The events of a pooled socket do not belong to this request.
  const fail = AsyncResource.bind((status: 502 | 504, why: string): void => {
    if (isOver) return;
    isOver = true;
    onward.destroy();
    response.off('close', abort);
    const next = whoIsNext(status);
    if (next[0] === undefined) return refuse(exchange, status, why);
    if (isSent) {
      request.unpipe(onward);
      console.log(`sends ${line} again, to ${next[0].name}: ${why}`);
    }
    forward(exchange, next);
  });
  const failForGood = (why: string): void => {
    if (!isOver) exchange.stopResending();
    fail(502, why);
  };
  const begin = (): void => {
    isSent = true;
    onward.socket!.setTimeout(timeoutMs);
    // Here, tracing still knows which request this is.
    onward.flushHeaders();
    exchange.sendBody(onward);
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
  onward.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code?.startsWith('HPE_') === true)
      return failForGood(`the response of ${name} is not valid HTTP`);
    if (error.code === 'ECONNREFUSED' && replica.isLate) replica.noteRefused(line);
    fail(502, problemOf(name, onward, error));
  });
  onward.on('response', (answer) => {
    if (answer.statusCode! < 200) return failForGood(`${name} sent the status ${answer.statusCode}`);
    exchange.stopResending();
    answer.on('error', () => fail(502, `${name} closed the connection`));
    passAnswer(answer, response);
  });
  onward.on('upgrade', (answer, socket, head) => {
    if (!isUpgrade) return failForGood(`${name} changed the protocol unasked`);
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
function refuse(exchange: Exchange, status: number, why: string): void {
  const { request, response } = exchange;
  exchange.dropBody();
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
  if (code !== 'ECONNRESET' && code !== 'EPIPE') return `the connection to ${name} failed with ${code}`;
  return `${name} closed ${reusedSocket ? 'a keep-alive' : 'the'} connection without a response`;
}
