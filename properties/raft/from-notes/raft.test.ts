import { describe, expect, test } from 'vitest';
import { NotedRun } from '../../from-notes/noted-run.test-support.ts';

/** `3:2` is entry 3 of term 2. A third part is another command. */
function entry(text: string) {
  const [index, term, command = text] = text.split(':');
  return { index: Number(index), term: Number(term), command };
}

class RaftRun extends NotedRun {
  leads(host: 'a' | 'b', term: number) {
    return this.note(host, 'raft.leads', { term });
  }
  appends(host: 'a' | 'b', ...texts: string[]) {
    for (const text of texts) this.note(host, 'raft.appended', { entries: [entry(text)] });
    return this;
  }
  applies(host: 'a' | 'b', ...texts: string[]) {
    for (const text of texts) this.note(host, 'raft.applied', entry(text));
    return this;
  }
}
const run = () => new RaftRun();
/** a has replaced and applied the entries that b still has. */
const diverged = () =>
  run()
    .appends('b', '1:1', '2:1', '3:1')
    .appends('a', '1:1', '2:2', '3:2', '4:3')
    .applies('a', '1:1', '2:2', '3:2');

describe('violations', () => {
  test('two leaders of one term', () => {
    expect(run().leads('a', 0).leads('b', 0).verdicts()).toEqual(['election-safety']);
  });

  test('a leader that is known from its messages is not said to be elected', () => {
    const sent = {
      kind: 'raftSent',
      number: 1,
      to: 2,
      message: { type: 'InstallSnapshot', term: 1, group: null, lastIndex: 0 },
      shows: [{ name: 'raft.leads', group: null, term: 1 }],
      doubt: null,
      breach: null,
    };
    const [finding] = run()
      .leads('a', 1)
      .see('b', sent as never).watchers.findings;
    expect(finding).toMatchObject({
      message: 'Two leaders in term 1: a acted as leader of that term, and then b did too.',
      expected: { reason: 'a was elected leader of term 1, and a term has one leader.' },
      observed: { reason: 'b sent a message as leader of that term too.' },
    });
  });

  test('a second vote after a restart', () => {
    const voted = run().note('a', 'raft.voted', { term: 1, candidate: 'b' }).restart('a');
    expect(voted.note('a', 'raft.voted', { term: 1, candidate: 'c' }).verdicts()).toEqual(['vote-once']);
  });

  test('two commands with one index and term', () => {
    expect(run().appends('a', '1:1:x').appends('b', '1:1:y').verdicts()).toEqual(['log-matching']);
  });

  test('an entry behind others: the finding has the first difference', () => {
    const { watchers } = run()
      .appends('a', '1:1', '2:2', '3:2', '4:3')
      .appends('b', '1:1', '2:1', '3:1', '4:3');
    expect(watchers.findings).toMatchObject([
      { about: { entry: 2 }, expected: { answer: 'term 2, 2:2' }, observed: { answer: 'term 1, 2:1' } },
    ]);
  });

  test('the same, once it is clear that no snapshot replaced them', () => {
    expect(diverged().appends('b', '4:3').applies('b', '3:1').verdicts()).toContain('log-matching');
    const entries = ['3:1', '4:3'].map(entry);
    expect(diverged().note('b', 'raft.recovered', { entries }).verdicts()).toEqual(['log-matching']);
  });

  test('a leader that overwrites an applied entry', () => {
    const lost = run().leads('a', 1).applies('a', '1:1').leads('b', 2).appends('b', '1:2');
    expect(lost.verdicts()).toEqual(['leader-completeness']);
  });

  test('two applied commands: the finding shows where long ones differ', () => {
    const long = `7:1:${'-'.repeat(200)}`;
    const [finding] = run().applies('a', `${long}x`).applies('b', `${long}y`).watchers.findings;
    expect(finding?.property).toBe('state-machine-safety');
    expect(finding?.message).toMatch(/b has .*-y\), and a had .*-x\)/);
  });
});

test.each<[string, () => NotedRun]>([
  ['a leader that says so twice', () => run().leads('a', 1).leads('a', 1)],
  ['leaders of two groups', () => run().leads('a', 1).note('b', 'raft.leads', { term: 1, group: 'other' })],
  ['a snapshot', () => diverged().note('b', 'raft.recovered', { entries: [] }).appends('b', '4:3')],
  [
    'a snapshot without a note',
    () => diverged().appends('b', '4:3').applies('b', '4:3').leads('b', 4).appends('b', '5:4'),
  ],
  [
    'a cut without a note',
    () => diverged().appends('b', '2:2').applies('b', '2:2').appends('b', '3:2', '4:3'),
  ],
  [
    'a cut and a gap',
    () =>
      run()
        .appends('a', '1:2', '2:3')
        .appends('b', '1:1')
        .note('b', 'raft.truncated', { from: 1 })
        .appends('b', '2:3'),
  ],
  [
    'a crash before the note of an append',
    () => run().appends('a', '1:2', '2:3').appends('b', '1:1').restart('b').appends('b', '2:3'),
  ],
  ['entries that are applied again', () => diverged().restart('a').applies('a', '1:1', '2:2')],
  [
    'a leader whose appends have no note yet',
    () => run().applies('a', '1:1').leads('b', 2).appends('b', '1:1', '2:2'),
  ],
  [
    'the late leader of figure 8',
    () => run().leads('a', 4).applies('a', '2:2').leads('b', 3).appends('b', '2:3'),
  ],
  [
    'an entry that is applied before its other notes',
    () => run().note('a', 'raft.applied', { index: 1, command: '1:1' }).leads('a', 1).appends('a', '1:1'),
  ],
])('no checker accuses %s', (_, make) => {
  expect(make().verdicts()).toEqual([]);
});

test('an invalid note leaves only its checkers undecided', () => {
  const invalid = run().note('b', 'invalid', { of: 'raft.truncated', problem: 'why' });
  invalid.appends('a', '1:1:x').appends('b', '1:1:y').leads('a', 1).leads('b', 1);
  expect(invalid.verdicts()).toEqual(['election-safety']);
  expect(invalid.watchers.undecided).toEqual([
    { property: 'log-matching', message: 'b called raft.truncated() with a wrong argument: why.' },
  ]);
});
