/**
 * For each bug that is found: the functions that its fix changed, and their direct callers and callees in
 * that package. Lines are those of the bad version, in the files that run. README.md has the rules.
 */

export type Role = 'fixed' | 'caller' | 'callee';
export type FunctionLines = readonly [role: Role, name: string, firstLine: number, lastLine: number];

/** By the path of a file, from the name of its package on. */
export type Fix = { readonly [file: string]: readonly FunctionLines[] };

export const fixes: { readonly [bug: string]: Fix } = {
  'bullmq-late': {
    'bullmq/dist/cjs/classes/worker.js': [
      ['fixed', 'waitForJob', 241, 275],
      ['caller', 'getNextJob', 185, 223],
      ['callee', 'emit', 86, 88],
      ['callee', 'delay', 280, 282],
    ],
  },
  'bullmq-outage': {
    'bullmq/dist/cjs/classes/redis-queue-backend.js': [
      ['fixed', 'waitForJob', 1823, 1883],
      ['callee', 'reconnectBlocking', 257, 261],
    ],
    'bullmq/dist/cjs/classes/worker.js': [['caller', 'waitForJob', 399, 447]],
  },
  cacheable: {
    'cacheable/dist/index.js': [
      ['fixed', 'wrap', 97, 108],
      ['caller', 'Cacheable.wrap', 1481, 1488],
      ['callee', 'createWrapKey', 109, 114],
      ['callee', 'get', 1194, 1219],
      ['callee', 'set', 1270, 1298],
    ],
  },
  ioredis: {
    'ioredis/built/redis/event_handler.js': [
      ['fixed', 'closeHandler', 135, 186],
      ['callee', 'abortIncompletePipelines', 94, 110],
      ['callee', 'abortTransactionFragments', 114, 134],
    ],
    'ioredis/built/Redis.js': [
      ['caller', 'connect', 102, 214],
      ['caller', 'disconnect', 222, 236],
      ['callee', 'setStatus', 583, 590],
      ['callee', 'flushQueue', 606, 627],
    ],
  },
  opossum: {
    'opossum/lib/circuit.js': [
      ['fixed', 'close', 209, 219],
      ['fixed', 'open', 228, 242],
      ['caller', 'constructor', 194, 198],
      ['caller', 'check', 598, 609],
      ['caller', 'fail', 663, 683],
    ],
  },
  redlock: {
    'redlock/dist/esm/index.js': [
      ['fixed', 'acquire', 199, 223],
      ['fixed', 'extend', 240, 258],
      ['fixed', '_execute', 264, 293],
      ['fixed', '_attemptOperation', 294, 348],
      ['caller', 'Lock.extend', 100, 102],
      ['caller', 'release', 231, 236],
      ['caller', 'using', 402, 470],
      ['callee', 'Lock', 90, 96],
      ['callee', '_random', 182, 184],
      ['callee', '_attemptOperationOnClient', 349, 401],
    ],
  },
  undici: {
    'undici/lib/handler/retry-handler.js': [['fixed', 'onHeaders', 165, 294]],
    'undici/lib/core/request.js': [['caller', 'onHeaders', 235, 248]],
    'undici/lib/api/api-request.js': [['callee', 'onHeaders', 103, 150]],
    'undici/lib/core/util.js': [
      ['callee', 'parseHeaders', 333, 361],
      ['callee', 'parseRangeHeader', 609, 620],
    ],
  },
  cron: {
    'cron/dist/job.js': [
      ['fixed', 'start', 138, 191],
      ['callee', 'fireOnTick', 112, 134],
      ['callee', 'stop', 214, 226],
    ],
    'cron/dist/time.js': [['fixed', 'getTimeout', 98, 100]],
  },
  eventsource: {
    'eventsource/lib/eventsource.js': [
      ['fixed', 'onConnectionClosed', 49, 66],
      ['fixed', 'connect', 81, 236],
      ['caller', 'EventSource', 238, 238],
      ['callee', 'hasBom', 19, 23],
      ['callee', '_emit', 240, 244],
      ['callee', 'parseEventStreamLine', 253, 295],
      ['callee', 'Event', 406, 415],
    ],
  },
  limiter: {
    'limiter/lib/rateLimiter.js': [
      ['fixed', 'RateLimiter', 15, 25],
      ['fixed', 'removeTokens', 43, 87],
      ['fixed', 'tryRemoveTokens', 98, 118],
    ],
    'limiter/lib/tokenBucket.js': [
      ['callee', 'TokenBucket', 16, 38],
      ['callee', 'removeTokens', 58, 111],
      ['callee', 'tryRemoveTokens', 121, 144],
    ],
  },
  mqtt: {
    'mqtt/build/lib/PingTimer.js': [
      ['fixed', 'PingTimer', 29, 37],
      ['fixed', 'setup', 38, 43],
      ['fixed', 'reschedule', 50, 53],
      ['callee', 'clear', 44, 49],
    ],
    'mqtt/build/lib/client.js': [
      ['caller', '_setupPingTimer', 1009, 1017],
      ['caller', '_shiftPingInterval', 1018, 1024],
      ['callee', '_checkPing', 1025, 1036],
    ],
  },
  'node-fetch': {
    'node-fetch/lib/index.js': [
      ['fixed', 'fetch', 1427, 1677],
      ['callee', 'FetchError', 142, 155],
      ['callee', 'getTotalBytes', 611, 635],
      ['callee', 'writeToStream', 643, 660],
      ['callee', 'createHeadersLenient', 1019, 1041],
      ['callee', 'Response', 1056, 1079],
      ['callee', 'Request', 1196, 1260],
      ['callee', 'getNodeRequestOptions', 1316, 1380],
    ],
  },
  'p-queue': {
    'p-queue/dist/index.js': [
      ['fixed', '#isIntervalPaused', 77, 97],
      ['fixed', '#tryToStartAnother', 98, 128],
      ['caller', '#next', 67, 71],
      ['caller', '#processQueue', 149, 152],
      ['caller', 'add', 209, 249],
      ['callee', '#doesIntervalAllowAnother', 61, 63],
      ['callee', '#doesConcurrentAllowAnother', 64, 66],
      ['callee', '#onResumeInterval', 72, 76],
      ['callee', '#initializeIntervalIfNeeded', 129, 137],
    ],
  },
  pg: {
    'pg/lib/client.js': [
      ['fixed', '_connect', 87, 156],
      ['fixed', 'end', 602, 629],
      ['caller', 'connect', 158, 173],
      ['callee', '_errorAllQueries', 71, 85],
      ['callee', '_attachListeners', 175, 198],
      ['callee', '_handleErrorEvent', 324, 331],
      ['callee', 'getStartupConf', 399, 428],
    ],
    'pg/lib/connection.js': [
      ['callee', 'connect', 38, 108],
      ['callee', 'end', 192, 202],
    ],
  },
  postgres: {
    'postgres/src/index.js': [
      ['fixed', 'listen', 149, 196],
      ['callee', 'sql', 109, 117],
    ],
  },
  'rate-limit-redis': {
    'rate-limit-redis/dist/index.mjs': [
      ['fixed', 'increment', 37, 58],
      ['callee', 'prefixKey', 31, 33],
    ],
  },
  redis: {
    '@redis/client/dist/lib/client/socket.js': [
      ['fixed', '#createSocket', 171, 204],
      ['fixed', '#onSocketError', 215, 224],
      ['caller', '#connect', 143, 170],
      ['callee', '#shouldReconnect', 130, 142],
      ['callee', '#createNetSocket', 205, 209],
    ],
  },
  'redis-semaphore': {
    'redis-semaphore/lib/mutex/refresh.js': [
      ['fixed', 'expireIfEqualLua', 10, 27],
      ['caller', 'refreshMutex', 28, 34],
    ],
  },
  'socket.io-client': {
    'socket.io-client/build/esm-debug/socket.js': [
      ['fixed', '_registerAckCallback', 260, 284],
      ['fixed', 'emitWithAck', 301, 315],
      ['fixed', 'onclose', 441, 446],
      ['fixed', 'onack', 545, 555],
      ['caller', 'emit', 217, 256],
      ['caller', 'onpacket', 453, 485],
      ['caller', 'ondisconnect', 590, 594],
      ['caller', 'disconnect', 626, 638],
    ],
  },
  'write-file-atomic': {
    'write-file-atomic/index.js': [
      ['fixed', 'thenWriteFile', 52, 62],
      ['caller', '_writeFile', 30, 63],
    ],
  },
};
