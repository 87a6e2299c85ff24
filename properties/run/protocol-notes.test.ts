import { expect, test } from 'vitest';
import type { RaftNote } from '../../core/observe-notes.ts';
import { LogRecorder } from './log-recorder.ts';
import { LogStates, termAt } from './log-states.ts';
import { notedBarriers } from './noted-barriers.ts';
import { notedLocks } from './noted-locks.ts';
import { roleSpans } from './roles.ts';
import { RecordBuilder } from './run-record.test-support.ts';

/** Steps are a millisecond apart. Null is a crash. */
function recordOf(...notes: [host: number, protocol: object | null][]) {
  const builder = new RecordBuilder(2);
  for (const [host, protocol] of notes)
    builder.step(host, { observed: [{ kind: protocol === null ? 'crashed' : 'recorded', protocol }] });
  return builder.record();
}

test('a leader follows once it notes a later term', () => {
  const record = recordOf(
    [0, { name: 'raft.leads', term: 2 }],
    [0, { name: 'raft.applied', term: 1 }],
    [0, { name: 'raft.appended', entries: [{ term: 3 }] }],
  );
  expect(roleSpans(record)).toMatchObject([
    { role: 'leader', term: 2, toUs: 3_000 },
    { role: 'follower', term: 3 },
  ]);
});

test('a log may begin behind a snapshot', () => {
  const entries = [5, 6, 7].map((index) => ({ index, term: index - 4, command: null }));
  const notes: RaftNote[] = [
    { name: 'raft.recovered', entries, group: null },
    { name: 'raft.truncated', from: 7, group: null },
    { name: 'raft.applied', index: 5, term: null, command: null, group: null },
  ];
  const recorder = new LogRecorder();
  notes.forEach((note, step) => recorder.note(step, 0, 0, note));
  const { columns } = recorder;
  const log = new LogStates(columns.step, { ...columns, host: columns.group }).at(2).get('0 0')!;
  expect([4, 5, 6, 7].map((index) => termAt(log, index))).toEqual([null, 1, 2, null]);
  expect(log.commit).toBe(5);
});

test('a holding ends with its renewed lease, and its holder goes on until its release or crash', () => {
  const grant = { name: 'lock.acquired', lock: 'door', holder: null, token: '7', ttlUs: 1_500, waitedUs: 0 };
  const record = recordOf(
    [0, grant],
    [0, grant],
    [1, { ...grant, token: null, ttlUs: null }],
    [0, { ...grant, name: 'lock.releasing' }],
    [1, null],
  );
  expect(notedLocks(record)[0]!.holdings).toMatchObject([
    { holder: 'n0', token: 7, fromUs: 1_000, toUs: 3_500, reason: 'expired', believedUntilUs: 4_000 },
    { holder: 'n1', token: 0, fromUs: 3_000, toUs: 5_000 },
  ]);
});

test('a re-entrant holding ends with its outermost release', () => {
  const grant = {
    name: 'lock.acquired',
    lock: 'door',
    holder: null,
    token: null,
    ttlUs: null,
    reentrant: true,
  };
  const release = { ...grant, name: 'lock.releasing' };
  const record = recordOf([0, grant], [0, grant], [0, release], [0, release]);
  expect(notedLocks(record)[0]!.holdings).toMatchObject([{ fromUs: 1_000, toUs: 4_000 }]);
});

test('a release may lack the name of its holder, or come from another host', () => {
  const grant = { name: 'lock.acquired', lock: 'door', holder: 'x', token: null, ttlUs: null };
  const release = { ...grant, name: 'lock.releasing' };
  const record = recordOf([0, grant], [0, { ...release, holder: null }], [0, grant], [1, release]);
  expect(notedLocks(record)[0]!.holdings).toMatchObject([{ toUs: 2_000 }, { toUs: 4_000 }]);
});

test('a generation trips with its first release', () => {
  const gate = { barrier: 'gate', generation: 3, participant: null };
  const arrival = { ...gate, name: 'barrier.arriving', parties: 2 };
  const record = recordOf(
    [0, arrival],
    [0, arrival],
    [0, { ...gate, name: 'barrier.released' }],
    [1, arrival],
  );
  expect(notedBarriers(record)).toMatchObject([
    {
      needed: [{ needed: 2 }],
      generations: [{ generation: 3, toUs: 3_000, arrived: [{ participant: 'n0' }] }],
    },
  ]);
});
