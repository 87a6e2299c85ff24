import { describe, expect, test } from 'vitest';
import { command, Table } from './cluster.test-support.ts';
import type { InFlight } from './cluster.test-support.ts';

describe('replication', () => {
  test('an entry is committed when it is durable on a majority, which includes the leader', () => {
    const table = new Table();
    table.elect(0);
    table.propose(0, 'a');
    table.deliver();
    table.persist(1);
    table.deliver();
    // The entry is durable on one follower, but not on the leader.
    expect(table.node(0).commitIndex).toBe(1);
    table.persist(0);
    expect(table.node(0).commitIndex).toBe(2);
  });

  test('a follower acknowledges an entry, and duplicates of it, once it is durable', () => {
    const table = new Table();
    table.elect(0);
    table.propose(0, 'a');
    const append = table.on('append').find((wire) => wire.to === 1)!;
    table.deliver((wire) => wire === append);
    table.send(0, 1, append.message);
    expect(table.on('appendReply', 1)).toEqual([]);
    table.persist(1);
    expect(table.on('appendReply', 1).map((wire) => wire.message)).toMatchObject([
      { success: true, index: 2 },
    ]);
  });

  test('a late append does not remove matching entries or those after them', () => {
    const table = new Table();
    table.elect(0);
    table.propose(0, 'a');
    const late = table.on('append').find((wire) => wire.to === 1)!.message;
    table.settle();
    table.propose(0, 'b');
    table.settle();
    table.send(0, 1, late);
    expect(table.node(1).lastIndex).toBe(3);
  });

  test('a follower truncates entries that conflict with the leader', () => {
    const table = new Table();
    table.elect(0);
    table.propose(0, 'lost', 'lost too');
    table.settle([1, 2]);
    expect(table.node(0).lastIndex).toBe(3);
    table.now += 400_000;
    table.elect(1, [0]);
    table.propose(1, 'kept');
    table.settle([0]);
    table.wake(1, table.now + 50_000);
    table.settle();
    table.wake(1, table.now + 50_000);
    table.settle();
    expect(table.node(0).entryAt(3).command).toBe('kept');
    expect(table.node(0).role).toBe('follower');
    expect(table.last('logTruncated')).toMatchObject({ from: 2, last: 3 });
  });

  test('a leader does not commit an entry of an earlier term by counting replicas (figure 8)', () => {
    const table = new Table({ voters: 3, limits: { batchEntries: 1 } });
    table.elect(0);
    table.propose(0, 'old');
    table.settle([1, 2]);
    // Node 0 comes back as leader of a later term; with one entry a batch, the old entry travels alone,
    // before the noop.
    table.restart(0);
    table.elect(0, [1, 2].slice(1));
    expect(table.node(0).term).toBe(2);
    const committedAt = table.observed
      .filter(({ node, observation }) => node === 0 && observation.kind === 'committed')
      .map(({ observation }) => (observation as { index: number }).index);
    expect(committedAt).not.toContain(2);
    expect(table.node(0).commitIndex).toBe(3);
  });

  test('the leader resends a lost append after a heartbeat that shows the follower behind', () => {
    const table = new Table();
    table.elect(0);
    table.propose(0, 'a');
    table.drop((wire) => wire.to === 2);
    table.settle();
    expect(table.node(2).lastIndex).toBe(1);
    for (let i = 0; i < 2; i += 1) {
      table.timeout(0);
      table.settle();
    }
    expect(table.node(2).lastIndex).toBe(2);
  });

  test('a heartbeat commits only entries that were accepted from this leader', () => {
    const table = new Table();
    table.elect(0);
    table.propose(0, 'a');
    table.settle([2]);
    table.send(0, 2, { type: 'heartbeat', term: 1, round: 99, commit: 2 });
    expect(table.node(2).commitIndex).toBe(1);
  });

  test('an append that overtakes another waits for it', () => {
    const table = new Table({ limits: { batchEntries: 1 } });
    table.elect(0);
    table.propose(0, 'a', 'b');
    const [first, second] = table.on('append').filter((wire) => wire.to === 1);
    table.deliver((wire) => wire === second);
    expect(table.node(1).lastIndex).toBe(1);
    expect(table.on('appendReply', 1)).toEqual([]);
    table.deliver((wire) => wire === first);
    expect(table.node(1).lastIndex).toBe(3);
    table.settle();
    expect(table.node(0).commitIndex).toBe(3);
  });

  test('a follower requests a missing append once three later ones wait, once in each epoch', () => {
    const table = new Table({ limits: { batchEntries: 1 } });
    table.elect(0);
    for (const text of ['lost', 'b', 'c', 'd', 'e']) table.propose(0, text);
    const missing = table.on('append').find((wire) => wire.to === 1);
    table.drop((wire) => wire === missing || wire.to === 2);
    table.deliver((wire) => wire.to === 1);
    expect(table.on('appendReply', 1).map((wire) => wire.message)).toMatchObject([
      { success: false, epoch: 1, hintIndex: 1 },
      { success: false, epoch: 1, hintIndex: 1 },
    ]);
    table.deliver((wire) => wire.from === 1);
    expect(table.on('append').filter((wire) => wire.to === 1)).toHaveLength(1);
    table.settle([2]);
    expect(table.node(1).lastIndex).toBe(6);
  });

  test('the leader finds the match of a follower that answers slowly', () => {
    // With alternating terms in the logs, each refusal moves nextIndex back by only one step.
    const table = new Table();
    const logs = [
      [1, 1, 3, 3, 5, 5, 7, 7],
      [1, 1, 3, 3, 5, 5, 7, 7],
      [1, 2, 2, 4, 4, 6, 6, 6],
    ];
    logs.forEach((terms, id) => {
      const disk = table.disks[id]!;
      disk.term = 7;
      disk.entries = terms.map((term, i) => ({ index: i + 1, term, ...command('old') }));
      table.restart(id);
    });
    table.elect(0, [2]);
    const late: { at: number; from: number; to: number; message: InFlight['message'] }[] = [];
    for (let round = 0; round < 60; round += 1) {
      table.timeout(0);
      for (let moved = 1; moved > 0;) {
        for (const wire of table.wires.splice(0)) {
          const slow = wire.from === 2 || wire.to === 2;
          late.push({ ...wire, at: table.now + (slow ? 60_000 : 0) });
        }
        const due = late.filter((wire) => wire.at <= table.now);
        for (const wire of due) late.splice(late.indexOf(wire), 1);
        for (const { from, to, message } of due) table.send(from, to, message);
        for (const id of [0, 1, 2]) table.persist(id);
        moved = due.length;
      }
    }
    expect(table.node(2).lastIndex).toBe(table.node(0).lastIndex);
    expect(table.node(2).termAt(8)).toBe(7);
  });

  test('an old refusal does not lower nextIndex', () => {
    const table = new Table();
    table.elect(0);
    table.propose(0, 'a');
    table.settle();
    table.send(1, 0, {
      type: 'appendReply',
      term: 1,
      success: false,
      epoch: 1,
      index: 1,
      hintIndex: 0,
      hintTerm: 0,
      boot: 1,
      repairing: false,
    });
    expect(table.on('append')).toEqual([]);
  });

  test('an acknowledgement ends probing, even if it confirms nothing new', () => {
    // A leader that believes old refusals has one defence left.
    const table = new Table({
      rules: { refusalIsStale: () => false, nextAfterRefusal: (agreedIndex) => agreedIndex + 1 },
      limits: { batchEntries: 1 },
    });
    table.elect(0);
    table.propose(0, 'a', 'b');
    table.settle();
    const old = { type: 'appendReply', term: 1, success: false, epoch: 1, index: 2 } as const;
    table.send(1, 0, { ...old, hintIndex: 0, hintTerm: 0, boot: 1, repairing: false });
    expect(table.on('append', 0).map((wire) => wire.message)).toMatchObject([{ prevIndex: 0 }]);
    table.settle();
    table.propose(0, 'c');
    expect(table.on('append', 0).map((wire) => wire.message)).toMatchObject([
      { prevIndex: 3 },
      { prevIndex: 3 },
    ]);
  });

  test('appends are pipelined up to the window and cut into batches', () => {
    const table = new Table({ limits: { batchEntries: 2, windowAppends: 3 } });
    table.elect(0);
    for (let i = 0; i < 5; i += 1) table.propose(0, `x${i}`);
    expect(table.on('append').filter((wire) => wire.to === 1)).toHaveLength(3);
    table.settle();
    expect(table.node(1).lastIndex).toBe(6);
  });

  test('the leader refuses commands at its limits, but never its own no-op', () => {
    const table = new Table({
      limits: { pendingProposals: 4, reservedProposals: 1, uncompactedEntries: 6, reservedEntries: 1 },
    });
    expect(table.node(0).refusalOf(1, false)).toBe('NOT_LEADER');
    table.elect(0);
    for (let i = 0; i < 3; i += 1) table.propose(0, `x${i}`);
    expect(table.node(0).refusalOf(1, false)).toBe('TOO_MANY_PROPOSALS');
    expect(table.node(0).refusalOf(1, true)).toBeNull();
    table.settle();
    expect(table.node(0).refusalOf(1, false)).toBeNull();
    expect(table.node(0).refusalOf(2, false)).toBe('LOG_FULL');
    expect(table.node(0).refusalOf(2, true)).toBeNull();
  });
});

