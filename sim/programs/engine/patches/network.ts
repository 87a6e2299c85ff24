/**
 * Undoes what other versions of Node do differently in their modules for timers, sockets and HTTP: see
 * `apply.ts`.
 */
import type { Patch } from './patch.ts';
import { always, since } from './patch.ts';

export const networkPatches: readonly Patch[] = [
  // All programs share these classes, which have the property already.
  ['dgram', 'owner of a handle', always, /ObjectDefineProperty\(UDP\.prototype, 'owner',/, 'void ('],
  ['net', 'owner of a handle', always, /ObjectDefineProperty\(TCP\.prototype, 'owner',/, 'void ('],
  // Newer versions warn of delays that are no numbers, or negative.
  [
    'internal/timers',
    'no warning of delays',
    always,
    /let (warnedNegativeNumber|warnedNotNumber) = false;/g,
    'let $1 = true;',
    2,
  ],
  // Newer versions close an unused connection at once when the other end does, without ending it first.
  [
    '_http_agent',
    'end of an unused connection',
    always,
    /if \(nread === 0\) return;(?=\s*debug\('READ on FREE)/,
    'if (nread <= 0) return onStreamRead.call(this);',
  ],
  // Newer versions give a new socket the time limit of its request at once. Older ones first set that of the
  // agent, whose timer wakes the host later.
  [
    '_http_agent',
    'first time limit of a socket',
    always,
    /req\.timeout \|\| this\.options\.timeout \|\| undefined/,
    'undefined',
  ],
  // Newer versions pass an error to the callback of a write whose socket was destroyed meanwhile.
  [
    'internal/stream_base_commons',
    'write to a destroyed socket',
    always,
    /if \(status < 0\)(?= \{\s*const error = new ErrnoException\(status, 'write')/,
    'if (status < 0 && !stream.destroyed)',
  ],
  // Newer versions let the binding create the request of a write, and return it if the write has not ended.
  [
    'internal/stream_base_commons',
    'request of a write',
    always,
    /\bhandle\.(write\w+)\(null, ([^)]*)\)/g,
    "handle.writeWithRequest('$1', $2)",
    7,
  ],
  // Newer versions do not use a connection again whose time limit is over, though its timer has not run yet.
  [
    '_http_agent',
    'use an expired connection',
    since('26.15.1'),
    / \|\| isFreeSocketExpired\(socket, now\)/,
    '',
  ],
  // Newer versions leave the socket alone if a request is destroyed after its whole answer has come.
  [
    '_http_client',
    'destroy a complete request',
    always,
    /this\.writableFinished && this\.res\?\.complete(?=\) \{\s*return this;)/,
    'false',
  ],
  // Newer versions send the writes of one tick as one chunk of a chunked body.
  [
    '_http_outgoing',
    'a chunk for each write',
    always,
    /msg\.cork\(\);\s*process\.nextTick\(connectionCorkNT, msg\);/,
    'msg.socket.cork(); process.nextTick((socket) => socket.uncork(), msg.socket);',
  ],
  // Newer versions name the target of a tunnel as its host.
  ['_http_client', 'host of CONNECT', always, /(?<=const hostHeader = )method === 'CONNECT'/, 'false'],
];
