/** The members of a group, as programs see them. */
import type { ReportedMembers } from '../../client-messages.ts';
import { showAddress } from '../network/address.ts';
import { addressesOf, parseMemberList } from '../member-list.ts';

/** A replica of a group. */
export interface GroupMember {
  readonly id: number;
  readonly address: string;
  /** A learner has the log and serves reads, and does not vote. */
  readonly role: 'voter' | 'learner';
  /** The member has taken part, as far as the replica that answered knows. */
  readonly hasStarted: boolean;
}

/** The members of a group. */
export interface GroupMembers {
  /** Ascending by id. */
  readonly members: readonly GroupMember[];
  /** Whether the change that made them the members is committed. */
  readonly areFinal: boolean;
  /** Where they and those that have just left are, for replicas that join. */
  readonly hosts: string;
}

/** Members as a replica told them. */
export function shownMembers(reported: ReportedMembers): GroupMembers {
  const { hosts = '', voters, met = [], committed = true } = reported;
  const members = [...addressesOf(reported, parseMemberList(hosts))].map(([id, address]): GroupMember => ({
    id,
    address: showAddress(address),
    role: voters.includes(id) ? 'voter' : 'learner',
    hasStarted: met.includes(id),
  }));
  return { members: members.sort((a, b) => a.id - b.id), areFinal: committed, hosts };
}
