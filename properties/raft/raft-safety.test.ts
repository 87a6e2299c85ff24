import { describe, expect, test } from 'vitest';
import { processAlive, progress, raftSafety } from '../index.ts';
import { ObservedRun, sumOf, emitCorrectRun } from '../observed-run.test-support.ts';
import type { About } from '../finding.ts';
import type { Property } from '../property.ts';
import { committedDurable } from './committed-durable.ts';
import { electionSafety } from './election-safety.ts';
import { leaderAppendOnly } from './leader-append-only.ts';
import { leaderCompleteness } from './leader-completeness.ts';
import { logMatching } from './log-matching.ts';
import { monotonic } from './monotonic.ts';
import { stateMachineSafety } from './state-machine-safety.ts';
import { voteOnce } from './vote-once.ts';

const run = (property: Property): ObservedRun => new ObservedRun([property]);
/** The message of the only finding. Checks its rule, and that the observations in its proof exist. */
const only = (script: ObservedRun, rule?: string, about?: About): string => {
  const found = script.only();
  if (rule !== undefined) {
    expect(found).toMatchObject({ rule, ...(about !== undefined && { about }) });
    expect(found.proof).not.toHaveLength(0);
    expect(found.proof.join()).not.toContain('not observed');
  }
  return found.message;
};

test('the properties of Raft accept a correct run with an overwritten entry, crashes and snapshots', () => {
  const script = emitCorrectRun(new ObservedRun([...raftSafety, progress])).end();
  expect(script.findings).toEqual([]);
});

test('their ids are those that reports and the bug catalogue use', () => {
  expect(raftSafety.map((one) => one.id)).toEqual([
    'process-alive',
    'election-safety',
    'vote-once',
    'leader-append-only',
    'log-matching',
    'leader-completeness',
    'state-machine-safety',
    'committed-durable',
    'monotonic',
    'exactly-once',
  ]);
});

describe('election-safety', () => {
  test('reports two leaders in a term', () => {
    const script = run(electionSafety).elect(0, 1, 0, 0, [0, 1]);
    script.see(2, { kind: 'leaderElected', term: 1, lastIndex: 0, lastTerm: 0 });
    expect(only(script, 'two-leaders', { term: 1 })).toBe(
      'Two leaders in term 1: n0 was elected, and then n2 too.',
    );
    expect(script.findings[0]?.nodes).toEqual([0, 2]);
  });

  test('reports a leader that counted a vote of another term', () => {
    const script = run(electionSafety)
      .see(1, { kind: 'voted', term: 1, candidate: 0 })
      .elect(0, 2, 0, 0, [0]);
    expect(only(script, 'no-majority', { term: 2 })).toContain('without a majority');
  });

  test('reports a leader that did not vote for itself, if votes are observed', () => {
    const script = run(electionSafety).see(1, { kind: 'voted', term: 1, candidate: 1 });
    script.see(0, { kind: 'leaderElected', term: 2, lastIndex: 0, lastTerm: 0 });
    expect(only(script)).toContain('without a majority: in that term no server voted for it');
  });

  test('checks a system that does not report votes by its leaders alone', () => {
    const script = run(electionSafety).see(0, { kind: 'leaderElected', term: 1, lastIndex: 0, lastTerm: 0 });
    expect(script.findings).toEqual([]);
  });
});

describe('vote-once', () => {
  test('reports two votes in a term with a restart between them', () => {
    const script = run(voteOnce).see(2, { kind: 'voted', term: 4, candidate: 0 });
    script.see(2, { kind: 'started' }).see(2, { kind: 'voted', term: 4, candidate: 1 });
    expect(only(script, 'two-votes', { term: 4 })).toBe('n2 voted twice in term 4: for n0, and then for n1.');
  });

  test('reports a vote that was sent, but is not on disk after the restart', () => {
    const script = run(voteOnce).see(2, { kind: 'voted', term: 4, candidate: 0 });
    script.restart(2, { term: 3, votedFor: 1, terms: [] });
    expect(only(script, 'forgotten-vote', { term: 4 })).toContain(
      'n2 forgot its vote: it had voted for n0 in term 4, and recovered term 3',
    );
  });

  test('accepts the same vote again', () => {
    const script = run(voteOnce).see(2, { kind: 'voted', term: 4, candidate: 0 });
    script.restart(2, { term: 4, votedFor: 0, terms: [] }).see(2, { kind: 'voted', term: 4, candidate: 0 });
    expect(script.findings).toEqual([]);
  });
});

