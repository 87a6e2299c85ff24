/**
 * When a group may sleep, and what wakes it. Elections and commits need a quorum as before, so a mistake here
 * can stop a group, but not make it lose anything. With lease reads (lease.ts) a follower that wakes must
 * keep its promise to the leader, else a read could be stale. Learnt from CockroachDB ("quiescence",
 * `replica_raft_quiesce.go`, and "store liveness") and from TiKV ("hibernated regions",
 * `hibernate_state.rs`).
 */
import type { VoteResult } from './quorum.ts';

export const sleepRules = {
  /**
   * A group that is busy now and then would pay more for waking than it saves (CockroachDB,
   * `quiesceAfterTicks`).
   */
  isIdleForLong(idleUs: number, sleepAfterUs: number): boolean {
    return idleUs >= sleepAfterUs;
  },

  /**
   * The leader may sleep without what a member says only if that member's host is gone (TiKV,
   * `down_peer_ids`). Any other member must hold the whole log, because nobody would send it the rest.
   */
  memberLetsSleep(hasWholeLog: boolean, hostIsGone: boolean): boolean {
    return hasWholeLog || hostIsGone;
  },

  /**
   * A follower sleeps if everything in its log is committed, and the leader's host still runs the boot that
   * asked for it: a late request is none.
   */
  followerMaySleep(
    commitIndex: number,
    lastIndex: number,
    leaderCommit: number,
    bootOfLeader: number,
    bootOfHost: number,
  ): boolean {
    return commitIndex === lastIndex && commitIndex === leaderCommit && bootOfLeader === bootOfHost;
  },

  /**
   * A sleeping follower hears nothing of its leader, only of the leader's host. If that is gone or has
   * started again, the leader is gone too.
   * @param bootThen what the host ran when this member fell asleep; 0: it was gone
   */
  leadersHostWakes(bootThen: number, bootNow: number): boolean {
    return bootThen !== bootNow;
  },

  /**
   * A sleeping leader wakes when the host of a member is back or has started again, because that member may
   * not know all that is committed.
   */
  followersHostWakes(bootThen: number, bootNow: number): boolean {
    return bootNow !== 0 && bootThen !== bootNow;
  },

  /**
   * A sleeping leader that hears no quorum of hosts wakes to step down. The others may still hear its host,
   * and would sleep on (store liveness is a matter of each direction, too).
   */
  silenceWakesLeader(hostsHeard: VoteResult): boolean {
    return hostsHeard !== 'won';
  },

  /** A heartbeat of a later round shows that the leader is awake again. */
  heartbeatIsLate(round: number, roundOfSleep: number): boolean {
    return round <= roundOfSleep;
  },

  /** A leader that has work needs its heartbeats, which find out what was lost. */
  taskWakes(): boolean {
    return true;
  },

  /**
   * A question of a client wakes a follower too: its leader may have stopped while the leader's host goes on.
   */
  questionWakes(): boolean {
    return true;
  },

  /**
   * As long as the leader's host is heard, a follower that sleeps refuses votes as if it had heard the leader
   * (thesis 4.2.3). Otherwise one member that hears less than the others would depose a leader that sleeps.
   */
  quietWhileAsleep(quietUntil: number, hostHeardAt: number, electionMinUs: number): number {
    return Math.max(quietUntil, hostHeardAt + electionMinUs);
  },

  /**
   * A follower that wakes needs heartbeats again. Without them its election timeout would pass, and a member
   * that has lost the leader's host would elect it.
   */
  followerRousesLeader(): boolean {
    return true;
  },
};

/**
 * The decisions between the request for sleep and the last answer to it. They stand apart from `sleepRules`,
 * because users' replacements of those do not have them.
 */
export const fallingAsleepRules = {
  /** A leader that sleeps does not check its quorum, so without one it would never step down. */
  leaderMaySleep(agreed: VoteResult): boolean {
    return agreed === 'won';
  },

  /** A host that went after its member had agreed will not change again, and so could not wake the leader. */
  agreementCounts(hostIsGone: boolean): boolean {
    return !hostIsGone;
  },

  /**
   * The leader sends an empty append to a follower that is slow to agree. If that woke the follower, a slow
   * link would keep the group awake.
   */
  appendIsLate(entries: number): boolean {
    return entries === 0;
  },
};

export type FallingAsleepRules = typeof fallingAsleepRules;
