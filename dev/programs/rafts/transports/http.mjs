/**
 * Each request is a POST with the paper's field names, and the reply is its response. Only the URL tells
 * a pre-vote from a vote. As in the paper, a reply does not say which entries it acknowledges.
 */
import http from 'node:http';
import { peers, port } from '../config.mjs';
import { keyOf, readBody, respond } from '../json.mjs';
import { onReply, onRequest } from '../raft.mjs';

const TIMEOUT_MS = 1_000;
const paths = {
  preVote: '/raft/pre-vote',
  vote: '/raft/request-vote',
  append: '/raft/append-entries',
  snapshot: '/raft/install-snapshot',
};
const agent = new http.Agent({ keepAlive: true });

/** `onOtherRequest` serves clients, if they share the port. */
export function listen(onOtherRequest = (_, response) => respond(response, 404, { error: 'no such path' })) {
  const server = http.createServer((request, response) => {
    const kind = keyOf(paths, request.url);
    if (kind === undefined) return onOtherRequest(request, response);
    readBody(request, (body) => {
      if (!peers.has(body?.candidateId ?? body?.leaderId))
        return respond(response, 400, { error: 'the sender is no peer' });
      respond(response, 200, { ...onRequest(kind, body), matchIndex: undefined });
    });
  });
  server.listen(port);
}

export function send(kind, peer, request) {
  const { host, port } = peers.get(peer);
  const headers = { 'content-type': 'application/json' };
  const call = http.request({ host, port, path: paths[kind], method: 'POST', headers, agent });
  const timeout = setTimeout(() => call.destroy(), TIMEOUT_MS);
  call.on('close', () => clearTimeout(timeout));
  // To Raft, an error is one more lost message.
  call.on('error', () => {});
  call.on('response', (response) => {
    readBody(response, (reply) => {
      if (response.statusCode === 200 && reply !== undefined) onReply(kind, peer, reply, request);
    });
  });
  call.end(JSON.stringify(request));
}
