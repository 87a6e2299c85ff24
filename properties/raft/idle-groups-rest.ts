/**
 * A group that sleeps has no heartbeats and no election timeouts, so only its rules for waking keep it in
 * order. A client's request would wake it and hide a mistake. So this property checks a group that nobody has
 * asked for a while, at the end of each phase of healing:
 *
 * - One of the healed servers leads.
 * - Each healed server knows all that is committed, and has repaired its log.
 * - A leader that is still cut off has stepped down.
 * - The healed servers have fallen silent, if all others are down and no client keeps waking them. A server
 *   that is cut off in one direction only may keep them awake.
 *
 * Servers emit `{ kind: 'heard', from }` now and then while they get messages of the group.
 */
import type { Envelope } from '../../core/observe.ts';
import { evidence, side } from '../finding.ts';
import type { Evidence } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import type { Property, ReplicaTimings, Watch, WatchContext } from '../property.ts';
import { hostNamer, seconds } from '../words.ts';
import { defaultTimings, timingsOf } from './timings.ts';

/** Enough for several elections, and for the second after which an idle group sleeps. */
function settleUsOf({ electionMaxUs, checkQuorumUs, preVoteUs, snapshotRetryUs }: ReplicaTimings): number {
  // Shorter timeouts do not make the network or the disks faster.
  const roundUs = Math.max(defaultTimings.electionMaxUs, electionMaxUs, checkQuorumUs, preVoteUs);
  return 1_000_000 + Math.max(10 * roundUs, 3 * snapshotRetryUs);
}

/** The end of that time, in which the group must be silent. */
const silentUs = 1_000_000;

/** Checks groups that may sleep, while nobody asks them. */
export const idleGroupsRest: Property = {
  id: 'idle-groups-rest',
  sentence:
    'After the faults, an idle Raft group elects a leader without the help of a client request, and then stops sending messages.',
  family: 'raft',
  assumes: ['damage<=f'],
  needs: 'virtual-time',
  watch: watchRest,
};

/** The state of a host just before a phase ends. The end itself is no event of that host. */
function stillAt(at: number, node: number, text: string): Evidence {
  return { at: at - 1, node, text: `is healed, and ${text}` };
}

function watchRest(context: WatchContext): Watch {
  const checked = checkedCount(context, 'idle periods');
  const { servers } = context;
  const settleUs = settleUsOf(timingsOf(context));
  const nameOf = hostNamer(context);
  let healed: readonly number[] = [];
  /** The healing, or the last work that a client has caused since. */
  let busyAt = Infinity;
  const open = new Set<number>();
  /** Servers that believe they lead, with their elections. */
  const leaders = new Map<number, Evidence>();
  /** Servers that were paused since their last healing, and so may not have had time to step down. */
  const paused = new Set<number>();
  const commits = new Map<number, number>();
  const repairing = new Set<number>();
  /** Servers that have lost their term and vote, and stay away. */
  const stopped = new Set<number>();
  const down = new Set<number>();
  /** The last message between healed servers, and the time of the last one from another host. */
  let heard: Evidence | null = null;
  let disturbedAt = 0;

  const check = (at: number): void => {
    const whole = servers.filter((server) => healed.includes(server));
    if (open.size > 0 || at - busyAt < settleUs || whole.length <= servers.length / 2) return;
    checked.count += 1;
    const fail = (rule: string, expected: string, observed: string, proof: Evidence): void =>
      context.fail({
        rule,
        message: `Nobody has asked the healed group for ${seconds(at - busyAt)}, and ${observed}.`,
        expected: side(expected, `A group needs at most ${seconds(settleUs)} for that.`),
        observed: side(observed, `This was so at ${seconds(at)}.`),
        evidence: [proof],
      });
    if (!whole.some((server) => leaders.has(server)))
      return fail(
        'no-leader',
        'a healed server leads',
        'it has no leader',
        stillAt(at, whole[0]!, 'has no leader'),
      );
    const committed = Math.max(...commits.values());
    const behind = whole.find(
      (server) => !stopped.has(server) && (repairing.has(server) || (commits.get(server) ?? 0) < committed),
    );
    if (behind !== undefined) {
      const lack = repairing.has(behind)
        ? 'has not repaired its log'
        : `does not know that entry ${committed} is committed`;
      return fail('left-behind', 'it has caught up', `${nameOf(behind)} ${lack}`, stillAt(at, behind, lack));
    }
    for (const [leader, elected] of leaders) {
      if (whole.includes(leader) || paused.has(leader)) continue;
      return fail('leads-alone', 'it steps down', `${nameOf(leader)} still leads without a quorum`, elected);
    }
    if (servers.some((server) => !whole.includes(server) && !down.has(server))) return;
    if (heard === null || at - heard.at > silentUs || at - disturbedAt < settleUs) return;
    fail('not-silent', 'the group sleeps', 'its servers still send messages', heard);
  };

  const worked = ({ at, node }: Envelope): void => {
    if (healed.includes(node)) busyAt = at;
  };
  const deposed = (_: unknown, { node }: Envelope): void => void leaders.delete(node);
  return {
    on: {
      healed({ hosts }, { at }) {
        check(at);
        healed = hosts;
        for (const host of hosts) paused.delete(host);
        busyAt = at;
      },
      invoked: ({ id }) => void open.add(id),
      completed({ id }, e) {
        open.delete(id);
        worked(e);
      },
      // Sessions are renewed and expire without an operation.
      entryAppended: ({ entry }, e) => void (entry === 'command' && worked(e)),
      leaderElected: ({ term }, { at, node }) =>
        void leaders.set(node, { at, node, text: `became leader of term ${term}` }),
      steppedDown: deposed,
      crashed(o, e) {
        deposed(o, e);
        down.add(e.node);
      },
      started: (_, { node }) => void down.delete(node),
      stopped(o, e) {
        deposed(o, e);
        stopped.add(e.node);
      },
      recovered(o, { node }) {
        commits.set(node, 0);
        if (o.repairing) repairing.add(node);
        else repairing.delete(node);
      },
      rejoined: (_, { node }) => void repairing.delete(node),
      committed: ({ index }, { node }) => void commits.set(node, index),
      snapshotRestored: ({ index }, { node }) => void commits.set(node, index),
      paused: (_, { node }) => void paused.add(node),
      heard(o, e) {
        const from = o['from'] as number;
        if (!healed.includes(e.node)) return;
        if (healed.includes(from) && servers.includes(from))
          heard = evidence(o, e, `got a message of ${nameOf(from)}`);
        else disturbedAt = e.at;
      },
    },
    end: ({ at }) => check(at),
  };
}
