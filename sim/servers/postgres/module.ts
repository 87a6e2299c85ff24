/**
 * Runs PGlite's WebAssembly module synchronously, without other threads. Its clock, random numbers and alarms
 * are simulated, so runs are reproducible, and a backend that would wait for a lock can be interrupted.
 */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import process from 'node:process';
import { compileFunction } from 'node:vm';
import { CannotRun } from '../../cannot-run.ts';
import { unpackExtensions } from './extensions.ts';
import type { FileSystem, SavedFiles } from './files.ts';
import { restoreFiles } from './files.ts';
import { Libraries } from './libraries.ts';
import { dataDirectory, findPackage } from './package.ts';
import { query } from './protocol.ts';

interface Emscripten {
  readonly FS: FileSystem;
  readonly HEAPU8: Uint8Array;
  stackSave(): number;
  stackRestore(stack: number): void;
  stringToUTF8OnStack(text: string): number;
  callMain(args: string[]): number;
  _pgl_setPGliteActive(active: number): void;
  _pgl_startPGlite(): void;
  _procsignal_sigusr1_handler(signal: number): void;
}

interface Pglite {
  readonly Module: Emscripten;
  execProtocolRawStream(
    message: Uint8Array,
    options: { syncToFs: boolean; onRawData: (bytes: Uint8Array) => void },
  ): Promise<void>;
}

interface Filesystem {
  init(db: Pglite, options: object): Promise<{ emscriptenOpts: Record<string, unknown> }>;
  initialSyncFs(): Promise<void>;
}

interface PgliteModule {
  readonly PGlite: (new (options: object) => Pglite & { readonly waitReady: Promise<void> }) & {
    readonly defaultStartParams: readonly string[];
  };
  readonly MemoryFS: new () => Filesystem;
}

type Imported = (...args: number[]) => unknown;
interface Exports {
  readonly [name: string]: { readonly value: number } & ((...args: number[]) => number);
}
interface Wasm {
  readonly Module: new (bytes: Uint8Array) => object;
  readonly Instance: new (
    module: object,
    imports: Record<string, Record<string, Imported>>,
  ) => { readonly exports: Exports };
}
const { Module: WasmModule, Instance } = (globalThis as unknown as { WebAssembly: Wasm }).WebAssembly;

/** The host of the database, as a statement uses it. */
export interface Surroundings {
  /** Milliseconds since the epoch. */
  readonly nowMs: number;
  below(bound: number): number;
}

/** While no statement runs. */
export const noWorld: Surroundings = { nowMs: 1_700_000_000_000, below: () => 7 };

/** After this many consecutive reads of the clock, the code is waiting for time to pass. */
const LOOKS_MAX = 2_000;
/** `deadlock_timeout`: PostgreSQL sets an alarm with this delay when it starts to wait for a lock. */
const LOCK_ALARM_MS = 3;

export class PostgresModule {
  surroundings = noWorld;
  /** How far the clock advanced because a statement waited for it. */
  waitedMs = 0;
  /** Whether a statement met a lock of another session, and was cancelled. */
  isBlocked = false;
  /** Whether it changed durable data. */
  isDurable = false;
  /** Whether PostgreSQL ended in the middle of a statement, and cannot run again. */
  isBroken = false;
  /** The time of the current session's alarm. */
  alarmAtMs = Infinity;
  /** Its memory before the first program ran in it. */
  pristine!: Uint8Array;
  /** The libraries of extensions, which a backend loads when it needs them. */
  libraries!: Libraries;
  #db!: Pglite;
  #exports!: Exports;
  #arguments: readonly string[] = [];
  #looks = 0;
  /** Called once, just before a new backend registers in shared memory. */
  #joins: (() => void) | null = null;
  #hasCountedFiles = false;
  #isJoining = false;

