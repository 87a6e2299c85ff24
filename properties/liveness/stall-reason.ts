/** Explains a lack of progress, as far as the observations show: no leader, no commit, a server behind. */
import type { Envelope } from '../../core/observe.ts';
import type { Handlers } from '../property.ts';
import { LogBook } from '../raft/log-book.ts';
import { hostNamer, seconds } from '../words.ts';
import { leaderIn, type Setting } from './health.ts';

interface StallReason {
  readonly on: Handlers;
  /** A sentence; null for a system without replicas, which has neither leaders nor entries. */
  explain(at: number): string | null;
}

export function stallReason(setting: Setting): StallReason {
  const { context, health } = setting;
  const nameOf = hostNamer(context);
  const book = LogBook.of(context);
  let hasRecovered = false;
  let electionsSince = 0;
  let candidaciesSince = 0;
  let highestTerm = 0;
  let termAtHealing = 0;
  let lastCommitAt = 0;
  let lastElected = -1;
  let lastElectedAt = 0;

  const leadership = (at: number): string => {
    const leader = leaderIn(setting);
    if (leader === undefined) {
      return electionsSince === 0
        ? `there was no leader in the ${seconds(at - health.healedAt)} since, in ${candidaciesSince} candidacies`
        : `there is no leader; ${electionsSince} were elected since, the last ${nameOf(lastElected)} ${seconds(at - lastElectedAt)} ago`;
    }
    const leading = `${nameOf(leader.node)} leads term ${leader.leads}`;
    if (electionsSince > 2)
      return `terms churn: ${electionsSince} leaders since, now ${nameOf(leader.node)} of term ${leader.leads}`;
    if (lastCommitAt < health.healedAt) return `${leading}, but nothing was committed since`;
    return `${leading}; the commit index last rose ${seconds(at - lastCommitAt)} ago, to ${leader.commit}`;
  };
  const committed = (_o: unknown, e: Envelope): void => {
    lastCommitAt = e.at;
  };

  return {
    on: {
      healed() {
        electionsSince = 0;
        candidaciesSince = 0;
        termAtHealing = highestTerm;
      },
      campaigned(o) {
        candidaciesSince += 1;
        highestTerm = Math.max(highestTerm, o.term);
      },
      leaderElected(o, e) {
        electionsSince += 1;
        lastElected = e.node;
        lastElectedAt = e.at;
        highestTerm = Math.max(highestTerm, o.term);
      },
      recovered: () => (hasRecovered = true),
      committed,
      snapshotRestored: committed,
    },
    explain(at) {
      if (!hasRecovered && highestTerm === 0 && lastCommitAt === 0) return null;
      const healed = health.servers.filter(({ node }) => health.isHealed(node));
      const stopped = healed
        .filter(({ stop }) => stop !== '')
        .map(({ node, stop }) => `${nameOf(node)} (${stop})`);
      const parts: string[] = [];
      if (stopped.length > 0) parts.push(`stopped for good: ${stopped.join(', ')}`);
      parts.push(leadership(at));
      if (highestTerm > termAtHealing) parts.push(`terms went from ${termAtHealing} to ${highestTerm}`);
      const top = book.committed.last;
      const behind = healed.filter(({ node }) => book.log(node).last < top);
      const ends = behind.map(({ node }) => `${nameOf(node)}'s log ends at ${book.log(node).last}`);
      if (behind.length > 0) parts.push(`${ends.join(', ')}, while ${top} is committed`);
      return `Why: ${parts.join('; ')}.`;
    },
  };
}
