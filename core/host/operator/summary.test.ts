import { expect, test } from 'vitest';
import { summaryOf } from './summary.ts';
import type { Sighting } from './summary.ts';

function seen(id: number, applied: number, more: Partial<Sighting> = {}): Sighting {
  const progress = { term: 2, leader: 0, commitIndex: applied, applied, lastIndex: applied };
  const role = id === 0 ? 'leader' : 'follower';
  const status = { ...progress, role, digest: '000000ff', alarms: [], clients: 0, peers: [] } as const;
  return {
    id,
    address: `a:${id}`,
    votes: true,
    level: 3,
    problem: null,
    leader: 0,
    read: applied,
    status,
    ...more,
  };
}

test('shows the lag, and digests at one index where they are known', () => {
  const { health, replicas } = summaryOf([seen(0, 90), seen(1, 88), seen(2, 10)], 10, [null, 1, 1]);
  expect(health).toBe('healthy');
  expect(replicas.map(({ lag, digest, digestIndex }) => [lag, digest, digestIndex])).toEqual([
    [0, '000000ff', 90],
    [2, '00000001', 10],
    [80, '00000001', 10],
  ]);
});

test('knows the leader, the quorum and the lag of older releases', () => {
  const old = { level: 1, status: null };
  const found = summaryOf([seen(0, 9, old), seen(1, 7, old), seen(2, 9, old)], 0, [null, null, null]);
  expect(found).toMatchObject({ health: 'healthy', quorum: true, leader: 0, term: null, alarms: [] });
  expect(found.replicas[1]).toMatchObject({ role: 'follower', applied: 7, lag: 2, digest: null });
});

test('believes no leader that cannot serve a read', () => {
  const found = summaryOf(
    [0, 1, 2].map((id) => seen(id, 9, { read: null })),
    9,
    [1, 1, 1],
  );
  expect(found).toMatchObject({ health: 'unavailable', quorum: false, leader: null });
});

test('names a member that answers and is cut off from the others', () => {
  const found = summaryOf([seen(0, 9), seen(1, 9), seen(2, 9, { read: null, leader: -1 })], 9, [1, 1, 1]);
  expect(found.health).toBe('degraded');
  expect(found.replicas[2]!.problem).toBe('it knows no leader');
});

test('raises an alarm for digests that differ, also if no replica has noticed', () => {
  const all = [seen(0, 9), seen(1, 9), seen(2, 9)];
  expect(summaryOf(all, 9, [1, 1, 2]).alarms).toEqual([expect.stringContaining('state of replica 2 is not')]);
  expect(summaryOf(all, 9, [1, null, 2]).alarms).toEqual([expect.stringContaining('none has a majority')]);
});
