/**
 * The part of `replication-advances` for the leader's commits. A leader that overlooks a quorum commits with
 * the next write, and a client's retry is such a write. So no client shows the mistake, but an idle group
 * hangs.
 */
import { side, type Violation } from '../../finding.ts';
import type { Handlers, WatchContext } from '../../property.ts';
import { hostNamer } from '../../words.ts';
import { LeaderBook, type LeaderState } from './leader-book.ts';
import { Members } from '../members/members.ts';

/** A leader that was frozen may send a round before it hears of its own fsync. */
const ROUNDS_MAX = 2;

export function commitsAdvance(context: WatchContext, fail: (violation: Violation) => void): Handlers {
  const members = Members.of(context);
  const leaders = LeaderBook.of(context);
  /** By server: when it sent the rounds of heartbeats before which it could have got further. */
  const idleAt: number[][] = [];

  const couldCommit = ({ durable, commit, acknowledged }: LeaderState, node: number): boolean =>
    durable > commit && members.isQuorum(node, (one) => one === node || (acknowledged[one] ?? 0) >= durable);

  return {
    leaderElected: (_o, { node }) => (idleAt[node] = []),
    committed(_o, { node }) {
      if (idleAt[node]?.length) idleAt[node] = [];
    },
    roundSent(_o, { node, at }) {
      const leader = leaders.at(node);
      const rounds = idleAt[node];
      if (leader === undefined || rounds === undefined || rounds.at(-1) === at) return;
      if (leader.appended > 0 && !couldCommit(leader, node)) return;
      rounds.push(at);
      if (rounds.length === ROUNDS_MAX + 1) fail(idleLeader(hostNamer(context)(node), node, leader, rounds));
    },
  };
}

function idleLeader(
  name: string,
  node: number,
  { term, appended, durable }: LeaderState,
  rounds: readonly number[],
): Violation {
  const omission =
    appended === 0
      ? 'appended no entry of its own term, without which it can neither commit nor serve a read'
      : `did not commit entry ${durable}, which it had made durable and a quorum had acknowledged`;
  return {
    rule: appended === 0 ? 'no-own-entry' : 'not-committed',
    message: `${name} led term ${term} for ${rounds.length} rounds of heartbeats, but ${omission}.`,
    about: { term, ...(appended > 0 && { entry: durable }) },
    expected: side('it commits', 'It needed no further write for that.'),
    observed: side('it is stuck', `${name} ${omission}.`),
    evidence: rounds.map((at) => ({
      at,
      node,
      text: 'sent heartbeats, and had still committed nothing more',
    })),
  };
}
