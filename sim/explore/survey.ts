/**
 * Finds the deviations that are possible after those of a schedule, and recognises runs that no host and no
 * property can tell apart.
 *
 * What a process does depends on its inputs since it started, with their times, and on what its disk held
 * then. Of a host that lost power only the disk is left. A verdict also depends on what was observed, at each
 * host in its order. Runs with the same digest of all that are taken for the same. A digest has 53 bits:
 * among a million different runs, the probability that any two share one is about 1 in 18,000.
 */
import type { Codec, Envelope, Observation } from '../../core/ports.ts';
import { defined } from '../../core/assert.ts';
import { digestOfData, mixed, plainCodec } from '../digest.ts';
import { DELIVER, FSYNCED, START } from '../events.ts';
import { LateArrivals } from './late-arrivals.ts';
import type { Deviation } from './schedule.ts';
import { NONE } from './steered-order.ts';
import type { Scout, SteeredOrder } from './steered-order.ts';
import { digestOfWhole } from './whole-digest.ts';

/** Two digests of 32 bits. */
type Digest = [number, number];

export interface SurveyOptions {
  readonly servers: number;
  readonly hosts: number;
  readonly codec: Codec;
  /** Whether to look for crashes, and for other deviations. */
  readonly crashes: boolean;
  readonly others: boolean;
  /** The most steps for which a message is held back in a schedule that has other deviations, too. */
  readonly hold: number;
  /** Whether the schedule has exactly one deviation. */
  readonly isSingle: boolean;
  /** Whether a run with this digest was seen before. */
  readonly isKnown: (digest: number) => boolean;
}

export class Survey implements Scout {
  /**
   * The deviations that were possible after the last one. One that holds a message takes the place of that
   * message's loss.
   */
  readonly possible: Deviation[] = [];
  /** Identifies the run at its last deviation. */
  digest = 0;
  /** Whether the run ended there, because another run is the same. */
  isKnown = false;
  /** The time of the last event, in virtual microseconds. */
  nowUs = 0;
  private readonly options: SurveyOptions;
  private readonly inputs: Digest[] = [];
  private readonly observations: Digest[] = [];
  private readonly lateArrivals: LateArrivals;
  private hasArrived = false;
  /** False if the schedule holds a message in a way that is only tried on its own. */
  private mayGrow = true;
  /**
   * Servers whose crash would now show in another way than before. A crash undoes what a host has done,
   * except for what is durable, has arrived, or was observed.
   */
  private readonly changed = new Set<number>();

  constructor(options: SurveyOptions) {
    this.options = options;
    this.lateArrivals = new LateArrivals(options.hold);
    for (let host = 0; host < options.hosts; host += 1) {
      this.inputs.push([host, ~host]);
      this.observations.push([host, ~host]);
    }
  }

  observe(observation: Observation, { at, node, group }: Envelope): void {
    // The world does not come back to this after an event that ends the run.
    this.nowUs = at;
    if (observation.kind !== 'fsyncStarted') this.changed.add(node);
    if (this.hasArrived) return;
    // The order of clients' operations decides whether a history is linearizable.
    const place = Math.min(node, this.options.servers);
    const digest = defined(this.observations[place], 'each host has a digest');
    mixInto(digest, this.hasCodec ? digestOfData(observation) : digestOfWhole(observation), at, group);
  }

  handled(order: SteeredOrder): void {
    const { world, current } = order;
    this.lateArrivals.handled(order);
    this.nowUs = world.nowUs;
    if (current?.kind === DELIVER) this.changed.add(current.a);
    if (this.hasArrived) return;
    const inputs = defined(this.inputs[world.lastHost], 'each host has a digest');
    mixInto(inputs, world.lastKind, world.lastDigest, world.lastAt);
    if (current?.kind === DELIVER && !this.hasCodec) mixInto(inputs, digestOfWhole(current.body), 0, 0);
  }

  crashed({ world }: SteeredOrder, host: number): void {
    this.inputs[host] = [host, ~host];
    mixInto(this.inputs[host], world.digestOfDisk(host), 0, 0);
  }

