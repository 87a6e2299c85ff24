/**
 * Election safety (paper, figure 3): at most one leader can be elected in a term. The reason is that a leader
 * needs the votes of a majority in that term. So if votes are observed, they are counted as well. A vote from
 * another term then shows at the first election that it decides, even if there is no second leader.
 */
import { evidence, side, type Evidence, type Violation } from '../finding.ts';
import { reworded } from '../former-messages.ts';
import { checkedCount } from '../checked-count.ts';
import { madeAt } from '../map-entries.ts';
import { hostNamer } from '../words.ts';
import { followRaft, type Fail } from './heard/follow-raft.ts';
import { Members } from './members.ts';
import { inGroup, noteEvidence } from './noted/notes.ts';
import type { Property } from '../property.ts';

/** A message shows that its sender acts as the leader, but not that it has won an election. */
function isMessage({ observation }: Evidence): boolean {
  return observation?.kind === 'raftSent';
}

function twoLeaders(
  term: number,
  one: Evidence,
  other: Evidence,
  nameOf: (host: number) => string,
): Violation {
  const first = nameOf(one.node);
  const second = nameOf(other.node);
  const elected = `Two leaders in term ${term}: ${first} was elected, and then ${second} too.`;
  const acted = `Two leaders in term ${term}: ${first} acted as leader of that term, and then ${second} did too.`;
  const became = (leader: Evidence): string =>
    isMessage(leader) ? 'sent a message as leader' : 'was elected leader';
  return {
    rule: 'two-leaders',
    ...reworded(isMessage(one) || isMessage(other) ? acted : elected, elected),
    about: { term },
    expected: side(
      `term ${term}: ${first}`,
      `${first} ${became(one)} of term ${term}, and a term has one leader.`,
    ),
    observed: side(`term ${term}: ${second}`, `${second} ${became(other)} of that term too.`),
    evidence: [one, other],
  };
}

/** Checks that a term has one leader, elected by a majority. */
export const electionSafety: Property = {
  id: 'election-safety',
  sentence: 'At most one leader is elected in a term, and it has the votes of a majority in that term.',
  family: 'raft',
  assumes: [],
  needs: 'nothing',
  hearsMessages: true,
  watch(context) {
    const checked = checkedCount(context, 'elections');
    const nameOf = hostNamer(context);
    const leaders = new Map<string, Evidence>();
    /** By voter: the candidate that it voted for in each term. */
    const votes: Map<number, number>[] = Array.from({ length: context.hosts }, () => new Map());
    /** Systems that report no votes are checked by their leaders alone. */
    let reportsVotes = false;
    const members = Members.of(context);

    /** False after a violation. */
    const elect = (term: number, group: string | null, election: Evidence, fail: Fail): boolean => {
      const first = madeAt(leaders, inGroup(group, term), () => election);
      // A note and a message may show the same election.
      if (first === election || first.node !== election.node) checked.count += 1;
      if (first.node !== election.node) fail(twoLeaders(term, first, election, nameOf));
      return first.node === election.node;
    };

    // The note of a vote may be late or lost, so notes show no majority.
    const programs = followRaft(context, ['raft.leads'], (fail) => ({
      'raft.leads': (note) => elect(note.term, note.group, noteEvidence(note), fail),
    }));

    return {
      end: programs.end,
      on: {
        ...programs.on,
        voted: (o, e) => {
          reportsVotes = true;
          votes[e.node]?.set(o.term, o.candidate);
        },
        leaderElected: (o, e) => {
          const election = evidence(o, e, `was elected leader of term ${o.term}`);
          const isOnly = elect(o.term, null, election, (violation) => context.fail(violation));
          if (!isOnly || !reportsVotes) return;
          const votedForIt = (server: number): boolean => votes[server]?.get(o.term) === e.node;
          if (members.isQuorum(e.node, votedForIt)) return;
          const leader = nameOf(e.node);
          const all = members.votersOf(e.node);
          const voters = all.filter(votedForIt);
          const needed = members.neededBy(e.node);
          const names = voters.length === 0 ? 'no server' : voters.map(nameOf).join(', ');
          context.fail({
            rule: 'no-majority',
            message: `${leader} became leader of term ${o.term} without a majority: in that term ${names} voted for it, and ${needed} votes are needed.`,
            about: { term: o.term },
            expected: side(
              `${needed} votes`,
              `A leader of term ${o.term} has the votes of a majority of that term.`,
            ),
            observed: side(
              voters.length === 0 ? 'no vote' : `${voters.length} of ${all.length} votes`,
              `${leader} became leader of term ${o.term}; in that term ${names} voted for it.`,
            ),
            evidence: [evidence(o, e, `was elected leader of term ${o.term}, with the votes of ${names}`)],
          });
        },
      },
    };
  },
};
