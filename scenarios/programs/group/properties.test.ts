import { expect, test } from 'vitest';
import type { Observation } from '../../../core/observe.ts';
import { Watchers } from '../../../properties/watchers.ts';
import { propertiesOfGroup } from './properties.ts';
import { programTraits } from '../../../properties/programs/traits.ts';

/** @param events each has the host of a replica, and its observation */
function findingsOf(...events: (readonly [number, object])[]) {
  const properties = [
    ...propertiesOfGroup({ service: 'a', hosts: [0, 1], options: {}, machine: undefined }),
    ...propertiesOfGroup({ service: 'b', hosts: [2, 3], options: {}, machine: undefined }),
  ];
  const bounds = { progressBoundUs: 1e7, rhoPpm: 10_000, maxStates: 1, searchAnyway: false };
  const watchers = new Watchers(properties, {
    ...bounds,
    servers: [0, 1, 2, 3],
    hosts: 4,
    traits: programTraits,
  });
  for (const [seq, [node, observation]] of events.entries()) {
    const wrapped = { kind: 'inGroup', group: node < 2 ? 'a' : 'b', observation } as Observation;
    watchers.observe(wrapped, { at: seq, node, group: 0, boot: 1, seq });
  }
  return watchers.findings.map(({ property, rule }) => `${property} ${rule?.split('/')[0]}`);
}

const elected = { kind: 'leaderElected', term: 1, lastIndex: 0, lastTerm: 0 };
const opened = (session: number) => ({ kind: 'sessionOpened', index: session, session, ttlUs: 1e7 });
const lease = { kind: 'lockGranted', lock: 'l', holder: 'h', number: 1, ttlUs: 1e6, queuedAt: 0 };
const granted = (index: number, session: number) => ({ ...lease, index, token: index, session });

test('each group has its own leader and its own locks', () => {
  expect(findingsOf([0, elected], [2, elected])).toEqual([]);
  expect(findingsOf([0, opened(1)], [2, opened(2)], [0, granted(3, 1)], [2, granted(4, 2)])).toEqual([]);
});

test('two leaders or two holders in one group are a violation', () => {
  expect(findingsOf([2, elected], [3, elected])).toEqual(['raft-in-b election-safety']);
  expect(findingsOf([0, opened(1)], [0, opened(2)], [0, granted(3, 1)], [0, granted(4, 2)])).toEqual([
    'locks-in-a lock-exclusion',
  ]);
});
