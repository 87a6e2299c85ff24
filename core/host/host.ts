/**
 * Connects a replica to sockets, timers and a disk. The replica is the one that worlds simulate.
 *
 * Each input (a frame, a deadline, an fsync that ended) is one event, as in a world. The replica handles it
 * and returns. Then `onEvent` is called, and the messages are sent, with one write per connection. So an
 * observation is known before any other process can act on it.
 */
import type { Server } from 'node:net';
import type { ClientMessage, Refusal, ReplyMessage, Request } from '../client-messages.ts';
import { replicaCodec } from '../codec.ts';
import { timings } from '../errors.ts';
import type { CoreErrorCode } from '../errors.ts';
import { levels, ownLevel } from '../level.ts';
import { maySend } from '../message-table.ts';
import type { Envelope, Observation, ObservationOf } from '../observe.ts';
import { DiskError } from '../ports.ts';
import { nobody } from '../raft/members.ts';
import type { Members, Wish } from '../raft/members.ts';
import type { RaftMessage } from '../raft/messages.ts';
import { Replica } from '../replica/replica.ts';
import { folderOfGroup } from '../wal/file-names.ts';
import { isLoopback, parseAddress, showAddress } from './address.ts';
import { systemClock, SystemTimers } from './clock.ts';
import type { DataFolder } from './data-folder.ts';
import { FileDisk } from './file-disk.ts';
import type { SyncEnded } from './file-disk.ts';
import type { Greeting } from './handshake.ts';
import type { Ban } from './folder-bans.ts';
import { HostError, systemCode } from './host-error.ts';
import { Link } from './link.ts';
import { Listener } from './listener.ts';
import type { Caller } from './listener.ts';
import { logTo } from './log-to.ts';
import type { Log } from './log-to.ts';
import { withCheckedMachine } from './machine-fit.ts';
import { addressesOf, parseMemberList, showMemberList } from './member-list.ts';
import type { MemberList } from './member-list.ts';
import type { Network } from './network.ts';
import type { OutQueue } from './out-queue.ts';
import { Admin } from './operator/admin.ts';
import { decodeAdmin, encodeAdmin, isAdminFrame } from './operator/messages.ts';
import type { AdminMessage } from './operator/messages.ts';
import { warningsTo } from './operator/warnings.ts';
import { operatorsWorkIn } from './operator-rights.ts';
import { PeerMemory } from './peer-memory.ts';
import { Peers } from './peers.ts';
import { levelOfAddresses, refusalOfLevel, refusalOfMembers } from './refusal-of-members.ts';
import type { ReplicaStatus, RunningReplica, Stopped } from './running-replica.ts';
import type { HostDisk, StartOptions } from './start.ts';
import { systemRandom } from './system-random.ts';

/** Clocks of real machines drift less than those of the worlds: 500 parts per million. */
const rhoPpm = 500;
/** The host's own requests have this number. Each connection of a client gets a higher one. */
const ownClient = 1_000_000;
/** A host has one group. */
const group = 0;
/** How often the peers are told how far the log has come. */
const progressIntervalMs = 1_000;

/** The identity of this replica, and the members that it knows before it reads its log. */
export interface Origin {
  readonly id: number;
  readonly cluster: string;
  readonly known: MemberList;
  /** How many replicas founded the group; 0: this one joined it. */
  readonly founders: number;
}

export class Host implements RunningReplica {
  readonly id: number;
  readonly address: string;
  readonly boot: number;
  readonly stopped: Promise<Stopped>;
  readonly #options: StartOptions;
  readonly #folder: DataFolder;
  readonly #disk: HostDisk;
  readonly #timers: SystemTimers;
  readonly #replica: Replica;
  readonly #listener: Listener;
  readonly #peers: Peers;
  readonly #network: Network;
  readonly #admin: Admin;
  readonly #log: Log;
  readonly #notice: (line: string) => void;
  /** `#peers` follows these members. */
  #members: Members = nobody;
  /** Connections of clients, by the number that the replica uses for them. */
  readonly #clients = new Map<number, OutQueue>();
  /** Connections with messages to send. */
  readonly #touched = new Set<OutQueue | Link>();
  #leaving: NodeJS.Immediate | null = null;
  readonly #envelope: Envelope;
  #lastClient = ownClient;
  #sentProgress = 0;
  readonly #progressTimer: NodeJS.Timeout;
  #onStopped: (stopped: Stopped) => void = () => {};
  #ended = false;
  #ending: Promise<void> | null = null;

