/** Mistakes in changing the members of a group. */
import { errorOf } from '../../core/client/answers.ts';
import type { ClientMessage } from '../../core/client-messages.ts';
import type { KnownObservation } from '../../core/observe.ts';
import type { Ports } from '../../core/ports.ts';
import { majorityOf, quorumIndexOf, voteResult, votersOf } from '../../core/raft/quorum.ts';
import type { Configuration } from '../../core/raft/quorum.ts';
import { raftRules, type RaftRules } from '../../core/raft/rules.ts';
import type { RaftState } from '../../core/raft/state.ts';
import { Replica } from '../../core/replica/replica.ts';
import { folderOfGroup } from '../../core/wal/file-names.ts';
import { raftRule, replace, tamperedRaft, type PlantedBug } from './bug.ts';

const scenarios = ['members-replaced', 'group-grows-and-shrinks'];

function oneHalf(voters: readonly number[]): Configuration {
  return { incoming: voters, outgoing: [], learners: [] };
}

/**
 * A new leader changes the members while an earlier change may still win. Then two majorities do not overlap.
 */
export const changeBeforeOwnCommit: PlantedBug = {
  id: 'change-before-own-commit',
  mistake: 'A leader changes the membership before it has committed an entry of its own term.',
  source: 'Ongaro, "bug in single-server membership changes", raft-dev 2015',
  breaks: [
    'election-safety',
    'vote-once',
    'configuration-order',
    'state-machine-safety',
    'leader-completeness',
  ],
  alsoOff: 'the joint configuration (changeIsJoint)',
  scenarios,
  parts: raftRule({
    changeIsJoint: () => false,
    mayAppendMembers: (since, commitIndex) => since <= commitIndex,
  }),
};

/** Each of two changes under way lets another majority decide. */
export const secondChangeTooEarly: PlantedBug = {
  id: 'second-change-too-early',
  mistake: 'A membership change begins before the previous one is committed.',
  source: 'etcd#11284',
  breaks: [
    'election-safety',
    'vote-once',
    'configuration-order',
    'state-machine-safety',
    'leader-completeness',
  ],
  alsoOff: 'the joint configuration (changeIsJoint)',
  scenarios,
  parts: raftRule({ changeIsJoint: () => false, mayAppendMembers: () => true }),
};

/** The old voters may elect another leader without any of the new ones. */
export const jointMajorityOfUnion: PlantedBug = {
  id: 'joint-majority-of-union',
  mistake:
    'During joint consensus, an election needs one majority of all voters together, instead of separate majorities of the old and the new voters.',
  source: 'CCF#3948',
  breaks: ['election-safety', 'vote-once', 'leader-completeness'],
  scenarios,
  parts: raftRule({
    voteResult: (configuration, granted) => voteResult(oneHalf(votersOf(configuration)), granted),
  }),
};

/** The old voters do not have what the new ones alone committed. */
export const jointCommitOneSide: PlantedBug = {
  id: 'joint-commit-one-side',
  mistake: 'During joint consensus, a majority of the new voters alone is enough to commit.',
  source: 'openraft 6c0ccaf3',
  breaks: ['committed-durable', 'leader-completeness', 'state-machine-safety'],
  scenarios,
  parts: raftRule({
    quorumIndex: ({ incoming }, matchIndex, least) => quorumIndexOf(oneHalf(incoming), matchIndex, least),
  }),
};

/** An entry that only learners hold is not safe: they do not vote. */
export const learnerInQuorum: PlantedBug = {
  id: 'learner-in-quorum',
  mistake: 'Learners count towards the majority that commits an entry.',
  source: 'camunda#57387',
  breaks: ['committed-durable', 'leader-completeness', 'state-machine-safety'],
  scenarios,
  parts: raftRule({
    quorumIndex(configuration, matchIndex, least) {
      const { incoming, outgoing, learners } = configuration;
      if (outgoing.length > 0) return quorumIndexOf(configuration, matchIndex, least);
      const held = [...incoming, ...learners].map((one) => matchIndex[one]!).sort((a, b) => b - a);
      return Math.max(least, held[majorityOf(incoming.length) - 1]!);
    },
  }),
};

/** After its promotion the group may need its vote, before it has heard of the promotion. */
export const learnerNeverVotes: PlantedBug = {
  id: 'learner-never-votes',
  mistake:
    'A replica refuses to vote while it believes that it is not a voter, although it may have been promoted.',
  source: 'raft-rs#57',
  breaks: ['progress'],
  scenarios: ['smallest-groups'],
  parts: raftRule({ mayVoteAsStranger: () => false }),
};

/** A replica that restores the snapshot in the middle of a change lets the new voters decide alone. */
export const restoreDropsOutgoing: PlantedBug = {
  id: 'restore-drops-outgoing',
  mistake: 'A snapshot that is taken during joint consensus omits the old voters.',
  source: 'etcd-io/raft e515a67',
  breaks: ['configuration-order', 'election-safety', 'committed-durable'],
  scenarios: ['smallest-groups'],
  parts: raftRule({ membersInSnapshot: (asOfSnapshot) => ({ ...asOfSnapshot, outgoing: [] }) }),
};

