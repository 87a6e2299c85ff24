/**
 * Quorum algebra over a configuration. A joint configuration has two halves, and a quorum needs a majority of
 * each (paper, section 6); outside a change `outgoing` is empty. Learners never count.
 */

export interface Configuration {
  readonly incoming: readonly number[];
  readonly outgoing: readonly number[];
  readonly learners: readonly number[];
}

export function majorityOf(n: number): number {
  return (n >>> 1) + 1;
}

/** Whether `replica` votes in either half. */
export function isVoter(configuration: Configuration, replica: number): boolean {
  return configuration.incoming.includes(replica) || configuration.outgoing.includes(replica);
}

/** All voters of both halves, ascending, each once. */
export function votersOf(configuration: Configuration): readonly number[] {
  const { incoming, outgoing } = configuration;
  if (outgoing.length === 0) return incoming;
  return [...new Set([...incoming, ...outgoing])].sort((a, b) => a - b);
}

/** The outcome of a vote: `won` and `lost` are final, `pending` is neither yet. */
export type VoteResult = 'won' | 'lost' | 'pending';

function majorityVotes(voters: readonly number[], granted: readonly (boolean | undefined)[]): VoteResult {
  if (voters.length === 0) return 'won';
  let yes = 0;
  let missing = 0;
  for (const voter of voters) {
    const vote = granted[voter];
    if (vote === true) yes += 1;
    else if (vote === undefined) missing += 1;
  }
  const needed = majorityOf(voters.length);
  if (yes >= needed) return 'won';
  return yes + missing >= needed ? 'pending' : 'lost';
}

/** Counts votes, indexed by replica id; a replica without an entry has not answered. */
export function voteResult(
  configuration: Configuration,
  granted: readonly (boolean | undefined)[],
): VoteResult {
  const incoming = majorityVotes(configuration.incoming, granted);
  const outgoing = majorityVotes(configuration.outgoing, granted);
  if (incoming === 'lost' || outgoing === 'lost') return 'lost';
  return incoming === 'won' && outgoing === 'won' ? 'won' : 'pending';
}

/**
 * The highest value above `least` that a majority of `voters` has reached, `least` where there is none;
 * `values` is indexed by replica id. A voter without a value has reached nothing.
 */
function majorityIndex(voters: readonly number[], values: ArrayLike<number>, least: number): number {
  const needed = majorityOf(voters.length);
  // Mostly too few are past it, and that is all.
  if (howManyReached(voters, values, least + 1) < needed) return least;
  // Mostly the voters have few different values. Counting how many reach each beats a sort then, and
  // allocates nothing.
  let best = least;
  for (const voter of voters) {
    const value = values[voter];
    if (value !== undefined && value > best && howManyReached(voters, values, value) >= needed) best = value;
  }
  return best;
}

function howManyReached(voters: readonly number[], values: ArrayLike<number>, value: number): number {
  let reached = 0;
  for (const voter of voters) {
    const own = values[voter];
    if (own !== undefined && own >= value) reached += 1;
  }
  return reached;
}

/**
 * The highest index that a quorum holds: the lower of the two halves' majorities.
 * @param least an index that is known to be reached; below it nothing is counted
 */
export function quorumIndexOf(
  configuration: Configuration,
  matchIndex: ArrayLike<number>,
  least = 0,
): number {
  const incoming = majorityIndex(configuration.incoming, matchIndex, least);
  if (configuration.outgoing.length === 0) return incoming;
  return Math.min(incoming, majorityIndex(configuration.outgoing, matchIndex, least));
}
