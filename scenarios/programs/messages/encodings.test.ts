import { encode } from '@msgpack/msgpack';
import { describe, expect, test } from 'vitest';
import { HeardRun, type Host } from './heard-run.test-support.ts';

describe('MessagePack', () => {
  const withLength = (bytes: Uint8Array) => Buffer.concat([Buffer.of(0, 0, 0, bytes.length), bytes]);
  const withTwoLeaders = (run: HeardRun, pack: (bytes: Uint8Array) => Buffer) => {
    for (const leaderId of ['a', 'b'] as const)
      run.send(
        leaderId,
        'c',
        pack(encode({ term: 1, leaderId, prevLogIndex: 0, prevLogTerm: 0, entries: [] })),
      );
    return run.verdicts();
  };

  test.each([(bytes: Uint8Array) => Buffer.from(bytes), withLength])('is read, case %#', (pack) => {
    expect(withTwoLeaders(new HeardRun(), pack)).toEqual(['election-safety']);
  });

  test('bytes that only begin like it are not read', () => {
    const run = new HeardRun();
    expect(withTwoLeaders(run, (bytes) => Buffer.concat([bytes, Buffer.from('signature')]))).toEqual([]);
    expect(run.listener.gaps.all[0]!.missing).toBe('the encoding is not JSON, MessagePack or gRPC');
  });

  test('a function message() that decodes the bytes itself is still asked', () => {
    const given: unknown[] = [];
    new HeardRun(({ json }) => void given.push(json)).send('a', 'b', Buffer.from(encode({ e: 1 })));
    expect(given).toEqual([{ e: 1 }, undefined]);
  });
});

describe.each([
  ['names', { vote: 'MsgVote', voted: 'MsgVoteResp', append: 'MsgApp', appended: 'MsgAppResp' }],
  ['numbers', { vote: 5, voted: 6, append: 3, appended: 4 }],
])('the messages of etcd, with types as %s', (_, types) => {
  const send = (run: HeardRun, from: Host, to: Host, type: unknown, fields: object) =>
    run.send(from, to, {
      type,
      from,
      to,
      logTerm: 0,
      index: 0,
      commit: 0,
      reject: false,
      entries: [],
      ...fields,
    });
  const leads = (run: HeardRun, leader: Host, term: number, { reject = false } = {}) => {
    send(run, leader, 'b', types.vote, { term });
    send(run, 'b', leader, types.voted, { term });
    send(run, leader, 'b', types.append, { term, entries: [{ term, index: 1, data: leader }] });
    send(run, 'b', leader, types.appended, { term, index: reject ? 0 : 1, reject });
    return reject ? run : send(run, leader, 'b', types.append, { term, index: 1, logTerm: term, commit: 1 });
  };

  test('show a lost entry', () => {
    expect(leads(leads(new HeardRun(), 'a', 1), 'c', 2).verdicts()).toContain('leader-completeness');
  });

  test('accuse nobody if the entry was refused', () => {
    expect(leads(leads(new HeardRun(), 'a', 1, { reject: true }), 'c', 2).verdicts()).toEqual([]);
  });
});

test("a Raft whose types only sound like etcd's is read by the paper's fields", () => {
  const run = new HeardRun().elects('b', 'a', 1);
  for (const [from, voteGranted] of [
    ['a', true],
    ['b', false],
  ] as const) {
    run.send(from, 'c', { type: 'MsgVote', from, to: 'c', term: 2, lastLogIndex: 0, lastLogTerm: 0 });
    run.send('c', from, { type: 'MsgVoteResp', from: 'c', to: from, term: 2, voteGranted });
  }
  expect(run.verdicts()).toEqual([]);
});

describe('a message that is not understood', () => {
  const append = { type: 'append', term: 1, leaderId: 'a', prevLogTerm: 0, leaderCommit: 0 };

  test.each([
    [{ epoch: 1 }, 'a message has no term'],
    [
      { term: 1, ballot: 'a' },
      'a message has a term, but no candidateId, prevLogIndex, voteGranted or success',
    ],
    [
      { ...append, startIndex: 0, entries: [{ term: 1, command: 'x' }] },
      'AppendEntries has entries, but no prevLogIndex',
    ],
    [{ ...append, prevLogIndex: 0, entries: [{ command: 'x' }] }, 'an entry of AppendEntries has no term'],
  ])('%j is shown once, with what it lacks', (json, missing) => {
    const { all } = new HeardRun().send('a', 'b', json).send('a', 'c', json).listener.gaps;
    expect(all).toMatchObject([{ missing, sample: `from a to b over UDP: ${JSON.stringify(json)}` }]);
  });
});
