/** Mistakes in reads that do not go through the log. */
import type { RaftMessage } from '../../core/raft/messages.ts';
import { majorityOf } from '../../core/raft/quorum.ts';
import { raftRules, type RaftRules } from '../../core/raft/rules.ts';
import { Replica } from '../../core/replica/replica.ts';
import { raftRule, replace, tamperedRaft, type PlantedBug } from './bug.ts';

/** A new leader's commit index may lie behind entries that its predecessor had committed and answered. */
export const readBeforeOwnCommit: PlantedBug = {
  id: 'read-before-own-commit',
  mistake: 'A new leader serves reads before it has committed an entry of its own term.',
  source: 'etcd#7331, tikv#6340',
  breaks: ['linearizable-register'],
  scenarios: ['leader-isolated', 'follower-reads'],
  parts: raftRule({ readMayStart: () => true }),
};

/**
 * The leader does not confirm its role with a majority first. One that was deposed without noticing answers
 * from an old state.
 */
export const readByRole: PlantedBug = {
  id: 'read-by-role',
  mistake: 'A replica that believes it is the leader serves reads without confirming that with a majority.',
  source: 'sofa-jraft#25',
  breaks: ['linearizable-register'],
  scenarios: ['follower-reads', 'leader-isolated'],
  parts: raftRule({ roundConfirmsRead: () => true }),
};

/**
 * The target of a transfer is elected at once. A leader that does not hear of it goes on reading its old
 * state.
 */
export const leaseSurvivesTransfer: PlantedBug = {
  id: 'lease-survives-transfer',
  mistake: 'A leader keeps its leader lease for reads when it transfers its leadership.',
  source: 'etcd-io/raft#99',
  breaks: ['linearizable-register', 'reads-confirmed'],
  scenarios: ['lease-reads'],
  parts: raftRule({ leaseHolds: (now, until) => now < until }),
};

/** On a slow clock it lasts longer than the voters wait, whose clocks are fast. */
export const leaseIgnoresDrift: PlantedBug = {
  id: 'lease-ignores-drift',
  mistake: 'The leader lease for reads lasts a whole election timeout, with no margin for clock drift.',
  source: 'thesis 6.4.1',
  breaks: ['linearizable-register', 'reads-confirmed'],
  scenarios: ['lease-reads'],
  parts: raftRule({ leaseLength: (electionMinUs) => electionMinUs }),
};

/** The highest round that one server fewer than a majority has answered. */
function shortOfOne(voters: readonly number[], answered: ArrayLike<number>): number {
  const rounds = voters.map((voter) => answered[voter] ?? 0).sort((a, b) => b - a);
  return rounds[Math.max(1, majorityOf(voters.length) - 1) - 1] ?? 0;
}

export const readQuorumShort: PlantedBug = {
  id: 'read-quorum-short',
  mistake: 'A leader confirms its leadership for a read with one response fewer than a majority.',
  source: 'openraft d60f1e85',
  breaks: ['linearizable-register', 'reads-confirmed'],
  scenarios: ['follower-reads', 'leader-isolated'],
  parts: raftRule({ confirmedRound: ({ incoming }, answered) => shortOfOne(incoming, answered) }),
};

/** The client's retry at another replica succeeds, so only a check of each member shows it. */
export const silentLearner: PlantedBug = {
  id: 'silent-learner',
  mistake: 'A leader that is the only voter ignores the ReadIndex requests of its learners.',
  source: 'etcd#10589',
  breaks: ['progress'],
  scenarios: ['smallest-groups'],
  needsVariation: true,
  parts: {
    make(ports, options) {
      const replica = new Replica(ports, options);
      replace(replica, 'receive', (receive) => (from, message) => {
        const { incoming, outgoing } = replica.members;
        const votesAlone = incoming.length === 1 && outgoing.length === 0;
        if (!votesAlone || (message as RaftMessage).type !== 'readIndex') receive(from, message);
      });
      return replica;
    },
  },
};

/** If the wall clock of a leader that is cut off jumps back, its lease outlasts the next election. */
export const leaseOnWallClock: PlantedBug = {
  id: 'lease-on-wall-clock',
  mistake: 'A leader measures its leader lease for reads with the wall clock.',
  source: 'sofa-jraft#24, sofa-jraft#26',
  breaks: ['linearizable-register', 'reads-confirmed'],
  scenarios: ['follower-reads', 'lease-reads'],
  needsVariation: true,
  parts: {
    make(ports, options) {
      const { clock } = ports;
      /** The wall clock at the monotonic times at which a lease may have begun. */
      const wallAt = new Map<number, number>();
      const send: typeof ports.transport.send = (to, message) => {
        if ((message as RaftMessage).type === 'heartbeat') wallAt.set(clock.monotonicUs(), clock.wallUs());
        ports.transport.send(to, message);
      };
      let lengthUs = 0;
      let beganAt = -Infinity;
      const rules: RaftRules = {
        ...raftRules,
        leaseLength(electionMinUs, rhoPpm) {
          lengthUs = raftRules.leaseLength(electionMinUs, rhoPpm);
          return lengthUs;
        },
        leaseHolds(_now, until, hasTransferred) {
          // The replica forgets old rounds by its monotonic clock, which must not end this lease.
          beganAt = wallAt.get(until - lengthUs) ?? beganAt;
          return raftRules.leaseHolds(clock.wallUs(), beganAt + lengthUs, hasTransferred);
        },
      };
      return new Replica({ ...ports, transport: { send } }, { ...options, rules });
    },
  },
};

/** Rounds count from 0 in each term, so an old answer confirms a read of a leader that is cut off. */
export const answeredRoundsSurviveTerm: PlantedBug = {
  id: 'answered-rounds-survive-term',
  mistake: 'A leader that is elected again confirms reads with the heartbeat responses of its earlier term.',
  source: 'rabbitmq/ra#340',
  breaks: ['linearizable-register', 'reads-confirmed'],
  scenarios: ['follower-reads', 'leader-isolated'],
  needsVariation: true,
  parts: tamperedRaft(({ reads: { answered } }) => replace(answered, 'fill', () => () => answered)),
};

/** Such a read gets the older commit index of that round, so a follower may serve it from a stale state. */
export const readJoinsRoundInFlight: PlantedBug = {
  id: 'read-joins-round-in-flight',
  mistake: 'A read is confirmed by a round of heartbeats that was sent before the read arrived.',
  source: 'tikv#7995',
  breaks: ['reads-confirmed', 'linearizable-register'],
  scenarios: ['follower-reads'],
  parts: tamperedRaft(({ reads }, node) => {
    replace(node, 'receive', (receive) => (now, from, m) => {
      const last = reads.confirming.pop();
      if (last !== undefined) {
        const own = [...last.own, ...reads.own.splice(0)];
        const questions = [...last.questions, ...reads.questions.splice(0)];
        reads.confirming.push({ ...last, own, questions });
      }
      return receive(now, from, m);
    });
  }),
};
