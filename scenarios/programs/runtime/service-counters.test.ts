import { expect, test } from 'vitest';
import { RunCounters } from '../../../properties/counters.ts';
import { serviceCounters } from './service-counters.ts';

test.each(['faultStarted', 'stubFailed'])('only calls that fail before %s fail without a fault', (fault) => {
  const counters = new RunCounters();
  const all = serviceCounters([], counters.count, false);
  const see = (kind: string, fields: object): void => {
    for (const { on } of all) on[kind]?.({ kind, ...fields }, { at: 0, node: 0, group: 0, boot: 1, seq: 0 });
  };
  for (const id of [1, 2, 3]) see('invoked', { id, op: { f: 'work' } });
  see('completed', { id: 1, outcome: 'ok' });
  see('completed', { id: 2, outcome: 'info' });
  see(fault, {});
  see('completed', { id: 3, outcome: 'info' });
  expect(counters.taken()?.['failed-without-faults']).toEqual({ 'info work': 1 });
});
