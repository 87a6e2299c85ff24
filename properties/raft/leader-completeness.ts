/**
 * Leader completeness (paper, figure 3): if a log entry is committed in a given term, then that entry will be
 * present in the logs of the leaders for all higher-numbered terms. The term in which an entry
 * was *committed* counts, not its own (figure 8).
 *
 * This checks the loss itself, not the rule of section 5.4.2 that prevents it, by which a leader counts
 * replicas only for entries of its own term.
 */
import { contentWords } from '../../core/text/protocol-words.ts';
import { evidence, side, type Violation } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import { hostNamer } from '../words.ts';
import { followRaft } from './from-messages/follow-raft.ts';
import { LogBook } from './log-book.ts';
import { followCommits, type LostCommit } from './from-notes/commits.ts';
import { noteEvidence } from '../from-notes/notes.ts';
import type { Property } from '../property.ts';

function lostCommit({ applied, election, append }: LostCommit, nameOf: (host: number) => string): Violation {
  const { index } = applied;
  const { term } = election;
  const leader = nameOf(election.node);
  const applier = nameOf(applied.node);
  const did = applied.shownBy === undefined ? 'applied' : 'committed';
  return {
    rule: 'missing-entry',
    message: `${leader} became leader of term ${term} without entry ${index}, which ${applier} had ${did} before that term: it put a new entry there.`,
    about: { term, entry: index },
    expected: side(
      `entry ${index}: ${contentWords(applied)}`,
      `${applier} ${did} it, so the log of every later leader has it.`,
      index,
    ),
    observed: side(`entry ${index}: term ${term}`, `${leader} appended it as leader.`, index),
    evidence: [applied, election, append].map(noteEvidence),
  };
}

/** Checks that a new leader holds all that was committed before. */
export const leaderCompleteness: Property = {
  id: 'leader-completeness',
  sentence: 'A new leader holds every entry that was committed in an earlier term.',
  family: 'raft',
  assumes: ['damage<=f'],
  needs: 'nothing',
  hears: ['raft-messages'],
  watch(context) {
    const checked = checkedCount(context, 'elections after a commit');
    const nameOf = hostNamer(context);
    const book = LogBook.of(context);
    const programs = followRaft(
      context,
      ['raft.leads', 'raft.appended', 'raft.applied'],
      (fail, differenceOf) => followCommits(checked, differenceOf, (lost) => fail(lostCommit(lost, nameOf))),
    );
    return {
      end: programs.end,
      on: {
        ...programs.on,
        leaderElected: (o, e) => {
          const { committed } = book;
          let index = committed.last;
          // An election may be observed late. What later leaders committed before that says nothing about
          // this one.
          while (index > 0 && committed.inTermAt(index) >= o.term) index -= 1;
          if (index === 0) return;
          checked.count += 1;
          const log = book.log(e.node);
          if (book.holdsCommitted(log, index)) return;
          const missing = book.agreedUpTo(log, index) + 1;
          const isShort = log.last < missing;
          const held = isShort
            ? `its log ends at ${log.last}`
            : `its log has an entry of term ${log.termAt(missing)} there`;
          const leader = nameOf(e.node);
          const committer = nameOf(committed.byAt(missing));
          const term = committed.termAt(missing);
          const inTerm = committed.inTermAt(missing);
          const text = `was elected leader of term ${o.term}, last entry ${o.lastIndex} (term ${o.lastTerm})`;
          context.fail({
            rule: 'missing-entry',
            message: `${leader} became leader of term ${o.term} without entry ${missing} (term ${term}), which ${committer} had committed in term ${inTerm}: ${held}.`,
            about: { term: o.term, entry: missing },
            expected: side(
              `entry ${missing}: term ${term}`,
              `${committer} committed it in term ${inTerm}, so the log of every later leader has it.`,
              missing,
            ),
            observed: side(
              isShort ? `log ends at ${log.last}` : `entry ${missing}: term ${log.termAt(missing)}`,
              `${leader} became leader of term ${o.term} with ${isShort ? 'a shorter log' : 'another entry there'}.`,
              missing,
            ),
            evidence: [committed.evidenceAt(missing), evidence(o, e, text)],
          });
        },
      },
    };
  },
};
