/** Mistakes about groups that sleep. */
import { fallingAsleepRules, type FallingAsleepRules } from '../../core/raft/sleep-rules.ts';
import { Replica } from '../../core/replica/replica.ts';
import { raftRule } from './bug.ts';
import type { PlantedBug } from './bug.ts';

/** Nothing tells the followers that their leader is gone, because it had sent nothing before either. */
export const sleepsThroughLossOfHost: PlantedBug = {
  id: 'sleeps-through-loss-of-host',
  mistake:
    'A sleeping follower does not wake when the host of its leader becomes unreachable or restarts, nor for a client.',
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
  mistake: 'A follower goes to sleep although it has not yet learned of all committed entries.',
  source: 'CockroachDB, pkg/kv/kvserver/replica_raft_quiesce.go',
  breaks: ['progress'],
  scenarios: ['many-groups'],
  parts: raftRule({ followerMaySleep: () => true }),
};

const ownRule = 'a rule of sleep, removed (core/raft/README.md)';

/** The follower's election timeout passes, and the member that has lost the leader's host elects it. */
export const leaderLeftAsleep: PlantedBug = {
  id: 'leader-left-asleep',
  mistake: 'A follower that wakes up waits for heartbeats, but does not wake its sleeping leader.',
  source: 'Stormglass f16cced, core/raft/sleep.ts',
  breaks: ['leader-stays'],
  scenarios: ['one-link-down-asleep'],
  parts: raftRule({ followerRousesLeader: () => false }),
};

/** The group has no leader until a client asks, and that client waits for the election. */
export const sleepsWithoutLeader: PlantedBug = {
  id: 'sleeps-without-leader',
  mistake: 'A sleeping follower wakes for clients, but not when the host of its leader becomes unreachable.',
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
  mistake: 'A sleeping leader does not wake when a majority of the hosts becomes unreachable.',
  source: ownRule,
  breaks: ['idle-groups-rest', 'progress'],
  scenarios: ['groups-left-alone'],
  parts: raftRule({ silenceWakesLeader: () => false }),
};

/** One host that is down keeps all its groups awake. */
export const goneMemberKeepsAwake: PlantedBug = {
  id: 'gone-member-keeps-awake',
  mistake:
    'A leader does not sleep while a member lacks entries, even if the host of that member is unreachable.',
  source: ownRule,
  breaks: ['idle-groups-rest'],
  scenarios: ['groups-left-alone'],
  parts: raftRule({ memberLetsSleep: (hasWholeLog) => hasWholeLog }),
};

/** The member's rules for waking are right, but nothing makes it look at them. */
export const hostsNotWatched: PlantedBug = {
  id: 'hosts-not-watched',
  mistake: 'A member that goes to sleep does not subscribe to news of hosts that fail or return.',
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
  mistake: 'A sleeping follower votes for a candidate, although the host of its leader is still reachable.',
  source: ownRule,
  breaks: ['leader-stays'],
  scenarios: ['one-link-down-asleep'],
  parts: raftRule({ quietWhileAsleep: (quietUntil) => quietUntil }),
};

/** The leader gets no answers, and steps down. */
export const sleepsThroughHeartbeats: PlantedBug = {
  id: 'sleeps-through-heartbeats',
  mistake: 'A sleeping follower ignores every heartbeat as a delayed duplicate.',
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
  mistake: 'A leader goes to sleep when all reachable members agree, even if they are not a majority.',
  ...whileFallingAsleep({ leaderMaySleep: () => true }),
};

/** A leader that is cut off between two answers never steps down. */
export const goneMemberAgrees: PlantedBug = {
  id: 'gone-member-agrees',
  mistake:
    'A member that agreed to sleep still counts towards the majority for sleeping after its host has become unreachable.',
  ...whileFallingAsleep({ agreementCounts: () => true }),
};

/** The follower rouses its leader, and the same happens a second later. */
export const emptyAppendWakes: PlantedBug = {
  id: 'empty-append-wakes',
  mistake: 'A delayed empty AppendEntries wakes a follower that has just gone to sleep.',
  ...whileFallingAsleep({ appendIsLate: () => false }),
};
