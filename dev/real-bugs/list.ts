/**
 * The twenty bugs. The list was committed before the first run, and no entry is replaced: a bug that is not
 * found stays.
 */

/** A public bug report of an npm package. */
export interface RealBug {
  /** The name on the command line, and the folder in `programs/`. */
  readonly name: string;
  readonly package: string;
  /** A version that has the bug. */
  readonly bad: string;
  /** A version that has the fix. It is missing if no release has it. */
  readonly mended?: string;
  /** The issue or pull request. */
  readonly report: string;
  readonly summary: string;
  /** The message of the violation. A violation with another message does not count as this bug. */
  readonly symptom: RegExp;
  /** No seed is expected to find it. results.md says why. */
  readonly isOutOfReach?: true;
}

export const realBugs: readonly RealBug[] = [
  {
    name: 'bullmq-late',
    package: 'bullmq',
    bad: '3.6.2',
    mended: '3.6.4',
    report: 'https://github.com/taskforcesh/bullmq/issues/1658',
    summary: 'After a reconnect, a worker begins its wait for a delayed job again, so the job runs late.',
    symptom: /withdrawn \d+ ms late/,
  },
  {
    name: 'bullmq-outage',
    package: 'bullmq',
    bad: '6.1.2',
    mended: '6.3.3',
    report: 'https://github.com/taskforcesh/bullmq/issues/4585',
    summary: 'A worker takes no more jobs after Redis was away for some seconds.',
    symptom: /jobs still wait/,
  },
  {
    name: 'cacheable',
    package: 'cacheable',
    bad: '1.8.3',
    mended: '1.8.4',
    report: 'https://github.com/jaredwray/cacheable/pull/891',
    summary: 'Concurrent calls of a wrapped function all miss the cache, and all ask the source.',
    symptom: /was computed twice/,
  },
  {
    name: 'ioredis',
    package: 'ioredis',
    bad: '5.3.0',
    mended: '5.3.1',
    report: 'https://github.com/redis/ioredis/issues/1718',
    summary: 'An unanswered command is forgotten if the next connection closes before it is ready.',
    symptom: /documents still wait/,
  },
  {
    name: 'opossum',
    package: 'opossum',
    bad: '4.2.0',
    mended: '4.2.1',
    report: 'https://github.com/nodeshift/opossum/issues/385',
    summary: 'A call that fails while the circuit is open keeps it open for ever.',
    symptom: /no rate .* Breaker is open/,
  },
  {
    name: 'redlock',
    package: 'redlock',
    bad: '5.0.0-beta.2',
    report: 'https://github.com/mike-marcacci/node-redlock/issues/296',
    summary: 'The wait for a lock counts as time of the lock, so a new lock can look expired.',
    symptom: /Cannot extend an already-expired lock/,
  },
  {
    name: 'undici',
    package: 'undici',
    bad: '6.19.2',
    mended: '6.20.0',
    report: 'https://github.com/nodejs/undici/issues/3356',
    summary: 'A retry appends the whole body to the part that had already arrived.',
    symptom: /a download succeeded with the rows (\d+;)+1;2;/,
  },
  {
    name: 'cron',
    package: 'cron',
    bad: '4.1.4',
    mended: '4.3.0',
    report: 'https://github.com/kelektiv/node-cron/issues/962',
    summary: 'A job stops for ever if its next time passes while that time is computed.',
    symptom: /the job has not run/,
  },
  {
    name: 'eventsource',
    package: 'eventsource',
    bad: '1.0.7',
    mended: '1.1.0',
    report: 'https://github.com/EventSource/eventsource/pull/125',
    summary: 'One broken connection can start two new ones, and then events arrive twice.',
    symptom: /headline \d+ came twice/,
  },
  {
    name: 'limiter',
    package: 'limiter',
    bad: '1.1.2',
    mended: '1.1.3',
    report: 'https://github.com/jhurliman/node-rate-limiter/pull/44',
    summary: 'The limiter reads the wall clock, so a step of that clock changes what it lets through.',
    symptom: /was refused/,
  },
  {
    name: 'mqtt',
    package: 'mqtt',
    bad: '5.3.4',
    mended: '5.3.5',
    report: 'https://github.com/mqttjs/MQTT.js/issues/1778',
    summary: 'After one missed ping, an old timer closes healthy connections again and again.',
    symptom: /reconnected \d+ times/,
  },
  {
    name: 'node-fetch',
    package: 'node-fetch',
    bad: '2.6.7',
    mended: '2.6.9',
    report: 'https://github.com/node-fetch/node-fetch/pull/1172',
    summary: 'Reading a chunked body never ends if the server dies in the middle of it.',
    symptom: /a download has neither succeeded nor failed/,
  },
  {
    name: 'p-queue',
    package: 'p-queue',
    bad: '8.1.1',
    mended: '9.0.0',
    report: 'https://github.com/sindresorhus/p-queue/issues/182',
    summary: 'A task that comes just after the queue ran empty starts before the interval is over.',
    symptom: /sent \d+ ms apart/,
  },
  {
    name: 'pg',
    package: 'pg',
    bad: '8.9.0',
    mended: '8.10.0',
    report: 'https://github.com/brianc/node-postgres/issues/2716',
    summary: '`client.end()` never resolves if the connection is already dead.',
    symptom: /still closing its connection/,
  },
  {
    name: 'postgres',
    package: 'postgres',
    bad: '3.3.0',
    mended: '3.3.1',
    report: 'https://github.com/porsager/postgres/issues/490',
    summary: 'A listener is lost for ever if the first attempt to reconnect fails.',
    symptom: /gets no notifications 25 s after the last fault$/,
  },
  {
    name: 'rate-limit-redis',
    package: 'rate-limit-redis',
    bad: '3.0.2',
    mended: '3.1.0',
    report: 'https://github.com/express-rate-limit/rate-limit-redis/issues/144',
    summary: 'After a restart of Redis every request fails, because the script is not loaded again.',
    symptom: /NOSCRIPT/,
  },
  {
    name: 'redis',
    package: 'redis',
    bad: '4.6.10',
    mended: '4.6.11',
    report: 'https://github.com/redis/node-redis/issues/2632',
    summary: 'The client stops reconnecting if a connection closes during its handshake.',
    symptom: /a command gets no answer/,
  },
  {
    name: 'redis-semaphore',
    package: 'redis-semaphore',
    bad: '5.3.0',
    mended: '5.3.1',
    report: 'https://github.com/swarthy/redis-semaphore/issues/175',
    summary: 'A refresh takes an expired lock again, and hides that another owner had it meanwhile.',
    symptom: /wrote \d+ more rows/,
  },
  {
    name: 'socket.io-client',
    package: 'socket.io-client',
    bad: '4.7.4',
    mended: '4.7.5',
    report: 'https://github.com/socketio/socket.io-client/issues/1546',
    summary: '`emitWithAck()` never settles if the connection breaks before the response.',
    symptom: /a save has neither succeeded nor failed/,
  },
  {
    name: 'write-file-atomic',
    package: 'write-file-atomic',
    bad: '1.3.1',
    mended: '1.3.3',
    report: 'https://github.com/npm/write-file-atomic/pull/17',
    summary: 'The new file is renamed without an fsync, so a power cut can leave it empty or torn.',
    symptom: /SyntaxError: .*JSON/,
  },
];
