/**
 * Connects a replica to sockets, timers and a disk. The replica is the one that worlds simulate.
 *
 * Each input (a frame, a deadline, an fsync that ended) is one event, as in a world. The replica handles it
 * and returns. Then `onEvent` is called, and the messages are sent, with one write per connection. So an
 * observation is known before any other process can act on it.
 */
import type { Server } from 'node:net';
import { join } from 'node:path';
import { timings } from '../errors.ts';
import { defined } from '../assert.ts';
import { forwardedDisk } from '../groups/forwarded-disk.ts';
import { levels, ownLevel } from '../level.ts';
import { idOf, versionsOf } from '../machine/user/versions.ts';
import type { Envelope, Observation, ObservationOf } from '../observe.ts';
import { DiskError } from '../ports.ts';
import type { Disk } from '../ports.ts';
import { peersOf } from '../raft/members.ts';
import { Replica } from '../replica/replica.ts';
import { folderOfGroup } from '../wal/file-names.ts';
import { parseAddress, showAddress } from './network/address.ts';
import { Batching } from './calls/batching.ts';
import { requireCallTimeout, TimeLimit } from './calls/time-limit.ts';
import { systemClock, SystemTimers } from './clock.ts';
import type { DataFolder } from './folder/data-folder.ts';
import { reportDiscarded } from './folder/discarded-tail.ts';
import { FileDisk } from './folder/file-disk.ts';
import type { SyncEnded } from './folder/file-disk.ts';
import type { Ban } from './folder/folder-bans.ts';
import { HostError, systemCode } from './host-error.ts';
import { Link } from './network/link.ts';
import { Listener } from './network/listener.ts';
import { logTo } from './log-to.ts';
import type { Log } from './log-to.ts';
import { withCheckedMachine } from './machine-fit.ts';
import type { MemberList } from './member-list.ts';
import { Membership } from './membership.ts';
import { MemoryShare } from './memory-share.ts';
import type { Network } from './network/network.ts';
import { Admin } from './operator/admin.ts';
import { warningsTo } from './operator/warnings.ts';
import { PeerMemory } from './folder/peer-memory.ts';
import { Peers } from './network/peers.ts';
import { ownClient, Router } from './network/router.ts';
import type { ReplicaStatus, RunningReplica, Stopped } from './running-replica.ts';
import type { HostDisk, StartOptions } from './start.ts';
import { systemRandom } from './system-random.ts';

