/** Reaches of groups whose members change. */
import { Leaders } from '../../../properties/run/leaders.ts';
import { follow, reach, seen, type Reach } from '../../engine/author/reach.ts';

/**
 * A change takes three entries: new members join as learners, old and new voters decide together, the new
 * ones decide alone.
 */
type Step = 'learners' | 'joint' | 'final';

/** A leader crashes after it has appended the entry of this step, and before it has committed it. */
function crashedAt(wanted: Step, sentence: string): Reach {
  return reach(`crashed-in-${wanted}-step`, sentence, (hit) => {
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

export const memberReaches: readonly Reach[] = [
  seen(
    'members-changed',
    'Old and new voters of a group decided together.',
    'membersChanged',
    (o) => o.outgoing.length > 0,
  ),
  seen(
    'members-disjoint',
    'A group got members of which none had been one before.',
    'membersChanged',
    ({ voters, outgoing }) => outgoing.length > 0 && !voters.some((voter) => outgoing.includes(voter)),
  ),
  reach('leader-removed', 'A leader removed itself from the group.', (hit) => {
    const leaders = new Leaders();
    return {
      ...follow(leaders, Leaders.kinds),
      membersChanged({ voters, outgoing }, { node }) {
        if (leaders.termOf(node) > 0 && outgoing.length === 0 && !voters.includes(node)) hit();
      },
    };
  }),
  // The others tell it only when it asks for votes, so it knew nothing until then.
  seen('removed-unaware', 'A removed server campaigned, and was told that it is no member.', 'removed'),
  reach('promoted-in-failure', 'A learner got its vote while another member was down.', (hit) => {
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
  }),
  crashedAt('learners', 'A leader crashed while it added learners.'),
  crashedAt('joint', 'A leader crashed while it let old and new voters decide together.'),
  crashedAt('final', 'A leader crashed while it left the decisions to the new voters.'),
];
