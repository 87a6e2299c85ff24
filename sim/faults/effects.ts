/**
 * The effects of faults on the world. Effects are counted: a link that two episodes cut works again when both
 * have ended, and a host that two keep down boots when both have ended.
 *
 * Healing a quorum stops every episode through `limitTo`: only the healed hosts, and the links among them,
 * recover. The rest stays broken until everything is healed.
 */
import type { ProcessHit } from '../../core/process-hit.ts';
import type { CallToRepeat, Observation, Random } from '../../core/ports.ts';
import type { Damage, DamageKind } from '../disk/damage.ts';
import type { IoErrors } from '../disk/io-faults.ts';
import type { ConnectionFacts, FaultControl, LinkQuality, NetworkFault } from './faults.ts';
import type { HiccupCause } from './hiccups.ts';
import type { Host } from '../host.ts';
import type { Network } from '../network.ts';
import type { WorldPlan } from '../plan.ts';
import type { AnsweredRequest } from './request-match.ts';
import { ConnectionFaults } from '../streams/connection-faults.ts';
import { Rollout } from '../supervisor.ts';
import type { Deployment } from '../supervisor.ts';
import type { Cause, Lan } from '../streams/lan.ts';
import type { Met } from './touches.ts';
import { Touch } from './touches.ts';

/** Called when the state of a host has to change. */
export interface HostLife {
  nowUs(): number;
  takeDown(host: Host, power: boolean): void;
  bringUp(host: Host): void;
  unload(host: Host): void;
  stop(host: Host): void;
  release(host: Host): void;
  damaged(host: Host, damage: Damage): void;
  observe(host: Host, observation: Observation): void;
}

export class Effects {
  readonly hosts: readonly Host[];
  readonly network: Network;
  readonly lan: Lan;
  readonly life: HostLife;
  readonly connections: ConnectionFaults;
  readonly plan: WorldPlan;
  /** The hosts that effects reach; `null`: all. */
  private within: readonly number[] | null = null;

  constructor(plan: WorldPlan, hosts: readonly Host[], network: Network, lan: Lan, life: HostLife) {
    this.plan = plan;
    this.hosts = hosts;
    this.network = network;
    this.lan = lan;
    this.life = life;
    this.connections = new ConnectionFaults(hosts, life.observe);
  }

  /** From now on effects reach only these hosts and the links among them; `null`: everything. */
  limitTo(hosts: readonly number[] | null): void {
    this.within = hosts;
  }

  /** Does something to a host, if effects reach it. */
  on(number: number, act: (host: Host) => void): Host {
    const host = this.host(number);
    if (this.reaches(host)) act(host);
    return host;
  }

  /** Does something to a one-way link, if effects reach it. */
  onLink(from: number, to: number, act: (network: Network) => void): void {
    const [sender, receiver] = [this.host(from), this.host(to)];
    if (this.reaches(sender) && this.reaches(receiver)) act(this.network);
  }

  /** Whether the plan lets faults damage the disk of this host. */
  mayDamage({ id }: Host): boolean {
    return this.plan.atlas?.includes(id) === true;
  }

  host(number: number): Host {
    const host = this.hosts[number];
    if (host === undefined)
      throw new RangeError(`a fault names host ${number}; the hosts are 0 to ${this.hosts.length - 1}`);
    return host;
  }

  setDrift(host: Host, ppm: number): void {
    const now = this.life.nowUs();
    host.clock.setDrift(ppm, now);
    host.timers.aimAll(now);
  }

  /** Ends all remaining effects on these hosts and the links among them. */
  heal(numbers: readonly number[]): void {
    for (const from of numbers) for (const to of numbers) this.network.heal(from, to);
    for (const number of numbers) {
      const host = this.host(number);
      this.lan.heal(number);
      host.downs = 0;
      const planned = this.plan.clocks[number]?.driftPpm ?? 0;
      if (host.clock.driftPpm !== planned) this.setDrift(host, planned);
      if (host.pauses > 0) {
        host.pauses = 0;
        this.life.release(host);
      }
      // A process whose disk failed has stopped, and its operator starts it again.
      const restarts = host.up && host.disk.inTrouble;
      host.disk.heal();
      if (restarts) this.life.takeDown(host, false);
      if (!host.up) this.life.bringUp(host);
    }
  }

  private reaches(host: Host): boolean {
    return this.within === null || this.within.includes(host.id);
  }
}

/**
 * The effects that one episode's fault can use, with its own random numbers. Records whether they have any
 * effect.
 */
