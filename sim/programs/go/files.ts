/**
 * The files of a Go program. Go calls Node's `fs` itself, so this only adds files that are mapped to memory.
 */
import type * as Fs from 'node:fs';
import type { Memory } from './memory.ts';

/** A copy of a part of a file, in the program's memory. */
interface Mapping {
  readonly length: number;
  readonly offset: number;
  readonly inode: number;
}

type Done = (error: Error | null, count?: number) => void;

export class Files {
  /** What Go gets as `fs`. */
  readonly forGo: object;
  readonly #fs: typeof Fs;
  readonly #memory: Memory;
  /** By their addresses. Invariant: each has all writes to its file that have ended. */
  readonly #mappings = new Map<number, Mapping>();
  /** By descriptor. Asking the disk at each write would take time. */
  readonly #inodes = new Map<number, number>();
  readonly #refuse: (what: string) => void;

  constructor(fs: typeof Fs, memory: Memory, refuse: (what: string) => void) {
    this.#fs = fs;
    this.#memory = memory;
    this.#refuse = refuse;
    this.forGo = {
      ...fs,
      write: (fd: number, data: Uint8Array, from: number, length: number, at: number | null, done: Done) =>
        fs.write(fd, data, from, length, at, (error, count) => {
          if (error === null) this.#wrote(fd, data.subarray(from, from + count), at);
          done(error, count);
        }),
      close: (fd: number, done: Done) => {
        this.#inodes.delete(fd);
        fs.close(fd, done);
      },
    };
  }

  map(address: number, length: number, fd: number, offset: number): void {
    this.#mappings.set(address, { length, offset, inode: this.#inodeOf(fd) });
    this.#fs.readSync(fd, this.#memory.bytes(address, length), 0, length, offset);
  }

  unmap(address: number): void {
    this.#mappings.delete(address);
  }

  /** @param position null: the current one of the descriptor, which Node does not tell */
  #wrote(fd: number, data: Uint8Array, position: number | null): void {
    for (const [address, { length, offset, inode }] of this.#mappings) {
      if (inode !== this.#inodeOf(fd)) continue;
      // A store that writes to a mapped file without a position appends to it.
      const at = (position ?? this.#fs.fstatSync(fd).size - data.length) - offset;
      const shared = data.subarray(Math.max(0, -at), Math.max(0, length - at));
      if (shared.length > 0) this.#memory.bytes(address, length).set(shared, Math.max(0, at));
      if (at + data.length > length && length === MAPPED_MAX)
        this.#refuse('a mapped file of more than 64 MB');
    }
  }

  #inodeOf(fd: number): number {
    const inode = this.#inodes.get(fd) ?? this.#fs.fstatSync(fd).ino;
    this.#inodes.set(fd, inode);
    return inode;
  }
}

/** A longer mapping gets only this much memory (`_overlay/syscall/stormglass_js.go`). */
const MAPPED_MAX = 64 << 20;
