/**
 * The other replicas of a group: a link to each member, their connections to this one, and whether they are
 * who they claim.
 *
 * A replica sends on the links that it made. A message to one that is no member leaves on the connection that
 * it made itself: for one, to a removed replica that asks for votes.
 */
import { levels } from '../../level.ts';
import { findVersion } from '../../machine/user/versions.ts';
import type { MachineId } from '../../machine/user/versions.ts';
import { showAddress } from './address.ts';
import type { Address } from './address.ts';
import type { DataFolder } from '../folder/data-folder.ts';
import { encodeHandshake, greetingOf, levelOf, reachedIn } from './handshake.ts';
import type { FolderReport, Greeting, Refusal } from './handshake.ts';
import { Link } from './link.ts';
import { LinkSet } from './link-set.ts';
import { refusalOfMachines } from './machine-refusal.ts';
import type { Addresses } from '../member-list.ts';
import type { Network } from './network.ts';
import type { OutQueue } from './out-queue.ts';
import type { PeerMemory } from '../folder/peer-memory.ts';

export interface PeersEvents {
  /** How far this replica's log is committed and durable. */
  reached(): number;
  /** The user's machine that the group runs, as far as this replica knows. */
  machineInUse(): MachineId | null;
  /** A message from a replica. @returns false if it is invalid */
  frame(from: number, frame: Uint8Array): boolean;
  /** A peer knows that this replica's folder was put back from a copy. */
  isOldCopy(text: string): void;
  notice(line: string): void;
}

/** The replica that this process runs. */
export interface Self {
  readonly id: number;
  readonly address: string;
  readonly cluster: string;
  readonly report: FolderReport;
  readonly network: Network;
}

interface Incoming {
  readonly connection: OutQueue;
  readonly knowsChanges: boolean;
}

export class Peers {
  readonly #self: Self;
  readonly #folder: DataFolder;
  readonly #memory: PeerMemory;
  readonly #events: PeersEvents;
  readonly #links = new LinkSet((id, address) => this.#linkTo(id, address));
  /** Connections that other replicas made, by id. */
  readonly #incoming = new Map<number, Incoming>();
  /** The last start of each replica that has connected. */
  readonly #boots = new Map<number, number>();
  /** The versions of the user's machine that each of them had then. */
  readonly #machines = new Map<number, readonly MachineId[]>();
  /** Peers that accepted a link, and whose version knows `reached`. */
  readonly #listening = new Set<number>();
  /** The group's members have changed since it was founded. */
  #haveChanged = false;

  constructor(self: Self, folder: DataFolder, memory: PeerMemory, events: PeersEvents) {
    this.#self = self;
    this.#folder = folder;
    this.#memory = memory;
    this.#events = events;
  }

  /** Connects to the members, and to no others. */
  follow(members: Addresses, haveChanged: boolean): void {
    this.#haveChanged = haveChanged;
    // A replica that this one replaces may have had its address.
    const others = [...members].filter(
      ([id, address]) => id !== this.#self.id && showAddress(address) !== this.#self.address,
    );
    this.#links.follow(new Map(others));
  }

  /** The way for messages to a replica; `null` if there is none. */
  wayTo(id: number): Link | OutQueue | null {
    const link = this.#links.get(id);
    if (link?.isUp === true) return link;
    const incoming = this.#incoming.get(id);
    return incoming?.knowsChanges === true ? incoming.connection : (link ?? null);
  }

