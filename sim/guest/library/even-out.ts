/** Evens out what differs between versions of Node, because a seed has the same run on all of them. */
import { processDifferences } from '../processes/differences.ts';
import { fileDifferences } from './files/differences.ts';
import { sourceOf } from './own-modules.ts';

export type Difference = readonly [module: string, text: RegExp, own: string];

const differences: readonly Difference[] = [
  ...fileDifferences,
  ...processDifferences,
  // The first versions of Node 20.19 begin the time limit of a connection anew with each part of a request.
  ['_http_server', /(function onParserExecuteCommon\([^)]*\) \{\s*)resetSocketTimeout\([^)]*\);/, '$1'],
  // Newer versions warn of delays that are no numbers, or negative.
  ['internal/timers', /let (warnedNegativeNumber|warnedNotNumber) = false;/g, 'let $1 = true;'],
  // Newer versions close an unused connection at once when the other end does, without ending it first.
  [
    '_http_agent',
    /if \(nread === 0\) return;(?=\s*debug\('READ on FREE)/,
    'if (nread <= 0) return onStreamRead.call(this);',
  ],
  // Newer versions tell an error to the callback of a write whose socket was destroyed meanwhile.
  [
    'internal/stream_base_commons',
    /if \(status < 0\)(?= \{\s*const error = new ErrnoException\(status, 'write')/,
    'if (status < 0 && !stream.destroyed)',
  ],
  // Newer versions let the binding create the request of a write, and return it if the write has not ended.
  [
    'internal/stream_base_commons',
    /\bhandle\.(write\w+)\(null, ([^)]*)\)/g,
    "handle.writeWithRequest('$1', $2)",
  ],
  // The first versions of Node 20.19 end a closed session before its last frames are sent.
  [
    'internal/http2/core',
    /handle\.consume\(socket\._handle\);(?!\s*handle\.ongraceful)/,
    '$& handle.ongracefulclosecomplete = this[kMaybeDestroy].bind(this, null);',
  ],
  [
    'internal/http2/core',
    /this\.goaway\(\);(?=\s*this\[kMaybeDestroy\]\(\))/,
    '$& this[kHandle]?.setGracefulClose();',
  ],
  [
    'internal/http2/core',
    /(state\.pendingStreams\.size > 0)(\) \{\s*return;)/,
    '$1 || this[kHandle]?.hasPendingData()$2',
  ],
  [
    'internal/http2/core',
    /(stream\.close\(NGHTTP2_CANCEL\)\);\s*session\.close\(\);\s*)session\[kMaybeDestroy\]\(err\);/,
    '$1closeSession(session, NGHTTP2_NO_ERROR, err);',
  ],
  [
    'internal/http2/compat',
    /if \(state\.closed \|\| this\.stream\.destroyed(?=\)\s*return)/,
    '$& || this.stream.closed',
  ],
  // Newer versions report a request on a closed session later, on its stream.
  ['internal/http2/core', /requestError = (new ERR_HTTP2_\w+\(\))/g, 'throw $1'],
  // Newer versions close all sessions with their server.
  ['internal/http2/core', /(?<=\s)closeAllSessions\(this\);/g, ''],
  // Newer versions complete a write one tick earlier if trailers follow.
  [
    'internal/http2/core',
    /if \(state\.flags & STREAM_FLAGS_HAS_TRAILERS\)(?= \{[^}]*writePending = 1)/,
    'if (false)',
  ],
  // Newer versions let the other end go on only when the program has read the data, not when its stream has got it.
  ['internal/http2/core', /(?<=handle\.onread = )onHttp2StreamRead/, 'onStreamRead'],
  // Newer versions drop a request whose socket was destroyed meanwhile.
  ['internal/http2/core', /(?<=process\.nextTick\()emitStream, session,/, "emit, session, 'stream',"],
  // Newer versions send a reset that waits for the end of a stream also if the stream is destroyed first.
  ['internal/http2/core', /state\.flags \|= STREAM_FLAGS_RST_DEFERRED;/, ''],
  // Newer versions let a program read complete streams after the socket has closed.
  [
    'internal/http2/core',
    /(state\.pendingStreams\.forEach\(.*\);)[^{]*\bif \(err === null && session\.closed(?= && state\.streams)/,
    'state.streams.forEach((stream) => stream.close(NGHTTP2_CANCEL)); $1 if (false',
  ],
];

/** @param source of a module of Node */
export function evenedOut(id: string, source: string): string {
  return differences
    .filter(([module]) => sourceOf(module) === id)
    .reduce((text, [, from, to]) => text.replace(from, to), source);
}
