/** Words the two findings of `election-safety.ts`. */
import { side, type Evidence, type Violation } from '../finding.ts';
import type { WatchContext } from '../property.ts';
import { hostNamer } from '../words.ts';
import type { Election } from './elections.ts';
import type { Members } from './members/members.ts';

/** A message shows that its sender acts as the leader, but not that it has won an election. */
function isMessage({ observation }: Evidence): boolean {
  return observation?.kind === 'raftSent';
}

export function twoLeaders(context: WatchContext, earlier: Election, later: Election): Violation {
  const nameOf = hostNamer(context);
  const { term } = later;
  const first = nameOf(earlier.leader);
  const second = nameOf(later.leader);
  const evidence = [earlier.evidence, later.evidence];
  const elected = `Two leaders in term ${term}: ${first} was elected, and then ${second} too.`;
  const acted = `Two leaders in term ${term}: ${first} acted as leader of that term, and then ${second} did too.`;
  const became = (election: Election): string =>
    isMessage(election.evidence) ? 'sent a message as leader' : 'was elected leader';
  return {
    rule: 'two-leaders',
    message: evidence.some(isMessage) ? acted : elected,
    about: { term },
    expected: side(
      `term ${term}: ${first}`,
      `${first} ${became(earlier)} of term ${term}, and a term has one leader.`,
    ),
    observed: side(`term ${term}: ${second}`, `${second} ${became(later)} of that term too.`),
    evidence,
  };
}

export function noMajority(context: WatchContext, election: Election, members: Members): Violation {
  const nameOf = hostNamer(context);
  const { term, hasVoteOf, evidence } = election;
  const leader = nameOf(election.leader);
  const all = members.votersOf(election.leader);
  const voters = all.filter((server) => hasVoteOf?.(server) === true);
  const needed = members.neededBy(election.leader);
  const names = voters.length === 0 ? 'no server' : voters.map(nameOf).join(', ');
  return {
    rule: 'no-majority',
    message: `${leader} became leader of term ${term} without a majority: in that term ${names} voted for it, and ${needed} votes are needed.`,
    about: { term },
    expected: side(`${needed} votes`, `A leader of term ${term} has the votes of a majority of that term.`),
    observed: side(
      voters.length === 0 ? 'no vote' : `${voters.length} of ${all.length} votes`,
      `${leader} became leader of term ${term}; in that term ${names} voted for it.`,
    ),
    evidence: [{ ...evidence, text: `${evidence.text}, with the votes of ${names}` }],
  };
}