  constructor(options: StartOptions, origin: Origin, folder: DataFolder, server: Server, network: Network) {
    const { id, cluster, known, founders } = origin;
    const { boot, instance } = folder;
    this.id = id;
    this.address = showAddress(known.addresses.get(id)!);
    this.boot = boot;
    this.#options = options;
    this.#folder = folder;
    this.#network = network;
    this.#log = logTo(options);
    this.#notice = warningsTo(this.#log);
    folder.onFailure = (error) => this.#fail(whyStopped(error));
    this.#envelope = { at: systemClock.monotonicUs(), node: id, group, boot, seq: 0 };
    this.stopped = new Promise((resolve) => (this.#onStopped = resolve));
    const synced = (token: number, error: DiskError | null): void =>
      this.#event(() => {
        this.#replica.synced(token, error);
        if (this.#replica.isReady) folder.rememberLog();
      });
    const makeDisk = options.disk ?? ((path: string, ended: SyncEnded) => new FileDisk(path, ended));
    this.#disk = makeDisk(folder.path, synced);
    folder.requireLog(this.#disk, folderOfGroup(group));
    this.#timers = new SystemTimers(systemClock, (key) => this.#event(() => this.#replica.wake(key)));
    this.#admin = this.#makeAdmin(cluster);
    let recovered = { lastIndex: 0, repairing: false };
    const founding = [...known.addresses.keys()];
    // Other replicas may have joined since. If there are any, they can repair this replica's log.
    const servers = [...new Set([...founding, id, ...folder.met])];
    this.#replica = new Replica(
      {
        node: id,
        group,
        boot,
        servers,
        clock: systemClock,
        timers: this.#timers,
        transport: { send: (to, message) => this.#send(to, message) },
        disk: this.#disk,
        random: systemRandom,
        emit: (observation, of = group) => {
          if (observation.kind === 'recovered')
            recovered = logEndOf(observation as ObservationOf<'recovered'>);
          this.#observe(observation, of);
        },
      },
      {
        rhoPpm,
        founders: founders === 0 ? [] : founding,
        memberHosts: {
          founders: showMemberList(known),
          met: () => [id, ...folder.met],
          refusal: (wish) =>
            refusalOfMembers(wish, this.#replica.members, (id) => this.#peers.levelOf(id)) ??
            this.#refusalOfLevel(levelOfAddresses(wish), wish),
          refusalOfLevel: (level) => this.#refusalOfLevel(level),
        },
        ...withCheckedMachine(options.replica),
      },
    );
    const report = { founders, starts: folder.starts, ...recovered, level: ownLevel };
    const notice = this.#notice;
    this.#peers = new Peers(
      { id, address: this.address, cluster, report, network },
      folder,
      new PeerMemory(folder.path, notice),
      {
        frame: (from, frame) => this.#frameOfPeer(from, frame),
        reached: () => this.#replica.reached,
        isOldCopy: (text) => this.#ban({ code: 'FOLDER_OLD', text }),
        notice,
      },
    );
    this.#listener = new Listener(server, {
      network,
      self: { kind: 'accepted', id, instance, boot, cluster, report },
      refuses: (greeting) => this.#peers.refuses(greeting),
      opened: (greeting, connection) => this.#opened(greeting, connection),
      frame: (from, caller, frame) =>
        caller.role === 'replica' ? this.#peers.frame(from, frame) : this.#frameOfClient(from, caller, frame),
      closed: (from, greeting, connection) => this.#closed(from, greeting, connection),
      notice,
    });
    this.#peers.follow(known.addresses, false);
    this.#progressTimer = setInterval(() => this.#sendProgress(), progressIntervalMs);
    this.#admin.start();
    this.#event(() => this.#followMembers());
  }

  #makeAdmin(cluster: string): Admin {
    return new Admin({
      id: this.id,
      boot: this.boot,
      cluster,
      timings: { ...timings, ...this.#options.replica?.timings },
      log: this.#log,
      replica: () => this.#replica,
      event: (react) => this.#event(react),
      send: (to, message) => this.#sendOn(this.#wayTo(to), encodeAdmin(message)),
      request: (message) => this.#event(() => this.#replica.receive(ownClient, message)),
      levelOf: (id) => this.#peers.levelOf(id),
      isConnected: (id) => {
        const way = this.#peers.wayTo(id);
        return way instanceof Link ? way.isUp : way !== null;
      },
      met: () => this.#folder.met,
      clients: () => this.#clients.size,
      ban: (ban) => this.#ban(ban),
    });
  }

