import { describe, expect, test } from 'vitest';
import { Table } from './cluster.test-support.ts';

/** A group of three with a leader, and hosts that stand by. */
function groupOfThree(): Table {
  const table = new Table({ voters: 3, spare: 4 });
  table.elect(0);
  return table;
}

const votersAt = (table: Table, id: number): readonly number[] => table.node(id).members.incoming;

describe('a change of the members', () => {
  test('adds voters, which have the whole log before they count', () => {
    const table = groupOfThree();
    table.propose(0, 'a', 'b');
    expect(table.change(0, [0, 1, 2, 3, 4])).toBe('done');
    for (const id of [0, 1, 2, 3, 4]) {
      expect(votersAt(table, id)).toEqual([0, 1, 2, 3, 4]);
      expect(table.node(id).entryAt(2).command).toBe('a');
    }
    table.propose(0, 'c');
    table.settle([1, 2]);
    expect(table.node(0).commitIndex).toBe(table.node(0).lastIndex);
  });

  test('goes through learners and a joint configuration', () => {
    const table = groupOfThree();
    table.change(0, [1, 2, 3]);
    const steps = table.observed.flatMap(({ node, observation }) =>
      node === 0 && observation.kind === 'membersChanged' ? [observation] : [],
    );
    expect(steps).toMatchObject([
      { voters: [0, 1, 2], outgoing: [], learners: [3] },
      { voters: [1, 2, 3], outgoing: [0, 1, 2], learners: [] },
      { voters: [1, 2, 3], outgoing: [], learners: [] },
    ]);
  });

  test('removes the leader, which hands over its leadership', () => {
    const table = groupOfThree();
    table.change(0, [1, 2]);
    table.settle();
    for (let rounds = 0; rounds < 10 && table.node(0).role === 'leader'; rounds += 1) table.timeout(0);
    expect(table.node(0).role).toBe('follower');
    expect([1, 2].filter((id) => table.node(id).role === 'leader')).toHaveLength(1);
  });

  test('replaces all members', () => {
    const table = groupOfThree();
    table.propose(0, 'a');
    expect(table.change(0, [3, 4, 5])).toBe('done');
    table.settle([0, 1, 2]);
    table.now += 1_000_000;
    table.elect(4, [0, 1, 2]);
    expect(table.node(4).entryAt(2).command).toBe('a');
  });

  test('is finished by the next leader if it was half done', () => {
    const table = groupOfThree();
    const leader = table.node(0);
    const wish = { voters: [0, 1, 2, 3, 4], learners: [], hosts: '' };
    leader.step(table.now, { kind: 'change', wish, withinUs: 1_000_000 });
    table.collect();
    for (let steps = 0; steps < 100 && table.node(1).members.outgoing.length === 0; steps += 1) {
      for (const id of table.nodes.keys()) table.persist(id);
      if (table.deliver() === 0) table.timeout(0);
    }
    expect(table.node(1).members.outgoing).toEqual([0, 1, 2]);
    table.settle([0]);
    table.now += 1_000_000;
    table.elect(1, [0]);
    table.settle([0]);
    expect(table.node(1).members).toMatchObject({ incoming: [0, 1, 2, 3, 4], outgoing: [] });
    expect(table.node(4).members).toMatchObject({ incoming: [0, 1, 2, 3, 4], outgoing: [] });
  });

  test('does nothing if it is asked again, and does not undo a newer one', () => {
    const table = groupOfThree();
    expect(table.change(0, [0, 1, 2, 3])).toBe('done');
    const { lastIndex } = table.node(0);
    expect(table.node(0).changeRefusal({ voters: [0, 1, 2, 3], learners: [], hosts: '' }, 0)).toBeNull();
    expect(table.change(0, [3, 2, 1, 0])).toBe('done');
    expect(table.node(0).lastIndex).toBe(lastIndex);
    expect(table.node(0).changeRefusal({ voters: [0, 1, 2], learners: [], hosts: '' }, 0)).toBe(
      'MEMBERS_CHANGED',
    );
  });

  test('is not called done by a leader that knows less than the caller', () => {
    // The caller has heard of a learner since entry 50, from a newer leader, and wants to remove it.
    const wish = { voters: [0, 1, 2], learners: [], hosts: '' };
    expect(groupOfThree().node(0).changeRefusal(wish, 50)).toBe('MEMBERS_CHANGED');
  });

  test('keeps learners, which count for nothing', () => {
    const table = groupOfThree();
    expect(table.change(0, [0, 1, 2], [3, 4])).toBe('done');
    table.propose(0, 'a');
    table.settle([1, 2]);
    expect(table.node(0).commitIndex).toBeLessThan(table.node(0).lastIndex);
    table.settle();
    expect(table.change(0, [0, 1, 2])).toBe('done');
    expect(table.change(0, [0, 1, 2], [4])).toBe('done');
  });
});

test('a learner that leaves and comes back in one term gets the entries that it missed', () => {
  const table = groupOfThree();
  table.change(0, [0, 1, 2], [3]);
  table.now += 1_000_000;
  table.elect(1);
  table.change(1, [0, 1, 2]);
  table.propose(1, 'a', 'b');
  table.settle();
  table.change(1, [0, 1, 2], [3]);
  for (let rounds = 0; rounds < 5; rounds += 1) {
    table.timeout(1);
    table.settle();
  }
  expect(table.node(3).lastIndex).toBe(table.node(1).lastIndex);
});

