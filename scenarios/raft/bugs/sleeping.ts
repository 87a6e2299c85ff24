/** Mistakes about groups that sleep. */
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

const ownRule = 'a rule of core/raft/sleep-rules.ts, removed';

/** Its election timeout passes, and the member that has lost the leader's host elects it. */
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
