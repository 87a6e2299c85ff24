/**
 * The processes of PostgreSQL have only shared memory in common. Here they live in one memory, so what they
 * inherit from the postmaster is saved and restored, as in a context switch: variables, stack and first heap.
 */
import type { Range } from '../pglite/libraries.ts';
import { STACK_BYTES } from '../pglite/module.ts';
import type { Copies } from './copies.ts';
import type { Module } from './process.ts';

/**
 * PostgreSQL's marks at the beginning of its shared memory, and of the table of segments that were added
 * later.
 */
const SHARED_MAGIC = 679_834_894;
const SEGMENTS_MAGIC = 0x9a50_3d32;
const SEGMENT_BYTES = 24;
/** The linker puts all constants before all variables. This is the first variable that is exported. */
const FIRST_VARIABLE = 'ParallelWorkerNumber';
/** The variables of the few files before it need far less. */
const EARLIER_VARIABLES_BYTES = 1 << 16;

/** Ranges of memory, and their contents in a row. */
export interface Saved {
  readonly ranges: readonly Range[];
  readonly bytes: Uint8Array;
}

export interface SavedProcess extends Saved {
  readonly stackPointer: number;
}

export class Memory {
  /** Where the postmaster's heap ends. */
  readonly end: number;
  readonly #module: Module;
  readonly #copies: Copies;
  readonly #stackTop: number;
  readonly #shared: readonly Range[];
  readonly #inherited: readonly Range[];

  /** Call it when the postmaster has created its shared memory. */
  constructor(module: Module, copies: Copies) {
    this.#module = module;
    this.#copies = copies;
    this.#stackTop = module.addressOf('__heap_base');
    this.end = module.word(module.exports['emscripten_get_sbrk_ptr']!());
    this.#shared = sharedIn(new Uint32Array(module.memory.buffer, 0, this.end >> 2), this.#stackTop);
    const holes = [...this.#shared, module.libraries.reserved].sort((a, b) => a.from - b.from);
    const starts = [this.#stackTop, ...holes.map(({ to }) => to)];
    this.#inherited = [
      { from: module.addressOf(FIRST_VARIABLE) - EARLIER_VARIABLES_BYTES, to: this.#stackTop - STACK_BYTES },
      ...starts.map((from, i) => ({ from, to: holes[i]?.from ?? this.end })),
    ];
  }

  get sharedStart(): number {
    return this.#shared[0]!.from;
  }

  saveShared(): Saved {
    return this.save(this.#shared);
  }

  saveProcess(): SavedProcess {
    const stackPointer = this.#module.exports['emscripten_stack_get_current']!();
    const stack = { from: stackPointer, to: this.#stackTop };
    return { ...this.save([...this.#inherited, stack, ...this.#module.libraries.used]), stackPointer };
  }

  restore({ ranges, bytes }: Saved): void {
    const { memory } = this.#module;
    let at = 0;
    for (const { from, to } of ranges) memory.set(bytes.subarray(at, (at += to - from)), from);
  }

  restoreProcess(saved: SavedProcess): void {
    this.restore(saved);
    this.#module.exports['_emscripten_stack_restore']!(saved.stackPointer);
  }

  free({ bytes }: Saved): void {
    this.#copies.free(bytes);
  }

  save(ranges: readonly Range[]): Saved {
    const { memory } = this.#module;
    return { ranges, bytes: this.#copies.of(...ranges.map(({ from, to }) => memory.subarray(from, to))) };
  }
}

function sharedIn(words: Uint32Array, heapStart: number): Range[] {
  // The later place with this mark is a copy of the header.
  const shared = words.indexOf(SHARED_MAGIC, heapStart / 4);
  const segments = words.indexOf(SEGMENTS_MAGIC, heapStart / 4);
  if (shared < 0 || segments < shared + words[shared + 2]! / 4)
    throw new Error('This build of PGlite keeps its shared memory elsewhere.');
  return [
    { from: shared * 4, to: shared * 4 + words[shared + 2]! },
    { from: segments * 4, to: segments * 4 + 16 + SEGMENT_BYTES * words[segments + 2]! },
  ];
}
