import { expect, test } from 'vitest';
import { answered, atBarrier, atLock, coreRun, entry, rulesBroken } from './core-run.test-support.ts';
import { waitsEnd } from './waits-end.ts';

const arrival = entry(2, atBarrier('barrierArrived'));
const queued = entry(2, atLock('lockQueued'));
const timedOut = atBarrier('barrierBroken', { reason: 'timeout' });
const child = entry(1, atBarrier('barrierCreated', { parent: 'middle' }), {
  ...atBarrier('barrierCreated', { barrier: 'middle', parent: 'root' }),
});
const rootBroke = (generation: number) => ({ ...timedOut, barrier: 'root', creation: 9, generation });

const causes = [
  ['a timeout of its barrier', [arrival], timedOut],
  ['a trip', [arrival], atBarrier('barrierTripped')],
  ['the departure of its participant', [arrival], atBarrier('barrierLeft')],
  ['the next generation', [arrival], atBarrier('barrierMoved', { generation: 5 })],
  ['the end of its barrier', [arrival], atBarrier('barrierDestroyed')],
  ['a broken grandparent', [child, arrival], rootBroke(4)],
  ['a grant', [queued], atLock('lockGranted', { queuedAt: 2 })],
  ['a timeout of its wait', [queued], atLock('lockWaitEnded', { reason: 'timeout' })],
  ['an eviction', [queued], atLock('lockWaitEnded', { reason: 'evicted' })],
] as const;

test.each(causes)('the entry with %s must answer a waiter, or end its session', (_, before, cause) => {
  expect(rulesBroken(waitsEnd, [...before, entry(3, cause), entry(4, answered)])).toEqual(['not-answered']);
  expect(rulesBroken(waitsEnd, [...before, entry(3, cause, answered)])).toEqual([]);
  expect(rulesBroken(waitsEnd, [...before, entry(3, cause, { kind: 'sessionEnded' })])).toEqual([]);
});

test.each([
  ['another participant leaves', [arrival, entry(3, atBarrier('barrierLeft', { participant: 'q' }))]],
  ['another barrier trips', [arrival, entry(3, atBarrier('barrierTripped', { barrier: 'c', creation: 7 }))]],
  ['an earlier generation of an ancestor breaks', [child, arrival, entry(3, rootBroke(3))]],
  [
    'it is the last arrival',
    [entry(2, atBarrier('barrierArrived'), atBarrier('barrierTripped'), atBarrier('barrierAnswered'))],
  ],
])('a request needs no late answer if %s', (_, steps) => {
  expect(rulesBroken(waitsEnd, steps)).toEqual([]);
});

test('the finding names the waiter, its generation and the cause', () => {
  expect(coreRun(waitsEnd, [arrival, entry(3, timedOut)]).only()).toEqual({
    rule: 'not-answered',
    about: { barrier: 'b', generation: 4, session: 1, request: 1, entry: 3 },
    message:
      'c0 got no answer to request 1 when generation 4 of barrier b timed out at index 3. That request had waited for generation 4 of barrier b since index 2.',
    proof: ['barrierArrived 2', 'barrierBroken 3'],
  });
});

test('a request that is told to wait must stand in a queue', () => {
  const { rule, message } = coreRun(waitsEnd, [queued, entry(3, { kind: 'waitStranded' })]).only();
  expect(rule).toBe('in-no-queue');
  expect(message).toContain('told request 1 of c0 to wait for lock l, but that request stands in no queue');
});