describe('leader-append-only', () => {
  test('reports a leader that removes an entry of its log', () => {
    const script = run(leaderAppendOnly).append(0, 1, 1).elect(0, 2, 1, 1, [0, 1]);
    expect(
      only(script.see(0, { kind: 'logTruncated', from: 1, last: 1 }), 'leader-removed', {
        term: 2,
        entry: 1,
      }),
    ).toContain('removed entry 1');
  });

  test('reports a leader that overwrites an entry of its log', () => {
    const script = run(leaderAppendOnly)
      .append(0, 1, 1)
      .append(0, 2, 1)
      .elect(0, 2, 2, 1, [0, 1])
      .append(0, 1, 2);
    expect(only(script)).toContain('removed entries 1 to 2');
  });
});

describe('log-matching', () => {
  test('shows both of two different entries with the same index and term', () => {
    const script = run(logMatching).append(0, 1, 1).append(0, 2, 2).append(1, 1, 1, 99).append(1, 2, 2);
    expect(only(script, 'different-logs', { entry: 1, term: 1 })).toContain(
      'do not match: they first differ at index 1, where both entries are of term 1.',
    );
    expect(script.findings[0]).toMatchObject({
      expected: { reason: 'This is entry 1 of n0.' },
      observed: { answer: 'term 1, command, checksum 00000063', reason: 'This is entry 1 of n1.' },
    });
  });

  test('finds the first index that differs, also in a log that was cut since', () => {
    const script = run(logMatching);
    for (const [i, term] of [1, 1, 1, 4].entries()) script.append(0, i + 1, term, 10);
    script.see(0, { kind: 'logTruncated', from: 2, last: 4 });
    for (const [i, term] of [1, 2, 3, 4].entries()) script.append(1, i + 1, term, 10);
    expect(only(script, 'different-logs', { entry: 2 })).toContain(
      'both have entry 4 of term 4, but they first differ at index 2.',
    );
    expect(script.findings[0]).toMatchObject({
      expected: { answer: 'term 1, command, checksum 0000000a' },
      observed: { answer: 'term 2, command, checksum 0000000a' },
    });
  });

  test('reports a conflict two terms back, found through later terms', () => {
    const script = run(logMatching)
      .append(0, 1, 1)
      .append(1, 1, 2)
      .append(1, 2, 3)
      .append(2, 1, 1)
      .append(2, 2, 3);
    expect(only(script)).toContain('both have entry 2 of term 3');
  });

  test('reports a gap in the log', () => {
    expect(only(run(logMatching).append(0, 1, 1).append(0, 3, 1), 'gap', { entry: 3 })).toContain(
      'has a gap',
    );
  });

  test('reports a disk that returns another log', () => {
    const script = run(logMatching).append(0, 1, 1).append(0, 2, 1).append(1, 1, 1, 5);
    expect(script.violated).toEqual(['log-matching']);
    const quiet = run(logMatching).append(0, 1, 1).append(0, 2, 1);
    quiet.see(1, {
      kind: 'recovered',
      term: 1,
      votedFor: null,
      base: 0,
      baseTerm: 0,
      terms: [1, 1],
      sums: [5, sumOf(2, 1)],
    });
    expect(only(quiet, 'different-logs', { entry: 1 })).toContain('first differ at index 1,');
  });
});

describe('leader-completeness', () => {
  test('reports figure 8 of the paper: a leader of a term between loses an entry that was committed by counting replicas', () => {
    const script = run(leaderCompleteness).elect(0, 2, 0, 0, [0, 1]).append(0, 1, 2).append(1, 1, 2);
    script.elect(2, 3, 0, 0, [1, 2]).append(2, 1, 3);
    script.elect(0, 4, 1, 2, [0, 1]).commit(0, 1, 4, true);
    expect(script.findings).toEqual([]);
    script.elect(2, 5, 1, 3, [1, 2]);
    expect(only(script, 'missing-entry', { term: 5, entry: 1 })).toBe(
      'n2 became leader of term 5 without entry 1 (term 2), which n0 had committed in term 4: its log has an entry of term 3 there.',
    );
  });

  test('reports a leader that lacks an entry that an earlier leader committed', () => {
    const script = run(leaderCompleteness).elect(0, 2, 0, 0, [0, 1]).append(0, 1, 2).append(1, 1, 2);
    script.commit(0, 1, 2, true).append(2, 1, 1).elect(2, 5, 1, 1, [1, 2]);
    expect(only(script)).toBe(
      'n2 became leader of term 5 without entry 1 (term 2), which n0 had committed in term 2: its log has an entry of term 1 there.',
    );
  });

  test('does not expect an earlier leader to have entries that a later one committed', () => {
    const script = run(leaderCompleteness).elect(0, 3, 0, 0, [0, 1]).append(0, 1, 3).commit(0, 1, 3, true);
    script.see(2, { kind: 'leaderElected', term: 2, lastIndex: 0, lastTerm: 0 });
    expect(script.findings).toEqual([]);
  });
});

