/**
 * The next election wipes out what a leader knows of its followers. So replication that is stuck during the
 * faults has mostly recovered when `progress` looks. This property sees it in the messages while it lasts.
 */
import type { Envelope } from '../../../core/observe.ts';
import { side } from '../../finding.ts';
import { checkedCount } from '../../checked-count.ts';
import { changesEnd } from '../../liveness/changes-end.ts';
import { inOrder } from '../../in-order.ts';
import type { Handlers, Property } from '../../property.ts';
import { hostNamer } from '../../words.ts';
import { commitsAdvance, commitsReachFollowers } from './commits-advance.ts';
import { Leaderships } from '../leaderships.ts';
import { refusalsExplained } from './refusals-explained.ts';
import { ReplicationLink, type StallRule } from './replication-link.ts';
import { reportedAtEnd } from '../reported-at-end.ts';
import { timingsOf } from '../timings.ts';

/** Some seeds damage chunks of snapshots on their way, and the leader's host then emits this. */
type ChunkDamaged = { kind: string; follower: number; term: number };

const symptoms: Readonly<Record<StallRule, string>> = {
  'sends-nothing': 'the follower is behind and responds to heartbeats, but is sent no entries',
  'append-loop': 'the leader keeps sending entries that the follower has rejected or already has',
  'snapshot-loop': 'the follower responds to the chunks of a snapshot, but the transfer gets no further',
  'snapshot-after-snapshot':
    'whenever the follower has installed a snapshot, the leader has dropped the entries after it, and sends the next one',
};

/** Checks that a follower gets further while it and its leader hear each other. */
export const replicationAdvances: Property = {
  id: 'replication-advances',
  sentence:
    'While a leader and a follower that is behind hear each other, replication between them advances. A leader and its followers commit what a quorum holds without waiting for a further write, and a leader refuses no request without a cause.',
  family: 'raft',
  assumes: ['damage<=f', 'drift<=rho'],
  needs: 'virtual-time',
  hears: ['core-messages'],
  watch: (context) =>
    reportedAtEnd(context, (fail) => {
      const checked = checkedCount(context, 'followers of a leader');
      const nameOf = hostNamer(context);
      const leaderships = Leaderships.of(context);
      const timings = timingsOf(context);
      const atSlowest = (us: number): number => Math.ceil(us / (1 - context.rhoPpm / 1_000_000));
      /** By leader and follower. */
      const links: ReplicationLink[][] = [];
      const lastIndexes: number[] = [];
      const boots: number[] = [];
      const commits: number[] = [];

      const newLink = (node: number, follower: number, term: number): ReplicationLink => {
        checked.count += 1;
        return new ReplicationLink({
          followerName: nameOf(follower),
          heartbeatUs: atSlowest(timings.heartbeatUs),
          snapshotRetryUs: atSlowest(timings.snapshotRetryUs),
          keepsEntriesFor: (bytes) =>
            (lastIndexes[node] ?? 0) < (timings.roomyLogEntries ?? 0) &&
            bytes <= (timings.smallSnapshotBytes ?? 0),
          stalled: (rule, trips) =>
            fail({
              rule,
              message: `Replication from ${nameOf(node)} to ${nameOf(follower)} was stuck in term ${term}: ${symptoms[rule]}.`,
              about: { term },
              expected: side('it advances', 'Messages arrived in both directions.'),
              observed: side(
                'it is stuck',
                `${trips.length} round trips brought ${nameOf(follower)} no further.`,
              ),
              evidence: trips.map((trip) => ({ ...trip, node })),
            }),
        });
      };
      const linkOf = (node: number, follower: number, term: number): ReplicationLink | undefined => {
        const ofLeader = links[node];
        if (ofLeader === undefined || leaderships.at(node)?.term !== term) return undefined;
        ofLeader[follower] ??= newLink(node, follower, term);
        return ofLeader[follower];
      };
      const excuseLeader = ({ node, at }: Envelope): void => links[node]?.forEach((link) => link.excuse(at));

      const ofLinks: Handlers = {
        leaderElected({ lastIndex }, { node }) {
          links[node] = [];
          lastIndexes[node] = lastIndex;
        },
        entryAppended({ index }, { node }) {
          lastIndexes[node] = index;
        },
        recovered(_o, { node, boot, at }) {
          boots[node] = boot;
          commits[node] = 0;
          links.forEach((ofLeader) => ofLeader[node]?.excuse(at));
        },
        committed({ index }, { node }) {
          commits[node] = index;
        },
        snapshotRestored({ index, from }, { node }) {
          // After a restart, a server's term may be older than the one that committed its snapshot.
          if (from === 'leader') commits[node] = index;
        },
        // The leader's log has every committed entry, so it cannot differ from the follower's there.
        appendRejected({ leader, term, prev }, { node, at }) {
          const commit = commits[node] ?? 0;
          if (prev > commit) return;
          const rejected = `rejected the entries after ${prev} from its leader ${nameOf(leader)}`;
          fail({
            rule: 'rejects-committed',
            message: `${nameOf(node)} ${rejected}, although it knew that all entries up to ${commit} were committed.`,
            about: { term, entry: prev },
            expected: side('it accepts them', 'Two logs cannot differ in a committed entry.', prev),
            observed: side('it rejects them', `${nameOf(node)} had the commit index ${commit}.`, commit),
            evidence: [{ at, node, text: rejected }],
          });
        },
        // The leader believes it, and sends those entries again and again.
        appendUnderstated({ leader, term, last, index }, { node, at }) {
          const said = `accepted the entries up to ${last} from its leader ${nameOf(leader)}, but acknowledged only those up to ${index}`;
          fail({
            rule: 'acknowledges-too-little',
            message: `${nameOf(node)} ${said}.`,
            about: { term, entry: last },
            expected: side('it acknowledges all', 'That includes entries which it already had.', last),
            observed: side('it acknowledges fewer', `${nameOf(node)} answered with ${index}.`, index),
            evidence: [{ at, node, text: said }],
          });
        },
        membersChanged: (_o, e) => excuseLeader(e),
        roundSent({ asksForSleep }, e) {
          if (asksForSleep) excuseLeader(e);
        },
        appendSent: (o, { node, at }) => linkOf(node, o.follower, o.term)?.appendSent(o, at),
        appendAnswered: (o, { node, at }) =>
          linkOf(node, o.follower, o.term)?.appendAnswered(o, boots[o.follower] ?? 1, at),
        chunkSent: (o, { node, at }) => linkOf(node, o.follower, o.term)?.chunkSent(o, at),
        chunkDamaged: (o: ChunkDamaged, { node }) => linkOf(node, o.follower, o.term)?.chunkDamaged(),
        chunkAnswered: (o, { node, at }) => linkOf(node, o.follower, o.term)?.chunkAnswered(o, at),
        roundAnswered({ follower, term, round }, { node, at }) {
          const sentAt = leaderships.at(node)?.sentAt[round] ?? -Infinity;
          linkOf(node, follower, term)?.roundAnswered(sentAt, lastIndexes[node] ?? 0, at);
        },
      };
      // `progress` reports a change that hangs at once, but it is off in runs without a healing.
      const rules = [commitsAdvance, commitsReachFollowers, refusalsExplained, changesEnd];
      return inOrder([ofLinks, ...rules.map((rule) => rule(context, fail))]);
    }),
};
