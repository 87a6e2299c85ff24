/**
 * A change of the members that hangs blocks all later ones. A leader looks at its change whenever it commits
 * an entry or hears a follower, so these events measure its delay, and no fault can excuse one: a leader that
 * is frozen or cut off has none. These rules therefore hold during the faults, too.
 */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import { side, type Evidence, type Violation } from '../finding.ts';
import type { Handlers, WatchContext } from '../property.ts';
import { hasCommittedAll, LeaderBook } from '../raft/replication/leader-book.ts';
import { Members } from '../raft/members/members.ts';
import { hostNamer, seconds } from '../words.ts';
import { onSlowClocks } from './rule.ts';

/** The event of the first commit may still bring the next step. By the second one, that event is over. */
const COMMITS_MAX = 1;
/**
 * A leader tests one new voter after the other, with a round of heartbeats for each. Besides those, it may
 * need so many rounds: one that was under way, and one which shows that a majority is there.
 */
const FURTHER_ROUNDS_MAX = 2;

interface ChangeRequest {
  readonly client: number;
  readonly attempt: number;
  readonly voters: readonly number[];
  readonly arrivedAt: number;
  readonly withinUs: number;
}

/** The change of one leader in one term. */
class Change {
  /** The requests that it has not answered, oldest first. They share the wish and deadline of the oldest. */
  readonly requests: ChangeRequest[] = [];
  /** The first entry that it has appended while it owed a step, since the last such commit; 0: none. */
  lateEntry = 0;
  lateCommits = 0;
  /** By follower: the latest round of heartbeats that it has answered. */
  readonly answered: number[] = [];
  /** The round that the wished voters answer next while they have the whole log; 0: they do not have it. */
  readyRound = 0;
  readyRounds = 0;
  /** The rounds that it has sent in a joint configuration, with nothing left to commit. */
  jointRounds = 0;

  /** Call it when the leader has taken a step, or had a reason to take none. */
  startAgain(): void {
    this.lateEntry = 0;
    this.lateCommits = 0;
    this.readyRound = 0;
    this.readyRounds = 0;
    this.jointRounds = 0;
  }
}

export function changesEnd(context: WatchContext, fail: (violation: Violation) => void): Handlers {
  const nameOf = hostNamer(context);
  const leaders = LeaderBook.of(context);
  const members = Members.of(context);
  /** Both by server. */
  const changes: (Change | undefined)[] = [];
  const joints: (Evidence | undefined)[] = [];

  /** A transfer holds a change up. */
  const changeAt = (node: number): Change | undefined =>
    leaders.at(node)?.transferSince === null ? changes[node] : undefined;
  const overdueAt = ({ requests: [first] }: Change, at: number): ChangeRequest | undefined =>
    first !== undefined && at > first.arrivedAt + onSlowClocks(first.withinUs, context) ? first : undefined;

  const committed = ({ index }: ObservationOf<'committed'>, { node, at }: Envelope): void => {
    const change = changeAt(node);
    if (change === undefined || change.lateEntry === 0 || index < change.lateEntry) return;
    change.lateEntry = 0;
    change.lateCommits += 1;
    if (change.lateCommits <= COMMITS_MAX) return;
    const now = { at, node, text: `committed entry ${index}, and still left the change as it was` };
    const joint = joints[node];
    const request = overdueAt(change, at);
    if (joint !== undefined) fail(jointStays(nameOf(node), joint, now));
    else if (request !== undefined) fail(notGivenUp(nameOf(node), nameOf(request.client), request, now));
  };

  const checkJoint = ({ node, at }: Envelope): void => {
    const leader = leaders.at(node);
    const change = changeAt(node);
    const joint = joints[node];
    if (leader === undefined || change === undefined || joint === undefined || !hasCommittedAll(leader))
      return;
    change.jointRounds += 1;
    if (change.jointRounds > FURTHER_ROUNDS_MAX)
      fail(
        jointStays(nameOf(node), joint, {
          at,
          node,
          text: 'sent heartbeats, and still left the change as it was',
        }),
      );
  };

  const checkReady = ({ round }: ObservationOf<'roundSent'>, { node, at }: Envelope): void => {
    const leader = leaders.at(node);
    const change = changeAt(node);
    const request = change?.requests[0];
    if (leader === undefined || change === undefined || request === undefined) return;
    const others = request.voters.filter((voter) => voter !== node);
    const haveAll = others.every((voter) => (leader.acknowledged[voter] ?? 0) >= leader.appended);
    if (!haveAll || !hasCommittedAll(leader)) {
      change.readyRound = 0;
      change.readyRounds = 0;
      return;
    }
    if (change.readyRound > 0 && others.some((voter) => (change.answered[voter] ?? 0) < change.readyRound))
      return;
    change.readyRound = round;
    change.readyRounds += 1;
    const joining = others.filter((voter) => !members.votersOf(node).includes(voter));
    const rounds = change.readyRounds - 1;
    if (rounds > Math.max(1, joining.length) + FURTHER_ROUNDS_MAX)
      fail(notCarriedOut(nameOf(node), nameOf(request.client), request, rounds, { at, node }));
  };

  const answered = ({ client, attempt, code }: ObservationOf<'attemptAnswered'>, e: Envelope): void => {
    const change = changes[e.node];
    if (change === undefined || change.requests.length === 0) return;
    const place = change.requests.findIndex((one) => one.client === client && one.attempt === attempt);
    if (place < 0) return;
    change.requests.splice(place, 1);
    if (place === 0 && joints[e.node] === undefined) change.startAgain();
    if (code === 'CHANGING' && change.requests.length === 0 && joints[e.node] === undefined)
      fail(blockedByNothing(nameOf(e.node), nameOf(client), e));
  };

  return {
    leaderElected: (_o, { node }) => (changes[node] = new Change()),
    transferStarted: (_o, { node }) => changes[node]?.startAgain(),
    membersChanged({ since, outgoing }, { node, at }) {
      const text = `let the old and the new voters decide together from entry ${since} on`;
      joints[node] = outgoing.length === 0 ? undefined : { at, node, text };
      changes[node]?.startAgain();
    },
    attemptArrived({ type, client, attempt, patienceUs, voters = [] }, { node, at }) {
      if (type === 'change' && leaders.at(node) !== undefined)
        changes[node]?.requests.push({ client, attempt, voters, arrivedAt: at, withinUs: patienceUs });
    },
    attemptAnswered: answered,
    entryAppended({ index, entry }, { node, at }) {
      const change = changeAt(node);
      if (change === undefined || change.lateEntry > 0 || entry === 'configuration') return;
      if (joints[node] !== undefined || overdueAt(change, at) !== undefined) change.lateEntry = index;
    },
    committed,
    roundSent(o, e) {
      checkJoint(e);
      checkReady(o, e);
    },
    roundAnswered({ follower, term, round }, { node }) {
      const change = changes[node];
      if (change !== undefined && change.requests.length > 0 && leaders.at(node)?.term === term)
        change.answered[follower] = Math.max(round, change.answered[follower] ?? 0);
    },
  };
}