export class EpisodeControl implements FaultControl {
  readonly servers: number;
  readonly hosts: number;
  readonly random: Random;
  /** Whether the fault has used an effect. Some faults never do, because they work by other means. */
  hasActed = false;
  request: AnsweredRequest | null = null;
  /** Ends the episode before its time. */
  endEarly = (): void => {};
  private rollout: Rollout | null = null;
  private hiccupCause: HiccupCause | null = null;
  private readonly effects: Effects;
  private readonly touch: Touch;
  /** For faults that damage disks: the crash that belongs to the damage does not count as an effect. */
  private readonly besides: Touch;
  private readonly cause: Cause;

  constructor(effects: Effects, servers: number, random: Random, touch: Touch, damages: boolean) {
    this.effects = effects;
    this.servers = servers;
    this.hosts = effects.hosts.length;
    this.random = random;
    this.touch = touch;
    this.besides = damages ? new Touch() : touch;
    this.cause = {
      random,
      markHit: (closed) => {
        this.touches();
        if (closed !== undefined) effects.connections.closed(closed);
      },
    };
  }

  nowUs(): number {
    return this.effects.life.nowUs();
  }
  cut(from: number, to: number): void {
    this.hasActed = true;
    this.effects.onLink(from, to, (network) => network.cut(from, to));
    this.effects.network.awaitTouch(from, to, this.besides, null);
  }
  mend(from: number, to: number): void {
    this.effects.onLink(from, to, (network) => network.mend(from, to));
    this.effects.network.forgetTouch(from, to, this.besides);
  }
  degradeLink(from: number, to: number, change: LinkQuality): void {
    this.hasActed = true;
    const { network } = this.effects;
    this.effects.onLink(from, to, () => network.degrade(from, to, change));
    const { lossPpm = 0, duplicationPpm = 0, reorderPpm = 0, delayUs = 0 } = change;
    if (Math.max(lossPpm, duplicationPpm, reorderPpm, delayUs) > 0)
      network.awaitTouch(from, to, this.besides, change);
    else network.forgetTouch(from, to, this.besides);
  }
  crash(number: number, power: boolean): void {
    const wasRunning = this.effects.host(number).isRunning;
    const crashed = this.effects.on(number, (host) => {
      host.downs += 1;
      this.effects.life.takeDown(host, power);
    });
    if (wasRunning) this.touches();
    else this.awaits(crashed, 'missed');
  }
  restart(number: number): void {
    this.effects.on(number, (host) => {
      if (host.downs === 0) throw new Error(`host ${number} is restarted more often than it was crashed`);
      host.downs -= 1;
      if (host.downs === 0) this.effects.life.bringUp(host);
    });
  }
  killChild(number: number): void {
    this.hasActed = true;
    this.effects.on(number, ({ process }) => {
      if (process?.killChild?.(this.random) === true) this.touches();
    });
  }
  unload(number: number): boolean {
    const host = this.effects.host(number);
    if (host.up && host.process?.unload === undefined) return false;
    if (host.up) this.effects.on(number, (own) => this.effects.life.unload(own));
    return true;
  }
  hitProcess(number: number, hit: ProcessHit): void {
    this.hasActed = true;
    this.effects.on(number, ({ process }) => {
      if (process?.hitProcess?.(hit) === true) this.touches();
    });
  }
  repeatCall(number: number, which: CallToRepeat): void {
    this.hasActed = true;
    this.effects.on(number, ({ process }) => {
      process?.repeatCall?.(which, () => void (this.touch.happened = true));
    });
  }
  holdStatement(on: boolean): void {
    this.hasActed = true;
    const { request } = this;
    if (request === null) return;
    this.effects.host(request.server).statements.hold(request.request, on);
    if (on) this.touches();
  }
  deploy(numbers: readonly number[], deployment: Deployment): void {
    this.hasActed = true;
    const present = numbers.map((number) => this.effects.host(number)).filter(({ boot }) => boot > 0);
    const supervisors = present.map(({ supervisor }) => supervisor);
    this.rollout = new Rollout(supervisors, deployment, () => this.touches(), this.endEarly);
  }
  stopDeploying(): void {
    this.rollout?.cancel();
  }
  pause(number: number): void {
    const paused = this.effects.on(number, (host) => {
      host.pauses += 1;
      if (host.pauses === 1) this.effects.life.stop(host);
    });
    this.awaits(paused, 'held');
  }
  resume(number: number): void {
    this.effects.on(number, (host) => {
      if (host.pauses === 0) throw new Error(`host ${number} is resumed more often than it was paused`);
      host.pauses -= 1;
      if (host.pauses === 0) this.effects.life.release(host);
    });
  }
  drift(number: number, deltaPpm: number): void {
    const drifts = (host: Host): void => this.effects.setDrift(host, host.clock.driftPpm + deltaPpm);
    this.awaits(this.effects.on(number, drifts), 'worked');
  }
  hiccups(number: number, us: number): void {
    this.hasActed = true;
    const cause = (this.hiccupCause ??= { us, random: this.random, touch: () => this.touches() });
    this.effects.host(number).hiccups.add(cause);
  }
  endHiccups(number: number): void {
    if (this.hiccupCause !== null) this.effects.host(number).hiccups.remove(this.hiccupCause);
  }
  jumpWall(number: number, deltaUs: number): void {
    this.awaits(
      this.effects.on(number, ({ clock }) => clock.jumpWall(deltaUs)),
      'worked',
    );
  }
  stallFsync(number: number, durationUs: number): void {
    const untilUs = this.nowUs() + durationUs;
    const host = this.effects.on(number, ({ disk }) => disk.stallUntil(untilUs));
    if (host.disk.fsyncsInFlight > 0) this.touches();
    else this.awaits(host, 'syncing', untilUs);
  }
  failFsyncs(number: number, on: boolean): void {
    const host = this.effects.on(number, ({ disk }) => disk.failFsyncs(on));
    if (on) this.awaits(host, 'failed');
  }
  failIo(number: number, errors: IoErrors | null): void {
    this.hasActed = true;
    this.effects.on(number, (host) => {
      host.disk.ioFaults.fail(this.cause, errors);
      if (errors?.restartsFirst !== true || !host.up) return;
      // Unlike `crash`, this does not count as an effect. Only a call that fails does.
      this.effects.life.takeDown(host, false);
      this.effects.life.bringUp(host);
    });
  }
  stallDisk(number: number, durationUs: number): void {
    // Healing cannot wake a call that hangs already.
    const untilUs = Math.min(this.nowUs() + durationUs, this.effects.plan.phases.faultPhaseUs);
    this.effects.on(number, ({ disk }) => disk.ioFaults.hang(this.cause, untilUs));
    this.stallFsync(number, untilUs - this.nowUs());
  }
  fillDisk(number: number, roomBytes: number, restarts = true): void {
    this.awaits(
      this.effects.on(number, ({ disk }) => disk.fill(roomBytes, restarts)),
      'full',
    );
  }
  freeSpace(number: number): void {
    this.effects.on(number, ({ disk }) => disk.freeSpace());
  }
  damage(number: number, how: DamageKind): void {
    this.hasActed = true;
    this.effects.on(number, (host) => {
      if (!this.effects.mayDamage(host)) return;
      const damaged = host.disk.damage(how, this.random);
      for (const one of damaged) this.effects.life.damaged(host, one);
      if (damaged.length > 0 && this.touch.isOpen) this.touch.happened = true;
    });
  }
  connectionsOf(number: number): readonly ConnectionFacts[] {
    this.hasActed = true;
    return this.effects.connections.of(this.effects.host(number));
  }
  resetConnection(name: string): boolean {
    this.hasActed = true;
    const isHit = this.effects.connections.reset(name);
    if (isHit) this.touches();
    return isHit;
  }
  holdConnection(name: string, on: boolean): boolean {
    this.hasActed = true;
    const { connections } = this.effects;
    return on ? connections.hold(name, () => this.touches()) : connections.release(name);
  }
  silenceConnection(name: string, acknowledges = false): boolean {
    this.hasActed = true;
    // The silence outlasts its episode.
    return this.effects.connections.silence(name, acknowledges, () => void (this.touch.happened = true));
  }
  disturb(number: number, fault: NetworkFault | null): void {
    this.hasActed = true;
    const { lan } = this.effects;
    this.effects.on(number, () =>
      fault === null ? lan.end(number, this.cause) : lan.begin(number, fault, this.cause),
    );
  }
  changeAddress(number: number): void {
    this.hasActed = true;
    const { lan, connections, life } = this.effects;
    this.effects.on(number, (host) => {
      const from = lan.addressOf(number);
      lan.move(number);
      life.observe(host, { kind: 'addressChanged', from, to: lan.addressOf(number) });
      connections.leave(host);
    });
  }

  private touches(): void {
    this.hasActed = true;
    if (this.besides.isOpen) this.besides.happened = true;
  }

  private awaits(host: Host, met: Met, untilUs?: number): void {
    this.hasActed = true;
    host.touches.await(this.besides, met, untilUs);
  }
}
