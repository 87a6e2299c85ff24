import { describe, expect, test } from 'vitest';
import { HeardRun } from './heard-run.test-support.ts';

/** `a` leads term 1, and has committed entry 1 with `b`. */
const committed = (run = new HeardRun()) =>
  run
    .elects('b', 'a', 1)
    .appends('a', 'b', 1, { entries: [[1, 'x']] }, true)
    .appends('a', 'b', 1, { after: [1, 1], commit: 1 }, true);

describe('a violation', () => {
  test('a second vote, also after a restart', () => {
    const run = committed().votes('c', 'a', 2, [1, 1]).restart('c').votes('c', 'b', 2, [1, 1]);
    expect(run.verdicts()).toEqual(['vote-once']);
    expect(run.finding.message).toBe('c voted twice in term 2: for a, before it restarted, and then for b.');
  });

  test('two leaders come with their votes and the terms of those', () => {
    const run = committed().votes('a', 'c', 2, [1, 1]).elects('a', 'b', 3, [1, 1]).appends('c', 'a', 3);
    expect(run.verdicts()).toEqual(['election-safety']);
    expect(run.finding.details).toEqual([
      'Before it led term 3, b got the vote of a (for term 3).',
      'Before it led term 3, c got the vote of a (for term 2).',
    ]);
    expect(run.marks).toEqual(['no-majority']);
  });

  test('a lost entry comes with its acknowledgements, and the vote for an older log', () => {
    const run = committed()
      .elects('b', 'c', 2)
      .appends('c', 'b', 2, { entries: [[2, 'y']] });
    expect(run.verdicts()).toEqual(['leader-completeness']);
    expect(run.finding.details).toEqual([
      'When a took entry 1 as committed, b had acknowledged that index to a, the leader of term 1.',
      'Before it led term 2, c got the vote of b (for term 2).',
    ]);
    expect(run.marks).toEqual(['older-log']);
  });

  test('a commit without a majority is marked', () => {
    const run = committed().appends('a', 'c', 1, { after: [1, 1], entries: [[1, 'y']], commit: 2 });
    run.elects('c', 'b', 2, [1, 1]).appends('b', 'c', 2, { after: [1, 1], entries: [[2, 'z']] });
    expect([run.verdicts(), run.marks]).toEqual([['leader-completeness'], ['early-commit']]);
  });

  test.each([true, false])('says that nobody acknowledged only if no reply may have: %s', (hasReply) => {
    const run = committed();
    const request = { term: 1, prevIndex: 1, prevTerm: 1, entries: [] };
    run.send('a', 'c', request).send('a', 'c', { ...request, entries: [{ term: 1, command: 'y' }] });
    if (hasReply) run.send('c', 'a', { term: 1, success: true });
    run.appends('a', 'c', 1, { after: [2, 1], commit: 2 });
    run.elects('c', 'b', 2, [1, 1]).appends('b', 'c', 2, { after: [1, 1], entries: [[2, 'z']] });
    expect(run.finding.details!.join().includes('no replica had acknowledged')).toBe(!hasReply);
  });

  test('an early commit comes with the reply to an earlier request that the leader read just before', () => {
    const run = committed();
    const request = { term: 1, prevIndex: 1, prevTerm: 1, entries: [] };
    run.send('a', 'c', { ...request, id: 1 });
    run.send('a', 'c', { ...request, id: 2, entries: [{ term: 1, command: 'y' }] }).wait(1);
    run.send('c', 'a', { id: 1, term: 1, success: true }).appends('a', 'c', 1, { after: [2, 1], commit: 2 });
    run.elects('c', 'b', 2, [1, 1]).appends('b', 'c', 2, { after: [1, 1], entries: [[2, 'z']] });
    expect(run.finding.details![0]).toContain(
      "After it had sent entry 2, it still read c's reply to an earlier",
    );
  });

  test('figure 8 is marked at the commit of the earlier term', () => {
    const run = committed().appends('a', 'b', 1, { after: [1, 1], entries: [[1, 'y']] });
    run.elects('b', 'c', 2, [1, 1]).appends('c', 'a', 2, { after: [1, 1], entries: [[2, 'z']] });
    run
      .elects('b', 'a', 3, [2, 1])
      .appends('a', 'b', 3, { after: [1, 1], entries: [[1, 'y']], commit: 1 }, true);
    run.appends('a', 'b', 3, { after: [2, 1], commit: 2 });
    run.elects('b', 'c', 4, [2, 2]).appends('c', 'b', 4, { after: [2, 2], commit: 2 });
    expect(run.verdicts()).toEqual(['state-machine-safety']);
    expect(run.marks).toContain('old-term-commit');
  });

  test('a replica that has forgotten what it acknowledged is marked', () => {
    const run = committed()
      .restart('b')
      .elects('c', 'b', 2)
      .appends('b', 'c', 2, { entries: [[2, 'y']] });
    expect([run.verdicts(), run.marks]).toEqual([['leader-completeness'], ['lost-entries']]);
  });

  test("an acknowledgement shows a follower's wrong log, though it never leads", () => {
    const run = new HeardRun().elects('b', 'a', 1).appends('a', 'c', 1, { entries: [[1, 'x']] }, true);
    run.elects('a', 'b', 2).appends('b', 'c', 2, { after: [1, 2], entries: [[2, 'z']] }, true);
    expect([run.verdicts(), run.marks]).toEqual([['log-matching'], ['older-log', 'no-check']]);
  });

  test('two commands at one index and term', () => {
    const run = committed()
      .elects('c', 'b', 2, [1, 1])
      .appends('b', 'c', 2, { entries: [[1, 'y']] });
    expect(run.verdicts()).toEqual(['log-matching']);
  });

  test('a candidate that votes for another, and leads all the same', () => {
    const run = committed().votes('a', 'b', 2, [1, 1]).votes('b', 'c', 2, [1, 1]).appends('b', 'a', 2);
    expect(run.verdicts()).toContain('vote-once');
  });

  test('replies without an id or a type are paired by their term', () => {
    const datagrams = new HeardRun();
    const elect = (candidate: 'a' | 'b', term: number) =>
      datagrams
        .send(candidate, 'c', { term, lastIndex: 0, lastTerm: 0 })
        .send('c', candidate, { term, ok: true });
    elect('a', 1).send('a', 'c', { term: 1, prevIndex: 0, entries: [] });
    elect('a', 2);
    elect('b', 2);
    expect(datagrams.verdicts()).toEqual(['vote-once']);
  });
});

