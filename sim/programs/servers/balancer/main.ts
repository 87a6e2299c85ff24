/** The program of an HTTP load balancer. It behaves as nginx and an Application Load Balancer do. */
import type { IncomingMessage } from 'node:http';
import { createServer, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import process from 'node:process';
import { simulator } from '../simulator.ts';
import { Exchange } from './exchange.ts';
import { forward } from './forward.ts';
import { watch } from './health.ts';
import type { BalancerHost } from './host.ts';
import { Replica } from './replica.ts';
import type { BalancerSettings } from './settings.ts';

const WAIT_MS = 100;

const settings = JSON.parse(process.env['BALANCER']!) as BalancerSettings;
const { to, clientIdleMs, timeoutMs } = settings;
const platform = simulator()!.host as BalancerHost;
const { replicasOf, untraced } = platform;
const replicas = replicasOf(to).map((name) => new Replica(name, settings, platform));
let turn = 0;
const lastResponses = new WeakMap<Socket, ServerResponse>();

// Node's own limits are off: its keep-alive limit has a buffer that depends on its version.
const server = createServer({ keepAliveTimeout: 0, requestTimeout: 0, headersTimeout: 0 });
server.timeout = clientIdleMs;

server.on('request', (request, response) => {
  lastResponses.set(request.socket, response);
  // While a request is under way, the time limit towards the replica counts.
  request.socket.setTimeout(0);
  response.on('finish', () => request.socket.setTimeout(clientIdleMs));
  dispatch(new Exchange(request, response, false, settings));
});

server.on('upgrade', (request: IncomingMessage, socket: Socket, head: Buffer) => {
  socket.setTimeout(0).unshift(head);
  // Node no longer looks after this socket. 'close' follows an error.
  socket.on('error', () => {}).on('end', () => socket.end());
  // A client may ask for the upgrade before its earlier requests are answered. Responses keep their order.
  const earlier = lastResponses.get(socket);
  if (earlier === undefined || earlier.closed) upgrade(request, socket);
  else earlier.once('close', () => upgrade(request, socket));
});

function upgrade(request: IncomingMessage, socket: Socket): void {
  if (!socket.writable) return void socket.destroySoon();
  // This response carries any other answer than 101.
  const response = new ServerResponse(request);
  response.shouldKeepAlive = false;
  response.assignSocket(socket);
  response.on('finish', () => socket.destroySoon());
  dispatch(new Exchange(request, response, true, settings));
}

/** A platform keeps an old replica until a new one is ready. Here the request waits for the new one. */
function dispatch(exchange: Exchange, waitedMs = 0): void {
  if (exchange.request.socket.destroyed) return;
  const having = (health: string): Replica[] => replicas.filter((one) => one.currentHealth() === health);
  const ready = having('healthy');
  if (ready.length === 0 && having('starting').length > 0 && waitedMs < timeoutMs)
    return void setTimeout(() => dispatch(exchange, waitedMs + WAIT_MS), WAIT_MS);
  const chosen = ready.length > 0 ? ready : replicas.filter((one) => one.getsRequests);
  const first = turn++ % chosen.length;
  forward(exchange, [...chosen.slice(first), ...chosen.slice(0, first)]);
}

// Nobody sends traffic to a system that has never been ready. A 503 at the start would accuse the service.
await new Promise<void>((ready) => {
  for (const replica of replicas) void untraced(() => watch(replica, settings, ready));
});
server.listen(80);
