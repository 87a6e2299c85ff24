import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';

export const casesFile = resolve('sim/programs/servers/postgres/testing/cases.mjs');
export const casesText = readFileSync(casesFile, 'utf8');

/** `real-postgres.long.test.ts` checks that a real PostgreSQL gives these answers. */
export const answers = {
  claim: '[{"id":1}] [{"id":1}]',
  stale: '[{"total":10}]',
  notExists: 'duplicates: true',
  claimAuto: 'a job was taken twice: true',
  rls: '[{"current_user":"tenant"}][{"owner":"tenant"}]',
  databases: 'ok; [{"current_database":"other"}] ok',
  idleStartup: 'ok',
  idleSet: 'undefined Client has encountered a connection error and is not queryable; other connection: ok',
  terminate:
    '[{"pg_terminate_backend":true}] undefined Client has encountered a connection error and is not queryable; other connection: ok',
  cancel: '[{"pg_cancel_backend":true}] 57014 canceling statement due to user request',
  pool: '30 of 30; max_connections [{"max_connections":"100"}]',
  concurrently: 'ok; with a writer: ok [{"indisvalid":true}]',
  sleepLock: '[{"got":false}]',
  clock: '[{"s":"1","near":true}]',
  sleepTimeout: '57014 canceling statement due to statement timeout',
  fifo: 'later reader: no answer in 1000 ms',
  oneStatementDeadlock: 'ok; 40P01 deadlock detected',
  script: 'ok[{"count":"1"}]',
  copyOut: 'ok',
  xmin: '[{"own":true}]ok',
  isolationLater: 'ok',
  commentSavepoint: 'ok',
  password:
    '[{"session_user":"secret","t":"7s"}]; 42501 permission denied to set role "postgres"; 28P01 password authentication failed for user "secret"; 28000 role "nobody" is not permitted to log in',
  dropDatabase: 'ok 57P01',
  copyIn: '[{"sum":null}][{"sum":"21"}]',
  cancelRequest: 'no answer in 300 ms; 57014 canceling statement due to user request',
  activity: '[{"backend_type":"client backend","wait_event":"advisory","mine":true}]',
  handler: '[{"sum":"13"}]',
  hangUp: '[{"n":11}]',
  recursion: '54001 stack depth limit exceeded [{"n":1}]',
  manyErrors: '[{"n":1}]',
  manyWaiters: 'ok',
  noFuture: '[{"count":"0"}]',
  connectionCheck: 'ok',
  lockedAtExit: '[{"count":"0"}]',
  order: JSON.stringify([
    {
      default: 'a$c,a10,a-2,a b,ab,aB,a-c,anna,Anna,bob,Émile,Ørn,Oz,ß,st,_x,Zed,ёж,Яр',
      C: 'Anna,Oz,Zed,_x,a b,a$c,a-2,a-c,a10,aB,ab,anna,bob,st,Émile,Ørn,ß,Яр,ёж',
      'en-US-x-icu': '_x,a b,a-2,a-c,a$c,a10,ab,aB,anna,Anna,bob,Émile,Ørn,Oz,ß,st,Zed,ёж,Яр',
    },
  ]),
  icu: '[{"a":true,"b":false,"c":true,"d":true}]23505 duplicate key value violates unique constraint "mails_mail_key"',
  vector: '[{"at":"[9,2]"},{"at":"[10,3]"}]',
  tls: 'true [{"n":1}] true [{"n":1}] require verify-full prefer',
  reload: '[{"work_mem":"5MB"}][{"work_mem":"5MB"}]',
};