  /** @param saved a data directory. Default: that of a new server */
  static async load(saved: SavedFiles | null = null): Promise<PostgresModule> {
    const found = findPackage();
    const module = new PostgresModule();
    const { PGlite, MemoryFS } = evaluate(found.main, () => module.surroundings.nowMs);
    const binary = new WasmModule(readFileSync(join(found.folder, 'dist/pglite.wasm')));
    const fs = new MemoryFS();
    const init = fs.init.bind(fs);
    fs.init = async (db, options) => {
      module.#db = db;
      const { emscriptenOpts } = await init(db, options);
      emscriptenOpts['instantiateWasm'] = (
        imports: Record<string, Record<string, Imported>>,
        ready: (instance: unknown, module: unknown) => void,
      ) => {
        const own = module.#imports({ ...imports['env'] });
        for (const space of Object.values(imports)) Object.assign(space, own);
        const { exports } = new Instance(binary, imports);
        module.#exports = exports;
        // Emscripten allocates the memory of a library with it.
        const calloc: Imported = (count, size) =>
          module.libraries.place(count! * size!) ?? exports['calloc']!(count!, size!);
        const { f } = new Instance(new WasmModule(WRAPPER), { f: { f: calloc } }).exports;
        ready({ exports: { ...exports, calloc: f } }, binary);
        return {};
      };
      return { emscriptenOpts };
    };
    fs.initialSyncFs = () => {
      // They must have the same address in all backends, so they are loaded before the first one starts.
      for (const name of LIBRARIES) module.#open(`/pglite/lib/postgresql/${name}.so`);
      unpackExtensions(found.folder, module.files);
      if (saved !== null) restoreFiles(module.files, saved);
      module.libraries.reserve(module.#exports['calloc']!);
      for (const name of ['random', 'urandom']) module.#drawBytesOf(`/dev/${name}`);
      module.pristine = module.memory.slice(0, module.heapEnd);
      return Promise.resolve();
    };
    const bundle = readFileSync(join(found.folder, 'dist/pglite.data'));
    module.#arguments = [...PGlite.defaultStartParams.filter((one) => one !== '-F'), ...settings];
    const db = new PGlite({
      fs,
      pgliteWasmModule: binary,
      initdbWasmModule: binary,
      fsBundle: blobOf(bundle),
      ...(saved === null && { loadDataDir: blobOf(dataDirectory()) }),
      startParams: [...module.#arguments],
    });
    await db.waitReady;
    if (module.memory[module.#underPostmaster] !== 1)
      throw new Error('This build of PGlite keeps its variables elsewhere.');
    return module;
  }

  get memory(): Uint8Array {
    return this.#db.Module.HEAPU8;
  }
  get files(): FileSystem {
    return this.#db.Module.FS;
  }
  get heapEnd(): number {
    return this.#word(this.#exports['emscripten_get_sbrk_ptr']!());
  }
  addressOf(name: string): number {
    return this.#exports[name]!.value;
  }

  /**
   * Runs PostgreSQL until it waits for its client.
   * @param join called before it registers in shared memory
   */
  start(pid: number, join: () => void): void {
    const { Module } = this.#db;
    Module._pgl_setPGliteActive(1);
    this.#hasCountedFiles = false;
    this.#looks = 0;
    this.waitedMs = 0;
    this.#joins = () => {
      join();
      this.#setWord(this.addressOf('MyProcPid'), pid);
      this.#setJoining(true);
    };
    Module.callMain([...this.#arguments, '-D', '/pglite/data', 'postgres']);
    if (this.#joins !== null) throw new Error('PostgreSQL could not start another backend.');
    Module._pgl_startPGlite();
    // The first backend has the number of the process, so a signal to it would reach this one, and end it.
    // `signal()` calls the handler instead.
    this.#exports['pqsignal_be']!(SIGUSR1, SIG_IGN);
  }

  /**
   * A backend that is alone would now recover the database from its log, and spoil the work of the others. So
   * it counts as a child of a postmaster until it opens its first file (`InitPostgres` in postinit.c).
   * Such a child leaves removed files to the checkpointer, and would wait for it for ever. So it also counts
   * as the checkpointer (`InitSync` in sync.c).
   */
  #setJoining(isJoining: boolean): void {
    this.#isJoining = isJoining;
    this.memory[this.#underPostmaster] = Number(isJoining);
    const type = this.addressOf('MyBackendType');
    this.#setWord(type, isJoining ? B_CHECKPOINTER : B_STANDALONE_BACKEND);
  }

  /** The address of `IsUnderPostmaster`. It is not exported, but its neighbour in globals.c is. */
  get #underPostmaster(): number {
    return this.addressOf('IsBinaryUpgrade') - 1;
  }

  /** Tells the current backend that another one has left it a message. */
  signal(): void {
    this.#db.Module._procsignal_sigusr1_handler(SIGUSR1);
  }

  query(text: string): Uint8Array {
    return this.send(query(text));
  }

  /** Passes protocol messages to the current backend. @returns its answers */
  send(message: Uint8Array): Uint8Array {
    const parts: Uint8Array[] = [];
    this.#looks = 0;
    this.waitedMs = 0;
    this.isBlocked = false;
    this.isDurable = false;
    const done = this.#db.execProtocolRawStream(message, {
      syncToFs: false,
      onRawData: (bytes) => void parts.push(bytes.slice()),
    });
    done.catch((error: { message?: string }) => {
      this.isBroken = true;
      throw new CannotRun(
        'CANNOT_RUN',
        `PostgreSQL has crashed: ${error.message ?? 'no reason given'}`,
        'Run the command again. If it happens again, leave out the statement before it.',
      );
    });
    return Buffer.concat(parts);
  }

  /**
   * Starts the current backend's random numbers anew, because a backend draws its start before there is a
   * world.
   */
  reseed(): void {
    this.#drawBytes(this.memory, this.addressOf('pg_global_prng_state'), RANDOM_STATE_BYTES);
  }

  /** Triggers alarms that are due, and those that would come before a lock's. */
  ring(): void {
    if (this.alarmAtMs <= this.surroundings.nowMs + 2 * LOCK_ALARM_MS) this.#ringNow();
  }

  #ringNow(): void {
    this.alarmAtMs = Infinity;
    // PostgreSQL handles a signal only if its own process number is that of the process, which is the same
    // for all backends here.
    const pid = this.#word(this.addressOf('MyProcPid'));
    this.#setWord(this.addressOf('MyProcPid'), PROCESS);
    this.#exports['_emscripten_timeout']!(0, this.#nowMs());
    this.#setWord(this.addressOf('MyProcPid'), pid);
  }

  #nowMs(): number {
    // PostgreSQL creates its shared memory, counts how many files it may open, reads the clock, and then
    // registers.
    if (this.#hasCountedFiles && this.#joins !== null) {
      this.#joins();
      this.#joins = null;
    }
    this.#looks += 1;
    if (this.#looks > LOOKS_MAX) this.waitedMs += 1;
    // Such as `statement_timeout`, while the statement sleeps.
    if (this.waitedMs > 0 && this.surroundings.nowMs + this.waitedMs >= this.alarmAtMs) this.#ringNow();
    return this.surroundings.nowMs + this.waitedMs;
  }

  #imports(real: Record<string, Imported>): Record<string, Imported> {
    const { __syscall_dup: duplicate, __syscall_openat: open } = real;
    this.libraries = new Libraries(
      () => this.memory,
      real,
      (at) => this.#exports['free']!(at),
    );
    return {
      ...this.libraries.imports,
      __syscall_dup: (file) => {
        this.#hasCountedFiles = true;
        return duplicate!(file!);
      },
      __syscall_openat: (...args) => {
        if (this.#isJoining) this.#setJoining(false);
        return open!(...args);
      },
      emscripten_date_now: () => this.#nowMs(),
      emscripten_get_now: () => this.#nowMs(),
      clock_time_get: (_clock, _precision, at) => {
        new DataView(this.memory.buffer).setBigUint64(at!, BigInt(this.#nowMs()) * 1_000_000n, true);
        return 0;
      },
      random_get: (at, length) => {
        this.#drawBytes(this.memory, at!, length!);
        return 0;
      },
      fd_sync: () => this.#sync(),
      __syscall_fdatasync: () => this.#sync(),
      _setitimer_js: (_which, ms) => {
        this.alarmAtMs = ms === 0 ? Infinity : this.surroundings.nowMs + this.waitedMs + ms!;
        if (ms !== LOCK_ALARM_MS) return 0;
        // The backend is about to wait for a lock. Act as if its client had cancelled the statement.
        this.isBlocked = true;
        for (const flag of ['InterruptPending', 'QueryCancelPending']) this.#setWord(this.addressOf(flag), 1);
        this.#setWord(this.#word(this.addressOf('MyLatch')), 1);
        return 0;
      },
    };
  }

  /** Emscripten would fill a buffer with random bytes, and keep the rest of it for the next world. */
  #drawBytesOf(device: string): void {
    const { rdev } = this.files.lookupPath(device).node;
    this.files.getDevice(rdev).stream_ops.read = (_stream, bytes, at, length) => {
      this.#drawBytes(bytes, at, length);
      return length;
    };
  }

  #drawBytes(into: Uint8Array, at: number, length: number): void {
    for (let i = 0; i < length; i += 1) into[at + i] = this.surroundings.below(256);
  }

  #open(library: string): void {
    const { Module } = this.#db;
    const stack = Module.stackSave();
    if (this.#exports['dlopen']!(Module.stringToUTF8OnStack(library), RTLD_NOW | RTLD_GLOBAL) === 0)
      throw new Error(`PGlite could not load ${library}.`);
    Module.stackRestore(stack);
  }

  #word(at: number): number {
    return new DataView(this.memory.buffer).getUint32(at, true);
  }

  #setWord(at: number, value: number): void {
    new DataView(this.memory.buffer).setUint32(at, value, true);
  }