/** The old voters elect it, and the new ones another leader. */
export const campaignWithUnappliedConfig: PlantedBug = {
  id: 'campaign-with-unapplied-config',
  mistake:
    'A replica starts an election with the old members, although its log has a newer membership change.',
  source: 'etcd#7625',
  breaks: [
    'election-safety',
    'vote-once',
    'leader-completeness',
    'committed-durable',
    'state-machine-safety',
    'configuration-order',
  ],
  alsoOff: 'a configuration is in force as soon as it is in the log (membersInForce)',
  scenarios,
  parts: raftRule({ membersInForce: (latest, committed, leading) => (leading ? latest : committed) }),
};

/** Each answer of a follower brings another entry, until the first one is committed. */
export const autoLeaveRepeats: PlantedBug = {
  id: 'auto-leave-repeats',
  mistake: 'A leader proposes the entry that ends joint consensus again and again.',
  source: 'etcd-io/raft bd3c759',
  breaks: ['configuration-order', 'progress'],
  alsoOff: 'the end of a change is in force as soon as it is in the log (membersInForce)',
  scenarios,
  parts: raftRule({
    membersInForce: (latest, committed) =>
      committed.outgoing.length > 0 && latest.outgoing.length === 0 ? committed : latest,
  }),
};

/**
 * The removed leader takes no commands any more, and its heartbeats keep the others from electing a leader
 * that does.
 */
export const removedLeaderStays: PlantedBug = {
  id: 'removed-leader-stays',
  mistake: 'A leader that was removed refuses commands, but goes on sending heartbeats.',
  source: 'etcd#11038',
  breaks: ['progress', 'keeps-moving'],
  scenarios,
  parts: {
    make(ports, options) {
      let isVoter = true;
      const emit: Ports['emit'] = (observation) => {
        const o = observation as KnownObservation;
        if (o.kind === 'membersChanged') isVoter = [...o.voters, ...o.outgoing].includes(ports.node);
        ports.emit(observation);
      };
      const replica = new Replica(
        { ...ports, emit },
        { ...options, rules: { ...raftRules, mustLeave: () => false } },
      );
      replace(replica, 'receive', (receive) => (from, message) => {
        const { type } = message as { readonly type: string };
        if (isVoter || (type !== 'request' && type !== 'read')) receive(from, message);
      });
      return replica;
    },
  },
};

/** The replica forgets its votes and what it acknowledged, but the others still count on both. */
export const reusedIdEmptyLog: PlantedBug = {
  id: 'reused-id-empty-log',
  mistake: 'A server that lost its disk comes back under its old id, with an empty log.',
  source: 'openraft#2002',
  breaks: ['election-safety', 'vote-once', 'monotonic', 'committed-durable', 'leader-completeness'],
  scenarios: [...scenarios, 'leader-crash'],
  parts: {
    make(ports, options) {
      const folder = folderOfGroup(ports.group);
      if (ports.boot > 1) for (const name of ports.disk.list(folder)) ports.disk.unlink(`${folder}/${name}`);
      return new Replica(ports, options);
    },
  },
};

const answered = { breaks: ['change-answers'], scenarios: ['changes-asked-again'] };

/** The operator may now switch off the servers that should have left, and with them the majority. */
export const givenUpChangeDone: PlantedBug = {
  ...answered,
  id: 'given-up-change-done',
  mistake: 'A membership change that the leader has abandoned is reported as successful.',
  source: 'a review of Stormglass, which planted it by hand and saw no campaign fail',
  parts: {
    make(ports, options) {
      const send: Ports['transport']['send'] = (to, message) => {
        const m = message as ClientMessage;
        if (m.type !== 'reply' || !['LEARNER_BEHIND', 'NO_QUORUM'].includes(errorOf(m.value) ?? ''))
          return ports.transport.send(to, m);
        const { error: _error, ...value } = m.value as { readonly error: string };
        ports.transport.send(to, { ...m, value });
      };
      return new Replica({ ...ports, transport: { send } }, options);
    },
  },
};

/** A late copy, or a caller that never got its answer, brings back members that the group has left behind. */
export const oldRequestUndoesChange: PlantedBug = {
  ...answered,
  id: 'old-request-undoes-change',
  mistake: 'A leader carries out an outdated request for a membership change, and so undoes a newer change.',
  source: 'hashicorp/raft guards against it with prevIndex of AddVoter and RemoveServer',
  parts: {
    make(ports, options) {
      const replica = new Replica(ports, options);
      replace(replica, 'receive', (receive) => (from, message) => {
        const m = message as ClientMessage;
        receive(from, m.type === 'change' ? { ...m, replaces: replica.members.since } : m);
      });
      return replica;
    },
  },
};

