/**
 * State machine safety (paper, figure 3): if a server has applied a log entry at a given index to its state
 * machine, no other server will ever apply a different log entry for the same index. Comparing entries is not
 * enough: a state machine that reads a clock turns the same entries into different states. So this also
 * compares the digests of the state and of the reply after each index, and of snapshots.
 *
 * A commit index that covers entries other than the committed ones is reported at once, because those entries
 * are about to be applied.
 */
import type { EntryKind, Envelope } from '../../core/observe.ts';
import { contentWords } from '../../core/text/protocol-words.ts';
import { evidence, side, type Evidence, type Violation } from '../finding.ts';
import { float64Table, float64With, int32Table, int32With } from '../growing-table.ts';
import { checkedCount } from '../checked-count.ts';
import { hostNamer } from '../words.ts';
import { followRaft } from './from-messages/follow-raft.ts';
import { LogBook } from './log-book.ts';
import { inGroup, noteEvidence, type Noted } from '../from-notes/notes.ts';
import type { Property } from '../property.ts';

/** By rule: the beginning of a sentence that ends with the index. */
const differences = {
  'other-entry': 'Different entries were applied at',
  'other-state': 'The same entries led to different states at',
  'other-reply': 'The same entry was answered differently at',
  'other-snapshot': 'A snapshot differs from the state that was applied at',
} as const;

/** Entry kinds as integers from 1, for the table. */
function codeOf(kind: EntryKind): number {
  return kind === 'command' ? 1 : kind === 'noop' ? 2 : kind === 'configuration' ? 3 : 4;
}

/** Describes a node's entry, state or reply at an index. */
interface Outcome {
  readonly words: string;
  readonly proof: Evidence;
}

function difference(
  rule: keyof typeof differences,
  index: number,
  [first, second]: readonly [Outcome, Outcome],
  nameOf: (host: number) => string,
  beginning: string = differences[rule],
): Violation {
  const name = nameOf(second.proof.node);
  const other = first.proof.node === second.proof.node ? `${name} itself, earlier` : nameOf(first.proof.node);
  return {
    rule,
    message: `${beginning} ${index}: ${name} has ${second.words}, and ${other} had ${first.words}.`,
    about: { entry: index },
    expected: side(first.words, `${other} had that at index ${index}.`, index),
    observed: side(second.words, `${name} has that there.`, index),
    evidence: [first.proof, second.proof],
  };
}

type Applied = Noted<'raft.applied'>;

function mayHaveSameTerm(one: Applied, other: Applied): boolean {
  return (one.term ?? other.term) === (other.term ?? one.term);
}

function outcomeOf(note: Applied, beside: Applied): Outcome {
  return { words: `the entry (${contentWords(note, beside)})`, proof: noteEvidence(note) };
}

