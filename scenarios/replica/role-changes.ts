/**
 * An operator who gives each server any role: voter, learner or none. A voter may become a learner and then a
 * voter again, so a few servers last for any number of changes.
 */
import { oneOf, type Words } from '../../sim/random/distributions.ts';
import { LAST_MEMBERS } from '../engine/author/last-read.ts';
import type { Range, Workload } from '../engine/author/scenario.ts';
import { closedLoop, drawRange } from '../engine/author/workload.ts';

/** So many servers are never removed. */
const SERVERS_MIN = 3;
/** With one or two voters, a majority needs each of them. With three, it can do without the leader. */
const voterCounts = [1, 2, 3, 3];
/** How long new voters may take to get the log. */
const WITHIN_US = 1_000_000;

/**
 * The first client changes the members, and at times transfers the leadership.
 * @param others what the other clients do
 */
export function roleChanges(everyMs: Range, others: Workload): Workload {
  return {
    draw(context) {
      if (context.client > 0) return others.draw(context);
      const { servers, totalUs, random } = context;
      const left = Array.from({ length: servers }, (_, host) => host);
      return closedLoop(totalUs, (operations) => {
        const waitUs = drawRange(everyMs, random) * 1_000;
        if (left.length > SERVERS_MIN && random.below(10) === 0) left.splice(random.below(left.length), 1);
        const change = { f: 'changeMembers', ...rolesOf(left, random), replaces: LAST_MEMBERS };
        operations.push(
          { waitUs, op: { f: 'members' } },
          { waitUs: 0, op: { ...change, withinUs: WITHIN_US } },
        );
        if (random.below(4) === 0)
          operations.push({ waitUs: 0, op: { f: 'transfer', target: oneOf(change.voters, random) } });
        return waitUs;
      });
    },
  };
}

function rolesOf(servers: readonly number[], random: Words): { voters: number[]; learners: number[] } {
  const learners = [...servers];
  const count = oneOf(voterCounts, random);
  const voters = Array.from({ length: count }).flatMap(() =>
    learners.splice(random.below(learners.length), 1),
  );
  return { voters: voters.sort((a, b) => a - b), learners };
}
