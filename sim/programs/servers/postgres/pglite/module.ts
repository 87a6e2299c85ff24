/**
 * Loads PGlite's WebAssembly module, rewritten so that its calls can be suspended. It runs synchronously, and
 * gets its clock, random numbers and alarms from a `System`.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ownWork } from '../../../../heartbeat.ts';
import { findPackage } from '../package.ts';
import type { Exports, Imports, Memory, Value, WasmFunction } from '../wasm/api.ts';
import { Wasm } from '../wasm/api.ts';
import { Binary, I64, Section } from '../wasm/binary.ts';
import { HOOKS } from '../wasm/hooks.ts';
import type { Loaded } from '../wasm/stacks.ts';
import { isInvoke, Stacks } from '../wasm/stacks.ts';
import { evaluate } from './evaluate.ts';
import { removeUnusable, unpackExtensions } from './extensions.ts';
import type { FileSystem } from './files.ts';
import { writesInPlace } from './read-only.ts';
import type { Hooked, Patched } from './functions.ts';
import { patch } from './functions.ts';
import { Libraries } from './libraries.ts';

interface Emscripten {
  readonly FS: FileSystem;
  readonly HEAPU8: Uint8Array;
  addFunction(func: Imported, signature: string): number;
  stringToNewUTF8(text: string): number;
  callMain(args: string[]): number;
}

interface Pglite {
  readonly Module: Emscripten;
  readonly waitReady: Promise<void>;
}

interface Filesystem {
  init(db: Pglite, options: object): Promise<{ emscriptenOpts: Record<string, unknown> }>;
}

interface PgliteExports {
  readonly PGlite: new (options: object) => Pglite;
  readonly MemoryFS: new () => Filesystem;
}

type Imported = (...args: number[]) => unknown;

/** PostgreSQL needs this from an operating system, besides files and the hooked functions. */
export interface System {
  /** Milliseconds since the epoch. */
  wallMs(): number;
  /** The same for the file system, which does not wait for it. */
  fileTimeMs(): number;
  monotonicMs(): number;
  randomByte(): number;
  /** @param ms 0: none */
  setAlarm(ms: number): void;
  /** PostgreSQL has asked for a file to be durable. */
  synced(): void;
}

/** The size of PGlite's stack, which lies between its variables and its heap. */
export const STACK_BYTES = 8 << 20;
const REALTIME_CLOCK = 0;

/** All servers of a thread run the same binary. */
let patched: Patched | undefined;

/** @template Wait what suspended calls wait for */
export class PostgresModule<Wait> {
  stacks!: Stacks<Wait>;
  /** The libraries of extensions, which a backend loads when it needs them. */
  libraries!: Libraries;
  /** The last line of PostgreSQL's log, and the message of the last fatal error in it. */
  lastLogged = '';
  lastFatal = '';
  readonly #system: System;
  readonly #patched: Patched;
  #emscripten!: Emscripten;
  #main!: Loaded;
  #imports!: Record<string, Imported>;

  private constructor(system: System, patched: Patched) {
    this.#system = system;
    this.#patched = patched;
  }

