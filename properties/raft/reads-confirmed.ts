/**
 * A leader may have been replaced without knowing it, so it asks a quorum before it answers a read (Ongaro's
 * thesis, 6.4). One that does not is nearly always still right, so this property checks the rule itself.
 */
import type { Envelope } from '../../core/observe.ts';
import { side, type Violation } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import type { Property } from '../property.ts';
import { hostNamer, seconds } from '../words.ts';
import { Leaderships } from './leaderships.ts';
import { Members } from './members/members.ts';
import { reportedAtEnd } from './reported-at-end.ts';
import { timingsOf } from './timings.ts';

interface Read {
  readonly at: number;
  /** A heartbeat confirms the read if it was sent at most so long before; 0 without a lease. */
  readonly leaseUs: number;
}

interface Leader {
  /** By follower: the latest round whose response has arrived. */
  readonly answered: number[];
  /** By reader. */
  reads: (Read | undefined)[];
  /** The target of a transfer gets its votes at once, so there is no lease for the rest of the term. */
  hasTransferred: boolean;
}

/** Checks that a leader knows that it still leads when it answers a read. */
export const readsConfirmed: Property = {
  id: 'reads-confirmed',
  sentence:
    'A leader answers a read only after a quorum has responded to a heartbeat that was sent since the read arrived, or within its lease.',
  family: 'raft',
  assumes: ['drift<=rho'],
  needs: 'virtual-time',
  hears: ['core-messages'],
  watch(context) {
    const checked = checkedCount(context, 'reads at a leader');
    const nameOf = hostNamer(context);
    const members = Members.of(context);
    const leaderships = Leaderships.of(context);
    const { electionMinUs } = timingsOf(context);
    const leaders: Leader[] = [];

    const unconfirmed = (
      read: Read,
      reader: number,
      term: number,
      by: readonly number[],
      { node, at }: Envelope,
    ): Violation => {
      const since = read.leaseUs === 0 ? 'since' : `later than ${seconds(read.leaseUs)} before`;
      return {
        rule: read.leaseUs === 0 ? 'no-quorum' : 'no-lease',
        message: `${nameOf(node)} served a read of ${nameOf(reader)} as the leader of term ${term}, although no quorum had responded to a heartbeat sent ${since} the read arrived.`,
        about: { term },
        expected: side(members.neededBy(node), 'So many voters must confirm that there is no newer leader.'),
        observed: side(String(by.length), `It was confirmed by ${by.map(nameOf).join(', ') || 'no voter'}.`),
        evidence: [
          { at: read.at, node, text: `received a read of ${nameOf(reader)}` },
          { at, node, text: 'answered the read before a quorum had confirmed it' },
        ],
      };
    };

    return reportedAtEnd(context, (fail) => ({
      leaderElected(_o, { node }) {
        leaders[node] = { answered: [], reads: [], hasTransferred: false };
      },
      transferStarted(_o, { node }) {
        if (leaders[node] !== undefined) leaders[node].hasTransferred = true;
      },
      membersChanged(_o, { node }) {
        // A quorum of the former members may have confirmed these.
        if (leaders[node] !== undefined) leaders[node].reads = [];
      },
      roundAnswered({ follower, term, round }, { node }) {
        const answered = leaders[node]?.answered;
        if (answered !== undefined && leaderships.at(node)?.term === term)
          answered[follower] = Math.max(answered[follower] ?? 0, round);
      },
      readArrived({ reader, mayUseLease }, { node, at }) {
        const leader = leaders[node];
        if (leader === undefined) return;
        leader.reads[reader] = { at, leaseUs: mayUseLease && !leader.hasTransferred ? electionMinUs : 0 };
      },
      readAnswered({ reader }, e) {
        const leadership = leaderships.at(e.node);
        const leader = leaders[e.node];
        const read = leader?.reads[reader];
        if (leadership === undefined || leader === undefined || read === undefined) return;
        checked.count += 1;
        const confirms = (server: number): boolean =>
          server === e.node ||
          (leadership.sentAt[leader.answered[server] ?? 0] ?? -Infinity) >= read.at - read.leaseUs;
        if (members.isQuorum(e.node, confirms)) return;
        fail(unconfirmed(read, reader, leadership.term, members.votersOf(e.node).filter(confirms), e));
      },
    }));
  },
};
