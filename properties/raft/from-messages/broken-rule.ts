/**
 * Decides which rule of Raft a program has broken on its way to a violation. Known findings are recognised by
 * that rule, so one bug should get the same rule in every seed. No verdict depends on it.
 */
import type { Breach } from '../../../core/observe-messages.ts';
import type { Violation } from '../../finding.ts';
import type { Entry } from '../near-misses/could-win.ts';
import { ruleOfCommit } from './commit-rule.ts';
import type { Messages, Sent } from './message-book.ts';

/** @param lastEntries by the number of a vote: the last entry of the voter, according to its notes */
export function brokenRuleOf(
  violation: Violation,
  book: Messages,
  lastEntries: ReadonlyMap<number, Entry>,
): Breach['rule'] | 'unknown' {
  if (violation.rule === 'two-votes') return 'second-vote';
  // Later breaches may be consequences of the first.
  const [first] = breachesBehind(violation, book.sent);
  if (first?.breach == null) return ruleOfCommit(violation, book) ?? 'unknown';
  const { rule } = first.breach;
  return rule === 'older-log' && hasVoterLostEntries(first, book.sent, lastEntries) ? 'lost-entries' : rule;
}

/**
 * The messages that break a rule about the entry or the term of the violation, or that are its evidence. The
 * earliest comes first.
 */
export function breachesBehind(violation: Violation, sent: readonly Sent[]): readonly Sent[] {
  const { rule, about: { entry, term } = {}, evidence = [] } = violation;
  const cited = evidence.map(({ observation }) => observation?.kind === 'raftSent' && observation['number']);
  const related = sent.filter(({ breach, message, number }) => {
    if (breach === null || rule === 'two-votes') return false;
    if (cited.includes(number)) return true;
    if (breach.entries === null) return entry !== undefined || message.term === term;
    return entry !== undefined && breach.entries[0] <= entry && entry <= breach.entries[1];
  });
  // A wrong election of another term may have done no harm, so it counts only if nothing else explains it.
  const direct = related.filter(({ breach, message }) => breach?.entries !== null || message.term === term);
  return direct.length > 0 ? direct : related;
}

/**
 * Two different bugs make a replica vote for a log that lacks an entry which it has acknowledged: it compares
 * the logs wrongly, or it has lost that entry. Its notes show which. Without notes, the run's other breaches
 * are the best evidence.
 */
function hasVoterLostEntries(
  vote: Sent,
  sent: readonly Sent[],
  lastEntries: ReadonlyMap<number, Entry>,
): boolean {
  const own = lastEntries.get(vote.number);
  const request = sent.findLast(
    ({ node, message }) =>
      node === vote.to && message.type === 'RequestVote' && message.term === vote.message.term,
  )?.message;
  if (own !== undefined && request?.type === 'RequestVote') {
    const { lastIndex, lastTerm } = request;
    return own.term === lastTerm ? own.index <= (lastIndex ?? 0) : own.term < (lastTerm ?? 0);
  }
  const breaches = sent.flatMap(({ breach }) => breach ?? []);
  return (
    breaches.some(({ rule }) => rule === 'lost-entries') ||
    breaches.every(({ rule, suggestsLoss }) => rule !== 'older-log' || suggestsLoss === true)
  );
}
