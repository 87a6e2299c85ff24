/** The state of one process of PostgreSQL, apart from its memory. */
import type { OpenFile } from '../pglite/files.ts';
import type { Range } from '../pglite/libraries.ts';
import type { PostgresModule } from '../pglite/module.ts';
import type { Chunk } from './heaps.ts';
import type { SavedProcess } from './memory.ts';

/** A suspended process waits for this. A signal and its alarm wake it, too. */
export interface Wait {
  readonly kind: 'client' | 'disk' | 'lock' | 'pause' | 'other';
  /** On the monotonic clock. */
  readonly untilMs: number;
  /** The address of the latch with which other processes wake it; 0: none. */
  readonly latch: number;
  /** The processes that hold the lock, or wait for it in front. */
  readonly blockers: readonly number[];
}

/** Lets a statement give way to others. */
export interface Pause {
  /** Before each start of the executor, and before each row that is written or locked; or only the latter. */
  readonly places: 'all' | 'rows';
  /** At which of them, from 1. */
  readonly nth: number;
  readonly ms: number;
}

export type Module = PostgresModule<Wait>;
export type Task<Result = void> = Generator<Wait, Result>;

export const Signal = { reload: 1, cancel: 2, terminate: 15 } as const;

/** What a process gets from the postmaster. */
export interface Inherited {
  readonly saved: SavedProcess;
  readonly files: readonly (OpenFile | null)[];
  /** Those of `shared_preload_libraries`. */
  readonly libraries: readonly Range[];
}

export interface BackendState {
  readonly isInTransaction: boolean;
  /** The OID of its schema for temporary tables; 0: it has never needed one. */
  readonly temporarySchema: number;
}

export class Process {
  readonly pid: number;
  readonly life: Task;
  /** Null: it has not run yet, or it has ended. */
  wait: Wait | null = null;
  /** Bytes from its client that it has not read. */
  readonly input: Uint8Array[] = [];
  isHungUp = false;
  /** Whether it is a session of the simulator. That needs no password, and does not wait for the disk. */
  isTrusted = false;
  readonly output: Uint8Array[] = [];
  readonly signals: number[] = [];
  /** As it was when it last waited for its client. To look into a process later would copy its memory. */
  state: BackendState = { isInTransaction: false, temporarySchema: 0 };
  /** A saved state has come back, so it must drop its values of sequences before it runs again. */
  hasStaleSequences = false;
  alarmAtMs = Infinity;
  pause: Pause | null = null;
  /** How often its statement has written or locked a row. */
  touched = 0;
  /** Null while it is in place. */
  saved: SavedProcess | null;
  /** The open files and libraries, while the process is not in place. */
  files: readonly (OpenFile | null)[];
  libraries: readonly Range[];
  readonly heap: Chunk[] = [];
  /** Whether `sbrk` has been called in it. */
  hasAskedForMemory = false;
  /** Hooks that only its start needs. */
  starting: Starting | null = null;

  constructor(pid: number, life: (self: Process) => Task, { saved, files, libraries }: Inherited) {
    this.pid = pid;
    this.life = life(this);
    this.saved = saved;
    this.files = files;
    this.libraries = libraries;
  }
}

export interface Starting {
  /** Runs in place of `InitPostgres`. */
  initialize(...args: number[]): Task<number>;
  /** Runs before the client is authenticated. */
  chooseLogin(): Task;
}
