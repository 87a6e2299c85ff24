/**
 * Finds a replica that could win an election although it lacks a committed entry. Raft rules that out: each
 * majority has a voter whose log is newer than that of such a candidate (paper, section 5.4.3).
 */
import { listed } from '../../listed.ts';

export interface Entry {
  readonly index: number;
  readonly term: number;
}

/** The replicas of one group at one instant. */
export interface Replicas {
  readonly hosts: readonly number[];
  /** Whether its log is known, and does not have the committed entry. */
  lacksEntry(host: number): boolean;
  /** The last entry of its log. Null if that is not known, or if the replica does not vote. */
  lastOf(host: number): Entry | null;
  /** Whether the hosts of which `votes` is true elect the candidate, by the members that it knows. */
  isQuorum(candidate: number, votes: (host: number) => boolean): boolean;
}

/** @returns the candidate, and then just enough voters. Null if no such candidate could win */
export function sideThatCouldWin(replicas: Replicas): readonly number[] | null {
  for (const candidate of replicas.hosts) {
    const own = replicas.lacksEntry(candidate) ? replicas.lastOf(candidate) : null;
    if (own === null) continue;
    const wouldVote = (host: number): boolean => isAtLeastAsNew(own, replicas.lastOf(host));
    if (replicas.isQuorum(candidate, wouldVote))
      return fewestVoters(replicas, candidate, replicas.hosts.filter(wouldVote));
  }
  return null;
}

/** The rule by which a replica grants its vote (section 5.4.1). */
function isAtLeastAsNew(candidate: Entry, voter: Entry | null): boolean {
  return voter !== null && (candidate.term - voter.term || candidate.index - voter.index) >= 0;
}

/** Among a bare majority, every winner needs the candidate's vote, so no holder of the entry can win. */
function fewestVoters(replicas: Replicas, candidate: number, willing: readonly number[]): readonly number[] {
  let voters = willing.filter((host) => host !== candidate);
  for (const spare of voters) {
    const fewer = voters.filter((host) => host !== spare);
    if (replicas.isQuorum(candidate, (host) => host === candidate || fewer.includes(host))) voters = fewer;
  }
  return [candidate, ...voters];
}

/** @param did `n1 committed entry 40` @param side names, as `sideThatCouldWin` orders them */
export function couldWinWords(did: string, [candidate, ...voters]: readonly string[]): string {
  const votes = voters.length === 0 ? '' : `: ${listed(voters)} would vote for it`;
  return `${did}, but ${candidate!} does not have that entry and could win the next election${votes}.`;
}