/** Messages arrive and disks write one by one, without the nodes in `down`, until `isReached`. */
function playUntil(table: Table, isReached: () => boolean, down: readonly number[] = []): void {
  for (let steps = 0; steps < 5_000 && !isReached(); steps += 1) {
    table.drop(({ from, to }) => down.includes(from) || down.includes(to));
    const up = [...table.nodes.keys()].filter((id) => !down.includes(id));
    const wire = table.wires.shift();
    const writing = up.find((id) => table.writes[id] !== null);
    if (wire !== undefined) table.send(wire.from, wire.to, wire.message);
    else if (writing !== undefined) table.persist(writing);
    else
      table.timeout(
        up.reduce((a, b) => (table.node(b).nextDeadline() < table.node(a).nextDeadline() ? b : a)),
      );
  }
  expect(isReached()).toBe(true);
}

const decidesAlone = (table: Table, voter: number) => (): boolean =>
  table.node(0).members.outgoing.length === 0 && votersAt(table, 0).includes(voter);

test('a leader that gives up a transfer goes on until the members without it are committed', () => {
  const table = groupOfThree();
  const wish = { voters: [1, 2, 3], learners: [], hosts: '' };
  table.node(0).step(table.now, { kind: 'change', wish, withinUs: 1_000_000 });
  table.collect();
  playUntil(table, decidesAlone(table, 3), [2]);
  table.node(0).step(table.now, { kind: 'transfer', target: 1 });
  // Nobody hears of the last configuration, nor of the transfer.
  for (let rounds = 0; rounds < 10; rounds += 1) {
    table.persist(0);
    table.drop();
    table.timeout(0);
  }
  playUntil(table, () => [1, 3].some((id) => table.node(id).role === 'leader'), [2]);
});

test('a learner that leads can become a voter again', () => {
  const table = groupOfThree();
  const wish = { voters: [0, 1, 3], learners: [2], hosts: '' };
  table.node(0).step(table.now, { kind: 'change', wish, withinUs: 1_000_000 });
  table.collect();
  playUntil(table, decidesAlone(table, 3));
  // Only the learner has the last configuration when the leader dies.
  table.deliver(({ to }) => to === 2);
  playUntil(table, () => table.node(2).role === 'leader', [0]);
  const back = { voters: [1, 2, 3], learners: [], hosts: '' };
  table.node(2).step(table.now, { kind: 'change', wish: back, withinUs: 1_000_000 });
  playUntil(table, () => table.node(2).members.incoming.includes(2), [0]);
});

describe('a change is refused', () => {
  const refusal = (table: Table, voters: number[], learners: number[] = [], id = 0) =>
    table.node(id).changeRefusal({ voters, learners, hosts: '' }, table.node(id).members.since);

  test('without voters, with too many, or with one that is named twice', () => {
    const table = groupOfThree();
    expect(refusal(table, [])).toBe('NO_VOTERS');
    expect(refusal(table, [...Array(52).keys()])).toBe('TOO_MANY_MEMBERS');
    expect(refusal(table, [0, 1], [1])).toBe('MEMBER_TWICE');
    expect(refusal(table, [0, 1], [], 1)).toBe('NOT_LEADER');
  });

  test('with a member that was removed before', () => {
    const table = groupOfThree();
    table.change(0, [0, 1]);
    expect(refusal(table, [0, 1, 2])).toBe('MEMBER_WAS_REMOVED');
  });

  test('while another one is under way', () => {
    const table = groupOfThree();
    table
      .node(0)
      .step(table.now, { kind: 'change', wish: { voters: [0, 1, 3], learners: [], hosts: '' }, withinUs: 1 });
    expect(refusal(table, [0, 1])).toBe('CHANGING');
    expect(refusal(table, [0, 1, 3])).toBeNull();
  });

  test('if a new voter does not get the log in time: it stays a learner', () => {
    const table = groupOfThree();
    expect(table.change(0, [0, 1, 2, 3], [], [3])).toBe('LEARNER_BEHIND');
    expect(table.node(0).members).toMatchObject({ incoming: [0, 1, 2], outgoing: [], learners: [3] });
  });

  test('if no majority of the wished voters answers', () => {
    const table = groupOfThree();
    expect(table.change(0, [0, 1], [], [1])).toBe('NO_QUORUM');
    expect(votersAt(table, 0)).toEqual([0, 1, 2]);
  });
});

describe('a member that was removed', () => {
  test('is told when it asks for votes, and then stays silent', () => {
    const table = groupOfThree();
    // The replica does not hear of the change at all.
    expect(table.change(0, [0, 1], [], [2])).toBe('done');
    table.now += 1_000_000;
    table.timeout(2);
    table.settle();
    expect(table.node(2).wasRemoved).toBe(true);
    table.timeout(2);
    expect(table.on('preVote', 2)).toEqual([]);
  });
});

test('a configuration that is truncated gives way to the one before', () => {
  const table = groupOfThree();
  table
    .node(0)
    .step(table.now, { kind: 'change', wish: { voters: [0, 1, 2], learners: [3], hosts: '' }, withinUs: 1 });
  table.collect();
  table.settle([1, 2, 3]);
  expect(table.node(0).members.learners).toEqual([3]);
  table.now += 1_000_000;
  table.elect(1, [0]);
  table.propose(1, 'a');
  table.settle();
  table.timeout(1);
  table.settle();
  expect(table.node(0).members).toMatchObject({ incoming: [0, 1, 2], learners: [], since: 0 });
});

test('a restart keeps the latest members', () => {
  const table = groupOfThree();
  table.change(0, [0, 1, 2, 3]);
  for (const id of [0, 1, 2, 3]) table.restart(id);
  for (const id of [0, 1, 2, 3]) expect(votersAt(table, id)).toEqual([0, 1, 2, 3]);
});