  get term(): number {
    return this.#replica.term;
  }

  get leader(): number {
    return this.#replica.leader;
  }

  describe(): unknown {
    return this.#replica.describe();
  }

  status(): ReplicaStatus {
    return this.#admin.status();
  }

  async whyNotReady(): Promise<string | null> {
    return this.#ended ? 'this replica has stopped' : this.#admin.whyNotReady();
  }

  handOver(): Promise<boolean> {
    return this.#admin.handOver();
  }

  stop(): Promise<void> {
    this.#ended = true;
    // The event under way ends first. That may be the constructor, if the log cannot be opened.
    this.#ending ??= Promise.resolve().then(() => this.#end());
    return this.#ending;
  }

  /** A step that fails, as on a broken disk, does not keep the others from releasing what they hold. */
  async #end(): Promise<void> {
    this.#timers.stop();
    this.#admin.stop();
    clearInterval(this.#progressTimer);
    if (this.#leaving !== null) clearImmediate(this.#leaving);
    const steps = [
      () => this.#options.onEvent?.(),
      () => Promise.all([this.#peers.close(), this.#listener.close()]),
      () => this.#network.close(),
      () => this.#disk.shut(),
      () => this.#folder.release(),
    ];
    for (const step of steps) {
      try {
        await step();
      } catch (error) {
        this.#notice(`${this.#folder.path} was not closed in order (${systemCode(error)})`);
      }
    }
  }

  /** Stops the replica, and tells its owner the first reason. */
  #fail(why: Stopped): void {
    if (this.#ended) return;
    this.#onStopped(why);
    void this.stop();
  }

  #ban(ban: Ban): void {
    if (!this.#ended) this.#fail(whyStopped(this.#folder.ban(ban, this.#notice)));
  }

  /** Handles one input. Messages of inputs that arrive together are sent together. */
  #event(react: () => void): void {
    if (this.#ended) return;
    this.#envelope.seq += 1;
    this.#envelope.at = systemClock.monotonicUs();
    try {
      react();
      this.#folder.raiseFormat(this.#replica.level);
      if (this.#replica.members !== this.#members) this.#followMembers();
      this.#admin.afterEvent(this.#replica.leader >= 0);
    } catch (error) {
      this.#fail(whyStopped(error));
    }
    if (!this.#ended) this.#leaveSoon();
  }

  /**
   * Connects to the members in force. Before the group's first change, they are those that the start named.
   */
  #followMembers(): void {
    const { members } = this.#replica;
    this.#members = members;
    if (members.since === 0) return;
    this.#folder.raiseFormat(levels.memberChanges);
    const { incoming, outgoing, learners, since, hosts } = members;
    const reported = { voters: [...incoming, ...outgoing], learners, since };
    const addresses = addressesOf(reported, parseMemberList(hosts));
    const own = addresses.get(this.id);
    if (own !== undefined && showAddress(own) !== this.address) {
      this.#notice(
        `the group looks for this replica at ${showAddress(own)}, and it listens on ${this.address}`,
      );
    }
    this.#peers.follow(addresses, true);
  }

  #refusalOfLevel(level: number, wish?: Wish): CoreErrorCode | null {
    const { members } = this.#replica;
    // Older releases know neither TLS nor other machines.
    const isBeyondOlder = this.#network.tls !== null || !isLoopback(parseAddress(this.address));
    const assured = isBeyondOlder ? Math.max(levels.fleets, this.#folder.format) : this.#folder.format;
    const leaving = members.incoming.filter((id) => wish?.voters.includes(id) === false);
    return refusalOfLevel(level, assured, members, (id) => this.#peers.levelOf(id), leaving);
  }

  #sendProgress(): void {
    const { reached } = this.#replica;
    if (reached === this.#sentProgress) return;
    this.#sentProgress = reached;
    this.#peers.sendProgress();
  }

  #leaveSoon(): void {
    this.#leaving ??= setImmediate(() => {
      this.#leaving = null;
      try {
        this.#options.onEvent?.();
      } catch (error) {
        return this.#fail(whyStopped(error));
      }
      for (const way of this.#touched) way.flush();
      this.#touched.clear();
    });
  }

  #observe(observation: Observation, of: number): void {
    this.#envelope.group = of;
    this.#options.onObservation?.(observation, this.#envelope);
    switch (observation.kind) {
      case 'applied':
      case 'snapshotRestored': {
        const { index, digest } = observation as ObservationOf<'applied' | 'snapshotRestored'>;
        this.#admin.states.ring.add(index, digest);
        break;
      }
      case 'damageFound': {
        const { code, message } = observation as ObservationOf<'damageFound'>;
        this.#notice(message.startsWith(code) ? message : `${code}: ${message}`);
        break;
      }
      case 'rejoined':
        this.#log('info', 'repaired: this replica votes again');
        break;
      case 'stopped': {
        const { code, message } = observation as ObservationOf<'stopped'>;
        this.#fail({ code, message });
        break;
      }
    }
  }

  #send(to: number, message: unknown): void {
    if (to === this.id) {
      setImmediate(() => this.#event(() => this.#replica.receive(to, message)));
      return;
    }
    if (to === ownClient) return this.#admin.answered(message as ReplyMessage | Refusal);
    const way = this.#wayTo(to);
    if (way !== null) this.#sendOn(way, replicaCodec.encode(message));
  }

  #wayTo(to: number): OutQueue | Link | null {
    return to > ownClient ? (this.#clients.get(to) ?? null) : this.#peers.wayTo(to);
  }

  #sendOn(way: OutQueue | Link | null, frame: Uint8Array): void {
    if (way === null) return;
    way.send(frame);
    this.#touched.add(way);
  }

