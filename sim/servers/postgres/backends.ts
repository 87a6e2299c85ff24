/**
 * Runs several PostgreSQL backends in the memory of one PGlite, which supports only one. PostgreSQL's
 * backends are processes that have only shared memory in common. So each one has a copy of all other memory
 * here, which is restored before it runs, like a context switch of an operating system. Transactions, locks
 * and isolation are PostgreSQL's own.
 */
import { heartbeat } from '../../heartbeat.ts';
import { Copies } from './copies.ts';
import type { OpenFile, SavedFiles } from './files.ts';
import { DataFiles, saveFiles } from './files.ts';
import type { Answer } from './host.ts';
import type { Range } from './libraries.ts';
import type { PostgresModule, Surroundings } from './module.ts';
import { noWorld, PROCESS } from './module.ts';
import { query } from './protocol.ts';
import type { Schema } from './schema.ts';
import { checkSchema } from './schema.ts';
import { endWithRun } from './scope.ts';

/** The size of PGlite's stack. Between statements, only its first bytes are used. */
const STACK_BYTES = 8 << 20;
const STACK_KEPT_BYTES = 16_384;
/**
 * PostgreSQL's marks at the beginning of its shared memory, and of the table of segments that were added
 * later.
 */
const SHARED_MAGIC = 679_834_894;
const SEGMENTS_MAGIC = 0x9a50_3d32;
const SEGMENT_BYTES = 24;
/** The linker puts all constants before all variables. This is one of the last that has a name. */
const LAST_CONSTANT = 'pg_number_of_ones';
/** Before the constants. A write through a null pointer would end there. */
const FIRST_BYTES = 4096;

/** The saved state of a backend while another one runs. */
export interface Suspended {
  readonly memory: readonly Uint8Array[];
  readonly files: readonly (OpenFile | null)[];
  readonly alarmAtMs: number;
}

export class Memory {
  readonly #module: PostgresModule;
  readonly #stackTop: number;
  readonly #shared: Range;
  readonly #segments: Range;
  /** The same in all backends, so nobody copies them. */
  readonly #constants: Range;
  readonly #copies = new Copies();
  #others: Uint8Array[] = [];
  /** From here on, the memory is all zeros, unless the running backend has taken more. */
  #top = 0;