/** A leader that has started from such a snapshot takes a removed server back. */
export const removedIdForgotten: PlantedBug = {
  ...answered,
  id: 'removed-id-forgotten',
  mistake: 'A snapshot forgets which servers were removed.',
  source: 'etcd guards against it with the bucket members_removed',
  parts: raftRule({ membersInSnapshot: (members) => ({ ...members, voted: votersOf(members) }) }),
};

/** On a real host, such a replica would never end with `REMOVED`. */
export const removalIgnored: PlantedBug = {
  id: 'removal-ignored',
  mistake: 'A replica that is told of its removal ignores that, and goes on asking for votes.',
  source: 'a mechanical mutant of Stormglass, which no campaign caught',
  breaks: ['removed-retires'],
  scenarios: ['removed-stay-up', ...scenarios],
  parts: {
    make(ports, options) {
      const replica = new Replica(ports, options);
      replace(replica, 'receive', (receive) => (from, message) => {
        if ((message as { readonly type: string }).type !== 'removed') receive(from, message);
      });
      return replica;
    },
  },
};

/** The group then needs, for its quorum, a voter that has yet to get the log. */
export const learnerPromotedEarly: PlantedBug = {
  id: 'learner-promoted-early',
  mistake: 'A learner without any entry counts as caught up, as long as the log is short.',
  source: 'a mechanical mutant of Stormglass, which no campaign caught',
  breaks: ['caught-up-first'],
  scenarios: ['group-grows-and-shrinks'],
  parts: raftRule({
    learnerIsClose: (match, since, lastIndex, window) => match >= since || lastIndex - match <= window,
  }),
};

/** The replica counts majorities by a configuration that is in no log. */
export const truncatedMembersStay: PlantedBug = {
  id: 'truncated-members-stay',
  mistake: 'A configuration stays in force after its entry was removed from the log.',
  source: 'camunda#57393',
  breaks: ['configuration-order'],
  scenarios: ['changes-undone'],
  needsVariation: true,
  parts: tamperedRaft(({ memberLog }) => replace(memberLog, 'truncateFrom', () => () => false)),
};

/** The replica counts the majorities of a group that no longer exists. */
export const installKeepsOldMembers: PlantedBug = {
  id: 'install-keeps-old-members',
  mistake: 'A follower that installs a snapshot does not take over the members in it.',
  source: 'ratis#253',
  breaks: ['configuration-order', 'election-safety'],
  scenarios: ['members-replaced', 'all-replaced-at-once'],
  parts: tamperedRaft(({ memberLog }) =>
    replace(memberLog, 'reset', () => (index) => memberLog.compactTo(index)),
  ),
};

/** The leader refuses every other change for as long as the new member is away. */
export const stuckLearnerBlocksChanges: PlantedBug = {
  id: 'stuck-learner-blocks-changes',
  mistake: 'A membership change is never given up, even if its new member does not catch up.',
  source: 'redpanda#30926',
  breaks: ['progress'],
  scenarios: ['changes-asked-again', 'members-replaced'],
  parts: tamperedRaft((state) => {
    let { change } = state;
    Object.defineProperty(state, 'change', {
      get: () => change,
      set: (started: typeof change) => (change = started && { ...started, deadline: Infinity }),
    });
  }),
};

/** The voters give it their votes, so a server that counts for no quorum becomes the leader. */
export const learnerCampaigns: PlantedBug = {
  id: 'learner-campaigns',
  mistake: 'A learner asks for votes when its election timeout has passed.',
  source: 'redpanda#8495',
  breaks: ['invariants-hold'],
  scenarios: ['changes-interrupted', 'members-replaced'],
  parts: rulesWithState((s) => ({
    mayCampaign: (isVoter, isNeeded) => isVoter || isNeeded || s.members.learners.includes(s.id),
  })),
};

/**
 * If the other old voters are no majority by themselves, and it has the newest log, no leader is ever
 * elected.
 */
export const outgoingVoterOmitsOwnVote: PlantedBug = {
  id: 'outgoing-voter-omits-own-vote',
  mistake:
    'In a joint configuration, a candidate that is only among the old voters does not count its own vote.',
  source: 'scylladb#10618',
  breaks: ['invariants-hold', 'keeps-moving', 'progress'],
  scenarios: ['power-cuts-in-changes', 'changes-interrupted'],
  parts: rulesWithState((s) => ({
    voteResult(members, votes) {
      const counts = (id: number): boolean =>
        id !== s.id || votes !== s.votes || members.incoming.includes(id);
      return raftRules.voteResult(
        members,
        votes.map((vote, id) => (counts(id) ? vote : undefined)),
      );
    },
  })),
};

function rulesWithState(rules: (s: RaftState) => Partial<RaftRules>): PlantedBug['parts'] {
  return tamperedRaft((s) => Object.assign(s, { rules: { ...raftRules, ...rules(s) } }));
}
