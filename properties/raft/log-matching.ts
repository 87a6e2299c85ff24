/**
 * Log matching (paper, figure 3): if two logs contain an entry with the same index and term, then the logs
 * are identical in all entries up through the given index. So every (index, term) has one chain, the same in
 * all logs. A log with a gap breaks this rule as well.
 */
import type { Envelope } from '../../core/observe.ts';
import { cutApart, ellipsized } from '../../core/text/cut-apart.ts';
import { contentWords } from '../../core/text/protocol-words.ts';
import { evidence, side, type Evidence, type Violation } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import { firstOfEach } from '../map-entries.ts';
import { hostNamer } from '../words.ts';
import { FirstEntries, type SeenEntry } from './first-entries.ts';
import { followRaft } from './from-messages/follow-raft.ts';
import { LogBook } from './log-book.ts';
import { firstDifference, followLogs, type NotedEntry } from './from-notes/logs.ts';
import { noteEvidence, withHint } from '../from-notes/notes.ts';
import type { DifferenceOf } from './from-notes/same-command.ts';
import type { Property } from '../property.ts';

const VALUE_MAX = 60;

/** `term 2, command, checksum 0badf00d` */
function entryWords({ term, content, sum }: SeenEntry): string {
  const checksum = (sum >>> 0).toString(16).padStart(8, '0');
  return `term ${term}, ${content === null ? '' : `${content}, `}checksum ${checksum}`;
}

function entryEvidence(entry: SeenEntry): Evidence {
  const { index, term, content, at, node } = entry;
  const words = `entry ${index} (${entryWords(entry)})`;
  return content === null
    ? { at, node, text: `recovered ${words}`, observation: { kind: 'recovered' } }
    : { at, node, text: `appended ${words}`, observation: { kind: 'entryAppended', index, term } };
}

/** An entry as a violation shows it. */
interface ShownEntry {
  readonly index: number;
  readonly term: number;
  readonly words: string;
  readonly proof: Evidence;
}

type Both<T> = readonly [T, T];

function showSeen(pair: Both<SeenEntry>): Both<ShownEntry> {
  const show = (entry: SeenEntry): ShownEntry => ({
    ...entry,
    words: entryWords(entry),
    proof: entryEvidence(entry),
  });
  return [show(pair[0]), show(pair[1])];
}

function showNoted([one, other]: Both<NotedEntry>): Both<ShownEntry> {
  const show = (entry: NotedEntry, beside: NotedEntry): ShownEntry => ({
    ...entry,
    words: contentWords(entry, beside),
    proof: noteEvidence(entry.note),
  });
  return [show(one, other), show(other, one)];
}

function ownersOf([first, second]: Both<ShownEntry>, nameOf: (node: number) => string): Both<string> {
  const one = nameOf(first.proof.node);
  const other = nameOf(second.proof.node);
  return first.proof.node === second.proof.node ? [`${one} (earlier)`, `${other} (now)`] : [one, other];
}

/** `first` and `second` have the same index and term, but their logs differ from the other pair on. */
function differentLogs(
  [first, second]: Both<ShownEntry>,
  [expected, observed]: Both<ShownEntry>,
  nameOf: (node: number) => string,
): Violation {
  const { index } = expected;
  const [one, two] = ownersOf([first, second], nameOf);
  const where =
    index === first.index
      ? `they first differ at index ${index}, where both entries are of term ${first.term}`
      : `both have entry ${first.index} of term ${first.term}, but they first differ at index ${index}`;
  const proofs = [expected, observed, first, second].map(({ proof }) => proof);
  return {
    rule: 'different-logs',
    message: `The logs of ${one} and ${two} do not match: ${where}.`,
    about: { entry: index, term: observed.term },
    expected: side(expected.words, `This is entry ${index} of ${one}.`, index),
    observed: side(observed.words, `This is entry ${index} of ${two}.`, index),
    evidence: firstOfEach(proofs, (proof) => JSON.stringify(proof)),
  };
}