describe('state-machine-safety', () => {
  test('reports two entries at one index', () => {
    const script = run(stateMachineSafety).apply(0, 1, 1).apply(1, 1, 2);
    expect(only(script, 'other-entry', { entry: 1 })).toContain(
      'Different entries were applied at 1: n1 has an entry of term 2',
    );
  });

  test('reports two states after one entry: a machine that reads a clock', () => {
    expect(
      only(run(stateMachineSafety).apply(0, 1, 1).apply(1, 1, 1, { digest: 8 }), 'other-state', { entry: 1 }),
    ).toContain('different states at 1');
  });

  test('reports two replies to one entry', () => {
    expect(
      only(run(stateMachineSafety).apply(0, 1, 1).apply(1, 1, 1, { reply: 8 }), 'other-reply', { entry: 1 }),
    ).toContain('answered differently at 1');
  });

  test('reports a snapshot that differs from the applied state', () => {
    const script = run(stateMachineSafety).apply(0, 1, 1);
    script.see(1, { kind: 'snapshotRestored', index: 1, term: 1, digest: 8, from: 'leader' });
    expect(only(script, 'other-snapshot', { entry: 1 })).toContain(
      'A snapshot differs from the state that was applied at 1',
    );
  });

  test('reports a commit index that points into another log, or past its end', () => {
    const script = run(stateMachineSafety)
      .append(0, 1, 1)
      .commit(0, 1, 1, true)
      .append(1, 1, 2)
      .commit(1, 1, 2);
    expect(only(script, 'different-commits', { entry: 1 })).toContain(
      'Two nodes hold different entries as committed at 1',
    );
    expect(
      only(run(stateMachineSafety).append(0, 1, 1).commit(0, 2, 1), 'commit-past-log', { entry: 2 }),
    ).toContain('its log ends at 1');
  });
});

