/**
 * Loads the libraries of extensions when a backend needs them. PGlite has one process, so Emscripten loads
 * each library once. Here every backend has memory of its own, in which the library must have the same
 * address and begin with the same content.
 */

export interface Range {
  readonly from: number;
  readonly to: number;
}

type Imported = (...args: number[]) => unknown;

/** All libraries together need less. */
const RESERVED_BYTES = 4 << 20;
const ALIGNMENT = 64;
/**
 * Positions in Emscripten's record of an open library: its address and size, the content of its file, and its
 * name.
 */
const ADDRESS = 12;
const SIZE = 16;
const FILE = 28;
const NAME = 36;

interface Image {
  readonly from: number;
  readonly bytes: Uint8Array;
}

export class Libraries {
  /** The place of all libraries, the same for all backends. */
  reserved: Range = { from: 0, to: 0 };
  /** The parts of it that the current backend uses. */
  used: readonly Range[] = [];
  /** The memory of each library after loading, by its name. */
  readonly #images = new Map<string, Image>();
  readonly #memory: () => Uint8Array;
  readonly #real: Readonly<Record<string, Imported>>;
  readonly #free: (at: number) => unknown;
  #takenBytes = 0;
  #isLoading = false;

  /** @param real the functions by which PostgreSQL opens libraries */
  constructor(
    memory: () => Uint8Array,
    real: Readonly<Record<string, Imported>>,
    free: (at: number) => unknown,
  ) {
    this.#memory = memory;
    this.#real = real;
    this.#free = free;
  }

  /** Call it before PostgreSQL starts. */
  reserve(calloc: (count: number, size: number) => number): void {
    const from = calloc(1, RESERVED_BYTES);
    this.reserved = { from, to: from + RESERVED_BYTES };
  }

  /** The address for a library that is being loaded; null: the memory is for something else. */
  place(bytes: number): number | null {
    if (!this.#isLoading) return null;
    this.#isLoading = false;
    const at = this.reserved.from + this.#takenBytes;
    this.#takenBytes += Math.ceil(bytes / ALIGNMENT) * ALIGNMENT;
    if (this.#takenBytes > RESERVED_BYTES) throw new Error('The libraries of PGlite need more memory.');
    return at;
  }

  get imports(): Record<string, Imported> {
    const { _dlopen_js: open, _dlsym_js: find } = this.#real;
    return {
      _dlopen_js: (library) => {
        const result = this.#open(library!, open!);
        // Emscripten keeps the whole file, for other threads, of which there are none.
        this.#free(this.#word(library! + FILE));
        new DataView(this.#memory().buffer).setBigUint64(library! + FILE, 0n, true);
        return result;
      },
      _dlsym_js: (library, ...rest) => {
        // Another backend may have another library at this address.
        open!(library!);
        return find!(library!, ...rest);
      },
    };
  }

  #open(library: number, open: Imported): unknown {
    const memory = this.#memory();
    const name = Buffer.from(memory.subarray(library + NAME, memory.indexOf(0, library + NAME))).toString();
    this.#isLoading = !this.#images.has(name);
    const result = open(library);
    this.#isLoading = false;
    if (!Boolean(result)) return result;
    let image = this.#images.get(name);
    if (image === undefined) {
      const from = this.#word(library + ADDRESS);
      const bytes = this.#memory().slice(from, from + this.#word(library + SIZE));
      this.#images.set(name, (image = { from, bytes }));
    }
    this.#memory().set(image.bytes, image.from);
    this.used = [...this.used, { from: image.from, to: image.from + image.bytes.length }];
    return result;
  }

  #word(at: number): number {
    return new DataView(this.#memory().buffer).getUint32(at, true);
  }
}
