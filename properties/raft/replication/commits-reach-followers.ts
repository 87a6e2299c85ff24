/**
 * The part of `replication-advances` for the commit index of followers. A follower that overlooks a commit
 * learns it with the next write. So no client of a busy group shows the mistake, but in an idle group the
 * reads and watches at that follower hang.
 */
import { side, type Violation } from '../../finding.ts';
import type { Handlers, WatchContext } from '../../property.ts';
import { hostNamer } from '../../words.ts';
import { LeaderBook } from './leader-book.ts';

/** An entry that a leader has committed and that a follower holds, but does not know to be committed. */
interface Untold {
  readonly index: number;
  readonly at: number;
  /** The heartbeats from this round on tell the follower of it. */
  readonly round: number;
}

export function commitsReachFollowers(context: WatchContext, fail: (violation: Violation) => void): Handlers {
  const leaders = LeaderBook.of(context);
  /** All by server. A follower commits nothing while it installs a snapshot that it was sent. */
  const commits: number[] = [];
  const snapshotsSent: number[] = [];
  const rounds: number[] = [];
  /** By leader and follower. */
  const untold: (Untold | undefined)[][] = [];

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
      else if (round >= earlier.round)
        fail(commitOverlooked(hostNamer(context), { node, at, follower, term, known }, earlier));
    },
  };
}

function commitOverlooked(
  nameOf: (host: number) => string,
  {
    node,
    at,
    follower,
    term,
    known,
  }: Readonly<Record<'node' | 'at' | 'follower' | 'term' | 'known', number>>,
  { index, at: since }: Untold,
): Violation {
  const name = nameOf(follower);
  return {
    rule: 'commit-overlooked',
    message: `${name} had acknowledged entry ${index}, and answered a heartbeat that ${nameOf(node)} sent after committing that entry. But ${name} still had the commit index ${known}.`,
    about: { term, entry: index },
    expected: side('it commits', 'It needed no further write for that.', index),
    observed: side('it is stuck', `${name} had the commit index ${known}.`, known),
    evidence: [
      { at: since, node, text: `had committed entry ${index}, which ${name} had acknowledged` },
      { at, node, text: `got the response of ${name} to a later heartbeat` },
    ],
  };
}
