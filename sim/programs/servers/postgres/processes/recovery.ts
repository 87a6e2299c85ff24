/** The shared memory with which PostgreSQL begins to recover its data from its files. */
import { PLACE } from '../pglite/files.ts';
import type { Memory, Saved } from './memory.ts';
import type { Module } from './process.ts';

export class FreshMemory {
  readonly #module: Module;
  readonly #memory: Memory;
  readonly #shared: Saved;
  /** The address of `ControlFile`. The postmaster has read that file into the shared memory. */
  readonly #controlAt: number;

  /** Call it when the postmaster has created its shared memory. @throws Error */
  constructor(module: Module, memory: Memory) {
    this.#module = module;
    this.#memory = memory;
    this.#shared = memory.saveShared();
    const at = Buffer.from(module.memory.buffer, memory.sharedStart).indexOf(this.#control());
    if (at < 0) throw new Error('This build of PGlite keeps its control file elsewhere.');
    this.#controlAt = memory.sharedStart + at;
  }

  /** The cluster that is in place loses all that is not in its files. */
  putInPlace(): void {
    this.#memory.restore(this.#shared);
    this.#module.memory.set(this.#control(), this.#controlAt);
  }

  /** Without the zeros that pad the file. Its checksum comes last. */
  #control(): Uint8Array {
    const bytes = this.#module.files.readFile(`${PLACE}/global/pg_control`);
    const end = bytes.findLastIndex((byte) => byte !== 0) + 1;
    return bytes.subarray(0, Math.ceil(end / 4) * 4);
  }
}
