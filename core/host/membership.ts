/** The members of a group as one host sees them: where they are, and what their releases allow. */
import type { CoreErrorCode } from '../errors.ts';
import { levels } from '../level.ts';
import type { MachineId } from '../machine/user/versions.ts';
import { nobody } from '../raft/members.ts';
import type { Members, Wish } from '../raft/members.ts';
import type { MemberHosts } from '../replica/options.ts';
import { isLoopback, parseAddress, showAddress } from './network/address.ts';
import type { DataFolder } from './folder/data-folder.ts';
import { addressesOf, parseMemberList, showMemberList } from './member-list.ts';
import type { MemberList } from './member-list.ts';
import type { Network } from './network/network.ts';
import type { Peers } from './network/peers.ts';
import { levelOfAddresses, refusalOfLevel, refusalOfMembers } from './refusal-of-members.ts';

interface Parts {
  readonly id: number;
  readonly address: string;
  readonly folder: DataFolder;
  readonly network: Network;
  members(): Members;
  peers(): Peers;
  notice(line: string): void;
}

export class Membership implements MemberHosts {
  readonly founders: string;
  readonly #host: Parts;
  #followed: Members = nobody;

  /** @param known the members that the start named */
  constructor(known: MemberList, host: Parts) {
    this.founders = showMemberList(known);
    this.#host = host;
  }

  met(): readonly number[] {
    return [this.#host.id, ...this.#host.folder.met];
  }

  refusal(wish: Wish): CoreErrorCode | null {
    const host = this.#host;
    return (
      refusalOfMembers(wish, host.members(), (id) => host.peers().levelOf(id)) ??
      this.refusalOfLevel(levelOfAddresses(wish), wish)
    );
  }

  refusalOfLevel(level: number, wish?: Wish): CoreErrorCode | null {
    const host = this.#host;
    const [members, { format }] = [host.members(), host.folder];
    // Older releases know neither TLS nor other machines.
    const isBeyondOlder = host.network.tls !== null || !isLoopback(parseAddress(host.address));
    const assured = isBeyondOlder ? Math.max(levels.fleets, format) : format;
    const leaving = members.incoming.filter((id) => wish?.voters.includes(id) === false);
    return refusalOfLevel(level, assured, members, (id) => host.peers().levelOf(id), leaving);
  }

  haveMachine(wanted: MachineId, logsOutcomes: boolean): readonly (boolean | null)[] {
    const { incoming, outgoing, learners } = this.#host.members();
    return [...incoming, ...outgoing, ...learners].map((id) =>
      this.#host.peers().hasMachine(id, wanted, logsOutcomes),
    );
  }

  /** Connects to the members in force. Before the first change, they are those that the start named. */
  follow(): void {
    const host = this.#host;
    const members = host.members();
    if (members === this.#followed) return;
    this.#followed = members;
    if (members.since === 0) return;
    host.folder.raiseFormat(levels.memberChanges);
    const { incoming, outgoing, learners, since, hosts } = members;
    const reported = { voters: [...incoming, ...outgoing], learners, since };
    const addresses = addressesOf(reported, parseMemberList(hosts));
    const own = addresses.get(host.id);
    if (own !== undefined && showAddress(own) !== host.address) {
      host.notice(
        `the group looks for this replica at ${showAddress(own)}, and it listens on ${host.address}`,
      );
    }
    host.peers().follow(addresses, true);
  }
}
