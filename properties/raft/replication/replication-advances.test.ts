import { expect, test } from 'vitest';
import type { Observation } from '../../../core/observe.ts';
import { ObservedRun } from '../../observed-run.test-support.ts';
import { replicationAdvances } from './replication-advances.ts';
import { defaultTimings } from '../timings.ts';

const link = { follower: 1, term: 1 };
const append = (prev: number): Observation => ({ kind: 'appendSent', ...link, prev, epoch: 1 });
const rejected = (index: number): Observation => ({
  kind: 'appendAnswered',
  ...link,
  success: false,
  index,
  epoch: 1,
  boot: 1,
  repairing: false,
});
const acknowledged = (index: number): Observation => ({ ...rejected(index), success: true, epoch: 0 });
const chunk = (attempt: number, offset: number): Observation => ({
  kind: 'chunkSent',
  ...link,
  index: 9,
  attempt,
  offset,
  size: 100,
});
const holds = (attempt: number, held: number): Observation => ({
  kind: 'chunkAnswered',
  ...link,
  attempt,
  held,
});
const heartbeat = (round: number): Observation[] => [
  { kind: 'roundSent', term: 1, round, asksForSleep: false },
  { kind: 'roundAnswered', ...link, round },
];

type Trip = (n: number) => Observation[];

/** n0 leads with 20 entries, and makes six round trips with n1. */
function brokenRules(trip: Trip, first: Observation = append(20), everyUs = 60_000): unknown[] {
  const run = new ObservedRun([replicationAdvances]).elect(0, 1, 19, 1, [0, 1]);
  run.see(0, { kind: 'entryAppended', index: 20, term: 1, sum: 1, leading: true }).see(0, first);
  for (let n = 1; n <= 6; n += 1) {
    for (const observation of trip(n)) run.see(0, observation);
    run.wait(everyUs);
  }
  expect(run.findings).toEqual([]);
  return run.end().findings.map(({ rule }) => rule);
}

test.each<[string, string, Trip]>([
  ['a rejected append is repeated', 'append-loop', () => [append(5), rejected(5)]],
  ['an acknowledgement is ignored', 'append-loop', () => [append(5), acknowledged(6)]],
  ['the leader ignores what the follower holds', 'snapshot-loop', (n) => [chunk(n, 0), holds(n, 10)]],
  ['the follower drops the chunk that it needs', 'snapshot-loop', (n) => [chunk(n, 10), holds(n, 10)]],
  ['only heartbeats are sent', 'sends-nothing', heartbeat],
])('replication is stuck if %s', (_, rule, trip) => {
  expect(brokenRules(trip)).toEqual([rule]);
});

test.each<[string, Trip]>([
  ['the leader goes back', (n) => [append(10 - n), rejected(10 - n)]],
  ['appends are lost, or wait for a disk', (n) => [append(5), ...heartbeat(n)]],
  ['rejections are late', () => [append(5), { ...rejected(5), epoch: 0 }]],
  ['responses are of an earlier boot', () => [append(5), { ...acknowledged(6), boot: 0 }]],
  ['the request for a repair is lost', () => [append(5), { ...rejected(5), repairing: true }]],
  ['the needed chunk is lost', (n) => [chunk(n, 0), holds(n, 10), chunk(n, 10)]],
  ['the snapshot is being installed', (n) => [chunk(n, 0), holds(n, 100)]],
])('nobody is to blame if %s', (_, trip) => {
  expect(brokenRules(trip)).toEqual([]);
});

test('a damaged chunk explains one round trip that does not help, and no more', () => {
  const refused = (damaged: number) =>
    brokenRules((n) => [
      ...(n <= damaged ? [{ kind: 'chunkDamaged', ...link }] : []),
      chunk(n, 0),
      holds(n, 0),
    ]);
  expect(refused(4)).toEqual([]);
  expect(refused(3)).toEqual(['snapshot-loop']);
});

test('heartbeats alone are right if the follower has all, may be installing, or reads cause them', () => {
  expect(brokenRules(heartbeat, acknowledged(20))).toEqual([]);
  expect(brokenRules(heartbeat, chunk(1, 0))).toEqual([]);
  expect(brokenRules(heartbeat, append(20), 0)).toEqual([]);
});

test.each([
  [5, ['rejects-committed']],
  [6, []],
])('a follower with the commit index 5 rejects the entries after %i', (prev, rules) => {
  const run = new ObservedRun([replicationAdvances]);
  run.see(1, { kind: 'committed', index: 5, term: 1, leading: false });
  run.see(1, { kind: 'appendRejected', leader: 0, term: 1, prev }).end();
  expect(run.findings.map(({ rule }) => rule)).toEqual(rules);
});

test('a follower acknowledges all entries of an append, also those that it already had', () => {
  const run = new ObservedRun([replicationAdvances]);
  run.see(1, { kind: 'appendUnderstated', leader: 0, term: 1, last: 6, index: 5 }).end();
  expect(run.findings.map(({ rule }) => rule)).toEqual(['acknowledges-too-little']);
});

test('a follower that has installed a snapshot gets the entries after it, if the leader had room for them', () => {
  const rulesWith = (roomyLogEntries: number, between: Observation[]): unknown[] => {
    const timings = { ...defaultTimings, roomyLogEntries, smallSnapshotBytes: 100 };
    const run = new ObservedRun([replicationAdvances], 3, 1, timings).elect(0, 1, 90, 1, [0, 1]);
    for (const index of [10, 20, 30]) {
      run.see(0, { ...chunk(1, 0), index }).see(0, acknowledged(index));
      for (const observation of between) run.see(0, { ...observation, prev: index });
    }
    return run.end().findings.map(({ rule }) => rule);
  };
  expect(rulesWith(100, [])).toEqual(['snapshot-after-snapshot']);
  expect(rulesWith(100, [append(0)])).toEqual([]);
  expect(rulesWith(50, [])).toEqual([]);
});