function notCarriedOut(
  leader: string,
  client: string,
  { arrivedAt }: ChangeRequest,
  rounds: number,
  { at, node }: Pick<Envelope, 'at' | 'node'>,
): Violation {
  return {
    rule: 'change-not-carried-out',
    message: `The leader ${leader} took no further step in the change of members that ${client} had asked for, although all wished voters had its whole log, and had answered ${rounds} rounds of heartbeats since.`,
    about: { host: leader },
    expected: side('the next step', 'Nothing held the change up.'),
    observed: side('no step', `${leader} only sent heartbeats.`),
    evidence: [
      { at: arrivedAt, node, text: `received a change of members from ${client}` },
      { at, node, text: 'sent heartbeats, and still left the change as it was' },
    ],
  };
}

function notGivenUp(leader: string, client: string, request: ChangeRequest, now: Evidence): Violation {
  const { arrivedAt, withinUs } = request;
  const waited = seconds(now.at - arrivedAt);
  return {
    rule: 'change-not-ended',
    message: `The leader ${leader} has neither finished nor given up the change of members that ${client} had asked for ${waited} before, with a limit of ${seconds(withinUs)}. It went on committing other entries, and refuses every other change meanwhile.`,
    about: { host: leader },
    expected: side('done or given up', `${client} allowed ${seconds(withinUs)} for the change.`),
    observed: side('still under way', `${leader} had not answered after ${waited}.`),
    evidence: [{ at: arrivedAt, node: now.node, text: `received a change of members from ${client}` }, now],
  };
}

function jointStays(leader: string, joint: Evidence, now: Evidence): Violation {
  return {
    rule: 'joint-not-left',
    message: `The leader ${leader} has committed a joint configuration and later entries, but has not appended the configuration of the new voters alone. No other change of members is possible meanwhile.`,
    about: { host: leader },
    expected: side('the new voters alone', 'A leader leaves a joint configuration once that is committed.'),
    observed: side('still joint', `${leader} went on leading without that step.`),
    evidence: [joint, now],
  };
}

function blockedByNothing(leader: string, client: string, { node, at }: Envelope): Violation {
  return {
    rule: 'change-blocked',
    message: `The leader ${leader} refused a change of members of ${client} with CHANGING, although it had answered every change that it was asked for in its term, and its configuration was not joint.`,
    about: { host: leader },
    expected: side('it begins the change', 'No other change was under way.'),
    observed: side('CHANGING', `${leader} refused the change.`),
    evidence: [{ at, node, text: `refused a change of members of ${client} with CHANGING` }],
  };
}