  /** The level of a member's release; `null` if this replica has not met it. */
  levelOf(id: number): number | null {
    if (id === this.#self.id) return this.#self.report.level;
    return this.#memory.levelOf(id) ?? (this.#incoming.has(id) ? levels.first : null);
  }

  /** Whether a replica can run this version; `null` if it has not connected since this start. */
  hasMachine(id: number, wanted: MachineId, logsOutcomes: boolean): boolean | null {
    const machines = id === this.#self.id ? this.#self.report.machines : this.#machines.get(id);
    return machines === undefined ? null : findVersion(machines, wanted, logsOutcomes) !== undefined;
  }

  #refusalOfMachines(report: FolderReport | null): Refusal | null {
    const { machines } = this.#self.report;
    const logsOutcomes = levelOf(report) >= levels.outcomes;
    return refusalOfMachines(report?.machines ?? [], machines, this.#events.machineInUse(), logsOutcomes);
  }

  /** Tells the peers how far this replica's log has come. */
  sendProgress(): void {
    for (const id of this.#listening) this.#sendProgressTo(id);
  }

  #sendProgressTo(id: number): void {
    const link = this.#links.get(id);
    link?.send(encodeHandshake({ kind: 'reached', index: this.#events.reached() }));
    link?.flush();
  }

  /** Why to refuse a replica that connects, or `null`. */
  refuses(greeting: Greeting): Refusal | null {
    const { id, instance, boot } = greeting;
    const claims = (text: string): Refusal => ({ code: 'CLAIMED_ID', text: `it claims id ${id}, ${text}` });
    if (id === this.#self.id) return claims("which is this replica's own");
    const stranger = this.#strangeness(greeting) ?? this.#refusalOfMachines(greeting.report);
    if (stranger !== null) return stranger;
    if (!this.#folder.recognises(id, instance)) {
      return claims(`but its folder is not the one that replica ${id} had`);
    }
    const last = this.#boots.get(id) ?? 0;
    if (boot < last) {
      return {
        code: 'OLD_BOOT',
        text: `it is start ${boot} of replica ${id}; start ${last} was met already`,
      };
    }
    const objection = this.#memory.objectionTo(id, boot, greeting.report);
    return objection === null ? null : { code: 'OLD_COPY', text: objection };
  }

  /**
   * A replica that started with another list of peers, or one that does not know that the members have
   * changed.
   */
  #strangeness({ id, report }: Greeting): Refusal | null {
    const { founders } = this.#self.report;
    const joined = report?.founders === 0;
    if (!joined && founders > 0 && id >= founders) {
      return { code: 'UNKNOWN_ID', text: `it claims id ${id}; there are ids 0 to ${founders - 1}` };
    }
    const theirs = report?.founders ?? founders;
    if (!joined && founders > 0 && theirs !== founders) {
      const text = `it was started with ${theirs} peers, this replica with ${founders}`;
      return { code: 'UNKNOWN_ID', text };
    }
    if (levelOf(report) >= this.#folder.format) return null;
    const text =
      report === null && this.#haveChanged
        ? "the group's members have changed, and its version does not know that"
        : "the group's log has entries that its version does not know";
    return { code: 'OTHER_PROTOCOL', text };
  }

  opened({ id, boot, report }: Greeting, connection: OutQueue): void {
    // A peer that connects again has lost its old connection, even if this host has not noticed.
    this.#incoming.get(id)?.connection.hangUp();
    this.#incoming.set(id, { connection, knowsChanges: report !== null });
    this.#boots.set(id, boot);
    this.#machines.set(id, report?.machines ?? []);
    this.#memory.met(id, boot, report);
  }

  closed({ id }: Greeting, connection: OutQueue): void {
    if (this.#incoming.get(id)?.connection === connection) this.#incoming.delete(id);
  }

  /** Handles a frame of a replica. @returns false if it is invalid */
  frame(from: number, frame: Uint8Array): boolean {
    const index = reachedIn(frame);
    if (index === null) return this.#events.frame(from, frame);
    this.#memory.reached(from, index);
    return true;
  }

  async close(): Promise<void> {
    this.#links.close();
    await this.#memory.close();
  }

  #linkTo(id: number, address: Address): Link {
    const { instance, boot } = this.#folder;
    const { cluster, report } = this.#self;
    const from = { cluster, role: 'replica', id: this.#self.id, instance, boot, report } as const;
    return new Link(address, greetingOf({ ...from, target: id }), this.#self.network, {
      accepts: (peer) => this.#accepts(id, peer.instance, peer.boot, peer.report),
      up: () => {
        if (this.#listening.has(id)) this.#sendProgressTo(id);
      },
      down: () => this.#listening.delete(id),
      frame: (frame) => this.frame(id, frame),
      refused: ({ code, text }) => {
        if (code === 'OLD_COPY') this.#events.isOldCopy(`replica ${id} says: ${text}`);
      },
      notice: (line) => this.#events.notice(line),
    });
  }

  #accepts(id: number, instance: string, boot: number, report: FolderReport | null): boolean {
    if (levelOf(report) < this.#folder.format || this.#refusalOfMachines(report) !== null) return false;
    if (!this.#folder.recognises(id, instance)) return false;
    if (this.#memory.objectionTo(id, boot, report) !== null) return false;
    this.#memory.met(id, boot, report);
    this.#machines.set(id, report?.machines ?? []);
    if (report !== null) this.#listening.add(id);
    return true;
  }
}
