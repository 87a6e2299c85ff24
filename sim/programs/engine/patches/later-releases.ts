/**
 * Undoes what releases of Node 26 have changed since the oldest one that runs Stormglass, so that a seed has
 * the same run on all of them. Each comment says what the later release does.
 */
import type { Patch } from './patch.ts';

export const ofLaterReleases: readonly Patch[] = [
  // It reads a file in pieces of the size that the program has set for all streams.
  {
    module: 'internal/fs/streams',
    name: 'size of reads',
    since: '26.15.1',
    find: /getUserDefaultHighWaterMark\(\) \?\? /,
    put: '',
  },
  // It does not use a connection again whose time limit is over, though its timer has not run yet.
  {
    module: '_http_agent',
    name: 'use an expired connection',
    since: '26.15.1',
    find: / \|\| isFreeSocketExpired\(socket, now\)/,
    put: '',
  },
  // It lets the other end go on only when the program has read the data, not when its stream has got it.
  {
    module: 'internal/http2/core',
    name: 'window opens on arrival',
    since: '26.15',
    find: /(?<=handle\.onread = )onHttp2StreamRead/,
    put: 'onStreamRead',
  },
  // It drops a request whose socket was destroyed meanwhile.
  {
    module: 'internal/http2/core',
    name: 'request of a destroyed socket',
    since: '26.15',
    find: /(?<=process\.nextTick\()emitStream, session,/,
    put: "emit, session, 'stream',",
  },
  // It sends a reset that waits for the end of a stream also if the stream is destroyed first.
  {
    module: 'internal/http2/core',
    name: 'no deferred reset',
    since: '26.15',
    find: /state\.flags \|= STREAM_FLAGS_RST_DEFERRED;/,
    put: '',
  },
  // It lets a program read complete streams after the socket has closed.
  {
    module: 'internal/http2/core',
    name: 'no reads after close',
    since: '26.15',
    find: /(state\.pendingStreams\.forEach\(.*\);)[^{]*\bif \(err === null && session\.closed(?= && state\.streams)/,
    put: 'state.streams.forEach((stream) => stream.close(NGHTTP2_CANCEL)); $1 if (false',
  },
  // It clears the timer of a destroyed session.
  {
    module: 'internal/http2/core',
    name: 'timer of a destroyed session',
    since: '26.14',
    find: /session\.setTimeout\(0\);(?=[^{}]*state\.flags \|= SESSION_FLAGS_DESTROYED)/,
    put: '',
  },
  // It does not close an answered stream whose request had no body.
  {
    module: 'internal/http2/core',
    name: 'close an unread stream',
    since: '26.14',
    find: /(?<=this\.readableFlowing === null) &&\s*!this\.endAfterHeaders/,
    put: '',
  },
  // It resets a stream before it ends it.
  {
    module: 'internal/http2/core',
    name: 'end before reset',
    since: '26.15.1',
    find: /^( {2}if \(rstStreamStatus !== kNoRstStream\) \{\n(?: {4}.*\n)+ {2}\}\s+)(if \(!ending\) \{[^]*?\n {2}\})/m,
    put: '$2\n$1',
  },
  // It destroys a request that was cut off, without ending it.
  {
    module: 'internal/http2/core',
    name: 'end of a cut request',
    since: '26.15.1',
    find: /this\[kIncomplete\] = true;/,
    put: ';',
  },
];
