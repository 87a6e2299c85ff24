import { expect, test } from 'vitest';
import { ObservedRun } from '../../../observed-run.test-support.ts';
import { linearizable } from '../linearizable.ts';

/** Two sessions get a lock 12 s apart, each with a lease of 20 s. */
function violatedWithSessionsOf(ttlUs: number): readonly string[] {
  const run = new ObservedRun([linearizable('lock')]);
  for (const id of [1, 2]) {
    const op = { f: 'acquire', lock: 'l', holder: 'h', waitUs: 0 };
    const value = { token: id, count: 1, ttlUs: 20_000_000 };
    run.see(0, { kind: 'sessionOpened', index: id, session: id, ttlUs });
    run.see(3, { kind: 'invoked', process: id, id, op });
    run.see(3, {
      kind: 'completed',
      process: id,
      id,
      outcome: 'ok',
      value,
      place: 0,
      session: id,
      number: 1,
    });
    run.wait(12_000_000);
  }
  return run.end().violated;
}

test('a holding may end as soon as the sessions of the run do', () => {
  expect(violatedWithSessionsOf(10_000_000)).toEqual([]);
  expect(violatedWithSessionsOf(30_000_000)).toEqual(['linearizable-lock']);
});
