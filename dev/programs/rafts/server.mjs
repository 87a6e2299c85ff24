/**
 * A key-value store on Raft. Start each replica like this:
 *
 *   ID=1 PORT=7101 CLIENT_PORT=8101 PEERS=2@localhost:7102,3@localhost:7103 TRANSPORT=udp node server.mjs
 *
 * config.mjs lists the other variables. Clients send `PUT /kv/KEY {"value":…}` and `GET /kv/KEY`.
 * After 307 or 503, the request has had no effect. After 504, a write may still take effect.
 */
import { createServer } from 'node:http';
import { clientPort, mistake, port, transport } from './config.mjs';
import { readBody, respond } from './json.mjs';
import * as raft from './raft.mjs';

let values = new Map();

const machine = {
  apply({ op, key, value }) {
    if (op === 'put') values.set(key, value);
    return values.get(key);
  },
  save: () => Object.fromEntries(values),
  restore(data) {
    values = new Map(Object.entries(data));
  },
};

function onClientRequest(request, response) {
  const key = /^\/kv\/([^/?]+)/.exec(request.url)?.[1];
  if (key === undefined) return respond(response, 400, { error: 'the path must be /kv/KEY' });
  readBody(request, (body) => {
    if (request.method === 'GET' && mistake === 'stale-reads') return sendValue(response, values.get(key));
    // Reads go through the log too, because a deposed leader may not know that it is deposed.
    if (request.method === 'GET') return execute({ op: 'get', key }, request, response);
    if (request.method !== 'PUT') return respond(response, 405, { error: 'use GET or PUT' });
    if (body?.value === undefined) return respond(response, 400, { error: 'the body needs a value' });
    execute({ op: 'put', key, value: body.value }, request, response);
  });
}

async function execute(command, request, response) {
  if (!raft.isLeader()) return redirect(request, response);
  const outcome = await raft.propose(command);
  if (outcome === null) respond(response, 504, { error: 'the outcome is unknown' });
  else if (command.op === 'put') respond(response, 200, { ok: true });
  else sendValue(response, outcome.result);
}

function redirect(request, response) {
  const address = raft.leaderAddress();
  if (address === null) respond(response, 503, { error: 'no leader is known' });
  else respond(response, 307, { error: 'not the leader' }, { location: `http://${address}${request.url}` });
}

function sendValue(response, value) {
  if (value === undefined) respond(response, 404, { error: 'no such key' });
  else respond(response, 200, { value });
}

// Only the chosen transport is loaded, so the others' packages need not be installed.
const { listen, send } = await import(`./transports/${transport}.mjs`);
const sharesPort = transport === 'http' && clientPort === port;
raft.start(machine, send);
listen(sharesPort ? onClientRequest : undefined);
if (!sharesPort) createServer(onClientRequest).listen(clientPort);