  /** After loading, the data directory does not exist yet, and nothing runs. */
  static async load<Wait>(system: System): Promise<PostgresModule<Wait>> {
    const { folder, main, extensions } = findPackage();
    patched ??= ownWork(() => patch(readFileSync(join(folder, 'dist/pglite.wasm'))));
    const module = new PostgresModule<Wait>(system, patched);
    const { PGlite, MemoryFS } = evaluate(main, () => system.fileTimeMs(), module.#wasm()) as PgliteExports;
    const fs = new MemoryFS();
    const init = fs.init.bind(fs);
    fs.init = async (db, options) => {
      const { emscriptenOpts } = await init(db, options);
      emscriptenOpts['instantiateWasm'] = (imports: Imports, ready: (...args: object[]) => void) => {
        ready({ exports: module.#instantiate(imports) }, module.#main.module);
        return {};
      };
      return { emscriptenOpts };
    };
    const db = new PGlite({
      fs,
      // With these, it loads no binaries itself.
      pgliteWasmModule: {},
      initdbWasmModule: {},
      fsBundle: blobOf(readFileSync(join(folder, 'dist/pglite.data'))),
      noInitDb: true,
      onStderr: (line: string) => {
        module.lastLogged = line;
        module.lastFatal = /FATAL: +(.*)/.exec(line)?.[1] ?? module.lastFatal;
      },
    });
    await db.waitReady;
    module.#emscripten = db.Module;
    for (const archives of extensions) unpackExtensions(archives, module.files);
    removeUnusable(module.files);
    module.libraries.reserve(module.exports['calloc']!);
    for (const name of ['random', 'urandom']) module.#drawBytesOf(`/dev/${name}`);
    return module;
  }

  get exports(): Exports {
    return this.#main.exports;
  }
  get memory(): Uint8Array {
    return this.#emscripten.HEAPU8;
  }
  get files(): FileSystem {
    return this.#emscripten.FS;
  }

  addressOf(variable: string): number {
    return this.#patched.variables[variable] ?? this.exports[variable]!.value;
  }

  word(at: number): number {
    const { memory } = this;
    return memory[at]! | (memory[at + 1]! << 8) | (memory[at + 2]! << 16) | (memory[at + 3]! << 24);
  }

  setWord(at: number, value: number): void {
    const { memory } = this;
    for (let i = 0; i < 4; i += 1) memory[at + i] = value >> (8 * i);
  }

  /** Sets `errno`. @returns the result of the call that has failed */
  fail(errno: number, result = -1): number {
    this.setWord(this.exports['__errno_location']!(), errno);
    return result;
  }

  textAt(at: number): string {
    const { memory } = this;
    return Buffer.from(memory.buffer, at, memory.indexOf(0, at) - at).toString();
  }

  /** Allocates it in the heap of the running process. */
  newText(text: string): number {
    return this.#emscripten.stringToNewUTF8(text);
  }

  /** @param signature as Emscripten writes it: `iii` takes two `i32`, and returns one */
  pointerTo(func: Imported, signature: string): number {
    return this.#emscripten.addFunction(func, signature);
  }

  /** @param hook returns `GO_ON`, the result of the function, or that of `stacks.suspend` */
  hook(name: Hooked, hook: (...args: number[]) => number): void {
    const { binary, hooked } = this.#patched;
    const types = [...binary.signatureOf(hooked.get(name)!.stub).parameters];
    const signature = `i${types.map((type) => (type === I64 ? 'j' : 'i')).join('')}`;
    this.setWord(HOOKS + 4 * [...hooked.keys()].indexOf(name), this.pointerTo(hook, signature));
  }

  original(name: Hooked): WasmFunction {
    return this.#main.functionAt(this.#patched.hooked.get(name)!.original);
  }

  callMain(args: readonly string[]): void {
    this.#emscripten.callMain([...args]);
  }

  /** @returns false at the limit of its memory */
  growTo(bytes: number): boolean {
    return bytes <= this.memory.length || Boolean(this.#imports['emscripten_resize_heap']!(bytes));
  }

  drawBytes(into: Uint8Array, at: number, length: number): void {
    for (let i = 0; i < length; i += 1) into[at + i] = this.#system.randomByte();
  }

  #instantiate(imports: Imports): object {
    const real = (this.#imports = { ...imports['env'] } as Record<string, Imported>);
    const longjmp = classThrownBy(real['_emscripten_throw_longjmp']!);
    this.stacks = new Stacks(real['memory'] as unknown as Memory, {
      framesAt: () => this.addressOf('__heap_base') - STACK_BYTES,
      isLongjmp: (thrown) => thrown instanceof longjmp,
      stackPointer: () => this.exports['emscripten_stack_get_current']!(),
      caughtLongjmp: (stackPointer) => {
        this.exports['_emscripten_stack_restore']!(stackPointer);
        this.exports['setThrew']!(1, 0);
      },
    });
    const free = (at: number): unknown => this.exports['free']!(at);
    this.libraries = new Libraries(() => this.memory, real, free);
    for (const space of Object.values(imports))
      Object.assign(
        space,
        this.libraries.imports,
        this.#systemCalls(),
        writesInPlace(real, () => this.memory),
      );
    this.#main = ownWork(() => this.stacks.load(this.#patched.binary, imports, isInvoke));
    // Emscripten allocates the memory of a library with it.
    const calloc = (count: Value, size: Value): number =>
      this.libraries.place(Number(count) * Number(size)) ?? this.exports['calloc']!(count, size);
    const { f } = new Wasm.Instance(new Wasm.Module(WRAPPER), { f: { f: calloc } }).exports;
    return { ...this.exports, calloc: f };
  }

  /** `WebAssembly` for Emscripten, which loads the libraries of extensions. They are rewritten, too. */
  #wasm(): object {
    const Module = new Proxy(Wasm.Module, {
      construct(_, [bytes]: [Uint8Array]) {
        const binary = Binary.of(bytes);
        // The other modules only wrap a function of JavaScript.
        return binary.sections.has(Section.custom) ? binary : new Wasm.Module(bytes);
      },
    });
    const Instance = new Proxy(Wasm.Instance, {
      construct: (_, [module, imports]: [object, Imports]) =>
        module instanceof Binary
          ? ownWork(() => this.stacks.load(module, imports, () => true))
          : new Wasm.Instance(module, imports),
    });
    return Object.create(Wasm, { Module: { value: Module }, Instance: { value: Instance } }) as object;
  }

  #systemCalls(): Record<string, Imported> {
    const system = this.#system;
    const sync = (): number => {
      system.synced();
      return 0;
    };
    return {
      emscripten_date_now: () => system.wallMs(),
      emscripten_get_now: () => system.monotonicMs(),
      clock_time_get: (clock, _precision, at) => {
        const ms = clock === REALTIME_CLOCK ? system.wallMs() : system.monotonicMs();
        new DataView(this.memory.buffer).setBigUint64(at!, BigInt(Math.round(ms * 1_000)) * 1_000n, true);
        return 0;
      },
      random_get: (at, length) => {
        this.drawBytes(this.memory, at!, length!);
        return 0;
      },
      fd_sync: sync,
      __syscall_fdatasync: sync,
      _setitimer_js: (_which, ms) => {
        system.setAlarm(ms!);
        return 0;
      },
    };
  }

  /** Emscripten would fill a buffer with random bytes, and keep the rest of it for the next world. */
  #drawBytesOf(device: string): void {
    const { rdev } = this.files.lookupPath(device).node;
    this.files.getDevice(rdev).stream_ops.read = (_stream, bytes, at, length) => {
      this.drawBytes(bytes, at, length);
      return length;
    };
  }
}

/**
 * A module that exports the function it imports, `f.f` with two numbers. Tables accept only functions of
 * WebAssembly.
 */
const WRAPPER = Buffer.from('0061736d0100000001070160027f7f017f02070101660166000007050101660000', 'hex');

function classThrownBy(func: () => unknown): new () => object {
  try {
    func();
  } catch (thrown) {
    return (thrown as object).constructor as new () => object;
  }
  throw new Error('This build of PGlite has another longjmp.');
}

/** PGlite uses only this part of a `Blob`, whose own promise waits for another thread. */
function blobOf(bytes: Uint8Array): object {
  const isWhole = bytes.length === bytes.buffer.byteLength;
  const buffer = isWhole ? bytes.buffer : Uint8Array.from(bytes).buffer;
  return { arrayBuffer: () => Promise.resolve(buffer) };
}