  arrived(order: SteeredOrder): boolean {
    this.mayGrow = order.late === null || this.lateArrivals.combines(order.late);
    this.digest = this.digestOf(order);
    this.hasArrived = true;
    this.isKnown = this.options.isKnown(this.digest);
    return !this.isKnown;
  }

  decides(order: SteeredOrder): void {
    if (order.hasBegun && this.mayGrow) {
      if (order.missing.length > 0)
        this.possible.push(...this.lateArrivals.possibleAt(order, this.options.isSingle));
      if (this.options.crashes) this.findCrashes(order);
      if (this.options.others) this.findOthers(order);
    }
    this.changed.clear();
  }

  private findCrashes({ world, due, point }: SteeredOrder): void {
    for (let host = 0; host < this.options.servers; host += 1) {
      if (!this.changed.has(host) || !world.isUp(host)) continue;
      this.possible.push({ point, kind: 'crash', host, unsent: true });
      // Else its messages arrive before the next change of its disk: a later crash is the same.
      const syncs = due.findIndex((entry) => entry.kind === FSYNCED && entry.host === host);
      const sends = due.findLastIndex(({ kind, a }) => kind === DELIVER && a === host);
      if (syncs >= 0 && syncs < sends) this.possible.push({ point, kind: 'crash', host, unsent: false });
    }
  }

  private findOthers({ world, due, point, down }: SteeredOrder): void {
    const [next] = due;
    if (next === undefined) {
      if (down !== NONE) this.possible.push({ point, kind: 'restart', host: down });
      for (const { host, key } of this.timers(world).slice(1))
        this.possible.push({ point, kind: 'timeout', host, key });
      return;
    }
    const { host, kind } = next;
    if (kind === START) return;
    if (kind === DELIVER) this.possible.push({ point, kind: 'lost', host });
    if (due.some((entry, i) => i > 0 && entry.host === host))
      this.possible.push({ point, kind: 'overtaken', host });
    for (const { key } of world.timersOf(host)) this.possible.push({ point, kind: 'timeout', host, key });
  }

  /** All timers that are set, the next one first. */
  private timers(world: SteeredOrder['world']): { host: number; key: number; atUs: number }[] {
    const timers: { host: number; key: number; atUs: number }[] = [];
    for (let host = 0; host < this.options.hosts; host += 1)
      if (world.isUp(host)) for (const timer of world.timersOf(host)) timers.push({ host, ...timer });
    return timers.sort((a, b) => a.atUs - b.atUs || a.host - b.host || a.key - b.key);
  }

  /** A system with a codec of its own says itself what distinguishes its messages. */
  private get hasCodec(): boolean {
    return this.options.codec !== plainCodec;
  }

  private digestOfMessage(body: unknown): number {
    return this.hasCodec ? this.options.codec.digest(body) : digestOfWhole(body);
  }

  private digestOf({ world, due, down, early, late, missing }: SteeredOrder): number {
    const all: Digest = [down, early === null ? NONE : early.host * 64 + early.key];
    for (const [a, b] of [...this.inputs, ...this.observations]) mixInto(all, a, b, world.nowUs);
    for (const { kind, host, a, body } of due)
      mixInto(all, kind, host, kind === DELIVER ? mixed(this.digestOfMessage(body), a) : 0);
    mixInto(all, Number(late === null), Number(this.mayGrow), 0);
    // The order in which messages went missing makes no difference.
    const waiting = missing.map((message) => {
      const { host, a, body } = message.entry;
      return [host, a, this.lateArrivals.stepsOf(message)].reduce(mixed, this.digestOfMessage(body));
    });
    for (const digest of waiting.sort((a, b) => a - b)) mixInto(all, digest, 0, 0);
    return (all[0] >>> 0) * 0x20_0000 + (all[1] >>> 11);
  }
}

function mixInto(digest: Digest, a: number, b: number, c: number): void {
  digest[0] = mixed(mixed(mixed(digest[0], a), b), c);
  digest[1] = mixed(mixed(mixed(digest[1] ^ 0x5bd1e995, c), a), b);
}
