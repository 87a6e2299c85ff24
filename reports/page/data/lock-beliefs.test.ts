import { expect, test } from 'vitest';
import { askedOperations } from '../../../properties/run/operations.ts';
import { RecordBuilder } from '../../../properties/run/run-record.test-support.ts';
import { beliefsOf, endsSession } from './lock-beliefs.ts';

type Call = readonly [op: object, value: object];

/** Call n is asked at 10n ms, and answered 1 ms later. The first one gets a lease that lasts until 90 ms. */
function believedUntilMs(calls: readonly Call[]): number {
  const builder = new RecordBuilder(1, 2);
  const acquire: Call = [{ f: 'acquire' }, { token: 7, ttlUs: 90_000 }];
  [acquire, ...calls].forEach(([op, value], id) => {
    builder.step(1, { at: id * 10_000, observed: [{ kind: 'invoked', id, op }] });
    builder.step(1, { at: id * 10_000 + 1_000, observed: [{ kind: 'completed', id, outcome: 'ok', value }] });
  });
  builder.step(0, { at: 200_000 });
  const record = builder.record();
  const ofLock = askedOperations(record);
  const history = { name: 'l', group: 0, holdings: [], queue: [], leases: [] };
  const [belief] = beliefsOf(record, history, {
    ofLock,
    sessionEnds: ofLock.filter(endsSession),
    crashes: [],
  });
  return belief!.toUs / 1_000;
}

const close: Call = [{ f: 'close' }, { closed: true }];
const write = (value: object): Call => [{ f: 'put', guard: { token: 7 } }, value];

test.each<[string, readonly Call[], number]>([
  ['its lease ends', [write({})], 90],
  ['it releases', [[{ f: 'release', token: 7 }, { count: 0 }]], 10],
  ['it closes its session', [close], 10],
  ['it learns that its session is over', [[{ f: 'get' }, { error: 'SESSION_NOT_OPEN' }]], 11],
  ['its token is refused', [write({ error: 'STALE_TOKEN' })], 11],
  ['it last uses the token, although it has closed its session', [close, write({})], 21],
])('a client believes that it holds a lock until %s', (_, calls, ms) => {
  expect(believedUntilMs(calls)).toBe(ms);
});
