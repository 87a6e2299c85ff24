/** The finding for elections that never end: who campaigns, who answers what, and who deposes the leaders. */
import { lengthOfTime } from '../../../core/text/length-of-time.ts';
import type { Violation } from '../../finding.ts';
import { listed } from '../../listed.ts';
import { firstOfEach } from '../../map-entries.ts';
import type { Group } from './group.ts';
import type { Leadership } from './leadership.ts';
import { cited, spanWords, times, type NameOf } from './loop-words.ts';
import { isOfLeader, type Passage } from './passage.ts';

export interface Elections {
  readonly group: Group;
  /** The last one may not have finished. */
  readonly rounds: readonly (readonly Passage[])[];
  readonly fromUs: number;
  readonly nowUs: number;
  readonly timeoutUs: number;
}

/** The most messages that a finding cites. */
const CITED_MAX = 8;

export function endlessElections(elections: Elections, nameOf: NameOf): Violation {
  const { group, rounds, fromUs, nowUs, timeoutUs } = elections;
  const passages = rounds.flat();
  const leaderships = group.leaderships.filter(({ sinceUs }) => sinceUs >= fromUs);
  const requests = passages.filter(({ message }) => message.type === 'RequestVote');
  const name = requests[0]?.message.group ?? null;
  const headline = `The elections${name === null ? '' : ` of group ${name}`} do not end`;
  const terms = requests.map(({ message }) => message.term);
  const [lowest, highest] = [Math.min(...terms), Math.max(...terms)];
  const inTerms = lowest === highest ? `for term ${lowest}` : `for the terms ${lowest} to ${highest}`;
  const lasted = `After the faults, there were ${rounds.length} rounds of voting ${inTerms} in ${spanWords(nowUs - fromUs, timeoutUs)}`;
  const hasLeaders = leaderships.length > 1;
  const outcome = hasLeaders ? deposalWords(leaderships, requests, nameOf) : 'no leader comes of them';
  const byMember = [...Map.groupBy(passages, ({ from }) => from)].sort(([a], [b]) => a - b);
  return {
    rule: hasLeaders ? 'leaders-deposed' : 'no-leader',
    headline,
    message: `${headline}: ${outcome}. ${lasted}. These messages repeat:`,
    details: byMember.flatMap(([host, own]) => votingWords(nameOf(host), own)),
    evidence: lastTurn(rounds, hasLeaders ? leaderships.at(-1) : undefined).map((one) => cited(one, nameOf)),
  };
}

function deposalWords(
  leaderships: readonly Leadership[],
  requests: readonly Passage[],
  nameOf: NameOf,
): string {
  const rivals = leaderships.flatMap(
    ({ term, sinceUs }) =>
      requests.find((one) => one.sentUs > sinceUs && one.message.term > term)?.from ?? [],
  );
  const deposals = [...Map.groupBy(rivals, (host) => host)]
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([host, { length }]) => `${nameOf(host)} (${times(length)})`);
  const longestUs = Math.max(...leaderships.map(({ sinceUs, lastSentUs }) => lastSentUs - sinceUs));
  return `${leaderships.length} leaders were elected, and none acted as leader for longer than ${lengthOfTime(longestUs)}. The first member to campaign after a leader was ${listed(deposals)}`;
}

/** Empty if the member took no part. */
function votingWords(name: string, sent: readonly Passage[]): readonly string[] {
  const kinds = Map.groupBy(sent, ({ message }) => {
    if (message.type !== 'RequestVote' && message.type !== 'VoteReply') return null;
    const vote = message.isPreVote ? 'a pre-vote' : 'a vote';
    if (message.type === 'RequestVote') return `asked for ${vote}`;
    return `${message.isGranted ? 'granted' : 'refused'} ${vote}`;
  });
  const counts = [...kinds].flatMap(([words, { length }]) =>
    words === null ? [] : `${words} ${times(length)}`,
  );
  return counts.length === 0 ? [] : [`${name} ${listed(counts)}.`];
}

/**
 * The last finished round, with one message of each kind from each member. If there were leaders, it is the
 * last request of the latest one, and the campaign that has ended its term.
 */
function lastTurn(rounds: Elections['rounds'], leadership: Leadership | undefined): readonly Passage[] {
  const turn =
    leadership === undefined
      ? (rounds.at(-2) ?? [])
      : rounds.flat().filter(({ sentUs }) => sentUs >= leadership.lastSentUs);
  const kindOf = ({ from, to, message }: Passage): string =>
    `${from} ${isOfLeader(message) && to} ${message.type} ${'isPreVote' in message && message.isPreVote}`;
  return firstOfEach(turn, kindOf).slice(0, CITED_MAX);
}
