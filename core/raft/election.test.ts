import { describe, expect, test } from 'vitest';
import { timings } from '../errors.ts';
import { Table } from './cluster.test-support.ts';

describe('an election', () => {
  test('begins with a pre-vote, which does not change the term', () => {
    const table = new Table();
    table.timeout(0);
    expect(table.node(0).role).toBe('preCandidate');
    expect(table.node(0).term).toBe(0);
    expect(table.on('preVote').map((wire) => wire.message)).toEqual([
      { type: 'preVote', term: 1, lastIndex: 0, lastTerm: 0 },
      { type: 'preVote', term: 1, lastIndex: 0, lastTerm: 0 },
    ]);
  });

  test('is won with a majority, and the leader commits a no-op of its term', () => {
    const table = new Table();
    table.elect(0);
    expect(table.node(0).term).toBe(1);
    expect(table.node(0).commitIndex).toBe(1);
    expect(table.node(0).entryAt(1).kind).toBe('noop');
    expect(table.node(1).leader).toBe(0);
  });

  test('in a group of one needs only its own vote on disk', () => {
    const table = new Table({ voters: 1 });
    table.timeout(0);
    expect(table.node(0).role).toBe('candidate');
    table.persist(0);
    expect(table.node(0).role).toBe('leader');
    table.persist(0);
    expect(table.node(0).commitIndex).toBe(1);
  });

  test('in a large group asks again those voters that have not answered', () => {
    const table = new Table({ voters: 11 });
    // With the candidate, the four servers that answer are one short of a majority.
    const silent = [5, 6, 7, 8, 9, 10];
    const askedAfterHeartbeat = (type: 'preVote' | 'vote'): number[] => {
      table.wake(0, table.now + timings.heartbeatUs);
      return table.on(type).map(({ to }) => to);
    };
    table.now = 400_000;
    table.timeout(0);
    table.settle(silent);
    expect(askedAfterHeartbeat('preVote')).toEqual(silent);
    table.deliver();
    table.deliver();
    table.settle(silent);
    expect(askedAfterHeartbeat('vote')).toEqual(silent);
    table.settle();
    expect(table.node(0)).toMatchObject({ role: 'leader', term: 1 });
  });

  test('requests votes only after the term and own vote are durable', () => {
    const table = new Table();
    table.now = 200_000;
    table.timeout(0);
    table.deliver((wire) => wire.message.type === 'preVote');
    table.deliver((wire) => wire.message.type === 'preVoteReply');
    expect(table.node(0).role).toBe('candidate');
    expect(table.on('vote')).toEqual([]);
    table.persist(0);
    expect(table.on('vote')).toHaveLength(2);
  });

  test('a vote is sent only after it is durable', () => {
    const table = new Table();
    table.now = 200_000;
    table.send(1, 0, { type: 'vote', term: 1, forced: false, lastIndex: 0, lastTerm: 0 });
    expect(table.on('voteReply')).toEqual([]);
    table.persist(0);
    expect(table.on('voteReply').map((wire) => wire.message)).toEqual([
      { type: 'voteReply', term: 1, granted: true },
    ]);
  });

  test('a voter votes once in a term, also after a restart', () => {
    const table = new Table();
    table.now = 200_000;
    table.send(1, 0, { type: 'vote', term: 1, forced: false, lastIndex: 0, lastTerm: 0 });
    table.persist(0);
    table.restart(0);
    table.now += 200_000;
    table.send(2, 0, { type: 'vote', term: 1, forced: false, lastIndex: 5, lastTerm: 1 });
    table.persist(0);
    expect(table.on('voteReply', 0).at(-1)?.message).toEqual({ type: 'voteReply', term: 1, granted: false });
  });

  test('a candidate with an older log gets no vote, but its term is adopted', () => {
    const table = new Table();
    table.elect(0);
    table.now += 200_000;
    table.send(2, 1, { type: 'vote', term: 7, forced: false, lastIndex: 0, lastTerm: 0 });
    table.persist(1);
    expect(table.node(1).term).toBe(7);
    expect(table.on('voteReply', 1).at(-1)?.message).toEqual({ type: 'voteReply', term: 7, granted: false });
  });

  test('a voter that has a leader refuses vote requests, and keeps its term', () => {
    const table = new Table();
    table.elect(0);
    table.now += 100_000;
    table.send(2, 1, { type: 'vote', term: 7, forced: false, lastIndex: 9, lastTerm: 6 });
    expect(table.node(1).term).toBe(1);
    expect(table.on('voteReply', 1).at(-1)?.message).toEqual({ type: 'voteReply', term: 1, granted: false });
  });

  test('a voter grants no vote soon after its restart', () => {
    const table = new Table();
    table.now = 1_000_000;
    table.restart(1);
    table.now += 100_000;
    table.send(2, 1, { type: 'preVote', term: 7, lastIndex: 9, lastTerm: 6 });
    expect(table.on('preVoteReply', 1).at(-1)?.message).toEqual({
      type: 'preVoteReply',
      term: 0,
      granted: false,
    });
    table.now += 100_000;
    table.send(2, 1, { type: 'preVote', term: 7, lastIndex: 9, lastTerm: 6 });
    expect(table.on('preVoteReply', 1).at(-1)?.message).toEqual({
      type: 'preVoteReply',
      term: 7,
      granted: true,
    });
  });

  test('a vote of an earlier term is not counted', () => {
    const table = new Table({ voters: 5 });
    table.elect(0);
    table.now += 400_000;
    table.timeout(1);
    table.settle([0]);
    const term = table.node(1).term;
    table.now += 400_000;
    table.timeout(2);
    table.deliver((wire) => wire.message.type === 'preVote');
    table.deliver((wire) => wire.message.type === 'preVoteReply');
    table.persist(2);
    expect(table.node(2).role).toBe('candidate');
    for (const voter of [3, 4]) table.send(voter, 2, { type: 'voteReply', term, granted: true });
    expect(table.node(2).role).toBe('candidate');
  });

  test('a pre-vote whose round trip takes more than 100 ms still leads to an election', () => {
    const table = new Table();
    table.now += 400_000;
    table.timeout(0);
    table.deliver((wire) => wire.message.type === 'preVote');
    table.timeout(0);
    expect(table.node(0).role).toBe('follower');
    table.settle();
    expect(table.node(0).role).toBe('leader');
  });

  test('a late grant of a pre-vote does not disturb a leader that was heard meanwhile', () => {
    const table = new Table();
    table.elect(1);
    table.timeout(0);
    table.timeout(0);
    table.drop();
    table.send(1, 0, { type: 'heartbeat', term: 1, round: 9, commit: 1 });
    table.send(2, 0, { type: 'preVoteReply', term: 2, granted: true });
    expect([table.node(0).role, table.node(0).term]).toEqual(['follower', 1]);
  });

  test('a pre-candidate without a quorum after 100 ms waits a new election timeout', () => {
    const table = new Table();
    table.timeout(0);
    table.drop();
    table.timeout(0);
    expect(table.node(0).role).toBe('follower');
    expect(table.node(0).nextDeadline() - table.now).toBeGreaterThanOrEqual(150_000);
  });

  test('a node that returns with a higher term sends it to the leader in a refusal', () => {
    const table = new Table();
    table.elect(0);
    table.now += 200_000;
    // Node 2 took part in an election of term 5 that nobody won.
    table.send(1, 2, { type: 'vote', term: 5, forced: false, lastIndex: 9, lastTerm: 4 });
    table.settle([1]);
    table.wake(0, table.now + 50_000);
    table.settle();
    expect(table.node(0).term).toBe(5);
    expect(table.node(0).role).toBe('follower');
    table.elect(0);
    expect(table.node(2).leader).toBe(0);
  });
});

describe('check-quorum', () => {
  test('a leader without answers of a quorum steps down within two periods', () => {
    const table = new Table();
    table.elect(0);
    for (let i = 0; i < 14; i += 1) {
      table.timeout(0);
      table.drop();
    }
    expect(table.node(0).role).toBe('follower');
    expect(table.last('steppedDown')).toMatchObject({ reason: 'check-quorum' });
  });

  test('a leader with answers of a quorum remains', () => {
    const table = new Table();
    table.elect(0);
    for (let i = 0; i < 30; i += 1) {
      table.timeout(0);
      table.settle([2]);
    }
    expect(table.node(0).role).toBe('leader');
  });
});