describe('committed-durable', () => {
  const led = (): ObservedRun =>
    run(committedDurable).elect(0, 1, 0, 0, [0, 1]).store([0, 1, 2], 1, 1).commit(0, 1, 1, true);

  test('reports an entry that was committed before a follower had it on disk', () => {
    const script = led().store([0], 2, 1).append(2, 2, 1).write(2, 2, 1).commit(0, 2, 1, true);
    expect(only(script, 'no-durable-quorum', { entry: 2 })).toBe(
      "An acknowledged entry is not safe. Entry 2 (term 1) was committed by n0 although no quorum held it durably: only n0 holds it on disk, 2 of 3 are needed. The logs of the others are durable only so far: n1's up to 1, n2's up to 1.",
    );
  });

  test('reports a follower that commits an entry first, without a quorum', () => {
    const script = run(committedDurable)
      .elect(0, 1, 0, 0, [0, 1])
      .store([0, 1, 2], 1, 1)
      .commit(0, 1, 1, true);
    script.append(0, 2, 1).append(1, 2, 1).write(1, 2, 1).fsync(1).commit(1, 2, 1);
    expect(only(script)).toContain('Entry 2 (term 1) was committed by n1 although no quorum held it durably');
  });

  describe('when the world has damaged a disk', () => {
    /** n1 holds entries 1 and 2 durably. Its disk is damaged, and it restarts with only entry 1. */
    const rotted = (damaged: number, repairing = true): ObservedRun => {
      const script = led().store([0, 1], 2, 1).commit(0, 2, 1, true);
      script.see(damaged, { kind: 'damaged', file: 'log/1', from: 0, to: 1 });
      return script.restart(1, { term: 1, votedFor: 0, terms: [1], repairing }).ready(1);
    };

    test('accepts that the host lost what the damage hit', () => {
      expect(rotted(1).findings).toEqual([]);
    });

    test('reports a replica that goes on as if it had lost nothing', () => {
      expect(only(rotted(1, false))).toContain('An acknowledged entry is lost');
    });

    test('excuses the next recovery if the first one was not durable yet, but not otherwise', () => {
      const again = (durable: boolean): ObservedRun => {
        const script = led().store([0, 1], 2, 1).commit(0, 2, 1, true);
        script.see(1, { kind: 'damaged', file: 'snapshot-1', from: 0, to: 1 });
        // Recovery finds a newer snapshot with all entries. It was only in the page cache, and the next power
        // cut removes it.
        script.restart(1, { term: 1, votedFor: 0, terms: [1, 1], repairing: true });
        if (durable) script.ready(1);
        return script.restart(1, { term: 1, votedFor: 0, terms: [], repairing: true });
      };
      expect(again(false).findings).toEqual([]);
      expect(only(again(true))).toContain('An acknowledged entry is lost');
    });

    test('excuses the next recovery for damage that hits before the first one is durable', () => {
      const script = led().store([0, 1], 2, 1).commit(0, 2, 1, true);
      script.restart(1, { term: 1, votedFor: 0, terms: [1, 1] });
      script.see(1, { kind: 'damaged', file: 'log/snapshot-1', from: 0, to: 1 }).ready(1);
      const left = { term: 1, votedFor: 0, terms: [], repairing: true };
      expect(script.restart(1, left).findings).toEqual([]);
      expect(only(script.ready(1).store([1], 1, 1).restart(1, left))).toContain(
        'An acknowledged entry is lost',
      );
    });

    test('expects a rewritten snapshot to be whole, unless it is damaged again', () => {
      const file = 'log/snapshot-2';
      const left = { term: 1, votedFor: 0, terms: [], repairing: true };
      const rewritten = (...rottenThen: string[]): ObservedRun => {
        const script = led().store([0, 1], 2, 1).commit(0, 2, 1, true);
        script.see(1, { kind: 'damaged', file, from: 0, to: 1 });
        for (const each of rottenThen) script.see(1, { kind: 'damaged', file: each, from: 0, to: 1 });
        return script.see(1, { kind: 'snapshotRewritten', index: 2, term: 1, file: `${file}.tmp` });
      };
      expect(only(rewritten().restart(1, left))).toContain('An acknowledged entry is lost');
      const again = rewritten().see(1, { kind: 'damaged', file, from: 0, to: 1 });
      expect(again.restart(1, left).findings).toEqual([]);
      // Other damage still excuses a loss: to another file, or to the temporary file before it got its name.
      expect(rewritten('log/1').restart(1, left).findings).toEqual([]);
      expect(rewritten(`${file}.tmp`).restart(1, left).findings).toEqual([]);
    });

    test('accepts the loss of entries that only a damaged snapshot held', () => {
      const script = led().store([0, 2], 2, 1).append(1, 2, 1).commit(0, 2, 1, true).commit(1, 2, 1);
      const file = 'log/snapshot-2.tmp';
      script.see(1, { kind: 'fsynced', file, length: 9 }).see(1, { kind: 'folderSynced', folder: 'log' });
      script.see(1, { kind: 'snapshotTaken', index: 2, term: 1, digest: 1, file });
      const whole = { term: 1, votedFor: 0, terms: [1] };
      script.see(1, { kind: 'damaged', file: 'log/snapshot-2', from: 0, to: 1 });
      expect(script.restart(1, whole).findings).toEqual([]);
    });

    test('accepts no loss because of damage on another host', () => {
      expect(only(rotted(0))).toContain('An acknowledged entry is lost');
    });

    test('counts entries that the host had acknowledged until it has rejoined, and not afterwards', () => {
      const lost = led().store([0, 1], 2, 1);
      lost.see(1, { kind: 'damaged', file: 'log/1', from: 0, to: 1 });
      lost.restart(1, { term: 1, votedFor: 0, terms: [1], repairing: true }).ready(1);
      lost.commit(0, 2, 1, true);
      expect(lost.findings).toEqual([]);
      const rejoined = led().store([0, 1], 2, 1);
      rejoined.see(1, { kind: 'damaged', file: 'log/1', from: 0, to: 1 });
      rejoined.restart(1, { term: 1, votedFor: 0, terms: [1], repairing: true }).ready(1);
      rejoined.see(1, { kind: 'rejoined', index: 1 }).commit(0, 2, 1, true);
      expect(only(rejoined)).toContain(
        'Entry 2 (term 1) was committed by n0 although no quorum held it durably',
      );
    });
  });

  test('reports entries that are applied, and snapshots that are taken, before they are committed', () => {
    const script = run(stateMachineSafety)
      .elect(0, 1, 0, 0, [0, 1])
      .store([0, 1, 2], 1, 1)
      .commit(0, 1, 1, true);
    expect(only(script.append(1, 2, 1).apply(1, 2, 1), 'not-committed', { entry: 2 })).toBe(
      'n1 applied entry 2, but nothing beyond entry 1 was committed.',
    );
  });

  test('does not count a completed write if its entries were replaced meanwhile', () => {
    const script = led().append(1, 2, 1).write(1, 2, 1);
    script.see(1, { kind: 'termChanged', term: 2 }).see(1, { kind: 'logTruncated', from: 2, last: 2 });
    script.append(1, 2, 2).fsync(1);
    script.elect(0, 2, 1, 1, [0, 2]).store([0], 2, 2).commit(0, 2, 2, true);
    expect(only(script)).toContain("n1's up to 1");
  });

  test('reports a follower that removes committed entries although they match', () => {
    const script = led().see(1, { kind: 'logTruncated', from: 1, last: 1 });
    expect(only(script, 'removed-committed', { entry: 1 })).toContain(
      'n1 removed what is committed from its log: entry 1 (term 1)',
    );
  });

  test('reports a follower that overwrites them without reporting it', () => {
    expect(only(led().append(1, 1, 1))).toContain('n1 removed what is committed');
  });

  test('reports an older snapshot that replaces a newer log', () => {
    const script = led().store([0, 1], 2, 1).commit(0, 2, 1, true).commit(1, 2, 1);
    script.see(1, { kind: 'snapshotRestored', index: 1, term: 1, digest: 7, from: 'leader' });
    expect(only(script, 'older-snapshot', { entry: 2 })).toContain(
      'older snapshot in the place of a newer log',
    );
  });

  test('reports a durable entry that is gone after a restart', () => {
    const script = led().restart(1, { term: 1, votedFor: 0, terms: [] });
    expect(only(script, 'lost-after-restart', { entry: 1 })).toContain(
      'An acknowledged entry is lost. Entry 1 (term 1) had been committed',
    );
    expect(script.findings[0]?.evidence.map((one) => one.node)).toEqual([1, 0, 1]);
  });

  test('counts an installed snapshot once its file and its folder are synced', () => {
    const install = {
      kind: 'snapshotRestored',
      index: 2,
      term: 1,
      digest: 7,
      from: 'leader',
      file: '0/s.tmp',
    };
    const led2 = (): ObservedRun => led().store([0, 1], 2, 1).commit(0, 2, 1, true);
    const lost = { term: 1, votedFor: 0, terms: [1] };
    const early = led2().see(2, { kind: 'fsynced', file: '0/s.tmp', length: 9 }).see(2, install);
    expect(early.restart(2, lost).findings).toEqual([]);
    const durable = led2()
      .see(2, { kind: 'fsynced', file: '0/s.tmp', length: 9 })
      .see(2, { kind: 'folderSynced', folder: '0' })
      .see(2, install);
    expect(only(durable.restart(2, lost))).toContain('An acknowledged entry is lost. Entry 2');
  });

  test('accepts the loss of entries that were only in the page cache', () => {
    const script = led()
      .append(1, 2, 1)
      .write(1, 2, 1)
      .restart(1, { term: 1, votedFor: 0, terms: [1] });
    expect(script.findings).toEqual([]);
  });

  test('counts entries that recovery found in the page cache once they are synced', () => {
    const early = led().store([0], 2, 1).append(1, 2, 1).write(1, 2, 1);
    early.restart(1, { term: 1, votedFor: 0, terms: [1, 1] }).commit(0, 2, 1, true);
    expect(only(early)).toContain("n1's up to 1");
    const late = led().store([0], 2, 1).append(1, 2, 1).write(1, 2, 1);
    late
      .restart(1, { term: 1, votedFor: 0, terms: [1, 1] })
      .ready(1)
      .commit(0, 2, 1, true);
    expect(late.findings).toEqual([]);
  });

  test('accepts a follower of an older leader that removes what a later leader commits without it', () => {
    const script = run(committedDurable).store([0, 1, 2], 1, 1);
    script.elect(0, 3, 1, 1, [0, 1]).store([0, 1], 2, 3).commit(0, 2, 3, true);
    script.see(2, { kind: 'termChanged', term: 2 }).see(2, { kind: 'logTruncated', from: 1, last: 1 });
    expect(script.findings).toEqual([]);
  });

  test('does not check a system that does not report its writes', () => {
    const script = run(committedDurable).append(0, 1, 1).commit(0, 1, 1, true);
    expect(script.findings).toEqual([]);
  });
});