/** Clocks of real machines drift less than those of the worlds: 500 parts per million. */
const rhoPpm = 500;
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
  readonly #timeLimit: TimeLimit;
  readonly #batching = new Batching(() => this.#event(() => {}));
  readonly #log: Log;
  readonly #notice: (line: string) => void;
  readonly #router: Router;
  readonly #membership: Membership;
  readonly #memory = new MemoryShare();
  #leaving: NodeJS.Immediate | null = null;
  readonly #envelope: Envelope;
  #sentProgress = 0;
  readonly #progressTimer: NodeJS.Timeout;
  #onStopped: (stopped: Stopped) => void = () => {};
  #ended = false;
  #ending: Promise<void> | null = null;
  #failure: Stopped | null = null;

  constructor(options: StartOptions, origin: Origin, folder: DataFolder, server: Server, network: Network) {
    const { id, cluster, known, founders } = origin;
    const { boot, instance } = folder;
    this.id = id;
    this.address = showAddress(defined(known.addresses.get(id), 'a replica knows its own address'));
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
    const notice = this.#notice;
    const peers = (): Peers => this.#peers;
    this.#router = new Router({
      id,
      replica: () => this.#replica,
      admin: () => this.#admin,
      peers,
      event: (react) => this.#event(react),
    });
    this.#membership = new Membership(known, {
      id,
      address: this.address,
      folder,
      network,
      members: () => this.#replica.members,
      peers,
      notice,
    });
    this.#admin = this.#makeAdmin(cluster);
    this.#timeLimit = this.#makeTimeLimit();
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
        transport: { send: (to, message) => this.#router.send(to, message) },
        disk: this.#diskOfReplica(),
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
        memberHosts: this.#membership,
        defaultQuota: () => this.#memory.quotaBytes,
        onDiscarded: (tail) =>
          reportDiscarded(join(folder.path, folderOfGroup(group)), tail, 'replica', options),
        ...withCheckedMachine(options.replica),
        stateMachine: options.machine,
        supervisor: options.machine && this.#timeLimit,
      },
    );
    const machines = versionsOf(options.machine).map(idOf);
    const report = { founders, starts: folder.starts, ...recovered, level: ownLevel, machines };
    this.#peers = new Peers(
      { id, address: this.address, cluster, report, network },
      folder,
      new PeerMemory(folder.path, notice),
      {
        frame: (from, frame) => this.#router.frameOfPeer(from, frame),
        reached: () => this.#replica.reached,
        machineInUse: () => this.#replica.userMachine?.inUse ?? null,
        isOldCopy: (text) => this.#ban({ code: 'FOLDER_OLD', text }),
        notice,
      },
    );
    this.#listener = new Listener(server, {
      network,
      self: { kind: 'accepted', id, instance, boot, cluster, report },
      refuses: (greeting) => this.#peers.refuses(greeting),
      opened: (greeting, connection) => this.#router.opened(greeting, connection),
      frame: (from, caller, frame) =>
        caller.role === 'replica'
          ? this.#peers.frame(from, frame)
          : this.#router.frameOfClient(from, caller, frame),
      closed: (from, greeting, connection) => this.#router.closed(from, greeting, connection),
      notice,
    });
    this.#peers.follow(known.addresses, false);
    this.#progressTimer = setInterval(() => this.#sendProgress(), progressIntervalMs);
    this.#admin.start();
    // A start with the wrong machine has failed by now, and must not replace the right file.
    const { machineFile } = options;
    if (machineFile !== folder.settings.machineFile) this.#event(() => folder.remember({ machineFile }));
    this.#event(() => this.#membership.follow());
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
      send: (to, message) => this.#router.sendAdmin(to, message),
      request: (message) => this.#router.deliver(ownClient, message),
      levelOf: (id) => this.#peers.levelOf(id),
      isConnected: (id) => {
        const way = this.#peers.wayTo(id);
        return way instanceof Link ? way.isUp : way !== null;
      },
      met: () => this.#folder.met,
      format: () => this.#folder.format,
      machineFile: this.#options.machineFile,
      clients: () => this.#router.clients,
      admits: () => this.#network.admits,
      admitOwnerOnly: () => {
        this.#folder.remember({ ownerOnly: true });
        this.#network.admitOwnerOnly([parseAddress(this.address)]);
        this.#listener.hangUp();
        this.#log('info', 'from now on, this replica admits only the user who runs it');
      },
      ban: (ban) => this.#ban(ban),
      slowCall: (from, message) => {
        this.#timeLimit.heard(message);
        this.#replica.expectPauseOf(from, message.forMs * 1_000);
      },
    });
  }

  #makeTimeLimit(): TimeLimit {
    return new TimeLimit(requireCallTimeout(this.#options.callTimeoutMs), {
      timings: { ...timings, ...this.#options.replica?.timings },
      tellPeers: (message) => {
        for (const id of peersOf(this.#replica.members, this.id))
          if ((this.#peers.levelOf(id) ?? 0) >= levels.outcomes) this.#router.sendAdmin(id, message);
        this.#router.flush();
      },
      wake: () => this.#event(() => {}),
      hasPaused: () => this.#replica.expectPauseOf(this.id, 0),
      notice: this.#notice,
    });
  }

  /** @throws HostError `OTHER_MACHINE` if that has kept the replica from recovering */
  async requireMachine(): Promise<void> {
    if (this.#failure?.code !== 'OTHER_MACHINE') return;
    await this.stop();
    const what = this.#failure.message.slice('OTHER_MACHINE: '.length);
    throw new HostError('OTHER_MACHINE', what, 'The data in its folder is unchanged.');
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
    return {
      ...this.#admin.status(),
      storedBytes: this.#replica.storedBytes,
      quotaBytes: this.#quotaBytes(),
    };
  }

  #quotaBytes(): number {
    return this.#options.replica?.quotaBytes ?? this.#memory.quotaBytes;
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
    this.#memory.release();
    clearInterval(this.#progressTimer);
    if (this.#leaving !== null) clearImmediate(this.#leaving);
    const steps = [
      () => this.#options.onEvent?.(),
      () => Promise.all([this.#peers.close(), this.#listener.close()]),
      () => this.#network.close(),
      () => this.#failure === null && this.#replica.seal(),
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
    this.#failure = why;
    this.#onStopped(why);
    void this.stop();
  }

  #ban(ban: Ban): void {
    if (!this.#ended) this.#fail(whyStopped(this.#folder.ban(ban, this.#notice)));
  }

  /** An older release must refuse the folder even after a crash right behind the write of a newer entry. */
  #diskOfReplica(): Disk {
    const disk = this.#disk;
    return {
      ...forwardedDisk(disk),
      fsync: (...sync) => disk.fsync(...sync),
      fsyncFolder: (...sync) => disk.fsyncFolder(...sync),
      append: (file, bytes, length) => {
        // The replica is not assigned until it has recovered, and recovery writes no new entry.
        this.#folder.raiseFormat(this.#replica?.level ?? 0);
        disk.append(file, bytes, length);
      },
    };
  }

  /** Handles one input. Messages of inputs that arrive together are sent together. */
  #event(react: (atUs: number) => void): void {
    if (this.#ended) return;
    this.#envelope.seq += 1;
    this.#envelope.at = systemClock.monotonicUs();
    try {
      react(this.#envelope.at);
      this.#memory.use(this.#replica.storedBytes);
      this.#folder.raiseFormat(this.#replica.level);
      this.#membership.follow();
      this.#admin.afterEvent(this.#replica.leader >= 0);
    } catch (error) {
      this.#fail(whyStopped(error));
    }
    if (!this.#ended) this.#leaveSoon();
  }

  #sendProgress(): void {
    const { reached } = this.#replica;
    if (reached === this.#sentProgress) return;
    this.#sentProgress = reached;
    this.#peers.sendProgress();
  }

  #leaveSoon(): void {
    this.#leaving ??= setImmediate(() => {
      const hasMoreCalls = this.#runCalls();
      this.#leaving = null;
      if (hasMoreCalls) this.#leaveSoon();
      try {
        this.#options.onEvent?.();
      } catch (error) {
        return this.#fail(whyStopped(error));
      }
      this.#router.flush();
    });
  }

  /** @returns whether more calls of the user's machine can run now */
  #runCalls(): boolean {
    const replica = this.#replica;
    const { commands, queries, uncommitted } = replica.waitingCalls;
    if (queries === 0 && (commands === 0 || !this.#batching.isDue(commands, uncommitted))) return false;
    let hasMoved = false;
    this.#event(() => (hasMoved = this.#timeLimit.turn(() => replica.runCalls())));
    const left = replica.waitingCalls;
    return hasMoved && !this.#ended && left.commands + left.queries > 0;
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
      case 'refused': {
        const { code } = observation as ObservationOf<'refused'>;
        if (code === 'QUOTA_EXCEEDED')
          this.#notice(
            `${code}: a write did not fit the quota of ${this.#quotaBytes()} bytes. Delete keys, or raise --quota-bytes.`,
          );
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
