/** Decides whether a replica has certainly left its group. */
import { isMember, wasRemoved } from '../../raft/members.ts';
import type { Members } from '../../raft/members.ts';

/**
 * The group remembers the voters that it has removed, but not the learners. A learner knows that it is out
 * when later members than its own lack it: an id is never used again.
 * @param own the latest members in this replica's log
 * @param committed members that are committed, here or at another replica
 */
export function isRemoved(self: number, own: Members, committed: Members): boolean {
  if (wasRemoved(committed, self)) return true;
  return isMember(own, self) && committed.since > own.since && !isMember(committed, self);
}
