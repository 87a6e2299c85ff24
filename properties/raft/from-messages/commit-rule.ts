/**
 * A leader may apply an entry, and be deposed before any message has announced that commit. The
 * acknowledgements until then still show whether it was allowed to commit (paper, section 5.4.2).
 */
import type { Evidence, Violation } from '../../finding.ts';
import type { Messages, Sent } from './message-book.ts';

type CommitRule = 'early-commit' | 'old-term-commit';

/** The rule that a commit in the evidence of this violation has broken, if the messages show one. */
export function ruleOfCommit(
  { rule, about, evidence = [] }: Violation,
  book: Messages,
): CommitRule | undefined {
  const index = about?.entry;
  const [first] = evidence;
  if (index === undefined || first === undefined) return undefined;
  if (rule === 'missing-entry')
    return ruleAgainst(first, index, book.sent, isUnsynced(first, index, book) ? 0 : 1);
  if (rule !== 'other-entry') return undefined;
  return evidence.flatMap((commit) => ruleAgainst(commit, index, book.sent, 1) ?? [])[0];
}

/** Whether the leader committed in reaction to a message, while its own copy of the entry was not synced. */
function isUnsynced(commit: Evidence, index: number, { sent, readAtUs, syncedAtRead }: Messages): boolean {
  const request = sent.find(
    ({ node, message }) =>
      node === commit.node &&
      message.type === 'AppendEntries' &&
      message.entries.some((entry) => entry.index === index),
  );
  const cause = sent.findLast(({ to, number }) => to === commit.node && readAtUs.get(number) === commit.at);
  if (request?.disk === undefined || cause === undefined) return false;
  return (syncedAtRead.get(cause.number) ?? Infinity) < request.disk.writtenBytes;
}

/** @param ownCopies 1 if the leader's own copy counts towards the majority */
function ruleAgainst(
  commit: Evidence,
  index: number,
  sent: readonly Sent[],
  ownCopies: number,
): CommitRule | undefined {
  const before = sent.filter(({ at }) => at <= commit.at);
  const last = before.findLast(({ node }) => node === commit.node)?.message;
  // The host may have become a follower, and applied the entry because another leader told it to.
  const mayFollow = before.some(
    ({ to, message }) =>
      to === commit.node && message.type === 'AppendEntries' && (message.commit ?? Infinity) >= index,
  );
  const areRepliesRead = before.some(({ message }) => message.type === 'AppendReply');
  if (last?.type !== 'AppendEntries' || mayFollow || !areRepliesRead) return undefined;
  const replicas = new Set(sent.flatMap(({ node, to }) => [node, to])).size;
  const ofTerm = before.filter(({ message }) => message.term === last.term);
  const isOnMajority = (upTo: number): boolean => {
    const replies = ofTerm.filter(
      ({ message }) =>
        message.type === 'AppendReply' && message.isSuccess && (message.upTo ?? Infinity) >= upTo,
    );
    return 2 * (ownCopies + new Set(replies.map(({ node }) => node)).size) > replicas;
  };
  if (!isOnMajority(index)) return 'early-commit';
  const firstOwn = ofTerm
    .flatMap(({ message }) => (message.type === 'AppendEntries' ? message.entries : []))
    .find(({ term }) => term === last.term);
  return isOnMajority(firstOwn?.index ?? Infinity) ? undefined : 'old-term-commit';
}