describe('monotonic', () => {
  test('reports a leader that forgets entries of a follower after a refusal', () => {
    const refused = { kind: 'appendRefused', by: 1, prev: 9, known: 7 } as const;
    expect(run(monotonic).see(0, { ...refused, match: 7 }).findings).toEqual([]);
    expect(only(run(monotonic).see(0, { ...refused, match: 4 }), 'match-back', { entry: 4 })).toBe(
      "n0's knowledge of n1's log went back from 7 to 4.",
    );
  });

  test('reports a node that recovers a term below that of its last entry', () => {
    const script = run(monotonic).restart(0, { term: 1, votedFor: null, terms: [1, 2] });
    expect(only(script)).toBe("n0's term went back from 2 to 1.");
  });

  test('reports a term, a commit index or an applied index that goes back', () => {
    const term = run(monotonic)
      .see(0, { kind: 'termChanged', term: 3 })
      .see(0, { kind: 'termChanged', term: 2 });
    expect(only(term, 'term-back', { term: 2 })).toBe("n0's term went back from 3 to 2.");
    expect(only(run(monotonic).commit(0, 3, 1).commit(0, 2, 1), 'commit-back', { entry: 2 })).toBe(
      "n0's commit index went back from 3 to 2.",
    );
    expect(only(run(monotonic).apply(0, 3, 1).apply(0, 3, 1), 'applied-back', { entry: 3 })).toBe(
      "n0's applied index went back from 3 to 3.",
    );
  });

  test('accepts that a restart loses the commit index, the applied index and an unsaved term, but no term with a vote', () => {
    const script = run(monotonic)
      .see(0, { kind: 'voted', term: 2, candidate: 1 })
      .commit(0, 5, 2)
      .apply(0, 5, 2);
    script.see(0, { kind: 'termChanged', term: 3 });
    script.restart(0, { term: 2, votedFor: 1, terms: [] }).commit(0, 1, 2).apply(0, 1, 2);
    expect(script.findings).toEqual([]);
    script.restart(0, { term: 1, votedFor: null, terms: [] });
    expect(only(script)).toBe("n0's term went back from 2 to 1.");
  });
});