describe('storage completions', () => {
  test('a write that completes after its entries were replaced confirms nothing', () => {
    const table = new Table();
    table.elect(0);
    table.propose(0, 'old');
    table.drop();
    const stale = table.node(0).issued!;
    expect(stale).toMatchObject({ term: 1, lastIndex: 2 });
    // While the write is in flight a leader of term 2 replaces entry 2.
    const noop = { index: 2, term: 2, kind: 'noop' as const, body: new Uint8Array(0), sum: 0, command: null };
    table.send(1, 0, {
      type: 'append',
      term: 2,
      prevIndex: 1,
      prevTerm: 1,
      commit: 1,
      epoch: 1,
      entries: [noop],
    });
    table.persist(0);
    expect(table.node(0).durableIndex).toBe(1);
    expect(table.on('appendReply', 0)).toEqual([]);
    table.persist(0);
    expect(table.node(0).durableIndex).toBe(2);
    expect(table.on('appendReply', 0).at(-1)?.message).toMatchObject({ term: 2, success: true, index: 2 });
  });
});

describe('snapshots', () => {
  test('a follower that needs compacted entries gets the snapshot, and continues after it', () => {
    const table = new Table();
    table.elect(0);
    for (let i = 0; i < 4; i += 1) {
      table.propose(0, `x${i}`);
      table.settle([2]);
    }
    const snapshot = { index: 4, term: 1, voters: [0, 1, 2], machine: new Uint8Array([7]) };
    table.node(0).step(table.now, { kind: 'snapshotTaken', snapshot });
    table.node(0).step(table.now, { kind: 'compacted', base: 4 });
    for (let i = 0; i < 3 && table.node(2).takeInstallRequest() === null; i += 1) {
      table.timeout(0);
      table.settle();
    }
    expect(table.node(2).installing).toBe(true);
    table.node(2).step(table.now, { kind: 'snapshotInstalled' });
    table.collect();
    table.settle();
    expect(table.node(2).lastIndex).toBe(5);
    expect(table.node(2).base).toBe(4);
  });

  test('a snapshot below the commit index changes nothing', () => {
    const table = new Table();
    table.elect(0);
    table.propose(0, 'a', 'b');
    table.settle();
    table.timeout(0);
    table.settle();
    table.send(0, 1, {
      type: 'snapshotChunk',
      term: 1,
      index: 2,
      snapshotTerm: 1,
      voters: [0, 1, 2],
      size: 0,
      sum: 0,
      attempt: 1,
      offset: 0,
      bytes: new Uint8Array(0),
    });
    expect(table.node(1).takeInstallRequest()).toBeNull();
    expect(table.node(1).lastIndex).toBe(3);
  });
});

