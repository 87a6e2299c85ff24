import { expect, test } from 'vitest';
import { ObservedRun } from '../observed-run.test-support.ts';
import { exactlyOnce } from './exactly-once.ts';

const client = 3;
const answered = { kind: 'completed', process: 3, id: 1, value: null, session: 1, number: 2 };
const run = (): ObservedRun => new ObservedRun([exactlyOnce]);

test('exactly-once reports a request that failed for its client and was executed, before or after', () => {
  const failed = { ...answered, outcome: 'fail', place: 0 };
  const finding = {
    rule: 'executed-and-failed',
    message: 'Request 2 of c0 was answered as failed, but it was executed at index 5.',
    about: { session: 1, request: 2, operation: 1, entry: 5 },
  };
  const before = run().apply(0, 5, 1, { number: 2 });
  expect(before.see(client, failed).only()).toEqual({ ...finding, proof: ['applied 5', 'completed'] });
  const after = run().see(client, failed);
  expect(after.apply(0, 4, 1, { number: 1 }).findings).toEqual([]);
  expect(after.apply(0, 5, 1, { number: 2 }).only()).toEqual({
    ...finding,
    proof: ['completed', 'applied 5'],
  });
});

test('exactly-once reports a repetition that a replica executes again', () => {
  const script = run().apply(0, 5, 1, { number: 2 }).apply(0, 9, 1, { number: 2, repeated: true });
  expect(script.findings).toEqual([]);
  expect(script.apply(1, 9, 1, { number: 2 }).only()).toEqual({
    rule: 'executed-twice',
    message: 'Request 2 of session 1 was executed twice: at index 5, and again at index 9.',
    about: { session: 1, request: 2, entry: 9 },
    proof: ['applied 5', 'applied 9'],
  });
});

test('exactly-once accepts the same index at other replicas and after a restart', () => {
  const script = run().apply(0, 5, 1, { number: 2 }).apply(1, 5, 1, { number: 2 });
  expect(script.apply(0, 5, 1, { number: 2 }).findings).toEqual([]);
});

test('exactly-once reports an answer that names another index than the execution', () => {
  const script = run().apply(0, 5, 1, { number: 2 });
  const done = { ...answered, outcome: 'ok' };
  expect(script.see(client, { ...done, place: 5 }).findings).toEqual([]);
  expect(script.see(client, { ...done, place: 9 }).only()).toEqual({
    rule: 'answered-with-wrong-index',
    message: 'Request 2 of c0 was answered as if done at index 9, but it was executed at index 5.',
    about: { session: 1, request: 2, operation: 1, entry: 5 },
    proof: ['applied 5', 'completed'],
  });
});

/** Requests 2 and 3 of session 1 are executed, c0 hears of 2, and session 1 ends at index 7. */
const lostAtWork = () =>
  run()
    .apply(0, 5, 1, { number: 2 })
    .see(client, { ...answered, outcome: 'ok', place: 5 })
    .apply(0, 6, 1, { number: 3 })
    .see(0, { kind: 'sessionEnded', index: 7, session: 1, reason: 'expired' });
const inNextSession = { ...answered, id: 3, outcome: 'ok', place: 9, session: 8, number: 1 };

test('exactly-once reports a client that takes a request along to its next session', () => {
  const script = lostAtWork().apply(0, 9, 1, { session: 8, number: 1 });
  expect(script.see(client, inNextSession).only()).toEqual({
    rule: 'moved-to-next-session',
    message:
      'c0 went on in session 8 and never told how request 3 of session 1 had ended, which entry 6 had executed. An operation that moves to the next session may take effect twice.',
    about: { session: 1, request: 3, entry: 6 },
    proof: ['applied 6', 'completed'],
  });
});

test('exactly-once accepts a client that ends its requests before it goes on in the next session', () => {
  const script = lostAtWork().see(client, { ...answered, id: 2, outcome: 'info', place: 0, number: 3 });
  expect(script.see(client, inNextSession).findings).toEqual([]);
});

test('exactly-once expects nothing of a client that has restarted, or of another client on its host', () => {
  const restarted = lostAtWork();
  restarted.restart(client, { term: 0, votedFor: null, terms: [] });
  expect(restarted.see(client, inNextSession).findings).toEqual([]);
  const ofAnother = { ...inNextSession, session: 4 };
  expect(lostAtWork().see(client, ofAnother).findings).toEqual([]);
});

test('exactly-once reports a response to a request that was meant for an earlier boot', () => {
  const { rule, proof } = run()
    .restart(1, { term: 1, votedFor: 0, terms: [] })
    .see(1, { kind: 'staleAttemptAnswered', client })
    .only();
  expect([rule, proof]).toEqual(['answered-for-earlier-boot', ['recovered']]);
});

test('exactly-once reports a response to a copy of an attempt', () => {
  const { rule } = run().see(1, { kind: 'staleAttemptAnswered', client, isCopy: true }).only();
  expect(rule).toBe('copy-answered');
});