describe('a correct Raft', () => {
  test('replaces an entry that was not committed', () => {
    const run = committed().appends('a', 'c', 1, {
      entries: [
        [1, 'x'],
        [1, 'y'],
      ],
      commit: 1,
    });
    run
      .elects('c', 'b', 2, [1, 1])
      .appends('b', 'c', 2, { after: [1, 1], entries: [[2, 'z']], commit: 1 }, true);
    expect(run.appends('b', 'a', 2, { after: [2, 2], commit: 2 }).verdicts()).toEqual([]);
  });

  test('grants several pre-votes that only the path marks', () => {
    const run = committed();
    run.votePath = '/pre-vote';
    expect(run.votes('c', 'a', 2, [1, 1]).votes('c', 'b', 2, [1, 1]).verdicts()).toEqual([]);
  });

  test('grants several pre-votes under an unknown name, which is a doubt only before the first leader', () => {
    const poll = (run: HeardRun) => {
      run.extra = { phase: 'poll' };
      return run.votes('b', 'a', 2, [1, 1]).votes('b', 'c', 2, [1, 1]).verdicts();
    };
    expect([poll(committed()), poll(new HeardRun())]).toEqual([[], ['vote-once?']]);
  });

  test('gives up its candidacy and votes for another, which is a doubt', () => {
    const run = committed().votes('a', 'b', 2, [1, 1]).votes('b', 'c', 2, [1, 1]);
    expect(run.verdicts()).toEqual(['vote-once?']);
    expect([...run.watchers.warnings.values()][0]!.toRule).toContain('raft.voted(');
  });

  test('states its newer term in a vote that it has granted earlier', () => {
    const run = committed().votes('c', 'b', 3, [1, 1]);
    const request = { term: 2, candidateId: 'a', lastLogIndex: 1, lastLogTerm: 1 };
    expect(run.call('a', 'c', '/vote', request, { term: 3, voteGranted: true }).verdicts()).toEqual([]);
  });

  test('retries a request of a term that it no longer leads', () => {
    const old = { after: [1, 1], entries: [[1, 'y']], commit: 1 } as never;
    const run = committed().appends('a', 'c', 1, old).elects('c', 'b', 2, [1, 1]);
    run.appends('b', 'a', 2, { after: [1, 1], entries: [[2, 'z']], commit: 1 }, true);
    expect(
      run
        .appends('b', 'a', 2, { after: [2, 2], commit: 2 })
        .appends('a', 'c', 1, old, false)
        .verdicts(),
    ).toEqual([]);
  });

  test('puts a dummy entry into its heartbeats', () => {
    const run = new HeardRun().votes('b', 'a', 1).appends('a', 'b', 1, { entries: [[1, 'no-op']] }, true);
    run.appends('a', 'b', 1, { after: [1, 1], entries: [[1, 'beat']], commit: 1 }, true);
    run.appends('a', 'b', 1, { after: [1, 1], entries: [[1, 'x']], commit: 1 }, true);
    run.appends('a', 'b', 1, { after: [2, 1], entries: [[1, 'beat']], commit: 2 }, true);
    expect(
      run
        .votes('c', 'b', 2, [2, 1])
        .appends('b', 'c', 2, { entries: [[2, 'beat']] })
        .verdicts(),
    ).toEqual([]);
  });

  test('begins its log at 0, and sends the number of committed entries', () => {
    const run = new HeardRun()
      .elects('b', 'a', 1, [-1, 0])
      .appends('a', 'b', 1, { after: [-1, 0], entries: [[1, 'x']] }, true);
    run.appends('a', 'c', 1, { after: [0, 1], entries: [[1, 'y']], commit: 1 });
    run.elects('c', 'b', 2, [0, 1]).appends('b', 'c', 2, { after: [0, 1], entries: [[2, 'z']], commit: 1 });
    expect(run.verdicts()).toEqual([]);
  });

  test.each([
    ['a snapshot', { term: 2, leaderId: 'b', lastIncludedIndex: 1, lastIncludedTerm: 2 }],
    ['an unknown message', { state: 'all of it' }],
  ])('replaces a log by %s', (_, message) => {
    const run = new HeardRun().elects('b', 'a', 1).appends('a', 'c', 1, { entries: [[1, 'x']] }, true);
    run.elects('a', 'b', 2).call('b', 'c', '/catch-up', message);
    expect(run.appends('b', 'c', 2, { after: [1, 2], entries: [[2, 'z']] }, true).verdicts()).toEqual([]);
  });

  test('accepts a heartbeat without a look at its log', () => {
    const run = new HeardRun().elects('b', 'a', 1).appends('a', 'c', 1, { entries: [[1, 'x']] }, true);
    expect(
      run
        .elects('a', 'b', 2)
        .appends('b', 'c', 2, { after: [1, 2] }, true)
        .verdicts(),
    ).toEqual([]);
  });

  test("passes its leader's request on", () => {
    const request = { term: 1, leaderId: 'a', prevLogIndex: 1, prevLogTerm: 1, entries: [], leaderCommit: 1 };
    expect(committed().call('b', 'c', '/append', request).verdicts()).toEqual([]);
  });

  test('has two groups, which its requests name', () => {
    const run = new HeardRun();
    run.extra = { shardId: 1 };
    run.elects('c', 'a', 1).extra = { shardId: 2 };
    expect(run.elects('c', 'b', 1).verdicts()).toEqual([]);
  });

  test('has two groups on two paths, which is a doubt', () => {
    const run = new HeardRun().elects('c', 'a', 1);
    run.votePath = '/second/vote';
    expect(run.elects('c', 'b', 1).verdicts()).toEqual(['election-safety?']);
  });

  test('has two groups, which the query names', () => {
    const run = new HeardRun();
    for (const [group, candidate] of [
      [1, 'a'],
      [2, 'b'],
    ] as const) {
      run.votePath = `/vote?group=${group}`;
      run.votes('c', candidate, 1);
    }
    expect(run.verdicts()).toEqual([]);
  });

  test.each([{ preCandidate: true }, { nodeState: 'pre-candidate' }])(
    'marks its pre-votes with %j',
    (mark) => {
      const run = committed();
      run.extra = mark;
      expect(run.votes('c', 'a', 2, [1, 1]).votes('c', 'b', 2, [1, 1]).verdicts()).toEqual([]);
    },
  );

  test("hands a client's command to its leader", () => {
    expect(
      committed()
        .call('b', 'a', '/append', { term: 1, entries: [{ command: 'y' }] })
        .verdicts(),
    ).toEqual([]);
  });

  test('runs all replicas in one host', () => {
    const run = new HeardRun();
    for (const leaderId of [1, 2]) run.send('a', 'a', { term: 1, leaderId, prevIndex: 0, entries: [] });
    expect(run.verdicts()).toEqual([]);
  });
});

