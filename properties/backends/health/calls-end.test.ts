import { expect, test } from 'vitest';
import type { Observation } from '../../../core/observe.ts';
import { Watchers } from '../../watchers.ts';
import { callsEnd } from './calls-end.ts';

/** The first call that is accused, if two hang after this fault has silenced one connection. */
function accusedAfter(fault: string): unknown[] {
  const facts = { servers: [0], hosts: 2, progressBoundUs: 0, rhoPpm: 0, maxStates: 0, searchAnyway: false };
  const watchers = new Watchers([callsEnd({}, 1_000_000)], facts);
  const now = { at: 0, node: 1, group: 0, boot: 1, seq: 1 };
  const observations: readonly Observation[] = [
    { kind: 'invoked', process: 0, id: 1, op: { f: 'pay' } },
    { kind: 'invoked', process: 1, id: 2, op: { f: 'pay' } },
    { kind: 'connectionHit', how: 'silenced', connection: 'a', client: 1, server: 0, port: 80 },
    { kind: 'faultStarted', episode: 1, fault, targets: [0] },
    { kind: 'healed', phase: 'all', hosts: [0, 1] },
  ];
  for (const one of observations) watchers.observe(one, now);
  if (fault === 'new-address')
    watchers.observe({ kind: 'addressChanged', from: 'a', to: 'b' }, { ...now, node: 0 });
  watchers.waits({ ...now, at: 1_000_000 }, 0);
  return watchers.findings.map(({ about }) => about?.operation);
}

test("a client's connection to an old address excuses one call", () => {
  expect(accusedAfter('new-address')).toEqual([2]);
  expect(accusedAfter('connection-stuck')).toEqual([1]);
});
