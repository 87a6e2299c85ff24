/**
 * Election safety (Raft paper, figure 3): at most one leader can be elected in a term. The reason is that a
 * leader needs the votes of a majority in that term. So if votes are observed, they are counted as well. A
 * vote from another term then shows at the first election that it decides, even if there is no second leader.
 */
import { checkedCount } from '../checked-count.ts';
import { inGroup } from '../from-notes/notes.ts';
import type { Property } from '../property.ts';
import { noMajority, twoLeaders } from './election-findings.ts';
import { followElections, type Election } from './elections.ts';
import { Members } from './members/members.ts';

/** Checks that a term has one leader, elected by a majority. */
export const electionSafety: Property = {
  id: 'election-safety',
  sentence: 'At most one leader is elected in a term, and it has the votes of a majority in that term.',
  family: 'raft',
  assumes: [],
  needs: 'nothing',
  hears: ['raft-messages'],
  watch(context) {
    const checked = checkedCount(context, 'elections');
    const members = Members.of(context);
    const firstByTerm = new Map<string, Election>();

    return followElections(context, (election, fail) => {
      const { leader, term, group, hasVoteOf } = election;
      const first = firstByTerm.getOrInsertComputed(inGroup(group, term), () => election);
      const isRepeat = first !== election && first.leader === leader;
      if (!isRepeat) checked.count += 1;

      if (first.leader !== leader) {
        fail(twoLeaders(context, first, election));
      } else if (hasVoteOf !== null && !members.isQuorum(leader, hasVoteOf)) {
        fail(noMajority(context, election, members));
      }
    });
  },
};
