import { describe, expect, test } from 'vitest';
import type { GroupHostOptions } from '../../core/groups/host.ts';
import { JournalHost } from './journal-host.test-support.ts';
import { repairing, sampledSteps, small, testTroubleAt } from './journal-trouble.test-support.ts';

const firstSegment = (group: number): string => `${group}/segment-0000000000000001`;
const indexes = (under: JournalHost): (number | undefined)[] =>
  under.ids.map((id) => under.acknowledged.get(id)?.index);

describe('the disk sees one fsync', () => {
  test('when a thousand groups write at once', () => {
    const under = new JournalHost(1_000).rounds(1);
    under.write();
    expect(under.syncing).toEqual(under.journal);
    expect(under.syncing).toHaveLength(1);
    expect(new Set(indexes(under))).toEqual(new Set([1]));
    under.step();
    expect(new Set(indexes(under))).toEqual(new Set([2]));
    expect(under.syncing).toEqual([]);
  });

  test('for all writes that arrive while one is in flight', () => {
    const under = new JournalHost(4).rounds(1);
    for (const id of under.ids) under.write(0, [id]);
    expect(under.syncing).toHaveLength(1);
    under.step();
    expect([indexes(under), under.syncing.length]).toEqual([[2, 1, 1, 1], 1]);
    under.step();
    expect([indexes(under), under.syncing.length]).toEqual([[2, 2, 2, 2], 0]);
  });

  test('but a new term is synced in the file of its group', () => {
    const under = new JournalHost(2).rounds(1);
    under.write(1);
    expect(under.syncing).toEqual([1, 2].map(firstSegment));
  });
});

describe('no acknowledged write is lost', () => {
  testTroubleAt(sampledSteps);

  test('in a folder of a host without a journal, or when the host no longer asks to share', () => {
    const under = new JournalHost(3, {}).finish();
    for (const { ports } of under.members)
      under.host.receive(1, { type: 'group', group: ports.group, message: 1 });
    expect([indexes(under.finish()), under.journal]).toEqual([[1, 1, 1], []]);
    under.options = { shares: true };
    under.restart(true);
    under.rounds(3).options = {};
    under.restart(true);
    expect([indexes(under), under.losers]).toEqual([[4, 4, 4], []]);
  });

  test('in a group that was removed, or that starts in a later boot', () => {
    const under = new JournalHost(3).rounds(3);
    under.write();
    under.host.remove(2);
    under.ids = [1];
    under.restart(true);
    under.rounds(1).ids = [1, 2, 3];
    under.restart(true);
    expect(under.losers).toEqual([]);
  });
});

describe('old writes never return', () => {
  test('into a group that was deleted and is created again', () => {
    for (let steps = 0; steps < 20; steps += 1) {
      const under = new JournalHost(2, { shares: true }, steps + 1).rounds(3);
      under.host.remove(2);
      under.finish().bench.port.unlink(firstSegment(2));
      under.bench.port.removeFolder('2');
      under.bench.port.fsyncFolderNow('');
      under.restart(false);
      for (let step = 0; step < steps; step += 1) under.step();
      under.restart(true);
      expect(under.members.map(({ recovered }) => recovered!.entries.length)).toEqual([3, 0]);
    }
  });

  test('because a file in the journal cannot be cut, renamed or replaced', () => {
    const { disk } = new JournalHost(1).rounds(1).members[0]!.ports;
    const path = firstSegment(1);
    disk.close(disk.create('1/other'));
    expect(() => disk.truncate(disk.open(path), 0)).toThrow('the journal holds writes');
    expect(() => disk.rename(path, '1/moved')).toThrow('the journal holds writes');
    expect(() => disk.rename('1/other', path)).toThrow('the journal holds writes');
    disk.unlink(path);
    expect(() => disk.create(path)).toThrow('the journal holds writes');
  });
});

