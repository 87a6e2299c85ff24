/** Mistakes about groups that sleep. */
import { fallingAsleepRules, type FallingAsleepRules } from '../../../core/raft/sleep-rules.ts';
import { Replica } from '../../../core/replica/replica.ts';
import { raftRule } from './bug.ts';
import type { PlantedBug } from './bug.ts';

/** Nothing tells the followers that their leader is gone, because it had sent nothing before either. */
export const sleepsThroughLossOfHost: PlantedBug = {
  id: 'sleeps-through-loss-of-host',
  mistake: 'A sleeping follower does not wake when the host of its leader is gone or has started again.',
  source:
    'CockroachDB, replica_raft_quiesce.go: "If the leader of a quiesced range dies, followers will not notice"',
  breaks: ['progress'],
  alsoOff: 'Questions of clients would wake the follower.',
  scenarios: ['many-groups'],
  parts: raftRule({ leadersHostWakes: () => false, questionWakes: () => false }),
};

/** The leader takes it for up to date, sleeps too, and never sends it the rest. */
export const sleepsBehind: PlantedBug = {
  id: 'sleeps-behind',
  mistake: 'A follower that is told to sleep does so although it does not know all that is committed.',
  source: 'CockroachDB, pkg/kv/kvserver/replica_raft_quiesce.go',
  breaks: ['progress'],
  scenarios: ['many-groups'],
  parts: raftRule({ followerMaySleep: () => true }),
};

const ownRule = 'a rule of sleep, removed (core/raft/README.md)';

/** The follower's election timeout passes, and the member that has lost the leader's host elects it. */
export const leaderLeftAsleep: PlantedBug = {
  id: 'leader-left-asleep',
  mistake: 'A follower that wakes lets its leader sleep on, and waits for heartbeats.',
  source: 'Stormglass f16cced, core/raft/sleep.ts',
  breaks: ['leader-stays'],
  scenarios: ['one-link-down-asleep'],
  parts: raftRule({ followerRousesLeader: () => false }),
};

/** The group has no leader until a client asks, and that client waits for the election. */
export const sleepsWithoutLeader: PlantedBug = {
  id: 'sleeps-without-leader',
  mistake: 'A sleeping follower wakes for clients, but not when the host of its leader is gone.',
  source: ownRule,
  breaks: ['idle-groups-rest'],
  scenarios: ['groups-left-alone'],
  parts: raftRule({ leadersHostWakes: () => false }),
};

/** A member that repairs its log does not campaign, so nothing else wakes the leader. */
export const leaderSleepsThroughReturn: PlantedBug = {
  id: 'leader-sleeps-through-return',
  mistake: 'A sleeping leader does not wake when the host of a member is back.',
  source: ownRule,
  breaks: ['progress', 'idle-groups-rest'],
  scenarios: ['groups-left-alone'],
  parts: raftRule({ followersHostWakes: () => false }),
};

/** The leader never steps down, and its host keeps naming it to clients. */
export const leaderSleepsAlone: PlantedBug = {
  id: 'leader-sleeps-alone',
  mistake: 'A sleeping leader does not wake when it hears no quorum of hosts.',
  source: ownRule,
  breaks: ['idle-groups-rest', 'progress'],
  scenarios: ['groups-left-alone'],
  parts: raftRule({ silenceWakesLeader: () => false }),
};

/** One host that is down keeps all its groups awake. */
export const goneMemberKeepsAwake: PlantedBug = {
  id: 'gone-member-keeps-awake',
  mistake: 'A leader does not sleep while a member lacks entries, even if the host of that member is gone.',
  source: ownRule,
  breaks: ['idle-groups-rest'],
  scenarios: ['groups-left-alone'],
  parts: raftRule({ memberLetsSleep: (hasWholeLog) => hasWholeLog }),
};

/** The member's rules for waking are right, but nothing makes it look at them. */
export const hostsNotWatched: PlantedBug = {
  id: 'hosts-not-watched',
  mistake: 'A member that falls asleep does not ask to be told when a host changes.',
  source: ownRule,
  breaks: ['progress', 'idle-groups-rest'],
  scenarios: ['groups-left-alone'],
  parts: {
    make(ports, { hosts, ...options }) {
      return new Replica(ports, { ...options, hosts: hosts && { ...hosts, watch: () => {} } });
    },
  },
};

/** The sleeping member has heard no heartbeat for long, so it takes its leader for lost. */
export const sleeperGrantsVotes: PlantedBug = {
  id: 'sleeper-grants-votes',
  mistake: 'A follower that a candidate wakes votes for it, although the host of its leader is heard.',
  source: ownRule,
  breaks: ['leader-stays'],
  scenarios: ['one-link-down-asleep'],
  parts: raftRule({ quietWhileAsleep: (quietUntil) => quietUntil }),
};

/** The leader gets no answers, and steps down. */
export const sleepsThroughHeartbeats: PlantedBug = {
  id: 'sleeps-through-heartbeats',
  mistake: 'A sleeping follower takes every heartbeat for a late copy.',
  source: ownRule,
  breaks: ['leader-stays'],
  scenarios: ['one-link-down-asleep'],
  parts: raftRule({ heartbeatIsLate: () => true }),
};

/** The leader's appends wake the followers, and no heartbeat follows. */
export const leaderWorksAsleep: PlantedBug = {
  id: 'leader-works-asleep',
  mistake: 'A sleeping leader takes requests without waking.',
  source: ownRule,
  breaks: ['leader-stays'],
  scenarios: ['one-link-down-asleep'],
  parts: raftRule({ taskWakes: () => false }),
};

function whileFallingAsleep(replaced: Partial<FallingAsleepRules>): Omit<PlantedBug, 'id' | 'mistake'> {
  const parts = raftRule({ fallingAsleep: { ...fallingAsleepRules, ...replaced } });
  return { source: ownRule, breaks: ['idle-groups-rest'], scenarios: ['falling-asleep'], parts };
}

/** A leader that is cut off while it asks for sleep never steps down. */
export const sleepsWithoutQuorum: PlantedBug = {
  id: 'sleeps-without-quorum',
  mistake: 'A leader falls asleep when all members that it hears agree, even if they are no quorum.',
  ...whileFallingAsleep({ leaderMaySleep: () => true }),
};

/** A leader that is cut off between two answers never steps down. */
export const goneMemberAgrees: PlantedBug = {
  id: 'gone-member-agrees',
  mistake: 'A member that agreed to sleep still counts for the quorum after its host is gone.',
  ...whileFallingAsleep({ agreementCounts: () => true }),
};

/** The follower rouses its leader, and the same happens a second later. */
export const emptyAppendWakes: PlantedBug = {
  id: 'empty-append-wakes',
  mistake: 'A late empty append wakes a follower that has just fallen asleep.',
  ...whileFallingAsleep({ appendIsLate: () => false }),
};
