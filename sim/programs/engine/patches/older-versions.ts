/**
 * Imitates an older version of Node, for a scenario that names one. Each comment says what the older versions
 * do. The lists were checked against the sources of Node 20.19, 22.12 and 24.11.
 */
import type { Patch } from './patch.ts';

const dates = ['atime', 'mtime', 'ctime', 'birthtime']
  .map((name) => `this.${name} = dateFromMs(this.${name}Ms);`)
  .join(' ');

const before22: readonly Patch[] = [
  // Dates are own properties of `Stats`, so a copy has them.
  {
    module: 'internal/fs/utils',
    name: 'no lazy dates',
    find: /^ObjectDefineProperties\(\w+\.prototype, lazyDateFields\);/gm,
    times: 2,
    put: '',
  },
  {
    module: 'internal/fs/utils',
    name: 'dates of BigIntStats',
    find: /this\.birthtimeNs = birthtimeNs;(?=\n\})/,
    put: `$& ${dates}`,
  },
  {
    module: 'internal/fs/utils',
    name: 'dates of exact Stats',
    find: /this\[kPartialBirthtimeNs\] = birthtimeNs;/,
    put: `$& ${dates}`,
  },
  // The callback of a write gets no error if its socket was destroyed meanwhile.
  {
    module: 'internal/stream_base_commons',
    name: 'write to a destroyed socket',
    find: /if \(status < 0\)(?= \{\s*const error = new ErrnoException\(status, 'write')/,
    put: 'if (status < 0 && !stream.destroyed)',
  },
];

const before24: readonly Patch[] = [
  // A `Dirent` has a `path`.
  {
    module: 'internal/fs/utils',
    name: 'path of Dirent',
    find: /(this\.parentPath = path;)(?=\s*this\[kType\])/,
    put: '$1 this.path = path;',
  },
  // `truncate` takes an open file.
  {
    module: 'fs',
    name: 'truncate an open file',
    find: /^function truncate(Sync)?\(path, len(, callback)?\) \{(?!\s*if \(typeof path === 'number')/gm,
    times: 2,
    put: "$& if (typeof path === 'number') return fs.ftruncate$1(path, len$2);",
  },
  // There is no such class.
  {
    module: 'internal/child_process',
    name: 'no BoundSocket',
    find: /handle instanceof net\.BoundSocket/,
    put: 'false',
  },
  // A new socket first gets the time limit of its agent, and then that of its request.
  {
    module: '_http_agent',
    name: 'first time limit of a socket',
    find: /req\.timeout \|\| this\.options\.timeout \|\| undefined/,
    put: 'undefined',
  },
  // A server that closes leaves its sessions open.
  {
    module: 'internal/http2/core',
    name: 'sessions outlive their server',
    find: /(?<=\s)closeAllSessions\(this\);/g,
    times: 2,
    put: '',
  },
  // There are fewer warnings.
  {
    module: 'fs',
    name: 'no warning of existsSync',
    find: /let showExistsDeprecation = true/,
    put: 'let showExistsDeprecation = false',
  },
  {
    module: 'child_process',
    name: 'no warning of a shell',
    find: /(let emittedDEP0190Already =) false/,
    put: '$1 true',
  },
  {
    module: 'internal/timers',
    name: 'no warning of delays',
    find: /let (warnedNegativeNumber|warnedNotNumber) = false;/g,
    times: 2,
    put: 'let $1 = true;',
  },
];

const before26: readonly Patch[] = [
  // `errorOnExist` does not refuse a folder that exists.
  {
    module: 'internal/fs/cp/cp',
    name: 'copy into a folder',
    find: /opts\.errorOnExist && !opts\.force/,
    put: 'false',
  },
  // The time limit of a child ends with its exit, not when its streams are closed.
  {
    module: 'child_process',
    name: 'time limit until exit',
    find: /child\.once\('close'(?=, \(\) => \{\s*if \(timeoutId\))/,
    put: "child.once('exit'",
  },
  // An unused connection is ended before it is closed, when the other end closes it.
  {
    module: '_http_agent',
    name: 'end of an unused connection',
    find: /if \(nread === 0\) return;(?=\s*debug\('READ on FREE)/,
    put: 'if (nread <= 0) return onStreamRead.call(this);',
  },
  // Destroying a request destroys its socket, also after the whole answer has come.
  {
    module: '_http_client',
    name: 'destroy a complete request',
    find: /this\.writableFinished && this\.res\?\.complete(?=\) \{\s*return this;)/,
    put: 'false',
  },
  // Each write to a chunked body is a chunk of its own.
  {
    module: '_http_outgoing',
    name: 'a chunk for each write',
    find: /msg\.cork\(\);\s*process\.nextTick\(connectionCorkNT, msg\);/,
    put: 'msg.socket.cork(); process.nextTick((socket) => socket.uncork(), msg.socket);',
  },
  // The request for a tunnel names the proxy as its host.
  {
    module: '_http_client',
    name: 'host of CONNECT',
    find: /(?<=const hostHeader = )method === 'CONNECT'/,
    put: 'false',
  },
  // A request on a closed session throws at once.
  {
    module: 'internal/http2/core',
    name: 'request on a closed session',
    find: /requestError = (new ERR_HTTP2_\w+\(\))/g,
    times: 2,
    put: 'throw $1',
  },
  // A write ends in the same tick whether trailers follow or not.
  {
    module: 'internal/http2/core',
    name: 'write before trailers',
    find: /if \(state\.flags & STREAM_FLAGS_HAS_TRAILERS\)(?= \{[^}]*writePending = 1)/,
    put: 'if (false)',
  },
];

/** The patches for a program that sees this major version. */
export function imitating(major: number): readonly Patch[] {
  return [...(major < 22 ? before22 : []), ...(major < 24 ? before24 : []), ...(major < 26 ? before26 : [])];
}
