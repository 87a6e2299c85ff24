/** Decides whether the releases of a group's members allow a change of the members, or a newer entry. */
import type { CoreErrorCode } from '../errors.ts';
import { levels } from '../level.ts';
import { isMember } from '../raft/members.ts';
import type { Members, Wish } from '../raft/members.ts';
import { isLoopback } from './network/address.ts';
import { HostError } from './host-error.ts';
import { parseMemberList } from './member-list.ts';

/**
 * Why the group cannot have these members now, or `null`.
 *
 * A version that does not know changes of members would take the wrong replicas for a majority, and must not
 * acknowledge one. After the first change it is refused everywhere. Before that, all voters that can be
 * reached must know changes, also those that leave. A lost one may be of any version.
 * @param levelOf the level of a member's release; `null` if it has not been met
 */
export function refusalOfMembers(
  { voters, learners, hosts }: Wish,
  present: Members,
  levelOf: (member: number) => number | null,
): CoreErrorCode | null {
  const wished = [...voters, ...learners];
  const known = knownIn(hosts);
  if (![...wished, ...present.incoming].every((id) => known.includes(id))) return 'UNKNOWN_MEMBER';
  if (present.since > 0) return null;
  if (isAnyBelow(levels.memberChanges, present.incoming, levelOf)) return 'MEMBER_TOO_OLD';
  const staying = wished.filter((id) => isMember(present, id));
  return staying.some((id) => levelOf(id) === null) ? 'MEMBER_NOT_MET' : null;
}

/**
 * Why the log cannot take an entry of this level now, or `null`. A member that cannot decode the entry could
 * never follow the log again. One that was never met counts only if the quorum needs it: otherwise a mistyped
 * address could not even be removed.
 * @param assured every member has this level, because older releases cannot take part
 * @param levelOf the level of a member's release; `null` if it has not been met
 * @param leaving members that the entry removes
 */
export function refusalOfLevel(
  level: number,
  assured: number,
  { incoming, outgoing, learners }: Members,
  levelOf: (member: number) => number | null,
  leaving: readonly number[] = [],
): CoreErrorCode | null {
  if (level <= assured) return null;
  if (isAnyBelow(level, [...incoming, ...outgoing, ...learners], levelOf)) return 'MEMBER_TOO_OLD';
  return incoming.some((id) => levelOf(id) === null && !leaving.includes(id)) ? 'MEMBER_NOT_MET' : null;
}

function isAnyBelow(
  level: number,
  ids: readonly number[],
  levelOf: (member: number) => number | null,
): boolean {
  return ids.some((id) => (levelOf(id) ?? level) < level);
}

/** Older releases stop if the list of members has an address beyond loopback. */
export function levelOfAddresses({ hosts }: Pick<Wish, 'hosts'>): number {
  return [...parseMemberList(hosts).addresses.values()].every(isLoopback) ? levels.first : levels.fleets;
}

function knownIn(hosts: string): readonly number[] {
  try {
    return [...parseMemberList(hosts).addresses.keys()];
  } catch (error) {
    if (error instanceof HostError) return [];
    throw error;
  }
}