/** Checks that all replicas apply the same entries, with the same results. */
export const stateMachineSafety: Property = {
  id: 'state-machine-safety',
  sentence:
    'All servers apply the same entry at each index, and it gives them the same state and the same response.',
  family: 'raft',
  assumes: ['damage<=f'],
  needs: 'nothing',
  hears: ['raft-messages'],
  watch(context) {
    const checked = checkedCount(context, 'applied entries');
    const nameOf = hostNamer(context);
    const book = LogBook.of(context);
    let highest = 0;
    // By index: what the first node that applied it observed. A term of 0 means that no node has applied it
    // yet.
    let terms = int32Table();
    let kinds = int32Table();
    let digests = int32Table();
    let replies = int32Table();
    let nodes = int32Table();
    let times = float64Table();

    const differs = (
      rule: keyof typeof differences,
      index: number,
      { node, at }: Envelope,
      ours: string,
      theirs: string,
      how = 'applied',
    ): void => {
      const first: Evidence = {
        at: times[index] as number,
        node: nodes[index] as number,
        text: `applied entry ${index}: ${theirs}`,
        observation: { kind: 'applied', index },
      };
      const second = { words: ours, proof: { at, node, text: `${how} entry ${index}: ${ours}` } };
      context.fail(difference(rule, index, [{ words: theirs, proof: first }, second], nameOf));
    };
    const hex = (digest: number): string => (digest >>> 0).toString(16).padStart(8, '0');
    /**
     * An entry is applied, or part of a snapshot, only after it was committed. Systems that never declare a
     * commitment are not checked.
     */
    const beyondCommitted = (index: number, { node, at }: Envelope, how: string): boolean => {
      const { committed } = book;
      const { last } = committed;
      if (last === 0 || index <= last) return false;
      const name = nameOf(node);
      context.fail({
        rule: 'not-committed',
        message: `${name} ${how} entry ${index}, but nothing beyond entry ${last} was committed.`,
        about: { entry: index },
        expected: side(`at most ${last}`, `Entry ${last} is the last committed one.`, last),
        observed: side(`entry ${index}`, `${name} ${how} entry ${index}.`, index),
        evidence: [committed.evidenceAt(last), { at, node, text: `${how} entry ${index}` }],
      });
      return true;
    };
    const compareState = (index: number, digest: number, e: Envelope, how: string): void => {
      if (index > highest || terms[index] === 0 || digests[index] === (digest | 0)) return;
      const theirs = `state ${hex(digests[index] as number)}`;
      differs('other-snapshot', index, e, `state ${hex(digest)}`, theirs, how);
    };
    const programs = followRaft(context, ['raft.applied'], (fail, differenceOf) => {
      const firstNotes = new Map<string, Applied>();
      return {
        'raft.applied'(note) {
          if (note.command !== null || note.term !== null) checked.count += 1;
          const first = firstNotes.getOrInsertComputed(inGroup(note.group, note.index), () => note);
          if (mayHaveSameTerm(first, note) && differenceOf(first, note) === null) return;
          // Messages show what a leader commits, and not when a replica applies it.
          const beginning = note.shownBy && 'Different entries were committed at';
          const outcomes = [outcomeOf(first, note), outcomeOf(note, first)] as const;
          fail(difference('other-entry', note.index, outcomes, nameOf, beginning));
        },
      };
    });

    return {
      end: programs.end,
      on: {
        ...programs.on,
        committed: (o, e) => {
          if (book.conflictAt === 0) return;
          const index = book.conflictAt;
          const log = book.log(e.node);
          const { committed } = book;
          const name = nameOf(e.node);
          if (index > committed.last) {
            context.fail({
              rule: 'commit-past-log',
              message: `${name} raised its commit index to ${o.index}, but its log ends at ${log.last}.`,
              about: { entry: o.index },
              expected: side(`at most ${log.last}`, `The log of ${name} ends there.`),
              observed: side(String(o.index), `That is the commit index of ${name} now.`),
              evidence: [evidence(o, e, `committed entry ${o.index}, with a log that ends at ${log.last}`)],
            });
            return;
          }
          const isShort = index > log.last;
          const ours = isShort ? 'nothing' : `an entry of term ${log.termAt(index)}`;
          const committer = nameOf(committed.byAt(index));
          const term = committed.termAt(index);
          context.fail({
            rule: 'different-commits',
            message: `Two nodes hold different entries as committed at ${index}: ${name} has ${ours} there, ${committer} had committed an entry of term ${term}.`,
            about: { entry: index },
            expected: side(
              `entry ${index}: term ${term}`,
              `${committer} had committed it: it is the same for all nodes.`,
              index,
            ),
            observed: side(
              isShort ? 'nothing' : `entry ${index}: term ${log.termAt(index)}`,
              `${name} holds that as committed at ${index}.`,
              index,
            ),
            evidence: [
              committed.evidenceAt(index),
              evidence(o, e, `committed entry ${o.index}, with ${ours} at ${index}`),
            ],
          });
        },
        applied: (o, e) => {
          checked.count += 1;
          const index = o.index;
          if (index > book.committed.last && beyondCommitted(index, e, 'applied')) return;
          if (index >= terms.length) {
            terms = int32With(terms, index);
            kinds = int32With(kinds, index);
            digests = int32With(digests, index);
            replies = int32With(replies, index);
            nodes = int32With(nodes, index);
            times = float64With(times, index);
          }
          if (terms[index] === 0) {
            if (index > highest) highest = index;
            terms[index] = o.term;
            kinds[index] = codeOf(o.entry);
            digests[index] = o.digest;
            replies[index] = o.reply;
            nodes[index] = e.node;
            times[index] = e.at;
          } else if (terms[index] !== o.term || kinds[index] !== codeOf(o.entry)) {
            const theirs = `an entry of term ${terms[index] as number}`;
            differs('other-entry', index, e, `an entry of term ${o.term} (${o.entry})`, theirs);
          } else if (digests[index] !== (o.digest | 0)) {
            const theirs = `state ${hex(digests[index] as number)}`;
            differs('other-state', index, e, `state ${hex(o.digest)}`, theirs);
          } else if (replies[index] !== (o.reply | 0)) {
            const theirs = `reply ${hex(replies[index] as number)}`;
            differs('other-reply', index, e, `reply ${hex(o.reply)}`, theirs);
          }
        },
        snapshotTaken: (o, e) => {
          const how = 'took a snapshot of the state at';
          if (!beyondCommitted(o.index, e, how)) compareState(o.index, o.digest, e, how);
        },
        snapshotRestored: (o, e) => {
          const how = 'restored a snapshot of the state at';
          if (!beyondCommitted(o.index, e, how)) compareState(o.index, o.digest, e, how);
        },
      },
    };
  },
};