describe('a damaged journal', () => {
  /** Three frames with the same length. The groups' own files have lost them all. */
  function damaged(offsetOf: (length: number) => number): JournalHost {
    const under = new JournalHost(2).finish();
    under.write(7);
    under.finish();
    const { port } = under.bench;
    const durable = port.size(port.open(firstSegment(1)));
    under.rounds(3);
    for (const id of under.ids) port.truncate(port.open(firstSegment(id)), durable);
    const file = port.open(under.journal[0]!);
    const offset = offsetOf(port.size(file));
    port.write(file, offset, Uint8Array.of(port.read(file, offset, 1)[0]! ^ 4), 1);
    port.fsyncNow(file);
    return under;
  }

  test('makes every group repair its log and keep its term, whichever byte has rotted', () => {
    let end = 1;
    for (let offset = 0; offset < end; offset += 1) {
      const under = damaged((length) => {
        end = (length / 3) * 2;
        return offset;
      });
      under.restart(true);
      for (let step = 0; step < offset % 16; step += 1) under.step();
      under.restart(true);
      const found = under.members.map(({ recovered }) => [recovered!.repairing, recovered!.term]);
      expect(found, `byte ${offset}`).toEqual([1, 2].map(() => [true, 7]));
    }
  });

  test('also marks a group that starts in a later boot', () => {
    const under = damaged(() => 40);
    under.ids = [1];
    under.restart(true);
    expect(under.finish().journal).toEqual([]);
    expect(under.bench.port.list('1')).not.toContain('writes-lost');
    under.ids = [1, 2];
    under.restart(true);
    expect(repairing(under)).toEqual([true, true]);
  });

  test('is only torn if nothing follows the bad frame', () => {
    const under = damaged((length) => length - 1);
    under.restart(true);
    expect(repairing(under)).toEqual([false, false]);
    expect(under.members.map(({ recovered }) => recovered!.entries.length)).toEqual([3, 3]);
  });
});

describe('a file of somebody else in the folder of the journal', () => {
  function withNotes(options: GroupHostOptions): JournalHost {
    const under = new JournalHost(2, options).rounds(2);
    const { port } = under.bench;
    port.makeFolder('journal');
    port.append(port.create('journal/.notes'), Uint8Array.of(1, 2, 3), 3);
    under.restart(false);
    return under.finish();
  }

  test('is kept, and is no damage', () => {
    const under = withNotes({ shares: true });
    expect([under.journal, repairing(under)]).toEqual([['journal/.notes'], [false, false]]);
  });

  test('is kept on a host whose members do not share', () => {
    expect(withNotes({}).journal).toEqual(['journal/.notes']);
  });
});

describe('errors of the disk', () => {
  test('a failed fsync fails all its writes, and later writes sync their own files', () => {
    const under = new JournalHost(3).rounds(1);
    under.write(0, [1, 2]);
    under.write(0, [3]);
    under.failStep();
    expect(under.members.map(({ error }) => error?.code)).toEqual(['EIO', 'EIO', undefined]);
    expect(under.syncing).toEqual([firstSegment(3)]);
    expect(indexes(under.finish())).toEqual([1, 1, 2]);
  });

  test('writes that do not fit into the journal sync their own files', () => {
    const under = new JournalHost(2).rounds(1);
    under.bench.disk.fill(700);
    under.write();
    expect(under.syncing).toEqual([1, 2].map(firstSegment));
    under.finish().bench.disk.freeSpace();
    under.restart(true);
    expect([indexes(under), under.losers, repairing(under)]).toEqual([[2, 2], [], [false, false]]);
  });

  test('a failed checkpoint keeps its segment, and stops the group whose file failed', () => {
    const under = new JournalHost(2, small).rounds(3);
    const [full] = under.journal;
    under.write(0, [2]);
    under.failStep(under.syncing.indexOf(firstSegment(1)));
    under.rounds(1);
    expect(under.journal).toContain(full);
    expect(under.members.map(({ error }) => error?.code)).toEqual(['EIO', undefined]);
  });

  test('no group starts from its file if the replay fails', () => {
    const under = new JournalHost(2).rounds(2);
    under.bench.disk.fill(10);
    under.restart(true);
    expect(under.members.map(({ recovered, error }) => recovered ?? error?.code)).toEqual([
      'ENOSPC',
      'ENOSPC',
    ]);
  });
});

describe('the size of the journal', () => {
  test('is bounded: writes wait while a checkpoint hangs and the next segment is full', () => {
    const under = new JournalHost(2, small).finish();
    for (let round = 0; round < 50; round += 1) {
      under.write();
      const place = under.syncing.findIndex((path) => !path.includes('segment'));
      if (place >= 0) under.step(place);
    }
    expect([under.journal.length, indexes(under)]).toEqual([2, [6, 6]]);
    under.rounds(30);
    expect([under.journal.length, indexes(under)]).toEqual([1, [37, 37]]);
  });

  test.each([0, 1.5, 2 ** 31, NaN])('cannot be %d', (journalBytes) => {
    expect(() => new JournalHost(1, { shares: true, journalBytes })).toThrow('journalBytes');
  });
});
