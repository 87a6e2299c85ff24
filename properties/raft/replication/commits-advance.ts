/**
 * The part of `replication-advances` for commits. A leader that overlooks a quorum, or a follower that
 * overlooks a commit, makes up for it with the next write, and a client's retry is such a write. So no client
 * of a busy group shows the mistake, but an idle group hangs.
 */
import type { Evidence } from '../../finding.ts';
import { Chances, unmet, type Fail } from '../../liveness/obligation.ts';
import type { Handlers, WatchContext } from '../../property.ts';
import { hostNamer } from '../../words.ts';
import { Members } from '../members/members.ts';
import { LeaderBook } from './leader-book.ts';

/** A leader that was frozen may send a round before it hears of its own fsync. */
const ROUNDS_MAX = 2;

/** A leader commits what a quorum holds. */
export function commitsAdvance(context: WatchContext, fail: Fail): Handlers {
  const members = Members.of(context);
  const leaders = LeaderBook.of(context);
  const rounds = new Chances(context, 'rounds of heartbeats', fail);
  /** By server: the first and the last round before which it could have got further. */
  const idle: ({ readonly since: Evidence; at: number } | undefined)[] = [];
  const advanced = (_o: unknown, { node }: { readonly node: number }): void => {
    idle[node] = undefined;
    rounds.reset(node);
  };
  return {
    leaderElected: advanced,
    committed: advanced,
    roundSent(_o, { node, at }) {
      const leader = leaders.at(node);
      if (leader === undefined || idle[node]?.at === at) return;
      const { term, appended, durable, commit, acknowledged } = leader;
      const holds = (one: number): boolean => one === node || (acknowledged[one] ?? 0) >= durable;
      if (appended > 0 && (durable <= commit || !members.isQuorum(node, holds))) return;
      const since = idle[node]?.since ?? { at, node, text: `sent heartbeats as the leader of term ${term}` };
      idle[node] = { since, at };
      const owed =
        appended === 0
          ? { rule: 'no-own-entry', owed: 'appended an entry of its own term', about: { term } }
          : { rule: 'not-committed', owed: `committed entry ${durable}`, about: { term, entry: durable } };
      const note =
        appended === 0
          ? 'Without one, a leader can neither commit nor serve a read.'
          : 'It had made that entry durable, and a quorum had acknowledged it.';
      rounds.missed({ ...owed, debtor: node, since, note }, at, ROUNDS_MAX);
    },
  };
}

/** A follower commits what it holds, once a heartbeat has told it to. */
export function commitsReachFollowers(context: WatchContext, fail: Fail): Handlers {
  const leaders = LeaderBook.of(context);
  /** All by server. A follower commits nothing while it installs a snapshot that it was sent. */
  const commits: number[] = [];
  const snapshotsSent: number[] = [];
  const rounds: number[] = [];
  /** By leader and follower: a committed entry that it holds. The heartbeats from `round` on say so. */
  const untold: ({ readonly index: number; readonly at: number; readonly round: number } | undefined)[][] =
    [];
  return {
    leaderElected(_o, { node }) {
      untold[node] = [];
      rounds[node] = 0;
    },
    recovered: (_o, { node }) => (commits[node] = 0),
    committed: ({ index }, { node }) => (commits[node] = index),
    snapshotRestored: ({ index }, { node }) => (commits[node] = index),
    chunkSent: ({ follower, index }) => (snapshotsSent[follower] = index),
    roundSent: ({ round }, { node }) => (rounds[node] = round),
    roundAnswered({ follower, term, round }, { node, at }) {
      const leader = leaders.at(node);
      const ofLeader = untold[node];
      if (leader?.term !== term || ofLeader === undefined) return;
      const known = commits[follower] ?? 0;
      const index = Math.min(leader.commit, leader.acknowledged[follower] ?? 0);
      const earlier = ofLeader[follower];
      if (index <= known || known < (snapshotsSent[follower] ?? 0)) ofLeader[follower] = undefined;
      else if (earlier === undefined || earlier.index <= known || earlier.index > index)
        ofLeader[follower] = { index, at, round: (rounds[node] ?? 0) + 1 };
      else if (round >= earlier.round) {
        const entry = earlier.index;
        const text = `had committed entry ${entry}, which ${hostNamer(context)(follower)} had acknowledged`;
        const obligation = {
          rule: 'commit-overlooked',
          debtor: follower,
          owed: `committed entry ${entry}`,
          since: { at: earlier.at, node, text },
          note: `It has acknowledged that entry, but its commit index is still ${known}.`,
          about: { term, entry },
        };
        fail(unmet(context, obligation, at, 'answering a heartbeat that was sent after its commit'));
      }
    },
  };
}
