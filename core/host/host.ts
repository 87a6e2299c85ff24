/**
 * Connects a replica to sockets, timers and a disk. The replica is the one that worlds simulate.
 *
 * Each input (a frame, a deadline, an fsync that ended) is one event, as in a world. The replica handles it
 * and returns. Then `onEvent` is called, and the messages are sent, with one write per connection. So an
 * observation is known before any other process can act on it.
 */
import type { Server } from 'node:net';
import type { ClientMessage } from '../client-messages.ts';
import { replicaCodec } from '../codec.ts';
import { levels, ownLevel } from '../level.ts';
import { maySend } from '../message-table.ts';
import type { Envelope, Observation, ObservationOf } from '../observe.ts';
import type { DiskError } from '../ports.ts';
import { nobody, wasRemoved } from '../raft/members.ts';
import type { Members } from '../raft/members.ts';
import { Replica } from '../replica/replica.ts';
import { folderOfGroup } from '../wal/file-names.ts';
import { showAddress } from './address.ts';
import { systemClock, SystemTimers } from './clock.ts';
import type { DataFolder } from './data-folder.ts';
import { FileDisk } from './file-disk.ts';
import type { SyncEnded } from './file-disk.ts';
import type { Greeting } from './handshake.ts';
import { oldCopy } from './folder-fit.ts';
import { HostError } from './host-error.ts';
import type { Link } from './link.ts';
import { Listener } from './listener.ts';
import type { Caller } from './listener.ts';
import { withCheckedMachine } from './machine-fit.ts';
import { addressesOf, parseMemberList, showMemberList } from './member-list.ts';
import type { MemberList } from './member-list.ts';
import type { Network } from './network.ts';
import type { OutQueue } from './out-queue.ts';
import { needsOperator } from './operator-rights.ts';
import { PeerMemory } from './peer-memory.ts';
import { Peers } from './peers.ts';
import { refusalOfLevel, refusalOfMembers } from './refusal-of-members.ts';
import type { RunningReplica, Stopped } from './running-replica.ts';
import type { HostDisk, StartOptions } from './start.ts';
import { systemRandom } from './system-random.ts';

/** Clocks of real machines drift less than those of the worlds: 500 parts per million. */
const rhoPpm = 500;
/** Each connection of a client gets its own number in this boot, from here on. */
const firstClient = 1_000_000;
/** A host has one group. */
const group = 0;
/** How often the peers are told how far the log has come. */
const progressIntervalMs = 1_000;

