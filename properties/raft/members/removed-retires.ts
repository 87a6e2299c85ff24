/**
 * A server that the group has removed may not know it, because the leader sends it nothing any more. It then
 * asks for votes, and a member that knows of the removal tells it. From then on it is quiet, and on a real
 * host it ends with `REMOVED`.
 *
 * Checkers see no messages. So a removed server counts as told only if it has asked many times, after all
 * faults have ended, while one of the servers that it asks was a member that knew of the removal.
 */
import type { Envelope, ObservationOf } from '../../../core/observe.ts';
import { evidence, side, type Evidence } from '../../finding.ts';
import { checkedCount } from '../../checked-count.ts';
import type { Property, ReplicaTimings } from '../../property.ts';
import { hostNamer } from '../../words.ts';
import { defaultTimings, timingsOf } from '../timings.ts';

type Configuration = ObservationOf<'membersChanged'>;

/** A healed network may still lose or delay a message, but not those of so many rounds in a row. */
function roundsMaxOf({ electionMinUs, preVoteUs }: ReplicaTimings): number {
  // More short rounds fit into one delay.
  const haste = Math.max(
    1,
    defaultTimings.electionMinUs / electionMinUs,
    defaultTimings.preVoteUs / preVoteUs,
  );
  return Math.ceil(10 * haste);
}

/** What one server knows in its current boot. */
interface Server {
  /** The latest configuration in its log. */
  members: Configuration | null;
  /** The highest entry that it knows to be committed. */
  committed: number;
  /** When it was told of its removal. */
  told: Evidence | null;
  /** Rounds of pre-votes that a member had to answer with the news of the removal. */
  rounds: number;
}

const votersIn = ({ voters, outgoing }: Configuration): readonly number[] => [...voters, ...outgoing];
const isIn = (members: Configuration, server: number): boolean =>
  votersIn(members).includes(server) || members.learners.includes(server);

/** Checks that removed servers learn of their removal and stop asking for votes. */
export const removedRetires: Property = {
  id: 'removed-retires',
  sentence:
    'A removed server that asks a member for its vote learns of its removal, and then starts no more elections.',
  family: 'raft',
  assumes: ['damage<=f'],
  needs: 'global-order',
  watch(context) {
    const checked = checkedCount(context, 'campaigns and removals');
    const nameOf = hostNamer(context);
    const roundsMax = roundsMaxOf(timingsOf(context));
    const fresh = (): Server => ({ members: null, committed: 0, told: null, rounds: 0 });
    const servers = new Map<number, Server>();
    /** By server: the first entry that has made it a voter, as far as that entry is committed. */
    const voterSince = new Map<number, number>();
    let isHealed = false;

    const serverAt = (node: number): Server => servers.getOrInsertComputed(node, fresh);

    /** The configuration of a server, if it knows that this is committed. */
    const settled = ({ members, committed }: Server): Configuration | null =>
      members !== null && members.since <= committed ? members : null;

    const noteCommit = (index: number, node: number): void => {
      const server = serverAt(node);
      const before = settled(server);
      server.committed = Math.max(server.committed, index);
      const members = settled(server);
      if (members !== null && members !== before) noteVoters(members);
    };

    const noteVoters = (members: Configuration): void => {
      for (const voter of votersIn(members))
        voterSince.set(voter, Math.min(voterSince.get(voter) ?? Infinity, members.since));
    };

    const knowsRemoval = (witness: number, removed: number): boolean => {
      const members = settled(serverAt(witness));
      if (members === null || serverAt(witness).told !== null || !votersIn(members).includes(witness))
        return false;
      return (voterSince.get(removed) ?? Infinity) < members.since && !isIn(members, removed);
    };

    const campaigned = (o: ObservationOf<'campaigned'>, e: Envelope): void => {
      checked.count += 1;
      const server = serverAt(e.node);
      const name = nameOf(e.node);
      if (server.told !== null) {
        context.fail({
          rule: 'campaigns-after-removal',
          message: `${name} asked for votes after it had been told that the group has removed it.`,
          about: { term: o.term },
          expected: side('no campaign', 'A removal is for good.'),
          observed: side('a campaign', `${name} asked for votes in term ${o.term}.`),
          evidence: [server.told, evidence(o, e, `asked for votes in term ${o.term}`)],
        });
        return;
      }
      if (!isHealed || server.members === null) return;
      const witness = votersIn(server.members).find((voter) => knowsRemoval(voter, e.node));
      if (witness === undefined) return;
      server.rounds += 1;
      if (server.rounds <= roundsMax) return;
      context.fail({
        rule: 'never-learns',
        message: `${name} was removed from the group, but has asked for votes ${server.rounds} times since all faults ended, although ${nameOf(witness)} knows of the removal.`,
        about: { term: o.term },
        expected: side(
          'no more campaigns',
          `${nameOf(witness)} tells ${name} of its removal when it is asked.`,
        ),
        observed: side(`${server.rounds} campaigns`, `${name} goes on as if it were a member.`),
        evidence: [evidence(o, e, `asked for votes in term ${o.term}, although it was removed`)],
      });
    };

    return {
      on: {
        recovered: (_, { node }) => void servers.set(node, fresh()),
        crashed: (_, { node }) => void servers.delete(node),
        stopped: (_, { node }) => void servers.delete(node),
        healed({ phase }) {
          if (phase === 'all') isHealed = true;
        },
        membersChanged(o, { node }) {
          serverAt(node).members = o;
          if (o.since <= serverAt(node).committed) noteVoters(o);
        },
        committed: ({ index }, { node }) => noteCommit(index, node),
        snapshotRestored: ({ index }, { node }) => noteCommit(index, node),
        removed(o, e) {
          checked.count += 1;
          serverAt(e.node).told = evidence(o, e, 'was told that the group has removed it');
        },
        campaigned,
      },
    };
  },
};
