/** Decides whether the elections of a healed group have ended, may still end, or go on for ever. */
import type { Violation } from '../../finding.ts';
import { endlessElections } from './election-finding.ts';
import type { Group } from './group.ts';
import type { Passage } from './passage.ts';
import { NO_LEADER, notChecked, type Verdict } from './verdict.ts';

/** Elections have ended when a leader has lasted for so many election timeouts. */
const LASTING = 5;
/** They never end if so many rounds have failed, in at least as many election timeouts. */
const ROUNDS = 30;
/** From so many rounds on, the loop is worth naming in the finding of another checker. */
const SUSPECT_ROUNDS = 5;
/** A message that takes more than this share of an election timeout can spoil a correct election. */
const LATE = 1 / 4;
/** If only one round in so many is undisturbed, a run would take too long to prove anything. */
const DISTURBED = 12;

/** @param replicas the hosts that run the Raft's programs, also those that never sent a message */
export function electionVerdict(
  group: Group,
  replicas: number,
  nowUs: number,
  nameOf: (host: number) => string,
): Verdict {
  const { leadership, leaderships, passages, healedUs } = group;
  const { us: timeoutUs } = group.timeout;
  if (timeoutUs === null) return notChecked('no election showed the election timeout');
  const hasLasted = (fromUs: number, toUs: number): boolean =>
    toUs - Math.max(fromUs, healedUs) >= LASTING * timeoutUs;
  const since = (fromUs: number): readonly Passage[] =>
    passages.slice(passages.findLastIndex(({ sentUs }) => sentUs <= fromUs) + 1);
  const majority = (replicas >> 1) + 1;
  // A leader without rivals need not go on sending: some Rafts sleep while they are idle.
  const leads = leadership !== undefined && !isOver(leadership.term, since(leadership.lastSentUs), majority);
  if (leads && (leadership.endedUs !== null || leadership.lastSentUs < healedUs)) {
    // Members that sleep, or that have very long timeouts, are right not to campaign, so this is no
    // violation.
    const waitedUs = nowUs - Math.max(leadership.endedUs ?? healedUs, healedUs);
    return waitedUs < ROUNDS * timeoutUs ? { is: 'open' } : notChecked(NO_LEADER);
  }
  if (leads && hasLasted(leadership.sinceUs, nowUs)) return { is: 'fine' };

  const lastStable = leaderships.findLast(({ sinceUs, lastSentUs }) => hasLasted(sinceUs, lastSentUs));
  const unstable = since(lastStable?.lastSentUs ?? healedUs);
  const rounds = roundsOf(unstable, timeoutUs);
  const speakers = new Set(unstable.map(({ from }) => from));
  const failed = countUndisturbed(rounds, speakers, timeoutUs);
  if (rounds.length > DISTURBED * (failed + 1))
    return notChecked('the messages of its elections kept being late, lost or unreadable');
  if (leads) return { is: 'open' };
  if (nowUs - (rounds.at(-1)?.[0]?.sentUs ?? healedUs) > 2 * LASTING * timeoutUs)
    return notChecked('neither a leader nor a candidate was recognised');
  if (speakers.size < majority)
    return nowUs - healedUs < ROUNDS * timeoutUs ? { is: 'open' } : notChecked('no majority took part');
  if (failed < SUSPECT_ROUNDS) return { is: 'open' };

  const fromUs = rounds[0]?.[0]?.sentUs ?? nowUs;
  const loop = (): Violation => endlessElections({ group, rounds, fromUs, nowUs, timeoutUs }, nameOf);
  return { is: failed >= ROUNDS && nowUs - fromUs >= ROUNDS * timeoutUs ? 'stuck' : 'open', loop };
}

/**
 * Whether these messages end a term. A member that was removed may ask for votes for ever, so that counts
 * only if another member takes over its term, or if a majority asks.
 */
function isOver(term: number, later: readonly Passage[], majority: number): boolean {
  const isTakenOver = later.some(
    ({ message }) => message.type === 'VoteReply' && !message.isPreVote && message.term > term,
  );
  const candidates = later.filter(({ message }) => message.type === 'RequestVote').map(({ from }) => from);
  return isTakenOver || new Set(candidates).size >= majority;
}

/** A round begins with a request for votes. Members that campaign at about the same time share a round. */
function roundsOf(passages: readonly Passage[], timeoutUs: number): readonly (readonly Passage[])[] {
  const rounds: Passage[][] = [];
  for (const passage of passages) {
    const beganUs = rounds.at(-1)?.[0]?.sentUs ?? -Infinity;
    if (passage.message.type === 'RequestVote' && passage.sentUs - beganUs > timeoutUs / 2) rounds.push([]);
    rounds.at(-1)?.push(passage);
  }
  return rounds;
}

/**
 * Counts the finished rounds whose failure the Raft alone must answer for. A healed network may still lose
 * and delay messages, and a message that Stormglass cannot read may be the heartbeat of a leader.
 */
function countUndisturbed(
  rounds: readonly (readonly Passage[])[],
  speakers: ReadonlySet<number>,
  timeoutUs: number,
): number {
  const isDisturbed = ({ to, sentUs, readUs, followsUnreadable }: Passage): boolean =>
    followsUnreadable || (speakers.has(to) && readUs - sentUs > LATE * timeoutUs);
  const areCalm = rounds.slice(0, -1).map((round) => !round.some(isDisturbed));
  // A late message may also spoil the next round.
  return areCalm.filter((isCalm, i) => isCalm && areCalm[i - 1] === true).length;
}