describe('a follower that starts again in an idle group', () => {
  function restarted(): Table {
    const group = new Table();
    group.elect(0);
    group.propose(0, 'a');
    group.settle();
    group.restart(2);
    return group;
  }

  test('learns the commit index from two heartbeats, without an append', () => {
    const group = restarted();
    for (let round = 0; round < 2; round += 1) {
      group.timeout(0);
      expect(group.on('append')).toEqual([]);
      group.deliver();
    }
    expect(group.node(2).commitIndex).toBe(2);
  });

  test('does not commit a last entry of another term, which the leader may not have', () => {
    const group = restarted();
    for (const round of [1, 2]) group.send(1, 2, { type: 'heartbeat', term: 2, round, commit: 2 });
    expect(group.node(2).commitIndex).toBe(0);
  });
});

test('a late chunk of a snapshot that the log covers does not undo the transfer of a newer one', () => {
  const table = new Table();
  table.elect(0);
  // n1 holds entry 1, but has not heard that it is committed.
  expect(table.node(1).commitIndex).toBe(0);
  const sendChunk = (index: number, offset: number): void => {
    const snapshot = { index, snapshotTerm: 1, voters: [0, 1, 2], size: 12, sum: 0 };
    const bytes = new Uint8Array(4);
    table.send(0, 1, { type: 'snapshotChunk', term: 1, ...snapshot, attempt: index, offset, bytes });
  };
  sendChunk(9, 0);
  sendChunk(1, 0);
  sendChunk(9, 4);
  expect(table.on('snapshotChunkReply').at(-1)?.message).toMatchObject({ index: 9, held: 8 });
});
