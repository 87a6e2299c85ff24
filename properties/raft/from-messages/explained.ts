/**
 * Adds to a violation what the messages say about it: the votes of its leaders, who had acknowledged its
 * entry, and the messages that broke a rule of the paper on the way to it. Such a message is the mistake, and
 * the violation may come much later, so the mistake opens the finding.
 */
import { occasionWords } from '../../../core/text/message-words.ts';
import type { Evidence, Violation, Details } from '../../finding.ts';
import { listed } from '../../listed.ts';
import { firstOfEach } from '../../map-entries.ts';
import { breachesBehind } from './broken-rule.ts';
import { sentEvidence, type Messages, type Sent } from './message-book.ts';

type NameOf = (host: number) => string;

/** A sentence, and the messages that it is about. */
interface Account {
  readonly sentence: string;
  readonly cited: readonly Sent[];
}

const BREACHES_MAX = 2;

export function explained(violation: Violation, book: Messages, nameOf: NameOf): Explained {
  const { evidence = [], details = [] } = violation;
  const accounts = accountsOf(violation, book, nameOf).filter((one) => one !== null);
  const breaches = breachesOf(violation, book);
  const because = breaches.flatMap(({ breach }) =>
    book.sent.filter(({ number }) => breach!.because.includes(number)),
  );
  const cited = [...accounts.flatMap((one) => one.cited), ...because, ...breaches];
  if (violation.rule === 'two-votes') return withSecondVote(violation, book);
  if (accounts.length + cited.length === 0) return violation;
  const all = [...cited.map((sent) => sentEvidence(sent, nameOf)), ...evidence];
  return {
    ...violation,
    ...openedWithMistake(violation, book, breaches, nameOf),
    evidence: firstOfEach(all, (one) => JSON.stringify(one)),
    ...(accounts.length > 0 && { details: [...details, ...accounts.map(({ sentence }) => sentence)] }),
  };
}

/** @param cited the breaches in the timeline. Those of other rules than the first one's may follow from it */
function openedWithMistake(
  violation: Violation,
  book: Messages,
  cited: readonly Sent[],
  nameOf: NameOf,
): Partial<Explained> {
  const [first] = breachesBehind(violation, book.sent);
  const sent = cited.find(({ breach }) => breach?.rule === first?.breach?.rule);
  if (sent?.breach == null) return {};
  const { node, to, number, at, message, breach } = sent;
  const headline = `${nameOf(node)} broke a rule of Raft ${occasionWords(message, nameOf(to))}: ${breach.words}`;
  const opened = `${headline}. The consequence: ${violation.message}`;
  return { message: opened, headline, breach: { number, at } };
}

/** A second vote is its own mistake, so the violation says it already. */
function withSecondVote(violation: Violation, { sent }: Messages): Explained {
  const last = sent.at(-1);
  const isCited = violation.evidence?.some(({ observation }) => observation?.['number'] === last?.number);
  return last?.breach?.rule === 'second-vote' && isCited === true
    ? { ...violation, breach: { number: last.number, at: last.at } }
    : violation;
}

function accountsOf(violation: Violation, book: Messages, nameOf: NameOf): readonly (Account | null)[] {
  const { rule, about: { term = 0, entry = 0 } = {}, evidence = [] } = violation;
  if (rule === 'two-leaders') return evidence.map((election) => votesOf(election, term, book, nameOf));
  if (rule === 'other-entry')
    return evidence.map((commit) => acknowledgementsOf(entry, commit, book, nameOf));
  if (rule !== 'missing-entry') return [];
  const [commit, election] = evidence;
  return [acknowledgementsOf(entry, commit!, book, nameOf), votesOf(election!, term, book, nameOf)];
}

/** The votes that a leader read between the beginning of its last campaign and its election. */
function votesOf(election: Evidence, term: number, book: Messages, nameOf: NameOf): Account | null {
  const { node: leader } = election;
  const requests = book.sent.filter(
    ({ node, message }) =>
      node === leader && message.type === 'RequestVote' && !message.isPreVote && message.term <= term,
  );
  const asked = requests.find(({ message }) => message.term === requests.at(-1)!.message.term);
  if (asked === undefined || !book.sent.some(({ message }) => message.type === 'VoteReply')) return null;
  const granted = book.sent.filter(({ to, number, message }) => {
    const readUs = book.readAtUs.get(number) ?? Infinity;
    const isVote = message.type === 'VoteReply' && message.isGranted && !message.isPreVote;
    return isVote && to === leader && readUs >= asked.at && readUs <= election.at;
  });
  const cited = firstOfEach(granted, ({ node, message }) => `${node} ${message.term}`);
  const votes = cited.map(({ node, message }) => `${nameOf(node)} (for term ${message.term})`);
  const got =
    votes.length === 0
      ? 'no vote of another replica'
      : `the ${votes.length === 1 ? 'vote' : 'votes'} of ${listed(votes)}`;
  return { sentence: `Before it led term ${term}, ${nameOf(leader)} got ${got}.`, cited };
}