  #opened(greeting: Greeting, connection: OutQueue): number {
    if (greeting.role === 'client') {
      this.#lastClient += 1;
      this.#clients.set(this.#lastClient, connection);
      return this.#lastClient;
    }
    this.#peers.opened(greeting, connection);
    return greeting.id;
  }

  #frameOfPeer(from: number, frame: Uint8Array): boolean {
    if (isAdminFrame(frame)) return this.#adminFrame(frame, (message) => this.#admin.ofPeer(from, message));
    const message = replicaCodec.decode(frame) as RaftMessage;
    if (!maySend('replica', message)) return false;
    this.#event(() => {
      this.#admin.contacts.heard(from, message, this.#envelope.at);
      this.#replica.receive(from, message);
    });
    return true;
  }

  #adminFrame(frame: Uint8Array, handle: (message: AdminMessage) => void): boolean {
    const message = decodeAdmin(frame);
    if (message !== null) this.#event(() => handle(message));
    return message !== null;
  }

  #frameOfClient(from: number, caller: Caller, frame: Uint8Array): boolean {
    if (isAdminFrame(frame))
      return this.#adminFrame(frame, (asked) => this.#admin.ofClient(from, caller, asked));
    const message = replicaCodec.decode(frame) as ClientMessage;
    if (!maySend('client', message)) return false;
    const forbidden = caller.isOperator ? null : operatorsWorkIn(message);
    if (forbidden === null) {
      this.#admin.held.pass(frame.length, () => {
        if (this.#clients.has(from)) this.#event(() => this.#replica.receive(from, message));
      });
    } else {
      caller.complain(`a client was refused: NOT_OPERATOR: it asked to ${forbidden}`);
      const { boot, attempt } = message as Request;
      const refusal = { type: 'refusal', boot, attempt, code: 'NOT_OPERATOR', leader: -1 };
      this.#event(() => this.#send(from, refusal));
    }
    return true;
  }

  #closed(from: number, greeting: Greeting, connection: OutQueue): void {
    if (greeting.role !== 'client') return this.#peers.closed(greeting, connection);
    this.#clients.delete(from);
    this.#replica.forgetClient(from);
    this.#admin.clientLeft(from);
  }
}

function logEndOf({ base, terms, repairing }: ObservationOf<'recovered'>): {
  readonly lastIndex: number;
  readonly repairing: boolean;
} {
  return { lastIndex: base + terms.length, repairing };
}

function whyStopped(error: unknown): Stopped {
  if (error instanceof HostError) return { code: error.code, message: error.message };
  if (error instanceof DiskError) return { code: 'DISK_FAILED', message: error.message };
  // An invariant of the core is broken, so the replica must not send anything more.
  return { code: 'THREW', message: error instanceof Error ? (error.stack ?? error.message) : String(error) };
}
