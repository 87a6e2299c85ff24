/** Undoes what other versions of Node do differently in their modules for HTTP/2: see `apply.ts`. */
import type { Patch } from './patch.ts';
import { always, since } from './patch.ts';

export const http2Patches: readonly Patch[] = [
  // Newer versions report a request on a closed session later, on its stream.
  [
    'internal/http2/core',
    'request on a closed session',
    always,
    /requestError = (new ERR_HTTP2_\w+\(\))/g,
    'throw $1',
    2,
  ],
  // Newer versions close all sessions with their server.
  [
    'internal/http2/core',
    'sessions outlive their server',
    always,
    /(?<=\s)closeAllSessions\(this\);/g,
    '',
    2,
  ],
  // Newer versions complete a write one tick earlier if trailers follow.
  [
    'internal/http2/core',
    'write before trailers',
    always,
    /if \(state\.flags & STREAM_FLAGS_HAS_TRAILERS\)(?= \{[^}]*writePending = 1)/,
    'if (false)',
  ],
  // Newer versions let the other end go on only when the program has read the data, not when its stream has
  // got it.
  [
    'internal/http2/core',
    'window opens on arrival',
    since('26.15'),
    /(?<=handle\.onread = )onHttp2StreamRead/,
    'onStreamRead',
  ],
  // Newer versions drop a request whose socket was destroyed meanwhile.
  [
    'internal/http2/core',
    'request of a destroyed socket',
    since('26.15'),
    /(?<=process\.nextTick\()emitStream, session,/,
    "emit, session, 'stream',",
  ],
  // Newer versions send a reset that waits for the end of a stream also if the stream is destroyed first.
  [
    'internal/http2/core',
    'no deferred reset',
    since('26.15'),
    /state\.flags \|= STREAM_FLAGS_RST_DEFERRED;/,
    '',
  ],
  // Newer versions let a program read complete streams after the socket has closed.
  [
    'internal/http2/core',
    'no reads after close',
    since('26.15'),
    /(state\.pendingStreams\.forEach\(.*\);)[^{]*\bif \(err === null && session\.closed(?= && state\.streams)/,
    'state.streams.forEach((stream) => stream.close(NGHTTP2_CANCEL)); $1 if (false',
  ],
  // Newer versions clear the timer of a destroyed session.
  [
    'internal/http2/core',
    'timer of a destroyed session',
    since('26.14'),
    /session\.setTimeout\(0\);(?=[^{}]*state\.flags \|= SESSION_FLAGS_DESTROYED)/,
    '',
  ],
  // Newer versions do not close an answered stream whose request had no body.
  [
    'internal/http2/core',
    'close an unread stream',
    since('26.14'),
    /(?<=this\.readableFlowing === null) &&\s*!this\.endAfterHeaders/,
    '',
  ],
  // Newer versions reset a stream before they end it.
  [
    'internal/http2/core',
    'end before reset',
    since('26.15.1'),
    /^( {2}if \(rstStreamStatus !== kNoRstStream\) \{\n(?: {4}.*\n)+ {2}\}\s+)(if \(!ending\) \{[^]*?\n {2}\})/m,
    '$2\n$1',
  ],
  // Newer versions destroy a request that was cut off, without ending it.
  ['internal/http2/core', 'end of a cut request', since('26.15.1'), /this\[kIncomplete\] = true;/, ';'],
];
