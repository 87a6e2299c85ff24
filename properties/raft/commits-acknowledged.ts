/**
 * A leader knows nothing of its followers' logs until they tell it in its own term (paper, figure 2:
 * matchIndex is reinitialized after an election). One that counts without being told is mostly still right,
 * because the entry is on its way, so this property checks the rule itself.
 */
import { side } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import type { Property } from '../property.ts';
import { hostNamer } from '../words.ts';
import { Members } from './members/members.ts';
import { reportedAtEnd } from './reported-at-end.ts';

interface Leader {
  readonly term: number;
  readonly electedAt: number;
  /** By follower: the highest index that it has acknowledged in this term. */
  readonly acknowledged: number[];
}

/** Checks that a leader commits only what a quorum has acknowledged to it. */
export const commitsAcknowledged: Property = {
  id: 'commits-acknowledged',
  sentence: 'A leader commits an entry only after a quorum has acknowledged it to that leader, in its term.',
  family: 'raft',
  assumes: [],
  needs: 'virtual-time',
  hears: ['core-messages'],
  watch(context) {
    const checked = checkedCount(context, 'commits of a leader');
    const nameOf = hostNamer(context);
    const members = Members.of(context);
    const leaders: Leader[] = [];
    return reportedAtEnd(context, (fail) => ({
      leaderElected({ term }, { node, at }) {
        leaders[node] = { term, electedAt: at, acknowledged: [] };
      },
      appendAnswered({ follower, term, success, index }, { node }) {
        const leader = leaders[node];
        if (success && leader?.term === term && index > (leader.acknowledged[follower] ?? 0))
          leader.acknowledged[follower] = index;
      },
      committed({ index, leading }, { node, at }) {
        const leader = leaders[node];
        if (!leading || leader === undefined) return;
        checked.count += 1;
        const counts = (server: number): boolean =>
          server === node || (leader.acknowledged[server] ?? 0) >= index;
        if (members.isQuorum(node, counts)) return;
        const { term, electedAt } = leader;
        const counted = members.votersOf(node).filter(counts);
        const by = counted.map(nameOf).join(', ') || 'no voter';
        fail({
          rule: 'not-acknowledged',
          message: `${nameOf(node)} committed entry ${index} as the leader of term ${term}, although no quorum had acknowledged that entry in this term.`,
          about: { term, entry: index },
          expected: side(members.neededBy(node), 'So many voters must be known to have the entry.', index),
          observed: side(String(counted.length), `The leader knew that only of ${by}.`, index),
          evidence: [
            { at: electedAt, node, text: `became leader of term ${term}` },
            { at, node, text: `committed entry ${index} before a quorum had acknowledged it` },
          ],
        });
      },
    }));
  },
};
