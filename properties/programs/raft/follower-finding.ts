/** The finding for a follower that does not catch up: what it lacks, for how long, and the loop it is in. */
import type { RaftMessage } from '../../../core/observe-messages.ts';
import type { Violation } from '../../finding.ts';
import type { Group } from './group.ts';
import type { Lack } from './lack.ts';
import type { Leadership } from './leadership.ts';
import { cited, spanWords, times, type NameOf } from './loop-words.ts';
import { endOf, isOfLeader, type Passage } from './passage.ts';

export interface Stall {
  readonly group: Group;
  readonly leadership: Leadership;
  readonly host: number;
  readonly lack: Lack;
  readonly nowUs: number;
  readonly timeoutUs: number;
}

/** The most kinds of message that a finding lists. */
const KINDS_MAX = 6;

export function stuckFollower(stall: Stall, nameOf: NameOf): Violation {
  const { group, leadership, host, lack, nowUs, timeoutUs } = stall;
  const { leader, term } = leadership;
  const { progressUs } = leadership.follower(host);
  const between = group.passages.filter(
    ({ from, to, sentUs }) =>
      sentUs >= progressUs && ((from === leader && to === host) || (from === host && to === leader)),
  );
  const kinds = repeatedKinds(between, (progressUs + nowUs) / 2, nameOf);
  const loop = kinds.flatMap(([, all]) => all.map(({ message }) => message));
  const rule = ruleOf(lack, loop);
  const name = between[0]?.message.group ?? null;
  const headline = `${nameOf(host)} does not catch up with ${nameOf(leader)}, the leader of term ${term}${name === null ? '' : ` of group ${name}`}`;
  const lasted = `It answers the leader, but has made no progress after the faults for ${spanWords(nowUs - progressUs, timeoutUs)}`;
  return {
    rule,
    headline,
    message: `${headline}: ${lackWords(lack)}. ${lasted}. ${summaries[rule]} These messages repeat:`,
    about: { term },
    details: kinds.map(([words, all]) => `${times(all.length)}, ${words}.`),
    evidence: lastTurn(kinds.map(([, all]) => all)).map((one) => cited(one, nameOf)),
  };
}

/** By rule. A rule tells one bug from another, so it must be the same in every seed. */
const summaries = {
  'same-snapshot': 'The leader sends it the same snapshot again and again.',
  'always-refused': 'It keeps refusing, and the leader tries no new place in the log.',
  'same-entries': 'The leader keeps sending entries that it has sent before, and never the next ones.',
  'only-heartbeats': 'The leader sends it nothing but heartbeats.',
  'commit-not-sent': 'The leader never tells it the newer commit index.',
  'never-committed': 'The leader tells no member a higher commit index.',
} as const;

function ruleOf({ kind }: Lack, loop: readonly RaftMessage[]): keyof typeof summaries {
  if (kind === 'commit') return 'commit-not-sent';
  if (kind === 'leader-commit') return 'never-committed';
  if (loop.some(({ type }) => type === 'InstallSnapshot')) return 'same-snapshot';
  if (loop.some((one) => one.type === 'AppendReply' && !one.isSuccess)) return 'always-refused';
  const hasEntries = loop.some((one) => one.type === 'AppendEntries' && one.entries.length > 0);
  return hasEntries ? 'same-entries' : 'only-heartbeats';
}

function lackWords(lack: Lack): string {
  switch (lack.kind) {
    case 'entries':
      return lack.has === -Infinity
        ? `the leader's log reaches at least entry ${lack.needs}, and it has acknowledged none of that log`
        : `it has not acknowledged ${rangeWords(lack.has + 1, lack.needs)}`;
    case 'snapshot':
      return `it does not get past the snapshot up to entry ${lack.needs}`;
    case 'commit':
      return `it knows only the commit index ${lack.has}, while the leader's is ${lack.needs}`;
    case 'leader-commit':
      return `it knows only the commit index ${lack.has}, although all members have acknowledged entry ${lack.needs} of this term`;
  }
}

function rangeWords(first: number, last: number): string {
  return first === last ? `entry ${last}` : `the entries ${first} to ${last}`;
}

type Kind = readonly [words: string, all: readonly Passage[]];

/**
 * The most frequent kinds of message, those of the leader first.
 * @param lateUs a kind that no longer comes after this time has only led into the loop
 */
function repeatedKinds(passages: readonly Passage[], lateUs: number, nameOf: NameOf): readonly Kind[] {
  const all = Map.groupBy(passages, ({ from, message }) => `${nameOf(from)} ${kindWords(message)}`);
  const isRequest = ([, [first]]: Kind): number => Number(first !== undefined && isOfLeader(first.message));
  return [...all]
    .filter(([, one]) => one.length > 1 && one.some(({ sentUs }) => sentUs >= lateUs))
    .sort(([, a], [, b]) => b.length - a.length)
    .slice(0, KINDS_MAX)
    .sort((a, b) => isRequest(b) - isRequest(a));
}

/** It leaves out what may change from turn to turn, such as the term of a request for votes. */
function kindWords(message: RaftMessage): string {
  switch (message.type) {
    case 'AppendEntries': {
      const { entries, prevIndex } = message;
      const [first] = entries;
      if (first !== undefined) return `sent ${rangeWords(first.index, endOf(message))}`;
      return `sent a heartbeat${prevIndex === null ? '' : ` after index ${prevIndex}`}`;
    }
    case 'AppendReply':
      if (!message.isSuccess) return 'refused';
      return message.upTo === null ? 'acknowledged' : `acknowledged the entries up to ${message.upTo}`;
    case 'InstallSnapshot':
      return `sent the snapshot up to entry ${message.lastIndex}`;
    case 'RequestVote':
      return `asked for a ${message.isPreVote ? 'pre-vote' : 'vote'}`;
    case 'VoteReply':
      return `${message.isGranted ? 'granted' : 'refused'} a ${message.isPreVote ? 'pre-vote' : 'vote'}`;
  }
}

/** One message of each kind, from late in the loop. The last of all may still lack its reply. */
function lastTurn(kinds: readonly (readonly Passage[])[]): readonly Passage[] {
  const requests = kinds.filter(([first]) => first !== undefined && isOfLeader(first.message));
  const fromUs = Math.min(...requests.map((all) => all.at(-2)?.sentUs ?? Infinity));
  return kinds.flatMap((all) => all.find(({ sentUs }) => sentUs >= fromUs) ?? all.slice(-1));
}