  constructor(module: PostgresModule) {
    this.#module = module;
    this.#stackTop = module.addressOf('__heap_base');
    this.#constants = { from: FIRST_BYTES, to: module.addressOf(LAST_CONSTANT) };
    const constantsOf = (memory: Uint8Array): Uint8Array => memory.subarray(FIRST_BYTES, this.#constants.to);
    if (Buffer.compare(constantsOf(module.memory), constantsOf(module.pristine)) !== 0)
      throw new Error('This build of PGlite keeps its constants elsewhere.');
    // Memory that was never used would become resident if it were searched.
    const words = new Uint32Array(module.memory.buffer, 0, Math.ceil(module.heapEnd / 4));
    // The other place with this mark is a copy of the header.
    const shared = words.lastIndexOf(SHARED_MAGIC);
    const sharedBytes = words[shared + 2] ?? 0;
    const segments = words.indexOf(SEGMENTS_MAGIC, this.#stackTop / 4);
    if (shared < 0 || segments < 0)
      throw new Error('This build of PGlite keeps its shared memory elsewhere.');
    this.#shared = { from: shared * 4, to: shared * 4 + sharedBytes };
    const segmentsBytes = 16 + SEGMENT_BYTES * (words[segments + 2] ?? 0);
    this.#segments = { from: segments * 4, to: segments * 4 + segmentsBytes };
  }

  /** A copy of the shared memory. @param into arrays that may be overwritten */
  shared(into: readonly Uint8Array[] = []): Uint8Array[] {
    return this.#copy([this.#shared, this.#segments], into);
  }

  share([memory, segments]: readonly Uint8Array[]): void {
    this.#module.memory.set(memory!, this.#shared.from);
    this.#module.memory.set(segments!, this.#segments.from);
  }

  suspend(into: readonly Uint8Array[] = []): Suspended {
    const { files, alarmAtMs } = this.#module;
    const end = this.#module.heapEnd;
    this.#top = Math.max(this.#top, end);
    return {
      memory: this.#copy(this.#ownParts(end), into),
      files: [...files.streams] as OpenFile[],
      alarmAtMs,
    };
  }

  resume({ memory, files, alarmAtMs }: Suspended): void {
    const module = this.#module;
    this.#ownParts(0).forEach(({ from }, i) => module.memory.set(memory[i]!, from));
    module.libraries.usedBytes = memory.at(-1)!.length;
    const end = module.heapEnd;
    module.memory.fill(0, end, this.#top);
    this.#top = end;
    module.files.streams = [...files];
    module.alarmAtMs = alarmAtMs;
  }

  /** Starts another backend. The others must be suspended. */
  start(pid: number): void {
    const module = this.#module;
    const shared = (this.#others = this.shared(this.#others));
    module.memory.fill(0, 0, this.#top);
    module.memory.set(module.pristine);
    module.libraries.usedBytes = 0;
    module.files.streams = module.files.streams.slice(0, 3);
    module.alarmAtMs = Infinity;
    // The backend creates its own shared memory. Before it registers there, that is replaced by the common
    // one.
    module.start(pid, () => this.share(shared));
  }

  /** @param copies results of `shared` or `suspend` that nobody will read again */
  free(copies: readonly Uint8Array[]): void {
    this.#copies.free(copies);
  }

  #copy(ranges: readonly Range[], into: readonly Uint8Array[]): Uint8Array[] {
    this.free(into);
    return ranges.map(({ from, to }) => this.#copies.of(this.#module.memory.subarray(from, to)));
  }

  /**
   * Variables, the beginning of the stack, the heap around the shared memory, and the libraries of
   * extensions.
   */
  #ownParts(heapEnd: number): Range[] {
    const { reserved, used } = this.#module.libraries;
    const common = [this.#shared, this.#segments, reserved].sort((a, b) => a.from - b.from);
    const starts = [this.#stackTop - STACK_KEPT_BYTES, ...common.map(({ to }) => to)];
    const ends = [...common.map(({ from }) => from), heapEnd];
    return [
      { from: 0, to: this.#constants.from },
      { from: this.#constants.to, to: this.#stackTop - STACK_BYTES },
      ...starts.map((from, i) => ({ from, to: ends[i]! })),
      used,
    ];
  }
}

/** A started server that waits for clients. Each world gets a copy. */
interface Template {
  readonly shared: readonly Uint8Array[];
  readonly files: DataFiles;
  readonly backends: readonly Suspended[];
}

/** The data and the backends of one simulated server. */
export interface Database {
  shared: readonly Uint8Array[];
  readonly files: DataFiles;
  readonly backends: Suspended[];
  /**
   * Backends that have run. The memory of the others is still that of the template, and so is `shared` before
   * the first has run.
   */
  readonly used: Set<number>;
}

/** A thread starts these once, for all its worlds. A world that needs more starts them itself. */
const BACKENDS = 20;

export class Backends {
  readonly #module: PostgresModule;
  readonly #memory: Memory;
  readonly #template: Template;
  /** Memory of the running backend's saved state, for reuse. */
  #spare: readonly Uint8Array[] = [];
  #running: { readonly database: Database; backend: number } | null = null;

  /** @param schema the first statements of each database */
  constructor(module: PostgresModule, schema: readonly Schema[]) {
    this.#module = module;
    for (const file of schema) checkSchema(file, module.query(file.text));
    module.query('CHECKPOINT');
    this.#memory = new Memory(module);
    const backends = [this.#memory.suspend()];
    while (backends.length < BACKENDS) {
      this.#memory.start(PROCESS + backends.length);
      backends.push(this.#memory.suspend());
      heartbeat();
    }
    const files = DataFiles.here(module.files);
    this.#template = { shared: this.#memory.shared(), files, backends };
    files.putAway();
  }

  get isBroken(): boolean {
    return this.#module.isBroken;
  }

  create(): Database {
    const { shared, files, backends } = this.#template;
    // The new files get their time from it.
    this.#module.surroundings = noWorld;
    const own = files.copy();
    const database: Database = {
      shared,
      used: new Set(),
      files: own,
      backends: backends.map((one) => ({ ...one, files: own.opened(one.files) })),
    };
    endWithRun(() => this.#end(database));
    return database;
  }

  /** Frees all that a database has for itself. */
  #end(database: Database): void {
    // They lead to its world.
    this.#module.surroundings = noWorld;
    if (this.isBroken) return;
    if (this.#running?.database === database) {
      database.backends[this.#running.backend] = this.#memory.suspend(this.#spare);
      database.files.putAway();
      this.#running = null;
    }
    for (const backend of database.used) this.#memory.free(database.backends[backend]!.memory);
    if (database.shared !== this.#template.shared) this.#memory.free(database.shared);
    database.backends.length = 0;
    database.shared = [];
    database.files.remove();
  }

  /** Starts one more backend in a database that has run. @returns its number */
  addBackend(database: Database): number {
    const backend = database.backends.length;
    // The thread's first backends have started without a world, too.
    this.#module.surroundings = noWorld;
    this.#change(database, 0);
    this.#suspend(database, 0, database);
    this.#running = null;
    this.#memory.start(PROCESS + backend);
    this.#spare = [];
    this.#running = { database, backend };
    database.backends.push(this.#memory.suspend());
    heartbeat();
    return backend;
  }

  /** The files of a database whose sessions have ended. Another server can start from them. */
  save(database: Database, surroundings: Surroundings): SavedFiles {
    this.run(database, 0, query('CHECKPOINT'), surroundings);
    return saveFiles(this.#module.files);
  }

  /** Lets a backend answer messages of its client. */
  run(database: Database, backend: number, message: Uint8Array, surroundings: Surroundings): Answer {
    const module = this.#module;
    module.surroundings = surroundings;
    this.#change(database, backend);
    if (!database.used.has(backend)) module.reseed();
    database.used.add(backend);
    module.ring();
    module.signal();
    const bytes = module.send(message);
    const { isBlocked, isDurable, waitedMs } = module;
    return { bytes, isBlocked, isDurable, waitedMs };
  }

  #change(database: Database, backend: number): void {
    const running = this.#running;
    if (running?.database === database && running.backend === backend) return;
    if (running !== null) this.#suspend(running.database, running.backend, database);
    if (running?.database !== database) {
      database.files.putInPlace();
      this.#memory.share(database.shared);
      // From now on it has its own copy, which may be overwritten.
      if (database.used.size === 0) database.shared = [];
    }
    const { memory } = database.backends[backend]!;
    this.#memory.resume(database.backends[backend]!);
    this.#spare = database.used.has(backend) ? memory : [];
    this.#running = { database, backend };
  }

  #suspend(database: Database, backend: number, next: Database): void {
    database.backends[backend] = this.#memory.suspend(this.#spare);
    if (next === database) return;
    database.shared = this.#memory.shared(database.shared);
    database.files.putAway();
  }
}