  #sync(): number {
    this.isDurable = true;
    return 0;
  }
}

/** PL/pgSQL, and the dictionaries of full-text search. */
const LIBRARIES = ['plpgsql', 'dict_snowball'];
/**
 * A module that exports the function it imports, `f.f` with two numbers. Tables accept only functions of
 * WebAssembly.
 */
const WRAPPER = Buffer.from('0061736d0100000001070160027f7f017f02070101660166000007050101660000', 'hex');
/** Of `BackendType` in miscadmin.h. */
const B_STANDALONE_BACKEND = 8;
const B_CHECKPOINTER = 11;
const RTLD_NOW = 2;
const RTLD_GLOBAL = 256;
const SIGUSR1 = 10;
/** As Emscripten defines it. */
const SIG_IGN = -2;
const RANDOM_STATE_BYTES = 16;
/** The result of `getpid` in Emscripten. */
export const PROCESS = 42;

/** The default of PostgreSQL. */
export const CONNECTIONS = 100;

/** Small, because each world keeps all of it. */
const settings = Object.entries({
  deadlock_timeout: `${LOCK_ALARM_MS}ms`,
  log_startup_progress_interval: 0,
  shared_buffers: '1MB',
  min_dynamic_shared_memory: '4MB',
  max_connections: CONNECTIONS,
  max_wal_senders: 0,
  max_prepared_transactions: 0,
  autovacuum: 'off',
}).flatMap(([name, value]) => ['-c', `${name}=${value}`]);

