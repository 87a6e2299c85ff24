/**
 * Repairs a replica whose log or snapshot has rotted, so that it lost entries that it had acknowledged
 * ("Protocol-Aware Recovery for Consensus-Based Storage", FAST 2018). Other replicas may have counted on
 * those entries, so it must not help to elect a leader without them.
 *
 * 1. The replica keeps what is left and follows. It does not campaign or vote, and its acknowledgements count
 *    for no commit.
 * 2. It sends `repair` to the leader until it gets an answer.
 * 3. The leader forgets what that replica had acknowledged and proposes an empty entry. Once this is
 *    committed, it answers `repaired`. Everything that was committed with the help of the lost log stands
 *    before this entry.
 * 4. When the replica's log equals the leader's up to that entry, durably, it has everything again and takes
 *    part as before.
 *
 * The mark of a repair is on disk (core/wal), and is removed by a write of its own: a crash in the middle
 * leaves the replica repairing. A new leader learns of the repair from the replica's acknowledgements, and is
 * asked again.
 *
 * The paper names a repair by a random number. A replica repairs itself at most once per boot, so here the
 * boot is the name. The leader keeps two indexes for such a follower: `Progress.match` says which entries to
 * send next, `matchIndex` what counts for a commit.
 *
 * The replica's acknowledgements from before the damage count until the leader hears of the repair. That is
 * safe: the replica abstains until it has those entries again.
 */
import type { Repair, Repaired } from './messages.ts';
import { proposeNoop } from './replication.ts';
import { send } from './sending.ts';
import type { RaftState } from './state.ts';
import { acknowledge, hearLeader } from './to-leader.ts';

/**
 * At the leader: a follower has lost its log. Other replicas do not answer; the follower will find the
 * leader.
 */
export function onRepair(s: RaftState, now: number, from: number, { boot }: Repair): void {
  const progress = s.progress[from];
  if (s.role !== 'leader' || progress === undefined) return;
  if (s.rules.acknowledgementIsOfEarlierBoot(boot, progress.boot)) return;
  if (progress.repairBoot !== boot) {
    progress.boot = boot;
    progress.repairBoot = boot;
    progress.repairing = true;
    progress.match = s.rules.matchAfterRepair(progress.match);
    s.matchIndex[from] = s.rules.matchAfterRepair(s.matchOf(from));
    progress.repairIndex = s.log.lastIndex + 1;
    progress.probeFrom(progress.repairIndex, s.rules);
    proposeNoop(s, now);
    return;
  }
  if (s.commitIndex >= progress.repairIndex) {
    send(s, from, { type: 'repaired', term: s.term, boot, index: progress.repairIndex });
  }
}

/** The leader's answer. One from an earlier term, or to an earlier boot, is late. */
export function onRepaired(s: RaftState, now: number, from: number, m: Repaired): void {
  if (m.term < s.term) return;
  hearLeader(s, now, from, m.term);
  if (s.repair !== null && m.boot === s.boot) s.repair.index = m.index;
}

/** Whether the mark of the repair may be removed from disk. */
export function mayRejoin(s: RaftState): boolean {
  return s.repair !== null && s.rules.mayRejoin(s.acceptedIndex, s.durableIndex, s.repair.index);
}

/** The mark is gone, durably. */
export function onRejoined(s: RaftState): void {
  s.repair = null;
  s.observe?.({ kind: 'rejoined', index: s.durableIndex });
  // Acknowledge again: what is held counts from now on, and a new append may take a while.
  if (s.leader >= 0 && s.leader !== s.id)
    acknowledge(s, s.leader, Math.min(s.acceptedIndex, s.log.lastIndex));
}
