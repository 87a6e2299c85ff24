/** Decides whether a group can have the members that an operator wishes, as far as hosts know. */
import type { CoreErrorCode } from '../errors.ts';
import { isMember } from '../raft/members.ts';
import type { Members, Wish } from '../raft/members.ts';
import { HostError } from './host-error.ts';
import { parseMemberList } from './member-list.ts';

/**
 * Why the group cannot have these members now, or `null`.
 *
 * A version that does not know changes of members would take the wrong replicas for a majority, and must not
 * acknowledge one. After the first change it is refused everywhere. Before that, all voters that can be
 * reached must know changes, also those that leave. A lost one may be of any version.
 * @param knowsChanges whether a member's version knows changes; `null` if it has not been met
 */
export function refusalOfMembers(
  { voters, learners, hosts }: Wish,
  present: Members,
  knowsChanges: (member: number) => boolean | null,
): CoreErrorCode | null {
  const wished = [...voters, ...learners];
  const known = knownIn(hosts);
  if (![...wished, ...present.incoming].every((id) => known.includes(id))) return 'UNKNOWN_MEMBER';
  if (present.since > 0) return null;
  if (present.incoming.some((id) => knowsChanges(id) === false)) return 'MEMBER_TOO_OLD';
  const staying = wished.filter((id) => isMember(present, id));
  return staying.some((id) => knowsChanges(id) === null) ? 'MEMBER_NOT_MET' : null;
}

function knownIn(hosts: string): readonly number[] {
  try {
    return [...parseMemberList(hosts).addresses.keys()];
  } catch (error) {
    if (error instanceof HostError) return [];
    throw error;
  }
}
