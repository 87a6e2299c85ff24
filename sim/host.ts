/**
 * A host: a machine with clocks, a disk and one process.
 *
 * Fault model: between two events, the process may die (its page cache survives) or lose power (unsynced data
 * is lost or torn). It boots again later with the same disk and clocks, a higher boot number and empty
 * memory. After the death of a process, its machine may go on with a part of it, such as its connections
 * (`Process.killed`). A host may also be paused for seconds, as by a garbage collection or a hypervisor: its
 * clocks and its disk go on, and inputs wait in order. The process cannot notice. A process that throws is
 * stopped as if killed.
 */
import type { Observation, Ports, Process, SelfChecking } from '../core/ports.ts';
import type { HostClock } from './clocks.ts';
import type { SimDisk } from './disk/disk.ts';
import { HeldStatements } from './faults/held-statements.ts';
import { Hiccups } from './faults/hiccups.ts';
import type { Stalls } from './faults/stalls.ts';
import { stateOf } from './random/random.ts';
import type { Stream, Streams } from './random/random.ts';
import type { Detail, Probe } from './faults/steering.ts';
import type { Supervisor } from './supervisor.ts';
import type { HostTimers } from './timers.ts';
import { HostTouches } from './faults/touches.ts';
import { BUILT_IN } from './built-in-hash.ts';

/** The world has no host with this number. */
export class NoSuchNodeError extends Error {
  readonly code = 'NO_SUCH_NODE';
  constructor(from: number, to: number, hosts: number) {
    super(
      `NO_SUCH_NODE: node ${from} sent to node ${to}, but the hosts are 0 to ${hosts - 1}. Send to one of ports.servers, or answer a sender.`,
    );
    this.name = 'NoSuchNodeError';
  }
}

export interface Surroundings {
  readonly servers: readonly number[];
  readonly nowUs: number;
  readonly lan: object;
  send(from: Host, to: number, message: unknown): void;
  observe(host: Host, observation: Observation, group: number, isBuiltIn: boolean): void;
  offer(host: Host, part: SelfChecking, group: number): void;
  readonly note?: ((host: Host, observation: Observation) => void) | undefined;
  readonly isRecorded: boolean;
  readonly probe?: Probe | undefined;
  /** @internal */
  readonly detail?: Detail | undefined;
  /** @internal */
  readonly stalls?: Stalls;
}

/** An input for a paused process: the fields of a queue entry. */
export interface HeldInput {
  readonly kind: number;
  readonly a: number;
  readonly b: number;
  readonly body: unknown;
}

export class Host {
  readonly id: number;
  readonly clock: HostClock;
  readonly timers: HostTimers;
  readonly disk: SimDisk;
  readonly supervisor: Supervisor;
  readonly hiccups = new Hiccups();
  readonly statements = new HeldStatements();
  /** The process's random numbers. They continue across boots. */
  readonly random: Stream;
  /** Boots so far. */
  boot = 0;
  /** The boot whose process runs here, paused or not; 0 for none. */
  running = 0;
  /**
   * The boot whose ports reach the timers and the network. After a process was killed, what it left still
   * uses them.
   */
  connected = 0;
  /** Gets the messages and timers: the process, or what a killed one left to its machine. */
  process: Process | null = null;
  /** The same, if it has a `drain`. */
  draining: Process | null = null;
  /** The number of episodes that keep it down, and that pause it. */
  downs = 0;
  pauses = 0;
  held: HeldInput[] = [];
  /** Whether the process has received any input since it booted. Otherwise a crash loses nothing. */
  hasHeard = false;
  readonly touches = new HostTouches();
  /** Whether a process of this host ever emitted anything. */
  hasEmitted = false;
  /** Whether a process of this server has had `whyNotReady`, and what the latest one has answered. */
  tellsReadiness = false;
  whyNotReady: string | null = null;
  readonly #streams: Streams;
  /** The streams of `randomFor`. Only programs use them, so they are made on demand. */
  #further: { timing?: Stream; stub?: Stream; replica?: Stream } = {};
  /** The name of `random`, and the prefix of the other names. */
  #name: string;

