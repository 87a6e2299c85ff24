/**
 * Runs the processes of all PostgreSQL servers of a thread in one PGlite, one at a time, as an operating
 * system would. Transactions, locks, timers and logins are PostgreSQL's own.
 */
import { CannotRun } from '../../../../cannot-run.ts';
import type { Probing } from '../../../../streams/keep-alive.ts';
import { hookLocales } from '../locales/hooks.ts';
import type { OpenFile, SavedFiles } from '../pglite/files.ts';
import { DataFiles, restoreFiles, saveFiles } from '../pglite/files.ts';
import { PROCESS } from '../pglite/functions.ts';
import type { System } from '../pglite/module.ts';
import { PostgresModule } from '../pglite/module.ts';
import { dropCachedSequenceValues, stateOf } from './backend-state.ts';
import type { Surroundings } from './clock.ts';
import { Clock, noWorld } from './clock.ts';
import { waitAtCommits } from './commits.ts';
import { Copies } from './copies.ts';
import { Heaps } from './heaps.ts';
import type { Asked } from './login.ts';
import { resolveAliases } from './login.ts';
import type { Saved } from './memory.ts';
import { Memory } from './memory.ts';
import { Postmaster } from './postmaster.ts';
import { probingReader } from './probing.ts';
import type { Inherited, Module, Task, Wait } from './process.ts';
import { Process, Signal } from './process.ts';
import { FreshMemory } from './recovery.ts';
import { Waits } from './waits.ts';

/** The data and the processes of one server. */
export interface Cluster {
  /** Null while it is in place. */
  shared: Saved | null;
  readonly files: DataFiles;
  /** By their ids. */
  readonly processes: Map<number, Process>;
  /** The chunks of their heaps. */
  readonly taken: Set<number>;
  /** How often its processes have run. While this stays the same, so does its data. */
  steps: number;
  /** Statements may call the default database by these names, too. */
  aliases?: ReadonlySet<string>;
  /** Whether `pg_reload_conf()` was called. New backends then read the configuration, too. */
  hasReloaded?: boolean;
  /** The monotonic time to which a client's statement has last driven its clock ahead. */
  reachedMs?: number;
  /** The end of the last commit that has not waited for the disk, as a position in the log. */
  unflushed?: bigint | undefined;
  /** Whether a saved state has come back. The log then no longer fits the data, and cannot recover it. */
  wasPutBack?: boolean;
  hasEnded?: boolean;
}

/** A step lasts until the process waits or ends. */
export interface Step {
  readonly bytes: Buffer;
  /** The process changed data, which must be on disk before its client gets the bytes. */
  readonly isDurable: boolean;
  /** It has committed with `synchronous_commit = off`. */
  readonly hasUnflushedCommit: boolean;
  /** How its connection is probed. Null: it does not wait for anything that may take long. */
  readonly probing: Probing | null;
  /** How long it has worked. That is 0, unless it has watched the clock in a loop. */
  readonly busyMs: number;
  /** Null: it has ended. */
  readonly wait: Wait | null;
  /** From now until it must run again, even if nobody wakes it. */
  readonly timeoutMs: number;
  /** The other processes that can run now. */
  readonly woken: readonly number[];
}

/** The PGlite in which all servers of a kernel run. */
export interface Machine {
  readonly module: Module;
  readonly memory: Memory;
}

const ESRCH = 71;
/** `PostmasterPid` in single-user mode. */
const POSTMASTER = 0;

export class Kernel {
  /** Whether PostgreSQL has failed in the middle of a step, and cannot run again. */
  isBroken = false;
  readonly #clock = new Clock();
  readonly #copies = new Copies();
  #module!: Module;
  #postmaster!: Postmaster;
  #memory!: Memory;
  #heaps!: Heaps;
  #fresh!: FreshMemory;
  #readProbing!: () => Probing;
  #forked!: Inherited;
  /** New clusters are copies of this. It is null until the first one has ended. */
  #template: { readonly shared: Saved; readonly files: DataFiles } | null = null;
  /** The cluster that is in memory now, and at most one of its processes. */
  #cluster: Cluster | null = null;
  #process: Process | null = null;
  #hasSynced = false;

