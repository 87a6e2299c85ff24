/** Coverage goals of groups whose members change. */
import { Leaders } from '../../properties/run/leaders.ts';
import { follow, coverageGoal, seen, type CoverageGoal } from '../engine/author/coverage-goal.ts';

/**
 * A change takes three entries: new members join as learners, old and new voters decide together, the new
 * ones decide alone.
 */
type Step = 'learners' | 'joint' | 'final';

/** A leader crashes after it has appended the entry of this step, and before it has committed it. */
function crashedAt(wanted: Step, sentence: string): CoverageGoal {
  return coverageGoal(`crashed-in-${wanted}-step`, sentence, (hit) => {
    const leaders = new Leaders();
    const followed = follow(leaders, Leaders.kinds);
    const wasJoint = new Map<number, boolean>();
    const uncommitted = new Map<number, { readonly step: Step; readonly index: number }>();
    return {
      ...followed,
      membersChanged({ since, outgoing }, { node }) {
        const step = outgoing.length > 0 ? 'joint' : wasJoint.get(node) === true ? 'final' : 'learners';
        wasJoint.set(node, step === 'joint');
        if (leaders.termOf(node) > 0) uncommitted.set(node, { step, index: since });
        else uncommitted.delete(node);
      },
      committed({ index }, { node }) {
        if (index >= (uncommitted.get(node)?.index ?? Infinity)) uncommitted.delete(node);
      },
      crashed(observation, envelope) {
        if (leaders.termOf(envelope.node) > 0 && uncommitted.get(envelope.node)?.step === wanted) hit();
        followed.crashed?.(observation, envelope);
      },
    };
  });
}

export const memberGoals: readonly CoverageGoal[] = [
  seen(
    'members-changed',
    'A membership change reached joint consensus, in which both the old and the new voters must agree.',
    'membersChanged',
    (o) => o.outgoing.length > 0,
  ),
  seen(
    'members-disjoint',
    'A membership change replaced all voters at once.',
    'membersChanged',
    ({ voters, outgoing }) => outgoing.length > 0 && !voters.some((voter) => outgoing.includes(voter)),
  ),
  coverageGoal('leader-removed', 'A leader removed itself from the group.', (hit) => {
    const leaders = new Leaders();
    return {
      ...follow(leaders, Leaders.kinds),
      membersChanged({ voters, outgoing }, { node }) {
        if (leaders.termOf(node) > 0 && outgoing.length === 0 && !voters.includes(node)) hit();
      },
    };
  }),
  // The others tell it only when it asks for votes, so it knew nothing until then.
  seen(
    'removed-unaware',
    'A removed server asked for votes, and only then learned of its removal.',
    'removed',
  ),
  coverageGoal(
    'promoted-in-failure',
    'A learner was promoted to a voter while another voter was down.',
    (hit) => {
      const down = new Set<number>();
      const learners = new Set<number>();
      return {
        crashed: (_, { node }) => void down.add(node),
        recovered: (_, { node }) => void down.delete(node),
        membersChanged(o, { node }) {
          if (o.learners.includes(node)) learners.add(node);
          else if (learners.delete(node) && o.voters.includes(node)) {
            if ([...o.voters, ...o.outgoing].some((one) => one !== node && down.has(one))) hit();
          }
        },
      };
    },
  ),
  crashedAt(
    'learners',
    'A leader crashed before it had committed the first step of a membership change, which adds learners.',
  ),
  crashedAt(
    'joint',
    'A leader crashed before it had committed the joint configuration of a membership change.',
  ),
  crashedAt(
    'final',
    'A leader crashed before it had committed the final configuration of a membership change.',
  ),
];