/**
 * Loads PGlite's code with its own clock and random numbers. The current program must not notice that a
 * thread did this for its first world.
 */
function evaluate(file: string, now: () => number): PgliteModule {
  class Clock extends Date {
    constructor(...given: [] | [number]) {
      super(...(given.length === 0 ? ([now()] as const) : given));
    }
    static override now = now;
  }
  const module = { exports: {} };
  const require = createRequire(file);
  const load = (name: string): Promise<unknown> => Promise.resolve(require(name));
  // An import would finish at an unpredictable time.
  const text = readFileSync(file, 'utf8').replace(/\bimport\(/g, 'load(');
  const names = ['module', 'exports', 'require', '__filename', '__dirname', 'Date', 'Math', 'load'];
  // During an event, `process` is the program's. PGlite would keep it, and so that world.
  const ownProcess = Object.create(process, { exitCode: { writable: true } }) as object;
  const ownGlobal = Object.create(globalThis, { process: { value: ownProcess }, navigator: {} }) as object;
  const run = compileFunction(text, [...names, 'process', 'globalThis'], { filename: file });
  const chance = Object.create(Math, { random: { value: () => 0.5 } }) as Math;
  const own = [
    module,
    module.exports,
    require,
    file,
    dirname(file),
    Clock,
    chance,
    load,
    ownProcess,
    ownGlobal,
  ];
  Reflect.apply(run, null, own);
  return module.exports as PgliteModule;
}

/** PGlite uses only this part of a `Blob`, whose own promise waits for another thread. */
function blobOf(bytes: Uint8Array): object {
  const isWhole = bytes.length === bytes.buffer.byteLength;
  const buffer = isWhole ? bytes.buffer : Uint8Array.from(bytes).buffer;
  return { type: 'application/x-tar', size: bytes.length, arrayBuffer: () => Promise.resolve(buffer) };
}
