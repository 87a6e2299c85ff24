/** When the time of a client counts. dev/documents/backends/checkers/ has a violation of each checker. */
import { expect, test } from 'vitest';
import { ObservedRun } from '../../observed-run.test-support.ts';
import { after, began, connected, ended, granted, HOST, logged, noted } from './client-run.test-support.ts';
import { clientProperties } from './index.ts';

type Step = (run: ObservedRun) => unknown;

function rulesBrokenBy(...steps: readonly Step[]): readonly (string | undefined)[] {
  const run = new ObservedRun(clientProperties, 3, 2);
  for (const step of [connected, ...steps]) step(run);
  return run.end().findings.map(({ rule }) => rule);
}

const on =
  (host: number, kind: string, fields: object = {}): Step =>
  (run) =>
    run.see(host, { kind, ...fields });
const slowFrom = (host: number): Step =>
  on(0, 'faultStarted', { episode: 1, fault: 'slow', targets: [host] });
const faultEnds = on(0, 'faultEnded', { episode: 1 });
const get = began('get', { key: 'a' });

test('a fault of the client or of a replica excuses a slow call, and one of another client does not', () => {
  expect(rulesBrokenBy(slowFrom(HOST), get, after(3))).toEqual([]);
  expect(rulesBrokenBy(slowFrom(2), get, after(3))).toEqual([]);
  expect(rulesBrokenBy(slowFrom(HOST + 1), get, after(3))).toEqual(['call-stuck']);
});

test('no fault but a pause excuses a call that does not give up', () => {
  expect(rulesBrokenBy(slowFrom(HOST), get, after(6))).toEqual(['never-gives-up']);
  expect(rulesBrokenBy(slowFrom(HOST), get, on(HOST, 'paused'), after(6))).toEqual([]);
});

test('a client gets time to recover from a fault', () => {
  const unused = [slowFrom(HOST), granted, after(1), faultEnds];
  expect(rulesBrokenBy(...unused, after(4))).toEqual([]);
  expect(rulesBrokenBy(...unused, after(6))).toEqual(['lock-kept']);
});

test('a client that has crashed owes nothing', () => {
  expect(rulesBrokenBy(get, granted, on(HOST, 'crashed'), after(20))).toEqual([]);
});

test('a holder that loses its lock in a pause must abort when it runs again', () => {
  const call = 'withLock';
  const paused = [
    began(call, { lock: 'door', waitMs: 0 }),
    granted,
    noted('workBegan', { call, token: 8 }),
    slowFrom(HOST),
    on(HOST, 'paused'),
    after(5),
    logged(9, 'lockFreed', { lock: 'door', token: 8, reason: 'expired' }),
    on(HOST, 'resumed'),
  ];
  const stops = [noted('workAborted', { call, code: 'LOST' }), noted('workEnded', { call })];
  expect(rulesBrokenBy(...paused, ...stops, ended(call, { code: 'LOST' }), after(1))).toEqual([]);
  expect(rulesBrokenBy(...paused, after(1))).toEqual(['no-abort']);
});

test('a fault excuses a lost lock only once half of its lease has passed', () => {
  const lostAfter = (seconds: number) =>
    rulesBrokenBy(
      began('withLock', { lock: 'door', ttlMs: 4_000 }),
      granted,
      noted('workBegan', { call: 'withLock', token: 8 }),
      after(0.1),
      slowFrom(HOST),
      after(seconds),
      noted('workAborted', { call: 'withLock', code: 'LOST' }),
    );
  expect(lostAfter(1)).toEqual(['abort-too-early']);
  expect(lostAfter(2.5)).toEqual([]);
});

test('no fault excuses NOT_GRANTED for a lock that was granted', () => {
  const asked = [slowFrom(HOST), began('withLock', { lock: 'door' })];
  const end = (code: string) => ended('withLock', { code });
  expect(rulesBrokenBy(...asked, granted, end('NOT_GRANTED'))).toEqual(['grant-denied']);
  expect(rulesBrokenBy(...asked, granted, end('UNKNOWN'))).toEqual([]);
  expect(rulesBrokenBy(...asked, end('NOT_GRANTED'))).toEqual([]);
});
