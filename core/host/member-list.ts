/**
 * Where the members of a group are, as the text that its configuration carries:
 * `next=4 0=127.0.0.1:7000 3=127.0.0.1:7003`. `next` is the id for the next new replica. An id is never used
 * again.
 */
import type { ReportedMembers } from '../client-messages.ts';
import { isSameWish } from '../raft/members.ts';
import type { Wish } from '../raft/members.ts';
import { parseAddress, showAddress } from './network/address.ts';
import type { Address } from './network/address.ts';

export type Addresses = ReadonlyMap<number, Address>;

export interface MemberList {
  readonly next: number;
  readonly addresses: Addresses;
}

export function founderList(addresses: readonly Address[]): MemberList {
  return { next: addresses.length, addresses: new Map(addresses.entries()) };
}

export function showMemberList({ next, addresses }: MemberList): string {
  const sorted = [...addresses].sort(([a], [b]) => a - b);
  return [`next=${next}`, ...sorted.map(([id, address]) => `${id}=${showAddress(address)}`)].join(' ');
}

/** @param text '' for none @throws HostError `BAD_ADDRESS` */
export function parseMemberList(text: string): MemberList {
  const pairs = text
    .split(' ')
    .filter((pair) => pair !== '')
    .map((pair) => pair.split('=', 2) as [string, string]);
  const addresses = pairs.filter(([name]) => name !== 'next');
  return {
    next: Number(pairs.find(([name]) => name === 'next')?.[1] ?? 0),
    addresses: new Map(addresses.map(([id, address]) => [Number(id), parseAddress(address)])),
  };
}

/** The members that a replica told, without others in the list: those that a change removes. */
export function addressesOf({ voters, learners }: ReportedMembers, { addresses }: MemberList): Addresses {
  return new Map([...addresses].filter(([id]) => voters.includes(id) || learners.includes(id)));
}

/**
 * A change that an operator asks for. A replica that is both removed and added at one address is replaced by
 * a new one.
 */
export interface MemberChange {
  /** Addresses of new replicas that vote, or of members that shall vote from now on. */
  readonly add?: readonly string[];
  /** Addresses of new replicas that get the log and serve reads, and do not vote. */
  readonly addLearners?: readonly string[];
  /** Ids of replicas that leave for good. */
  readonly remove?: readonly number[];
}

/** @throws HostError `BAD_ADDRESS` */
export function addedBy({ add = [], addLearners = [] }: MemberChange): readonly Address[] {
  return [...add, ...addLearners].map(parseAddress);
}

/** Why a change cannot be meant, or `null`. To remove a replica that has left already does no harm. */
export function mistakeIn(
  reported: ReportedMembers,
  change: MemberChange,
): 'UNKNOWN_MEMBER' | 'MEMBER_TWICE' | null {
  const { next } = parseMemberList(reported.hosts ?? '');
  if (change.remove?.some((id) => id >= next)) return 'UNKNOWN_MEMBER';
  const added = addedBy(change).map(showAddress);
  return new Set(added).size < added.length ? 'MEMBER_TWICE' : null;
}

/** Whether a wish changes nothing. */
export function isAsWished(reported: ReportedMembers, wish: Wish): boolean {
  const { voters, learners, hosts } = reported;
  return hosts !== undefined && isSameWish({ voters, learners, hosts }, wish);
}

/** Whether these members are those before a change, or those after its first step: new voters as learners. */
export function isOnTheWay(found: ReportedMembers, before: ReportedMembers, wish: Wish): boolean {
  const { voters, learners, since } = before;
  if (found.since === since) return true;
  const newcomers = wish.voters.filter((id) => !voters.includes(id) && !learners.includes(id));
  // If one has had its vote, the change was done, and somebody has made it a learner again.
  const areNew = newcomers.length > 0 && newcomers.every((id) => found.voted?.includes(id) === false);
  return areNew && isAsWished(found, { voters, learners: [...learners, ...newcomers], hosts: wish.hosts });
}

/** The whole list that a change leads to. @throws HostError `BAD_ADDRESS` */
export function wishOf(
  reported: ReportedMembers,
  { add = [], addLearners = [], remove = [] }: MemberChange,
): Wish {
  const list = parseMemberList(reported.hosts ?? '');
  const members = addressesOf(reported, list);
  const addresses = new Map(members);
  let { next } = list;
  const idOf = (text: string): number => {
    const address = parseAddress(text);
    const member = [...members].find(
      ([id, { host, port }]) => host === address.host && port === address.port && !remove.includes(id),
    );
    if (member !== undefined) return member[0];
    addresses.set(next, address);
    next += 1;
    return next - 1;
  };
  const voting = add.map(idOf);
  const learning = addLearners.map(idOf);
  const stays = (id: number): boolean =>
    !remove.includes(id) && !voting.includes(id) && !learning.includes(id);
  return {
    voters: [...reported.voters.filter(stays), ...voting],
    learners: [...reported.learners.filter(stays), ...learning],
    hosts: showMemberList({ next, addresses }),
  };
}
