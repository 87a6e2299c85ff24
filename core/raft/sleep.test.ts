import { beforeEach, describe, expect, test } from 'vitest';
import { Table } from './cluster.test-support.ts';
import type { RaftRules } from './rules.ts';
import { never } from '../never.ts';

/** All nodes share this view of the hosts: their boots, and when they were heard. */
let boots: number[];
let heardAt: number;

function table(rules: Partial<RaftRules> = {}): Table {
  return new Table({
    rules,
    hosts: { bootOf: (host) => boots[host]!, heardAt: () => heardAt, watch: () => {} },
  });
}

const asleep = (group: Table): readonly number[] =>
  [0, 1, 2].filter((id) => group.node(id).nextDeadline() === never);

/** Lets the leader's deadlines come until it sleeps. */
function idle(group: Table, leader = 0, cut: readonly number[] = []): void {
  for (let rounds = 0; rounds < 100 && group.node(leader).nextDeadline() !== never; rounds += 1) {
    heardAt = group.now;
    group.timeout(leader);
    group.settle(cut);
  }
}

function sleeping(rules: Partial<RaftRules> = {}): Table {
  const group = table(rules);
  group.elect(0);
  idle(group);
  expect(asleep(group)).toEqual([0, 1, 2]);
  return group;
}

beforeEach(() => {
  boots = [1, 1, 1];
  heardAt = 0;
});

describe('an idle group', () => {
  test('sleeps after a second, and sends nothing', () => {
    const group = table();
    group.elect(0);
    const electedAt = group.now;
    idle(group);
    expect(asleep(group)).toEqual([0, 1, 2]);
    expect(group.now - electedAt).toBeGreaterThanOrEqual(1_000_000);
    expect(group.now - electedAt).toBeLessThan(1_200_000);
    expect(group.wires).toEqual([]);
  });

  test('stays awake as long as a member of a living host lacks an entry', () => {
    const group = table();
    group.elect(0);
    group.propose(0, 'a');
    idle(group, 0, [2]);
    expect(asleep(group)).toEqual([]);
    idle(group);
    expect(asleep(group)).toEqual([0, 1, 2]);
    expect(group.node(2).commitIndex).toBe(2);
  });

  test('sleeps without a member whose host is gone, and wakes when that is back', () => {
    const group = table();
    group.elect(0);
    boots[2] = 0;
    group.propose(0, 'a');
    idle(group, 0, [2]);
    expect(asleep(group)).toEqual([0, 1]);
    group.wake(0, group.now);
    expect(asleep(group)).toEqual([0, 1]);
    boots[2] = 1;
    group.wake(0, group.now);
    group.timeout(0);
    group.settle();
    idle(group);
    expect(asleep(group)).toEqual([0, 1, 2]);
    expect(group.node(2).commitIndex).toBe(2);
  });

  test('sleeps although the message was lost in which a member said that its repair is over', () => {
    const group = table();
    group.elect(0);
    // This is the last acknowledgement that the leader gets of n2, which no longer repairs its log.
    const held = { term: 1, success: true, index: 1, hintIndex: 0, hintTerm: 0, boot: 1, epoch: 0 };
    group.send(2, 0, { type: 'appendReply', ...held, repairing: true });
    idle(group);
    expect(asleep(group)).toEqual([0, 1, 2]);
  });

  test('tells the commit index with two heartbeats when the host of a member has started again', () => {
    const group = sleeping();
    group.restart(2);
    boots[2] = 2;
    group.wake(0, group.now);
    group.settle();
    group.timeout(0);
    group.settle();
    expect(group.node(2).commitIndex).toBe(1);
  });

  test('tells a member that has started again what is committed, and sleeps again', () => {
    const group = sleeping();
    group.restart(2);
    expect(group.node(2).commitIndex).toBe(0);
    heardAt = group.node(2).nextDeadline() - 10_000;
    group.timeout(2);
    group.settle();
    idle(group);
    expect(asleep(group)).toEqual([0, 1, 2]);
    expect(group.node(2).commitIndex).toBe(1);
    expect(group.node(0).role).toBe('leader');
  });
});

