/**
 * The part of `replication-advances` for the writes that a leader refuses. A flag that is never cleared, or a
 * counter that leaks, makes it refuse all of them until the next election. In a run with faults, that
 * election mostly comes before any client has given up.
 */
import { evidence, side, type Violation } from '../../finding.ts';
import type { Handlers, WatchContext } from '../../property.ts';
import { hostNamer, seconds } from '../../words.ts';
import { LeaderBook, type LeaderState } from './leader-book.ts';
import { timingsOf } from '../timings.ts';

/** After its disk has hung, a leader may handle requests before its timers. */
const LATE_REFUSALS_MAX = 2;

export function refusalsExplained(context: WatchContext, fail: (violation: Violation) => void): Handlers {
  const leaders = LeaderBook.of(context);
  const { electionMaxUs, heartbeatUs } = timingsOf(context);
  const transferMaxUs = (electionMaxUs + heartbeatUs) / (1 - context.rhoPpm / 1_000_000);
  /** By server. */
  const applied: number[] = [];
  /** By server: the instants at which it has refused for a transfer whose time was over. */
  const lateAt: Set<number>[] = [];
  /** By server: the attempts that wait behind the commands of a user's machine. */
  const queued: Set<string>[] = [];

  /** @returns why the refusal is untrue; null if it may be true */
  const objectionTo = (code: string, leader: LeaderState, node: number, at: number): string | null => {
    if (code === 'TOO_MANY_PROPOSALS' && (queued[node]?.size ?? 0) > 0) return null;
    if (code === 'TOO_MANY_PROPOSALS' || code === 'UNCOMMITTED_FULL')
      // Near the quota, a leader also refuses until it has applied what it has committed.
      return leader.appended > 0 && (applied[node] ?? 0) >= leader.appended
        ? 'it had applied all of its entries'
        : null;
    if (code !== 'TRANSFERRING') return null;
    if (leader.transferSince === null) return 'it had no transfer under way';
    const lastedUs = at - leader.transferSince;
    if (lastedUs <= transferMaxUs) return null;
    const isLate = (lateAt[node]?.add(at).size ?? 0) > LATE_REFUSALS_MAX;
    return isLate ? `its transfer had begun ${seconds(lastedUs)} before, and had to be given up` : null;
  };

  return {
    applied({ index }, { node }) {
      applied[node] = index;
    },
    attemptQueued({ client, attempt, entry }, { node }) {
      queued[node] ??= new Set();
      queued[node][entry === undefined ? 'add' : 'delete'](`${client} ${attempt}`);
    },
    transferStarted: (_o, { node }) => (lateAt[node] = new Set()),
    refused(o, e) {
      const leader = leaders.at(e.node);
      const objection = leader === undefined ? null : objectionTo(o.code, leader, e.node, e.at);
      queued[e.node]?.delete(`${o.client} ${o.attempt}`);
      if (leader === undefined || objection === null) return;
      const name = hostNamer(context)(e.node);
      fail({
        rule: 'refuses-without-cause',
        message: `${name}, the leader of term ${leader.term}, refused a request with ${o.code}, although ${objection}.`,
        about: { term: leader.term },
        expected: side('it takes the request', `Nothing held ${name} up.`),
        observed: side(o.code, `${name} refused, although ${objection}.`),
        evidence: [evidence(o, e, `refused a request with ${o.code}`)],
      });
    },
  };
}
