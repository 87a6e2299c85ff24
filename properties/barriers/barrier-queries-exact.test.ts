import { expect, test } from 'vitest';
import { ObservedRun } from '../observed-run.test-support.ts';
import { barrierQueriesExact } from './barrier-queries-exact.ts';

const settings = {
  generation: 1,
  broken: false,
  numerator: 1,
  denominator: 2,
  minParticipants: 1,
  parent: '',
};

/** Generation 1 of the barrier b has tripped without q. Generation 2 waits for p and q. */
function rulesAfter(op: object, value: object, place = 5): unknown[] {
  const run = new ObservedRun([barrierQueriesExact]);
  const transitions = [
    { kind: 'barrierCreated', ...settings },
    { kind: 'barrierJoined', participant: 'p' },
    { kind: 'barrierJoined', participant: 'q' },
    { kind: 'barrierArrived', participant: 'p', generation: 1 },
    { kind: 'barrierTripped', generation: 1 },
  ];
  transitions.forEach((one, at) => run.see(0, { barrier: 'b', creation: 1, index: at + 1, ...one }));
  return run
    .see(3, { kind: 'invoked', process: 0, id: 1, op })
    .see(3, { kind: 'completed', process: 0, id: 1, outcome: 'ok', value, place, session: 0, number: 0 })
    .findings.map(({ rule }) => rule);
}

const both = ['p', 'q'];
const shown = {
  name: 'b',
  creation: 1,
  generation: 2,
  broken: false,
  parent: null,
  participants: both,
  missing: both,
};
const missing = (generation: number): object => ({ f: 'missing', barrier: 'b', creation: 1, generation });
const wrong = ['wrong-barriers'];

test.each([
  [{ f: 'barriers' }, { entries: [shown], more: false }, []],
  [{ f: 'barriers', after: 1 }, { entries: [], more: false }, []],
  [{ f: 'barriers' }, { entries: [{ ...shown, missing: ['q'] }], more: false }, wrong],
  [{ f: 'barriers' }, { entries: [], more: true }, wrong],
  [missing(1), { missing: ['q'] }, []],
  [missing(1), { missing: null }, []],
  [missing(1), { missing: [] }, wrong],
  [missing(2), { missing: null }, wrong],
  [missing(3), { error: 'FUTURE_GENERATION' }, []],
  [missing(3), { missing: both }, wrong],
])('%j answered with %j violates %j', (op, value, rules) => {
  expect(rulesAfter(op, value)).toEqual(rules);
});

test('a listing may not be older than its call', () => {
  const earlier = { entries: [{ ...shown, generation: 1 }], more: false };
  expect(rulesAfter({ f: 'barriers' }, earlier, 3)).toEqual(['stale']);
});
