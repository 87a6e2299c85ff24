/**
 * The kill test: three real replicas run as processes on loopback under load. They are killed during writes,
 * sometimes all at once, and paused and resumed. Then the history of the clients and the observations of the
 * replicas are checked.
 */
import { randomInt } from 'node:crypto';
import { mkdirSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { systemClock } from '../../core/host/clock.ts';
import { GroupClient } from '../../core/host/index.ts';
import { freePorts } from '../bench/host/free-ports.ts';
import { hangUpInQueue } from './hang-up.ts';
import { check } from './check-observations.ts';
import type { KillVerdict } from './check-observations.ts';
import { Load } from './load.ts';
import { ReplicaProcess } from './processes.ts';
import type { DiskMode } from './processes.ts';
import { copyFolder, startFromCopy, startWithWrongPeers } from './slips.ts';

export interface KillOptions {
  /** An empty folder; the caller removes it. */
  readonly folder: string;
  readonly kills: number;
  readonly disk: DiskMode;
  /** Default 8. */
  readonly clients?: number;
  /** Default 5. */
  readonly keys?: number;
  /** Default 4. */
  readonly thinkMs?: number;
  /** The time that the group gets to recover from a kill or a pause. Default 15,000. */
  readonly recoveryMs?: number;
  /** The group has recovered when it has acknowledged this many more writes. Default 10. */
  readonly recoveryWrites?: number;
  /** Kill all three replicas each time (default: every tenth time). Data that is not on disk is then lost. */
  readonly allAtOnce?: boolean;
  /** Every third victim is lost, and a new replica takes its place; on a real disk only. */
  readonly replace?: boolean;
  /** Folders are put back from copies, peers are mistyped, and clients hang up; on a real disk only. */
  readonly slips?: boolean;
  /** Called after each kill. */
  readonly onProgress?: (kills: number) => void;
}

/** How often each slip was made. */
export interface Slips {
  foldersPutBack: number;
  peersMistyped: number;
  hangUps: number;
  /** The slips that had a wrong result, in words. Should be empty. */
  readonly missed: string[];
}

export interface KillReport extends KillVerdict {
  readonly kills: number;
  /** Kills that hit the leader. */
  readonly leadersKilled: number;
  readonly pauses: number;
  /** Replicas that were lost and replaced. */
  readonly replaced: number;
  readonly slips: Readonly<Slips>;
  readonly operations: { readonly ok: number; readonly fail: number; readonly info: number };
  readonly acknowledgedWrites: number;
  /** Time in ms from the kill of a leader until writes are acknowledged again, in ascending order. */
  readonly downMs: readonly number[];
  /** Time in ms from each start of a process until it knew a leader, in ascending order. */
  readonly backMs: readonly number[];
  /** The test ended early because the group did not recover from a kill. */
  readonly stuck: boolean;
  /**
   * Error output of the processes, and the number of processes that ended by themselves. Both should be
   * empty.
   */
  readonly complaints: string;
  readonly endedByThemselves: number;
}

const founders = 3;

export async function killRun(options: KillOptions): Promise<KillReport> {
  const { folder, clients = 8, keys = 5, thinkMs = 4 } = options;
  mkdirSync(folder, { recursive: true });
  const peers = (await freePorts(founders)).map((port) => `127.0.0.1:${port}`);
  const replicas = peers.map((peer, id) => new ReplicaProcess(id, peer, peers, folder, options.disk));
  // Clients are numbered after all replicas that there may ever be.
  const servers = founders + (options.replace === true ? options.kills : 0);
  const load = new Load({ peers, clients, keys, thinkMs, servers });
  const torment = new Torment(options, replicas, load);
  let stuck = false;
  try {
    stuck = !(await torment.run());
    await load.end();
  } finally {
    await Promise.all(replicas.map((replica) => replica.kill()));
  }
  return {
    ...check(
      replicas.map((replica) => replica.observed),
      load.history,
      servers + clients,
    ),
    stuck,
    kills: torment.kills,
    leadersKilled: torment.leadersKilledAt.length,
    pauses: torment.pauses,
    replaced: replicas.length - founders,
    slips: torment.slips,
    backMs: replicas.flatMap((replica) => replica.backMs).sort((a, b) => a - b),
    operations: load.counts(),
    acknowledgedWrites: load.acknowledgedAt.length,
    downMs: torment.leadersKilledAt
      .map((at) => silenceAfter(at, torment.nextDisturbance(at), load.acknowledgedAt))
      .sort((a, b) => a - b),
    complaints: replicas.map((replica) => replica.complaints).join(''),
    endedByThemselves: replicas.reduce((sum, replica) => sum + replica.endedByThemselves, 0),
  };
}

/** Kills and pauses replicas one after another, each time after the group has recovered. */
class Torment {
  readonly #options: KillOptions;
  /** All that ever ran. */
  readonly #replicas: ReplicaProcess[];
  /** These replicas are members now. */
  #members: readonly ReplicaProcess[];
  readonly #load: Load;
  kills = 0;
  pauses = 0;
  readonly slips: Slips = { foldersPutBack: 0, peersMistyped: 0, hangUps: 0, missed: [] };
  readonly leadersKilledAt: number[] = [];
  readonly #disturbedAt: number[] = [];

  constructor(options: KillOptions, replicas: ReplicaProcess[], load: Load) {
    this.#options = options;
    this.#replicas = replicas;
    this.#members = [...replicas];
    this.#load = load;
  }

  /** @returns false if the group did not recover */
  async run(): Promise<boolean> {
    for (const replica of this.#members) replica.start();
    if (!(await this.#serves())) return false;
    for (let round = 0; this.kills < this.#options.kills; round += 1) {
      if (round % 5 === 2 && !(await this.#pause())) return false;
      if (this.#options.slips === true && round % 3 === 0 && !(await this.#slip(round))) return false;
      if (!(await this.#kill(round))) return false;
    }
    return true;
  }

  /** The time of the next kill or pause after an instant; Infinity if there is none. */
  nextDisturbance(at: number): number {
    return this.#disturbedAt.find((other) => other > at) ?? Infinity;
  }

  async #kill(round: number): Promise<boolean> {
    const victims = this.#victims(round);
    await this.#stop(victims);
    await sleep(randomInt(150));
    if (this.#options.replace === true && round % 3 === 1) await this.#replace(victims);
    else for (const victim of victims) victim.start();
    const back = await this.#serves();
    // The next kill hits a complete group, or one in which a replica is still catching up.
    await sleep(randomInt(600));
    return back;
  }

  /**
   * Clients hang up. Then an operator starts a replica wrongly: with other peers if it is a founder, and from
   * an old copy.
   */
  async #slip(round: number): Promise<boolean> {
    const { slips } = this;
    if (!(await this.#allAreBack())) return false;
    const addresses = this.#members.map(({ address }) => address);
    this.#load.hangUp(addresses);
    slips.hangUps += 1;
    if (!(await hangUpInQueue(addresses, `lock-${round}`)))
      slips.missed.push('a client that hung up kept a lock');
    const victim = this.#members.find((one) => one.isFounder) ?? this.#members[randomInt(founders)]!;
    await this.#stop([victim]);
    copyFolder(victim);
    if (victim.isFounder) {
      slips.peersMistyped += 1;
      if (!(await startWithWrongPeers(victim)))
        slips.missed.push(`replica ${victim.id} ran with wrong peers`);
    }
    // The copy is old once the others have met a later start.
    victim.start();
    if (!(await this.#allAreBack())) return false;
    await this.#stop([victim]);
    slips.foldersPutBack += 1;
    if (!(await startFromCopy(victim))) slips.missed.push(`replica ${victim.id} ran from an old copy`);
    victim.start();
    return this.#allAreBack();
  }

  async #stop(victims: readonly ReplicaProcess[]): Promise<void> {
    const leader = this.#leader();
    this.#disturbedAt.push(systemClock.monotonicUs());
    if (victims.some((one) => one.id === leader)) this.leadersKilledAt.push(this.#disturbedAt.at(-1)!);
    await Promise.all(victims.map((one) => one.kill()));
    this.kills += victims.length;
    this.#options.onProgress?.(this.kills);
  }

  /**
   * The victim never comes back: a new replica joins in its place. If all were killed, the other two come
   * back.
   */
  async #replace(victims: readonly ReplicaProcess[]): Promise<void> {
    const [lost, ...others] = victims;
    for (const other of others) other.start();
    // A replica that is down now needs its port again.
    const used = this.#replicas.map(({ address }) => address);
    const free = (await freePorts(used.length + 1)).map((port) => `127.0.0.1:${port}`);
    const address = free.find((one) => !used.includes(one))!;
    const { folder, disk } = this.#options;
    const addresses = this.#members.filter((one) => one !== lost).map((one) => one.address);
    const next = new ReplicaProcess(this.#replicas.length, address, addresses, folder, disk);
    this.#replicas.push(next);
    next.start();
    const operator = new GroupClient({ peers: addresses });
    try {
      await operator.changeMembers({ remove: [lost!.id], add: [next.address] });
    } finally {
      operator.close();
    }
    this.#members = [...this.#members.filter((one) => one !== lost), next];
  }

  /** Sometimes all replicas, otherwise mostly the leader. */
  #victims(round: number): readonly ReplicaProcess[] {
    if (this.#options.allAtOnce === true || round % 10 === 9) return this.#members;
    const leader = this.#leader();
    const leading = this.#members.find(({ id }) => id === leader);
    return [randomInt(3) > 0 && leading !== undefined ? leading : this.#members[randomInt(founders)]!];
  }

  /** Pauses the leader while the others continue. When it resumes, it does not know that time has passed. */
  async #pause(): Promise<boolean> {
    const leader = this.#leader();
    const replica = this.#members.find(({ id }) => id === leader) ?? this.#members[0]!;
    this.pauses += 1;
    this.#disturbedAt.push(systemClock.monotonicUs());
    replica.pause();
    await sleep(300 + randomInt(700));
    replica.resume();
    return this.#serves();
  }

  /** The leader of the latest known term; −1 if there is none. */
  #leader(): number {
    return this.#replicas.map((replica) => replica.leading).reduce((a, b) => (b.term > a.term ? b : a))
      .leader;
  }

  /** Waits until more writes are acknowledged. */
  #serves(): Promise<boolean> {
    const enough = this.#load.acknowledgedAt.length + (this.#options.recoveryWrites ?? 10);
    return recovers(() => this.#load.acknowledgedAt.length >= enough, this.#options);
  }

  /** Waits until every member knows a leader, and the group serves. */
  async #allAreBack(): Promise<boolean> {
    return (await recovers(() => this.#members.every((one) => one.isBack), this.#options)) && this.#serves();
  }
}

/** @returns false if the condition does not hold within the time for a recovery */
async function recovers(holds: () => boolean, { recoveryMs = 15_000 }: KillOptions): Promise<boolean> {
  for (const until = systemClock.monotonicUs() + recoveryMs * 1_000; systemClock.monotonicUs() < until;) {
    if (holds()) return true;
    await sleep(10);
  }
  return false;
}

/**
 * The end of the longest pause in acknowledgements between a kill and the next disturbance, in ms from the
 * kill. Answers that were already on their way may still arrive after a kill.
 */
function silenceAfter(killedAt: number, until: number, acknowledgedAt: readonly number[]): number {
  let from = killedAt;
  let longest = 0;
  let end = killedAt;
  for (const at of acknowledgedAt) {
    if (at < killedAt) continue;
    if (at > until) break;
    if (at - from > longest) {
      longest = at - from;
      end = at;
    }
    from = at;
  }
  return (end - killedAt) / 1_000;
}
