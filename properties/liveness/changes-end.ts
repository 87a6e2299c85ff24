/**
 * A change of the members that hangs blocks all later ones. A leader looks at its change whenever it commits
 * an entry or hears a follower, so these are its chances, and the rules hold during the faults, too.
 */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import { side, type Evidence } from '../finding.ts';
import type { Handlers, WatchContext } from '../property.ts';
import { Members } from '../raft/members/members.ts';
import { hasCommittedAll, LeaderBook } from '../raft/replication/leader-book.ts';
import { onSlowClocks } from '../raft/timings.ts';
import { hostNamer, seconds } from '../words.ts';
import { Chances, type Fail, type Obligation } from './obligation.ts';

/** The event of the first commit may still bring the next step. By the second one, that event is over. */
const COMMITS_MAX = 1;
/**
 * A leader tests one new voter after the other, with a round of heartbeats for each. Besides those, it may
 * need so many rounds: one that was under way, and one which shows that a majority is there.
 */
const FURTHER_ROUNDS_MAX = 2;

/** The change of one leader in one term. */
interface Change {
  /** The requests that it has not answered, oldest first. They share the wish and deadline of the oldest. */
  readonly requests: (ObservationOf<'attemptArrived'> & { readonly since: Evidence })[];
  /** By follower: the latest round of heartbeats that it has answered. */
  readonly answered: number[];
  /** The first entry that it has appended while it owed a step, since the last such commit; 0: none. */
  lateEntry: number;
  /** The round that the wished voters answer next while they have the whole log; 0: they do not have it. */
  readyRound: number;
}

export function changesEnd(context: WatchContext, fail: Fail): Handlers {
  const nameOf = hostNamer(context);
  const leaders = LeaderBook.of(context);
  const members = Members.of(context);
  const commits = new Chances(context, 'later commits', fail);
  const jointRounds = new Chances(context, 'rounds of heartbeats', fail);
  const readyRounds = new Chances(context, 'rounds of heartbeats', fail);
  /** Both by server. */
  const changes: (Change | undefined)[] = [];
  const joints: (Obligation | undefined)[] = [];

  /** A transfer holds a change up. */
  const changeAt = (node: number): Change | undefined =>
    leaders.at(node)?.transferSince === null ? changes[node] : undefined;

  /** The leader has taken a step, or had a reason to take none. */
  const startAgain = (node: number): void => {
    for (const chances of [commits, jointRounds, readyRounds]) chances.reset(node);
    Object.assign(changes[node] ?? {}, { lateEntry: 0, readyRound: 0 });
  };

  /** The step that a leader owes with its next commit. */
  const stepOwed = ({ node, at }: Envelope): Obligation | undefined => {
    const [first] = changes[node]?.requests ?? [];
    if (joints[node] !== undefined || first === undefined) return joints[node];
    const { since, client, patienceUs } = first;
    if (at <= since.at + onSlowClocks(patienceUs, context)) return undefined;
    const note = `Its limit of ${seconds(patienceUs)} is over, and it blocks all other changes.`;
    const owed = `finished or given up the change of members of ${nameOf(client)}`;
    return { rule: 'change-not-ended', debtor: node, owed, since, note };
  };

  const roundSent = ({ round }: ObservationOf<'roundSent'>, { node, at }: Envelope): void => {
    const leader = leaders.at(node);
    const change = changeAt(node);
    if (leader === undefined || change === undefined) return;
    const joint = joints[node];
    if (joint !== undefined && hasCommittedAll(leader)) jointRounds.missed(joint, at, FURTHER_ROUNDS_MAX);
    if (change.requests[0] === undefined) return;
    const { voters = [], client, since } = change.requests[0];
    const others = voters.filter((voter) => voter !== node);
    const { readyRound } = change;
    if (!hasCommittedAll(leader) || others.some((one) => (leader.acknowledged[one] ?? 0) < leader.appended)) {
      change.readyRound = 0;
      return readyRounds.reset(node);
    }
    if (others.some((voter) => (change.answered[voter] ?? 0) < readyRound)) return;
    change.readyRound = round;
    if (readyRound === 0) return;
    const joining = others.filter((voter) => !members.votersOf(node).includes(voter));
    const owed = `taken the next step in the change of members of ${nameOf(client)}`;
    const note = 'All wished voters have its whole log, and have answered these rounds.';
    const allowed = Math.max(1, joining.length) + FURTHER_ROUNDS_MAX;
    readyRounds.missed({ rule: 'change-not-carried-out', debtor: node, owed, since, note }, at, allowed);
  };

  const attemptAnswered = (
    { client, attempt, code }: ObservationOf<'attemptAnswered'>,
    e: Envelope,
  ): void => {
    const requests = changes[e.node]?.requests ?? [];
    const place = requests.findIndex((one) => one.client === client && one.attempt === attempt);
    if (place < 0) return;
    requests.splice(place, 1);
    if (joints[e.node] !== undefined) return;
    if (place === 0) startAgain(e.node);
    if (code !== 'CHANGING' || requests.length > 0) return;
    const text = `refused a change of members of ${nameOf(client)} with CHANGING`;
    fail({
      rule: 'change-blocked',
      message: `The leader ${nameOf(e.node)} ${text}, although it had answered every change that it was asked for in its term, and its configuration was not joint.`,
      about: { host: nameOf(e.node) },
      expected: side('it begins the change', 'No other change was under way.'),
      observed: side('CHANGING', `${nameOf(e.node)} refused the change.`),
      evidence: [{ at: e.at, node: e.node, text }],
    });
  };

  return {
    leaderElected(_o, { node }) {
      changes[node] = { requests: [], answered: [], lateEntry: 0, readyRound: 0 };
      startAgain(node);
    },
    transferStarted: (_o, { node }) => startAgain(node),
    membersChanged({ since: index, outgoing }, { node, at }) {
      const since = {
        at,
        node,
        text: `let the old and the new voters decide together from entry ${index} on`,
      };
      const joint = { rule: 'joint-not-left', debtor: node, owed: 'left its joint configuration', since };
      joints[node] = outgoing.length === 0 ? undefined : joint;
      startAgain(node);
    },
    attemptArrived(o, { node, at }) {
      if (o.type !== 'change' || leaders.at(node) === undefined) return;
      const since = { at, node, text: `received a change of members from ${nameOf(o.client)}` };
      changes[node]?.requests.push({ ...o, since });
    },
    attemptAnswered,
    entryAppended({ index, entry }, e) {
      const change = changeAt(e.node);
      if (change === undefined) return;
      if (change.lateEntry === 0 && entry !== 'configuration' && stepOwed(e)) change.lateEntry = index;
      // A leader tests a new voter again if that falls behind by more than a window, which may be one entry.
      const acknowledged = leaders.at(e.node)?.acknowledged ?? [];
      const isBehind = (voter: number): boolean => voter !== e.node && (acknowledged[voter] ?? 0) < index - 1;
      if (change.requests[0]?.voters?.some(isBehind) !== true) return;
      change.readyRound = 0;
      readyRounds.reset(e.node);
    },
    committed({ index }, e) {
      const change = changeAt(e.node);
      if (change === undefined || change.lateEntry === 0 || index < change.lateEntry) return;
      change.lateEntry = 0;
      const owed = stepOwed(e);
      if (owed !== undefined) commits.missed(owed, e.at, COMMITS_MAX);
    },
    roundSent,
    roundAnswered({ follower, term, round }, { node }) {
      const change = changes[node];
      if (change !== undefined && change.requests.length > 0 && leaders.at(node)?.term === term)
        change.answered[follower] = Math.max(round, change.answered[follower] ?? 0);
    },
  };
}