test("a replica's notes win over its messages, and are not compared with them", () => {
  const run = committed().note('c', 'raft.voted', { term: 2, candidate: 'node 1' });
  run.note('a', 'raft.appended', { entries: [{ index: 1, term: 1, command: '"x, as it is noted"' }] });
  expect(run.votes('c', 'a', 2, [1, 1]).votes('c', 'b', 2, [1, 1]).verdicts()).toEqual([]);
});

test("the user's function translates other names, and its error is no violation", () => {
  const run = new HeardRun(({ json, from }) => ({
    term: json.epoch.number,
    leaderId: from,
    prevLogIndex: 0,
    entries: [],
  }));
  run.send('a', 'c', { epoch: { number: 1 } }).send('a', 'c', {});
  expect([run.watchers.findings, run.listener.failure?.code]).toEqual([[], 'BAD_MESSAGE']);
  expect(run.send('b', 'c', { epoch: { number: 1 } }).verdicts()).toEqual(['election-safety']);
});

test('a bigint is a number, and data that cannot be read is no violation', () => {
  const loop: { self?: object } = {};
  loop.self = loop;
  const run = new HeardRun(({ json }) => ({
    term: 1n,
    prevLogIndex: 0n,
    entries: [{ term: 1n, command: json.isLoop ? loop : 7n }],
  }));
  expect(run.send('a', 'c', {}).send('b', 'c', {}).verdicts()).toEqual(['election-safety']);
  expect(run.listener.failure).toBeNull();
  expect(run.send('a', 'c', { isLoop: true }).listener.failure?.code).toBe('BAD_MESSAGE');
});