describe('a sleeping leader', () => {
  test('commits a proposal, and wakes the others with it', () => {
    const group = sleeping();
    group.propose(0, 'a');
    group.settle();
    expect([0, 1].map((id) => group.node(id).commitIndex)).toEqual([2, 1]);
    expect(asleep(group)).toEqual([]);
  });

  test('serves a read only after a quorum has answered', () => {
    const group = sleeping();
    group.node(0).step(group.now, { kind: 'read', id: 1 });
    group.collect();
    expect(group.node(0).takeEndedReads()).toBeNull();
    group.settle([1, 2]);
    expect(group.node(0).takeEndedReads()).toBeNull();
    group.timeout(0);
    group.settle();
    expect(group.node(0).takeEndedReads()?.ready).toEqual([{ index: 1, ids: [1] }]);
  });

  test('does not sleep on the word of a member whose host has gone since', () => {
    const group = table();
    group.elect(0);
    // n1 agrees to sleep, and the leader waits for n2.
    idle(group, 0, [2]);
    expect(asleep(group)).toEqual([1]);
    boots = [1, 0, 0];
    idle(group, 0, [1, 2]);
    expect(group.node(0).role).not.toBe('leader');
  });

  test('steps down when it hears no quorum of hosts', () => {
    const group = sleeping();
    boots[1] = 0;
    group.wake(0, group.now);
    expect(asleep(group)).toEqual([0, 1, 2]);
    boots[2] = 0;
    group.wake(0, group.now);
    expect(asleep(group)).toEqual([1, 2]);
    for (let rounds = 0; rounds < 15 && group.node(0).role === 'leader'; rounds += 1) {
      group.timeout(0);
      group.settle([1, 2]);
    }
    expect(group.node(0).role).toBe('follower');
  });
});

describe('a sleeping follower', () => {
  test.each([
    ['is gone', 0],
    ['has started again', 2],
  ])('campaigns when the host of its leader %s', (_, boot) => {
    const group = sleeping();
    group.now += 400_000;
    group.wake(1, group.now);
    expect(asleep(group)).toContain(1);
    boots[0] = boot;
    group.wake(1, group.now);
    expect(group.node(1).nextDeadline() - group.now).toBeLessThan(150_000);
    group.timeout(1);
    group.settle([0]);
    expect(group.node(1).role).toBe('leader');
  });

  test('refuses a candidate as long as the host of its leader is heard', () => {
    const group = sleeping();
    group.now += 10_000_000;
    heardAt = group.now - 20_000;
    group.send(2, 1, { type: 'preVote', term: 2, lastIndex: 1, lastTerm: 1 });
    expect(group.on('preVoteReply').map(({ message }) => message)).toEqual([
      { type: 'preVoteReply', term: 1, granted: false },
    ]);
    // The follower is awake now: if the leader is not, one of them finds out.
    expect(asleep(group)).not.toContain(1);
  });

  test('rouses its leader when a candidate has woken it, also if the first try is lost', () => {
    const group = sleeping();
    group.send(2, 1, { type: 'preVote', term: 2, lastIndex: 1, lastTerm: 1 });
    group.timeout(1);
    group.settle([0]);
    expect(asleep(group)).toContain(0);
    group.timeout(1);
    group.settle();
    expect(asleep(group)).not.toContain(0);
    expect([group.node(0).role, group.node(1).role]).toEqual(['leader', 'follower']);
  });

  test('wakes when a client asks it for anything, because its leader may have stopped', () => {
    const group = sleeping();
    expect(group.node(1).receive(group.now, 9, { type: 'hello', nonce: 1 })).toBe(false);
    expect(asleep(group)).toEqual([0, 2]);
  });

  test('keeps its promise to the leader when the host of the leader is gone', () => {
    const group = sleeping();
    const heardUs = group.now;
    group.now += 10_000;
    boots[0] = 0;
    group.wake(1, group.now);
    expect(group.node(1).nextDeadline()).toBeGreaterThanOrEqual(heardUs + 150_000);
  });

  test.each([
    ['does not know that its last entry is committed', 0],
    ['lacks what the leader has committed', 2],
  ])('stays awake if it %s', (_, commit) => {
    const group = table();
    group.elect(0);
    group.send(0, 1, { type: 'sleep', term: 1, round: 9, commit, boot: 1 });
    expect(asleep(group)).toEqual([]);
  });

  test('is not woken by a late copy of a heartbeat', () => {
    const group = sleeping();
    group.send(0, 1, { type: 'heartbeat', term: 1, round: 3, commit: 1 });
    expect(asleep(group)).toContain(1);
    group.send(0, 1, { type: 'heartbeat', term: 1, round: 1_000, commit: 1 });
    expect(asleep(group)).not.toContain(1);
  });

  test('is not woken by the empty append that its leader sent before it heard the follower agree', () => {
    const group = sleeping();
    group.send(0, 1, {
      type: 'append',
      term: 1,
      prevIndex: 1,
      prevTerm: 1,
      commit: 1,
      epoch: 2,
      entries: [],
    });
    expect(asleep(group)).toEqual([0, 1, 2]);
  });

  test('does not obey a leader of an earlier boot', () => {
    const group = table();
    group.elect(0);
    boots[0] = 2;
    group.send(0, 1, { type: 'sleep', term: 1, round: 9, commit: 1, boot: 1 });
    expect(asleep(group)).toEqual([]);
  });
});

test('a member that was never told of hosts does not sleep', () => {
  const group = new Table();
  group.elect(0);
  for (let rounds = 0; rounds < 100; rounds += 1) {
    group.timeout(0);
    group.settle();
  }
  expect(asleep(group)).toEqual([]);
});