  /**
   * @param settings as `-c name=value`
   * @param prepare changes the first cluster, of which the others are copies
   * @throws Error
   */
  static async start(
    data: SavedFiles,
    settings: readonly string[],
    prepare: (kernel: Kernel, first: Cluster) => void,
  ): Promise<Kernel> {
    const kernel = new Kernel();
    const module = (kernel.#module = await PostgresModule.load<Wait>(kernel.#system()));
    restoreFiles(module.files, data);
    const first = kernel.#boot(module, settings);
    kernel.#runAlone(first, (self) => kernel.#postmaster.recover(self));
    prepare(kernel, first);
    kernel.#putInPlace(null);
    kernel.#template = { shared: first.shared!, files: first.files };
    return kernel;
  }

  create(): Cluster {
    const { shared, files } = this.#template!;
    // The new files get their time from it.
    this.#clock.set(noWorld);
    return { shared, files: files.copy(), processes: new Map(), taken: new Set(), steps: 0 };
  }

  /** Frees all that a cluster has for itself. */
  end(cluster: Cluster): void {
    // The clock's callbacks would keep the finished run in memory.
    this.#clock.set(noWorld);
    cluster.hasEnded = true;
    if (this.isBroken) return;
    for (const process of cluster.processes.values()) this.#remove(cluster, process);
    if (this.#cluster === cluster) {
      cluster.files.putAway();
      this.#cluster = null;
    }
    this.#dropShared(cluster);
    cluster.files.remove();
  }

  /** Ends all processes as a crash does. PostgreSQL then recovers from its files. @throws CannotRun */
  recover(cluster: Cluster, surroundings: Surroundings): void {
    for (const process of cluster.processes.values()) this.#remove(cluster, process);
    this.#putInPlace(cluster);
    this.#fresh.putInPlace();
    cluster.unflushed = undefined;
    this.#clock.set(surroundings);
    this.#guarded(() => this.#runAlone(cluster, (self) => this.#postmaster.recover(self)));
  }

  /** Does the work of the WAL writer. @throws CannotRun */
  flushLog(cluster: Cluster, surroundings: Surroundings): void {
    const { unflushed } = cluster;
    if (unflushed === undefined) return;
    cluster.unflushed = undefined;
    this.#clock.set(surroundings, cluster.reachedMs);
    this.#guarded(() => this.#runAlone(cluster, (self) => this.#postmaster.flushLog(self, unflushed)));
  }

  /** The backend reads the start message of its client from its `input`. */
  connect(cluster: Cluster, pid: number, names: Asked): Process {
    return this.#fork(cluster, pid, (self) =>
      this.#postmaster.serve(self, names, cluster.hasReloaded === true),
    );
  }

