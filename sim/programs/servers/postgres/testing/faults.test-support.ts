import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';

export const faultsFile = resolve('sim/programs/servers/postgres/testing/faults.mjs');
export const faultsText = readFileSync(faultsFile, 'utf8');

/** `real-faults.long.test.ts` checks that a real PostgreSQL gives these answers. */
export const answers = {
  crash: '{"wasRefused":true,"lostSome":true,"synchronous":"1","unlogged":"0","hasGap":true}',
  slowCommit: '[{"n":0,"free":"0"},{"n":1,"free":"1"}]',
};

/** The arguments of a holder, and the seconds after which its lock is free. */
export const holders: readonly (readonly [how: string, args: readonly string[], seconds: number])[] = [
  [
    'start options',
    ['-c tcp_keepalives_idle=2 -c tcp_keepalives_interval=1 -c tcp_keepalives_count=2', ''],
    4,
  ],
  [
    'a role, a database and SET',
    [
      '',
      'ALTER ROLE postgres SET tcp_keepalives_idle = 2; ALTER DATABASE postgres SET tcp_keepalives_interval = 1',
      'SET tcp_user_timeout = 3000',
    ],
    3,
  ],
  ['an answer without acknowledgement', ['-c tcp_user_timeout=2s', '', 'SELECT pg_sleep(2)'], 4],
];
