/**
 * The connections of a client. It begins with the addresses that its caller gave, and takes their places for
 * ids. If the group's members have changed, it finds that out from a replica, and then follows the members.
 */
import type { ClientMessage, ToldMembers } from '../client-messages.ts';
import { showAddress } from './address.ts';
import type { Accepted } from './handshake.ts';
import { greetingOf } from './handshake.ts';
import { Link } from './link.ts';
import { LinkSet } from './link-set.ts';
import { addressesOf, parseMemberList } from './member-list.ts';
import type { Addresses } from './member-list.ts';
import type { Network } from './network.ts';

export interface ClientLinksEvents {
  /** @returns false if the frame is invalid */
  frame(from: number, frame: Uint8Array): boolean;
  lost(id: number): void;
  /** The group may have other members than this client knows. This replica can tell them. */
  mayHaveChanged(from: number): void;
  /** The client knows these replicas now. */
  follows(ids: readonly number[]): void;
  notice(line: string): void;
}

/** If no replica answers for so long, the client also tries the addresses that its caller gave. */
const silentMs = 1_000;
/** These addresses get ids that no member has, until their replicas have named their own ids. */
const firstSpareId = 1_000_000;

export class ClientLinks {
  readonly #links: LinkSet;
  readonly #events: ClientLinksEvents;
  readonly #network: Network;
  readonly #given: Addresses;
  /** The given addresses at first, and later the members that were told last. */
  #inUse: Addresses;
  /** The change that made the told members what they are. A replica that is behind may tell older ones. */
  #since = -1;
  /** Replicas that have accepted this client, and the ids that they gave. */
  readonly #up = new Map<number, number>();
  /** Of these, replicas whose version knows changes of the members. */
  readonly #knowMemberChanges = new Set<number>();
  #connected!: () => void;
  /** Resolves when a replica has accepted this client. */
  readonly connected: Promise<void> = new Promise((resolve) => (this.#connected = resolve));
  #silence: NodeJS.Timeout | null = null;

  constructor(
    cluster: string,
    node: number,
    addresses: Addresses,
    network: Network,
    events: ClientLinksEvents,
  ) {
    this.#network = network;
    this.#events = events;
    this.#given = addresses;
    this.#inUse = addresses;
    const from = { cluster, role: 'client', id: node, instance: '', boot: 1, report: null } as const;
    this.#links = new LinkSet(
      (id, address) =>
        new Link(address, greetingOf({ ...from, target: id }), network, {
          up: (peer) => this.#isUp(id, peer),
          down: () => this.#isDown(id),
          frame: (frame) => events.frame(id, frame),
          notice: (line) => events.notice(line),
        }),
    );
    this.#links.follow(addresses);
  }

  get(id: number): Link | undefined {
    return this.#links.get(id);
  }

  /**
   * Whether a replica of an older version has accepted this client. It would take questions about members for
   * garbage.
   */
  get someAreOlder(): boolean {
    return this.#knowMemberChanges.size < this.#up.size;
  }

  /** Connects to the members that a replica told. */
  learn(reported: ToldMembers): void {
    const members = addressesOf(reported, parseMemberList(reported.hosts ?? ''));
    if (members.size === 0 || reported.since < this.#since) return;
    this.#since = reported.since;
    // A replica that was away for long may tell members of long ago. One that answers is kept, whatever
    // others tell.
    const answering = [...this.#up].map(([id, own]) => [own, this.#inUse.get(id)!] as const);
    this.#use(new Map([...answering, ...members]));
  }

  /** Looks for signs that the members have changed. */
  look(from: number, message: ClientMessage): void {
    const isSign =
      (message.type === 'refusal' && message.code === 'NOT_MEMBER') ||
      ((message.type === 'refusal' || message.type === 'welcome') &&
        message.leader >= 0 &&
        !this.#inUse.has(message.leader));
    if (isSign && this.#knowMemberChanges.has(from)) this.#events.mayHaveChanged(from);
  }

  flush(): void {
    for (const link of this.#links.all) link.flush();
  }

  close(): void {
    if (this.#silence !== null) clearTimeout(this.#silence);
    this.#links.close();
    this.#network.close();
  }

  #use(members: Addresses): void {
    const before = this.#links.all;
    this.#inUse = members;
    this.#links.follow(members);
    for (const id of this.#up.keys()) if (!members.has(id)) this.#forget(id);
    const after = this.#links.all;
    if (after.length === before.length && after.every((link) => before.includes(link))) return;
    this.#events.follows([...members.keys()]);
  }

  #forget(id: number): void {
    this.#up.delete(id);
    this.#knowMemberChanges.delete(id);
  }

  #isUp(id: number, peer: Accepted): void {
    this.#up.set(id, peer.id);
    if (peer.report !== null) this.#knowMemberChanges.add(id);
    this.#connected();
    if (peer.id !== id && peer.report !== null) this.#events.mayHaveChanged(id);
  }

  #isDown(id: number): void {
    this.#forget(id);
    this.#events.lost(id);
    // It may have left the group for good. The others know.
    const [other] = this.#knowMemberChanges;
    if (other !== undefined) this.#events.mayHaveChanged(other);
    else if (this.#up.size === 0) this.#silence ??= setTimeout(() => this.#tryGiven(), silentMs);
  }

  /** The members stay in use: they may be just starting again. */
  #tryGiven(): void {
    this.#silence = null;
    if (this.#up.size > 0) return;
    const used = new Set([...this.#inUse.values()].map(showAddress));
    const unused = [...this.#given].filter(([, address]) => !used.has(showAddress(address)));
    this.#use(
      new Map([...this.#inUse, ...unused.map(([id, address]) => [firstSpareId + id, address] as const)]),
    );
  }
}