const sameNoticeMs = 60_000;
const noticesKept = 100;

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
  /** Those that `#peers` follows. */
  #members: Members = nobody;
  /** Connections of clients, by the number that the replica uses for them. */
  readonly #clients = new Map<number, OutQueue>();
  /** Connections with messages to send. */
  readonly #touched = new Set<OutQueue | Link>();
  #leaving: NodeJS.Immediate | null = null;
  readonly #envelope: Envelope;
  #lastClient = firstClient - 1;
  /** When each line was told last. */
  readonly #noticed = new Map<string, number>();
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
    let recovered = { lastIndex: 0, repairing: false };
    const founding = [...known.addresses.keys()];
    // Others may have joined since. If there are any, they can repair this replica's log.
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
          if (observation.kind === 'recovered') recovered = logOf(observation as ObservationOf<'recovered'>);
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
            refusalOfMembers(wish, this.#replica.members, (id) => this.#peers.knowsChanges(id)),
          refusalOfLevel: (level) =>
            refusalOfLevel(level, folder.format, this.#replica.members, (id) => this.#peers.levelOf(id)),
        },
        ...withCheckedMachine(options.replica),
      },
    );
    const report = { founders, starts: folder.starts, ...recovered, level: ownLevel };
    const notice = (line: string): void => this.#notice(line);
    this.#peers = new Peers(
      { id, address: this.address, cluster, report, network },
      folder,
      new PeerMemory(folder.path, notice),
      {
        frame: (from, frame) => this.#frameOfPeer(from, frame),
        reached: () => this.#replica.reached,
        isOldCopy: (text) => this.#endOldCopy(text),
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
    this.#followMembers();
    this.#progressTimer = setInterval(() => this.#sendProgress(), progressIntervalMs);
    this.#leaveSoon();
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

  stop(): Promise<void> {
    this.#ending ??= this.#end();
    return this.#ending;
  }

  async #end(): Promise<void> {
    this.#ended = true;
    this.#timers.stop();
    clearInterval(this.#progressTimer);
    if (this.#leaving !== null) clearImmediate(this.#leaving);
    this.#options.onEvent?.();
    await this.#peers.close();
    await this.#listener.close();
    this.#network.close();
    await this.#disk.shut();
    this.#folder.release();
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
    } catch (error) {
      this.#onStopped(whyStopped(error));
      void this.stop();
      return;
    }
    this.#leaveSoon();
  }

  /**
   * Connects to the members in force. Before the group's first change, they are those that the start named.
   */
  #followMembers(): void {
    const { members } = this.#replica;
    const knew = wasRemoved(this.#members, this.id);
    this.#members = members;
    if (members.since === 0) return;
    if (!knew && wasRemoved(members, this.id)) {
      this.#notice('the group has removed this replica: stop it, and do not start it again');
    }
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

  #sendProgress(): void {
    const { reached } = this.#replica;
    if (reached === this.#sentProgress) return;
    this.#sentProgress = reached;
    this.#peers.sendProgress();
  }

  #leaveSoon(): void {
    this.#leaving ??= setImmediate(() => {
      this.#leaving = null;
      this.#options.onEvent?.();
      for (const way of this.#touched) way.flush();
      this.#touched.clear();
    });
  }

  #observe(observation: Observation, of: number): void {
    this.#envelope.group = of;
    this.#options.onObservation?.(observation, this.#envelope);
    switch (observation.kind) {
      case 'damageFound': {
        const { code, message } = observation as ObservationOf<'damageFound'>;
        this.#notice(message.startsWith(code) ? message : `${code}: ${message}`);
        break;
      }
      case 'rejoined':
        this.#notice('repaired: this replica votes again');
        break;
      case 'stopped': {
        const { code, message } = observation as ObservationOf<'stopped'>;
        this.#onStopped({ code, message });
        break;
      }
    }
  }

  /** A refused replica comes back twice a second, so the same line is not told again for a while. */
  #notice(line: string): void {
    const now = performance.now();
    if (now - (this.#noticed.get(line) ?? -Infinity) < sameNoticeMs) return;
    if (this.#noticed.size >= noticesKept) this.#noticed.clear();
    this.#noticed.set(line, now);
    this.#options.onNotice?.(line);
  }

  /**
   * A peer remembers what this folder has forgotten. So this replica must not take part, now or after another
   * start.
   */
  #endOldCopy(text: string): void {
    const error = oldCopy(this.#folder.path, text);
    this.#onStopped({ code: error.code, message: error.message });
    this.#folder.rememberOldCopy(text);
    void this.stop();
  }

  #send(to: number, message: unknown): void {
    if (to === this.id) {
      setImmediate(() => this.#event(() => this.#replica.receive(to, message)));
      return;
    }
    const way = to >= firstClient ? this.#clients.get(to) : this.#peers.wayTo(to);
    if (way === undefined || way === null) return;
    way.send(replicaCodec.encode(message));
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
    const message = replicaCodec.decode(frame);
    if (!maySend('replica', message)) return false;
    this.#event(() => this.#replica.receive(from, message));
    return true;
  }

  #frameOfClient(from: number, caller: Caller, frame: Uint8Array): boolean {
    const message = replicaCodec.decode(frame) as ClientMessage;
    if (!maySend('client', message)) return false;
    if (caller.isOperator || !needsOperator(message)) this.#event(() => this.#replica.receive(from, message));
    else {
      this.#notice(
        `a client was refused: NOT_OPERATOR: it sent ${replicaCodec.describe(message)} (from ${caller.origin})`,
      );
      const { boot, attempt } = message;
      const refusal = { type: 'refusal', boot, attempt, code: 'NOT_OPERATOR', leader: -1 };
      this.#event(() => this.#send(from, refusal));
    }
    return true;
  }

  #closed(from: number, greeting: Greeting, connection: OutQueue): void {
    if (greeting.role !== 'client') return this.#peers.closed(greeting, connection);
    this.#clients.delete(from);
    this.#replica.forgetClient(from);
  }
}

function logOf({ base, terms, repairing }: ObservationOf<'recovered'>): {
  readonly lastIndex: number;
  readonly repairing: boolean;
} {
  return { lastIndex: base + terms.length, repairing };
}

function whyStopped(error: unknown): Stopped {
  if (error instanceof HostError) return { code: error.code, message: error.message };
  // An invariant of the core is broken, so the replica must not send anything more.
  return { code: 'THREW', message: error instanceof Error ? (error.stack ?? error.message) : String(error) };
}