/** A timeline shows a batch of entries without their commands, so the details have both entries. */
function differentNotedLogs(
  noted: Both<NotedEntry>,
  differenceOf: DifferenceOf,
  nameOf: (node: number) => string,
): Violation {
  const shared = showNoted(noted);
  const pair = firstDifference(noted);
  const different = showNoted(pair);
  const owners = ownersOf(shared, nameOf);
  const entries = different.map(({ index, words }, at) => `Entry ${index} of ${owners[at]}: ${words}`);
  const details = [...entries, ...placeOfDifference(pair, differenceOf)];
  return { ...differentLogs(shared, different, nameOf), details };
}

/** The texts of two commands may first differ in a form that does not count, such as that of a Buffer. */
function placeOfDifference([one, other]: Both<NotedEntry>, differenceOf: DifferenceOf): string[] {
  const difference = one.term === other.term ? differenceOf(one, other) : null;
  if (difference === null || difference.path === '') return [];
  const [first, second] = cutApart(difference.values, VALUE_MAX);
  return [`They differ in ${ellipsized(difference.path, VALUE_MAX)}: ${first} and ${second}`];
}

/** Checks that logs agree up to each entry that they share. */
export const logMatching: Property = {
  id: 'log-matching',
  sentence:
    'If two logs have an entry with the same index and term, they are identical up to and including that entry.',
  family: 'raft',
  assumes: ['damage<=f'],
  needs: 'nothing',
  hears: ['raft-messages'],
  watch(context) {
    const checked = checkedCount(context, 'entries');
    const nameOf = hostNamer(context);
    const book = LogBook.of(context);
    const entries = new FirstEntries();

    /** Compares an entry of a log with the first one of its index and term. False after a violation. */
    const matches = (index: number, sum: number, content: string | null, { at, node }: Envelope): boolean => {
      const log = book.log(node);
      if (!log.anchored) return true;
      checked.count += 1;
      const term = log.termAt(index);
      const chain = log.chainAt(index);
      const known = entries.chainOf(index, term);
      if (known === chain) return true;
      const entry = { index, term, termBefore: log.termAt(index - 1), sum, chain, content, node, at };
      if (known === undefined) entries.add(entry);
      else {
        const shared = [entries.get(index, term)!, entry] as const;
        context.fail(differentLogs(showSeen(shared), showSeen(entries.firstDifference(...shared)), nameOf));
      }
      return known === undefined;
    };

    const programs = followRaft(context, ['raft.appended'], (fail, differenceOf) =>
      followLogs(checked, differenceOf, (shared, mayBeSnapshot) => {
        const violation = differentNotedLogs(shared, differenceOf, nameOf);
        const hint = 'If a snapshot has replaced that entry, note it with raft.recovered().';
        fail(withHint(violation, mayBeSnapshot && hint));
      }),
    );

    return {
      end: programs.end,
      on: {
        ...programs.on,
        entryAppended: (o, e) => {
          if (book.gapAfter < 0) {
            matches(o.index, o.sum, o.entry, e);
            return;
          }
          const name = nameOf(e.node);
          const next = book.gapAfter + 1;
          context.fail({
            rule: 'gap',
            message: `${name}'s log has a gap: entry ${o.index} was appended although it ended at ${book.gapAfter}.`,
            about: { entry: o.index, term: o.term },
            expected: side(`entry ${next} next`, `${name}'s log ended at ${book.gapAfter}.`, next),
            observed: side(`entry ${o.index}`, `${name} appended it, and has no entry before it.`, o.index),
            evidence: [evidence(o, e, `appended entry ${o.index} after entry ${book.gapAfter}`)],
          });
        },
        recovered: (o, e) => {
          for (let i = 0; i < o.sums.length; i += 1) if (!matches(o.base + 1 + i, o.sums[i]!, null, e)) break;
        },
      },
    };
  },
};