/** Those of the last term before this commit in which any index was acknowledged. */
function acknowledgementsOf(index: number, commit: Evidence, book: Messages, nameOf: NameOf): Account | null {
  // A deposed leader may still commit. The acknowledgements of later terms have nothing to do with that.
  const shownBy = commit.observation?.kind === 'raftSent' ? commit.observation['number'] : undefined;
  const termMax = book.sent.find(({ number }) => number === shownBy)?.message.term ?? Infinity;
  const placed = book.sent.flatMap((sent) => {
    const { at, node, message } = sent;
    if (message.type !== 'AppendReply' || !message.isSuccess || message.upTo === null) return [];
    return at <= commit.at && message.term <= termMax
      ? { sent, node, term: message.term, upTo: message.upTo }
      : [];
  });
  const covering = placed.filter(({ upTo }) => upTo >= index);
  const all = covering.length > 0 ? covering : placed.toSorted((a, b) => b.upTo - a.upTo);
  const term = all.reduce((highest, one) => Math.max(highest, one.term), 0);
  const ofTerm = firstOfEach(
    all.filter((one) => one.term === term),
    ({ node }) => node,
  );
  const [first] = ofTerm;
  // A success whose request is not known may have been for this entry.
  const mayBeMissed = book.sent.some(
    ({ at, message }) =>
      message.type === 'AppendReply' &&
      message.isSuccess &&
      message.upTo === null &&
      message.term >= term &&
      at <= commit.at,
  );
  if (first === undefined || (covering.length === 0 && mayBeMissed)) return null;
  const who =
    covering.length > 0
      ? `${listed(ofTerm.map(({ node }) => nameOf(node)))} had acknowledged that index to ${nameOf(first.sent.to)}, the leader of term ${term}`
      : `no replica had acknowledged it. In term ${term}, ${listed(ofTerm.map(({ node, upTo }) => `${nameOf(node)} had come up to ${upTo}`))}`;
  const late = covering.length === 0 ? lateAcknowledgement(index, commit, term, book, nameOf) : '';
  return {
    sentence: `When ${nameOf(commit.node)} took entry ${index} as committed, ${who}.${late}`,
    cited: [first.sent],
  };
}

/** A leader may have taken the reply to an earlier request for one to its latest. Empty if none came late. */
function lateAcknowledgement(
  index: number,
  { node: leader, at: commitUs }: Evidence,
  term: number,
  book: Messages,
  nameOf: NameOf,
): string {
  const ofTerm = book.sent.filter(({ message }) => message.term === term);
  const offered = ofTerm.find(
    ({ node, message }) =>
      node === leader &&
      message.type === 'AppendEntries' &&
      (message.prevIndex ?? -Infinity) + message.entries.length >= index,
  );
  for (const { node, to, number, message } of offered === undefined ? [] : ofTerm.toReversed()) {
    const readUs = book.readAtUs.get(number) ?? Infinity;
    const isBetween = to === leader && readUs > (offered?.at ?? 0) && readUs <= commitUs;
    if (isBetween && message.type === 'AppendReply' && message.isSuccess && message.upTo !== null)
      return ` After it had sent entry ${index}, it still read ${nameOf(node)}'s reply to an earlier request, which went up to ${message.upTo}.`;
  }
  return '';
}

/**
 * Of the first rules that were broken about the entry or the term of the violation: the last breach of each.
 */
function breachesOf(violation: Violation, book: Messages): readonly Sent[] {
  const related = breachesBehind(violation, book.sent);
  const rules = [...new Set(related.map(({ breach }) => breach?.rule))].slice(0, BREACHES_MAX);
  return rules.flatMap((rule) => related.findLast(({ breach }) => breach?.rule === rule) ?? []);
}

/** With the message that broke a rule of Raft, if that is known. */
type Explained = Violation & Pick<Details['raft'], 'breach'>;