describe('process-alive', () => {
  test('accepts a stop only if the disk gave that reason, on that host and in that boot', () => {
    const failed = { kind: 'stopped', code: 'DISK_FAILED', message: 'why' } as const;
    const refused = { kind: 'diskRefused', file: 'log/1', code: 'EIO' } as const;
    expect(run(processAlive).see(1, refused).see(1, failed).findings).toEqual([]);
    expect(only(run(processAlive).see(0, refused).see(1, failed))).toContain('DISK_FAILED');
    const later = run(processAlive).see(1, refused).restart(1, { term: 1, votedFor: null, terms: [] });
    expect(only(later.see(1, failed))).toContain('DISK_FAILED');
    const lost = { kind: 'stopped', code: 'IDENTITY_LOST', message: 'why' } as const;
    expect(only(run(processAlive).see(1, refused).see(1, lost))).toContain('IDENTITY_LOST');
    const damaged = { kind: 'damaged', file: 'log/1', from: 0, to: 1 } as const;
    expect(run(processAlive).see(1, damaged).see(1, lost).findings).toEqual([]);
    expect(
      only(
        run(processAlive)
          .see(1, damaged)
          .see(1, { ...lost, code: 'LOG_CORRUPT' }),
      ),
    ).toContain('LOG_CORRUPT');
  });

  test('reports a process that throws, and one that stops for good', () => {
    expect(only(run(processAlive).see(1, { kind: 'threw', message: 'TypeError: x' }), 'threw')).toBe(
      'n1 threw: TypeError: x',
    );
    const left = { kind: 'threw', message: 'Error: PROCESS_ASYNC: x', how: 'not-synchronous', reason: 'x' };
    expect(only(run(processAlive).see(1, left), 'not-synchronous')).toBe('n1 is not synchronous: x.');
    for (const code of ['LOG_CORRUPT', 'DISK_FAILED']) {
      expect(only(run(processAlive).see(1, { kind: 'stopped', code, message: 'why' }), 'stopped')).toContain(
        code,
      );
    }
  });
});
