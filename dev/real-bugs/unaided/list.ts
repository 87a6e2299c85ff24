/** The bugs that `production()` and `healthy()` have to find, without faults or checks that know them. */
import type { Versions } from '../folders.ts';
import { type RealBug, realBugs } from '../list.ts';

export interface UnaidedBug {
  /** The name on the command line, and the folder in `programs/`. */
  readonly name: string;
  /** The issue or pull request. It is missing if no report was found. */
  readonly report?: string;
  readonly summary: string;
  readonly bad: Versions;
  /**
   * The versions that have the fix, or `MENDED=1` if the program avoids the bug. Missing: there is neither.
   */
  readonly mended?: Versions | 'MENDED=1' | undefined;
  /** The message of the violation or warning. It is missing if the bug is not found. */
  readonly symptom?: RegExp | undefined;
  /** The CPU time for the search. */
  readonly budgetSeconds: number;
  /** The bug's scenario has faults and checks of its own, which are replaced. */
  readonly hasOwnChecks?: true;
}

/** The only scenario of each of these bugs has `production()` and `healthy()`. */
export const productionBugs: readonly UnaidedBug[] = [
  {
    name: 'keepalive-502',
    report: 'https://github.com/nodejs/node/issues/20256',
    summary: 'A server closes an idle connection just as the balancer uses it again.',
    bad: {},
    mended: 'MENDED=1',
    symptom: /only short delays .* got 502/,
    budgetSeconds: 60,
  },
  {
    name: 'fastify-close',
    report: 'https://github.com/fastify/fastify/issues/7044',
    summary: 'A connection that was busy at SIGTERM stays open, so `close()` waits.',
    bad: { fastify: '5.12.5' },
    mended: 'MENDED=1',
    symptom: /still ran \d+ s after SIGTERM/,
    budgetSeconds: 60,
  },
  {
    name: 'drizzle-begin',
    report: 'https://github.com/drizzle-team/drizzle-orm/issues/6023',
    summary: 'Each `BEGIN` that fails keeps a connection of the pool for ever.',
    bad: { 'drizzle-orm': '0.45.2' },
    mended: 'MENDED=1',
    symptom: /never works again.* got 503/,
    budgetSeconds: 60,
  },
  {
    name: 'proxy-leak',
    report: 'https://github.com/http-party/node-http-proxy/issues/1582',
    summary: 'A proxy keeps its connection to the server after the client has left.',
    bad: { 'http-proxy': '1.18.1' },
    mended: 'MENDED=1',
    symptom: /gateway leaks connections to ticker/,
    budgetSeconds: 60,
  },
  {
    name: 'ofetch-body',
    report: 'https://github.com/unjs/ofetch/issues/620',
    summary: 'The timeout ends with the headers, so a call can wait for the body without one.',
    bad: { ofetch: '1.5.1' },
    mended: 'MENDED=1',
    symptom: /A call of list\(\)/,
    budgetSeconds: 60,
  },
  {
    name: 'bullmq-blocked',
    report: 'https://github.com/taskforcesh/bullmq/issues/3183',
    summary: 'A job that blocks the event loop for longer than its lock runs twice.',
    bad: { bullmq: '5.44.0' },
    mended: 'MENDED=1',
    symptom: /the same POST .* to mail twice/,
    budgetSeconds: 60,
  },
  {
    name: 'grpc-dns',
    report: 'https://github.com/grpc/grpc-node/issues/2824',
    summary: 'Round robin does not ask DNS again, and so misses replicas with a new address.',
    bad: { '@grpc/grpc-js': '1.10.11' },
    mended: { '@grpc/grpc-js': '1.11.3' },
    budgetSeconds: 60,
  },
  {
    name: 'ioredis-silent',
    report: 'https://github.com/OpenCTI-Platform/opencti/issues/7970',
    summary: 'All commands wait on a connection that has gone silent, although a new one would work.',
    bad: { ioredis: '5.8.2' },
    mended: 'MENDED=1',
    symptom: /does not recover after a connection from shop to redis/,
    budgetSeconds: 60,
  },
  {
    name: 'dbos',
    summary: 'If the response to the `COMMIT` that takes a workflow from its queue is lost, it never runs.',
    bad: { '@dbos-inc/dbos-sdk': '5.3.0' },
    symptom: /No program recorded 'done'/,
    budgetSeconds: 180,
  },
  {
    name: 'nedb',
    summary: 'A full disk leaves half a line. The next insert is glued to it, and is dropped at loading.',
    bad: { '@seald-io/nedb': '4.1.2' },
    symptom: /the list of store .* lacks it/,
    budgetSeconds: 180,
  },
  {
    name: 'socketio-streams',
    summary:
      'A message that is sent while a session is recovered reaches nobody, though `recovered` is true.',
    bad: { '@socket.io/redis-streams-adapter': '0.3.1', 'socket.io': '4.8.4', 'socket.io-client': '4.8.4' },
    mended: 'MENDED=1',
    symptom: /missing\.$/,
    budgetSeconds: 180,
  },
];

/** How those of `realBugs` show that are found without their own faults and checks. */
const symptoms: { readonly [name: string]: RegExp } = {
  'bullmq-outage': /worker has stopped polling redis.* for 120 s\.$/,
  cron: /A timer of sweeper has stopped/,
  eventsource: /subscribed to ticker twice/,
  mqtt: /connects to broker again and again/,
  postgres: /lost its subscription to db.*not on 1\.$/,
  ioredis: /never ends/,
  opossum: /never works again/,
  'node-fetch': /never ends/,
  pg: /never ends/,
  'rate-limit-redis': /never works again/,
  redis: /never ends/,
  'socket.io-client': /never ends/,
  'write-file-atomic': /SyntaxError: .*JSON/,
};

function unaided({ name, report, summary, package: one, bad, mended }: RealBug): UnaidedBug {
  return {
    name,
    report,
    summary,
    bad: { [one]: bad },
    mended: mended === undefined ? undefined : { [one]: mended },
    symptom: symptoms[name],
    budgetSeconds: 60,
    hasOwnChecks: true,
  };
}

export const unaidedBugs: readonly UnaidedBug[] = [...realBugs.map(unaided), ...productionBugs];