  constructor(
    id: number,
    clock: HostClock,
    timers: HostTimers,
    disk: SimDisk,
    streams: Streams,
    supervisor: Supervisor,
  ) {
    this.id = id;
    this.clock = clock;
    this.timers = timers;
    this.disk = disk;
    this.supervisor = supervisor;
    this.#streams = streams;
    this.#name = `0/process/${id}`;
    this.random = streams.of(this.#name);
  }

  /** See `Ports.randomFor`. */
  randomFor(purpose: 'timing' | 'stub' | 'replica'): Stream {
    return purpose === 'timing'
      ? (this.#further.timing ??= this.#streams.ofDelays(`${this.#name}/timing`))
      : (this.#further[purpose] ??= this.#streams.of(`${this.#name}/${purpose}`));
  }

  /** The random numbers of the next boot depend on its number alone, not on what was drawn before. */
  restartRandom(seed: number): void {
    this.#name = `0/process/${this.id}/boot/${this.boot + 1}`;
    this.random.restart(stateOf(seed, this.#name));
    this.#further = {};
  }

  /** Whether a process runs here, paused or not. */
  get up(): boolean {
    return this.running !== 0;
  }

  /** Whether a crash would interrupt anything. */
  get isRunning(): boolean {
    return this.up && (this.hasHeard || this.disk.fsyncsInFlight > 0 || this.timers.armed().length > 0);
  }

  /** From now on this gets the messages and timers. */
  giveTo(process: Process | null): void {
    this.process = process;
    this.draining = process?.drain === undefined ? null : process;
  }

  /** Keeps an input until the pause ends. */
  hold(kind: number, a: number, b: number, body: unknown): void {
    this.held.push({ kind, a, b, body });
  }

  /** The process stops, and its memory is lost, except for what it `left` to its machine. */
  lose(power: boolean, left: Process | null = null): void {
    if (left === null) this.connected = 0;
    this.running = 0;
    this.giveTo(left);
    this.held = [];
    this.hasHeard = false;
    this.timers.clear();
    this.disk.crash(power);
  }
}

/** A simulated host gives these to the kernel of its programs, besides the usual ports. */
export interface HostPorts extends Ports {
  readonly supervisor?: Supervisor;
  readonly hiccups?: Hiccups;
  readonly statements?: HeldStatements;
  /** @internal */
  readonly stalls?: Stalls | undefined;
  readonly probe?: Probe | undefined;
  /** @internal */
  readonly detail?: Detail | undefined;
}

/** The ports of one boot. After the boot they do nothing. */
export function portsOf(host: Host, around: Surroundings): HostPorts {
  const { boot, clock, timers } = host;
  const { note } = around;
  return {
    node: host.id,
    group: 0,
    boot,
    servers: around.servers,
    random: host.random,
    randomFor: (purpose) => host.randomFor(purpose),
    lan: around.lan,
    left: host.process ?? undefined,
    clock: {
      monotonicUs: () => clock.monotonicAt(around.nowUs),
      wallUs: () => clock.wallAt(around.nowUs),
    },
    timers: {
      set(key, atUs) {
        if (host.connected === boot) timers.set(key, atUs, around.nowUs);
      },
      cancel(key) {
        if (host.boot === boot) timers.cancel(key);
      },
    },
    transport: {
      send(to, message) {
        if (host.connected === boot) around.send(host, to, message);
      },
    },
    emit(observation, group = 0, origin?: unknown) {
      if (host.running !== boot) return;
      host.hasEmitted = true;
      around.observe(host, observation, group, origin === BUILT_IN);
    },
    note: note && ((observation) => note(host, observation)),
    inspect: (part, group) => around.offer(host, part, group),
    isRecorded: around.isRecorded,
    supervisor: host.supervisor,
    hiccups: host.hiccups,
    statements: host.statements,
    stalls: around.stalls,
    probe: around.probe,
    detail: around.detail,
    // Not a getter: V8 would keep it with the shape of this object, and so the whole world until the next
    // full collection.
    disk: host.disk.mount(),
  };
}