  /** Runs a process until it waits or ends. @throws CannotRun */
  run(cluster: Cluster, process: Process, surroundings: Surroundings): Step {
    this.#clock.set(surroundings, cluster.reachedMs);
    this.#hasSynced = false;
    const { unflushed } = cluster;
    this.#guarded(() => this.#resume(cluster, process));
    if (this.#clock.aheadMs > 0 && process.pid >= PROCESS) cluster.reachedMs = this.#clock.monotonicMs;
    const { wait, alarmAtMs, output } = process;
    const woken = [...cluster.processes.values()].filter(
      (other) => other !== process && this.#isWoken(other),
    );
    return {
      bytes: Buffer.concat(output.splice(0)),
      isDurable: this.#hasSynced,
      hasUnflushedCommit: cluster.unflushed !== unflushed,
      probing: wait === null || wait.kind === 'disk' ? null : this.#readProbing(),
      busyMs: this.#clock.aheadMs,
      wait,
      timeoutMs: Math.min(wait?.untilMs ?? Infinity, alarmAtMs) - surroundings.monotonicMs,
      woken: woken.map(({ pid }) => pid),
    };
  }

  /** Puts a cluster in place. Nothing runs. */
  open(cluster: Cluster): Machine {
    if (cluster.hasEnded === true) throw new Error('The data of PostgreSQL has ended with its run.');
    this.#putInPlace(cluster);
    return { module: this.#module, memory: this.#memory };
  }

  saveFiles(cluster: Cluster): SavedFiles {
    this.#putInPlace(cluster);
    return saveFiles(this.#module.files);
  }

  #guarded(work: () => void): void {
    try {
      work();
    } catch (error) {
      this.isBroken = true;
      if (error instanceof RangeError && error.message.includes('call stack'))
        throw new CannotRun(
          'UNSUPPORTED',
          'A statement or its data is nested too deeply for the simulated PostgreSQL.',
          'Nest it less deeply in simulated runs.',
        );
      throw new CannotRun(
        'CANNOT_RUN',
        `PostgreSQL has crashed: ${(error as Partial<Error>).message ?? 'no reason given'}`,
        'Run the command again. If it happens again, leave out the statement before it.',
      );
    }
  }

  #boot(module: Module, settings: readonly string[]): Cluster {
    const running = (): Process => this.#process!;
    new Waits(module, this.#clock, running);
    waitAtCommits(module, running);
    hookLocales(module);
    this.#readProbing = probingReader(module);
    this.#postmaster = new Postmaster(module, this.#clock, running, settings);
    this.#memory = new Memory(module, this.#copies);
    this.#heaps = new Heaps(module, this.#memory.end, this.#copies);
    this.#fresh = new FreshMemory(module, this.#memory);
    module.hook('SyncRepWaitForLSN', (position) => this.#committed(BigInt(position)));
    resolveAliases(module, (name) => this.#cluster!.aliases?.has(name) === true);
    module.hook('sbrk', (bytes) => this.#sbrk(bytes));
    module.hook('kill', (pid, signal) => this.#kill(Math.abs(pid), signal));
    this.#forked = {
      saved: this.#memory.saveProcess(),
      files: [...module.files.streams] as OpenFile[],
      libraries: module.libraries.used,
    };
    const files = DataFiles.here(module.files);
    return (this.#cluster = { shared: null, files, processes: new Map(), taken: new Set(), steps: 0 });
  }

  #fork(cluster: Cluster, pid: number, life: (self: Process) => Task): Process {
    const process = new Process(pid, life, this.#forked);
    cluster.processes.set(pid, process);
    return process;
  }

  #resume(cluster: Cluster, process: Process): void {
    this.#switchTo(cluster, process);
    cluster.steps += 1;
    if (process.hasStaleSequences) dropCachedSequenceValues(this.#module);
    process.hasStaleSequences = false;
    this.#ringIfDue();
    for (const signal of process.signals.splice(0)) this.#module.original('kill')(PROCESS, signal);
    const { done, value } = process.life.next();
    process.wait = done === true ? null : value;
    if (done === true) this.#remove(cluster, process);
    else if (value.kind === 'client') process.state = stateOf(this.#module);
  }

  /** For a process without a client. Nothing else runs until it has ended. */
  #runAlone(cluster: Cluster, life: (self: Process) => Task): void {
    const process = this.#fork(cluster, PROCESS, life);
    this.#resume(cluster, process);
    if (process.wait !== null) throw new Error('A process of the server itself waits.');
  }

  /** PostgreSQL calls the hook of this after each commit that it has logged. */
  #committed(position: bigint): number {
    if (!this.#hasSynced) this.#cluster!.unflushed = position;
    return 0;
  }

  #isWoken({ signals, wait }: Process): boolean {
    return signals.length > 0 || (wait !== null && wait.latch !== 0 && this.#module.word(wait.latch) !== 0);
  }

  #switchTo(cluster: Cluster, process: Process): void {
    if (this.#process === process) return;
    const { files, libraries } = this.#module;
    this.#putInPlace(cluster);
    this.#putProcessAway();
    this.#memory.restoreProcess(process.saved!);
    this.#dropSaved(process);
    this.#heaps.putInPlace(process.heap);
    files.streams = [...process.files];
    libraries.used = process.libraries;
    this.#process = process;
  }

  #putProcessAway(): void {
    const process = this.#process;
    if (process === null) return;
    process.saved = this.#memory.saveProcess();
    process.files = this.#module.files.streams as OpenFile[];
    process.libraries = this.#module.libraries.used;
    this.#process = null;
  }

  #putInPlace(cluster: Cluster | null): void {
    const before = this.#cluster;
    if (before === cluster) return;
    this.#putProcessAway();
    if (before !== null) {
      before.shared = this.#memory.saveShared();
      before.files.putAway();
    }
    this.#cluster = cluster;
    if (cluster === null) return;
    cluster.files.putInPlace();
    this.#memory.restore(cluster.shared!);
    this.#dropShared(cluster);
  }

  #remove(cluster: Cluster, process: Process): void {
    cluster.processes.delete(process.pid);
    this.#heaps.free(process.heap, cluster.taken);
    this.#dropSaved(process);
    if (this.#process === process) this.#process = null;
  }

  #dropSaved(process: Process): void {
    if (process.saved !== null && process.saved !== this.#forked.saved) this.#memory.free(process.saved);
    process.saved = null;
  }

  #dropShared(cluster: Cluster): void {
    if (cluster.shared !== null && cluster.shared !== this.#template?.shared)
      this.#memory.free(cluster.shared);
    cluster.shared = null;
  }

  /**
   * After one refusal, `malloc` no longer expects a heap without gaps. It then asks for whole blocks, and
   * learns the end of each from `sbrk(0)` (`sys_alloc` in dlmalloc).
   */
  #sbrk(bytes: number): number {
    const process = this.#process!;
    const { heap, hasAskedForMemory } = process;
    if (bytes === 0)
      return heap.length === 0 ? this.#memory.end : this.#heaps.addressOf(heap.at(-1)!.index + 1);
    process.hasAskedForMemory = true;
    const chunks = hasAskedForMemory && bytes > 0 ? this.#heaps.allocate(bytes, this.#cluster!.taken) : null;
    if (chunks === null) return -1;
    heap.push(...chunks);
    return this.#heaps.addressOf(chunks[0]!.index);
  }

  #kill(pid: number, signal: number): number {
    const cluster = this.#cluster!;
    if (pid === POSTMASTER) {
      cluster.hasReloaded ||= signal === Signal.reload;
      if (signal === Signal.reload) for (const each of cluster.processes.keys()) this.#kill(each, signal);
      return 0;
    }
    const target = cluster.processes.get(pid);
    if (target === undefined) return this.#module.fail(ESRCH);
    if (signal === 0) return 0;
    if (target === this.#process) return this.#module.original('kill')(PROCESS, signal);
    if (!target.signals.includes(signal)) target.signals.push(signal);
    return 0;
  }

  #ringIfDue(): void {
    const process = this.#process;
    if (process === null || process.alarmAtMs > this.#clock.monotonicMs) return;
    process.alarmAtMs = Infinity;
    this.#module.exports['_emscripten_timeout']!(0, this.#clock.monotonicMs);
  }

  #system(): System {
    const clock = this.#clock;
    return {
      wallMs: () => {
        clock.look();
        // Such as `statement_timeout`, while the statement watches the clock.
        if (clock.aheadMs > 0) this.#ringIfDue();
        return clock.wallMs;
      },
      fileTimeMs: () => clock.wallMs,
      monotonicMs: () => clock.monotonicMs,
      randomByte: () => clock.surroundings.below(256),
      setAlarm: (ms) => {
        if (this.#process !== null) this.#process.alarmAtMs = ms === 0 ? Infinity : clock.monotonicMs + ms;
      },
      synced: () => void (this.#hasSynced = true),
    };
  }
}
