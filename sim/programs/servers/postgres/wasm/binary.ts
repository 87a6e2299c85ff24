/** The parts of a WebAssembly module that rewriting needs. */
import { Reader, Writer } from './bytes.ts';

export const [I32, I64, F32, F64, FUNCREF] = [0x7f, 0x7e, 0x7d, 0x7c, 0x70];
/** The type of a block or a function without a result. */
export const VOID = 0x40;
/** The kinds of imports and exports. */
export const [FUNCTION, TABLE, MEMORY, GLOBAL] = [0, 1, 2, 3];
export const Section = {
  custom: 0,
  type: 1,
  import: 2,
  function: 3,
  table: 4,
  global: 6,
  export: 7,
  element: 9,
  code: 10,
  data: 11,
} as const;

const HEADER = [0x00, 0x61, 0x73, 0x6d, 1, 0, 0, 0];
/** Custom sections first, because Emscripten looks for `dylink.0` there. */
const SECTION_ORDER = [0, 1, 2, 3, 4, 5, 13, 6, 7, 8, 9, 12, 10, 11];

export interface Signature {
  readonly parameters: Uint8Array;
  readonly result: number;
}

export interface Global {
  readonly type: number;
  readonly isMutable: boolean;
  /** 0 for an imported one. */
  readonly initial: number;
}

/** By their ids. Of several custom sections, the first one stays. */
export type Sections = ReadonlyMap<number, Uint8Array>;

export class Binary {
  readonly sections: Sections;
  readonly signatures: readonly Signature[];
  /** The names of the imported functions. They have the first indexes. */
  readonly imported: string[] = [];
  /** For each function, the index of its signature. */
  readonly functionTypes: number[] = [];
  readonly globals: Global[] = [];
  /** Locals and code of the functions that follow the imported ones. */
  readonly bodies: readonly Uint8Array[];
  /** Indexes of functions and globals, by name. */
  readonly exported = new Map<string, number>();
  tables = 0;

  constructor(sections: Sections) {
    this.sections = sections;
    this.signatures = this.#each(Section.type, (reader) => {
      reader.byte();
      return { parameters: reader.sized(), result: reader.sized()[0] ?? VOID };
    });
    this.#each(Section.import, (reader) => this.#readImport(reader));
    this.#each(Section.function, (reader) => this.functionTypes.push(reader.number()));
    this.tables += this.#each(Section.table, () => null).length;
    this.#each(Section.global, (reader) =>
      this.globals.push({ ...globalIn(reader), initial: constantIn(reader) }),
    );
    this.#each(Section.export, (reader) => {
      const name = reader.name();
      reader.byte();
      this.exported.set(name, reader.number());
    });
    this.bodies = this.#each(Section.code, (reader) => reader.sized());
  }

  static of(bytes: Uint8Array): Binary {
    const sections = new Map<number, Uint8Array>();
    // A plain array, because a view of a Buffer costs more.
    const plain = new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length);
    for (const reader = new Reader(plain, HEADER.length); reader.at < bytes.length;) {
      const [id, content] = [reader.byte(), reader.sized()];
      if (!sections.has(id)) sections.set(id, content);
    }
    return new Binary(sections);
  }

  signatureOf(func: number): Signature {
    return this.signatures[this.functionTypes[func]!]!;
  }

  bodyOf(func: number): Uint8Array {
    return this.bodies[func - this.imported.length]!;
  }

  /** The content of a section with more items. */
  extended<T>(id: number, items: readonly T[], write: (out: Writer, item: T) => unknown): Uint8Array {
    const old = new Reader(this.sections.get(id) ?? Uint8Array.of(0));
    const out = new Writer().number(old.number() + items.length).bytes(old.bytes.subarray(old.at));
    for (const item of items) write(out, item);
    return out.written;
  }

  /** The memory that its data segments fill. */
  initialMemory(): Buffer {
    const segments = this.#each(Section.data, (reader) => {
      if (reader.number() !== 0) throw new Error('A data segment has no fixed address.');
      return { at: constantIn(reader), bytes: reader.sized() };
    });
    const memory = Buffer.alloc(segments.reduce((end, { at, bytes }) => Math.max(end, at + bytes.length), 0));
    for (const { at, bytes } of segments) memory.set(bytes, at);
    return memory;
  }

  #each<T>(id: number, item: (reader: Reader) => T): T[] {
    const reader = new Reader(this.sections.get(id) ?? Uint8Array.of(0));
    return reader.list(() => item(reader));
  }

  #readImport(reader: Reader): void {
    const [, name, kind] = [reader.name(), reader.name(), reader.byte()];
    if (kind === FUNCTION) {
      this.imported.push(name);
      this.functionTypes.push(reader.number());
    } else if (kind === GLOBAL) this.globals.push(globalIn(reader));
    else if (kind === MEMORY) skipLimits(reader);
    else if (kind === TABLE) {
      this.tables += 1;
      reader.byte();
      skipLimits(reader);
    } else throw new Error(`The import ${name} is of the unknown kind ${kind}.`);
  }
}

export function bytesOf(sections: Sections): Uint8Array {
  const out = new Writer([...sections.values()].reduce((sum, { length }) => sum + length + 8, 8)).bytes(
    HEADER,
  );
  for (const id of SECTION_ORDER) if (sections.has(id)) out.byte(id).sized(sections.get(id)!);
  return out.written;
}

export function writeSignature(out: Writer, { parameters, result }: Signature): void {
  out
    .byte(0x60)
    .sized(parameters)
    .sized(result === VOID ? [] : [result]);
}

function globalIn(reader: Reader): Global {
  return { type: reader.byte(), isMutable: reader.byte() === 1, initial: 0 };
}

/** An integer constant or the index of a global, and its `end`. */
function constantIn(reader: Reader): number {
  const [, value] = [reader.byte(), reader.number(), reader.byte()];
  return value;
}

function skipLimits(reader: Reader): void {
  const hasMaximum = (reader.byte() & 1) === 1;
  reader.number();
  if (hasMaximum) reader.number();
}
