/**
 * Runs WebAssembly as coroutines. An imported function suspends its callers with a task, a generator.
 * When the task has ended, the saved frames continue one by one, the innermost first.
 */
import type { Exports, Imports, Memory, Value, WasmFunction } from './api.ts';
import { Wasm } from './api.ts';
import type { Binary } from './binary.ts';
import { F32, F64, I32, I64 } from './binary.ts';
import { suspendingFunctions } from './call-sites.ts';
import { compileHugeFunctions } from './huge-functions.ts';
import { resumerOf } from './resuming.ts';
import type { Rewritten } from './unwinding.ts';
import { Frame, FRAMES_END, Inner, IS_UNWINDING, withUnwinding } from './unwinding.ts';

/** Saved frames, the outermost first. They never change, so a stack can be resumed many times. */
export type Stack = readonly SavedFrame[];

interface SavedFrame {
  readonly bytes: Uint8Array;
  readonly continuation: Continuation;
  /** If it catches: the stack pointer at its call. */
  readonly catchesAt: number | null;
}

interface Continuation {
  readonly resume: WasmFunction;
  /** The type of the result that it waits for. */
  readonly awaited: number;
  /** Whether it has called through an `invoke_*` of Emscripten, which catches `longjmp`. */
  readonly catches: boolean;
}

export interface Loaded {
  readonly module: object;
  readonly exports: Exports;
  /** Any function of the module, by its index. */
  readonly functionAt: (index: number) => WasmFunction;
}

interface Instantiated extends Rewritten {
  readonly all: Exports;
  readonly continuations: Map<number, Continuation>;
}

/** The runtime of Emscripten answers these. Ask it only after the first module is loaded. */
export interface Runtime {
  /** Free memory for the frames of one stack. */
  framesAt(): number;
  isLongjmp(thrown: unknown): boolean;
  /** Does what an `invoke_*` does when it has caught a `longjmp`. */
  caughtLongjmp(stackPointer: number): void;
  stackPointer(): number;
}

/** More than a function has. */
const SITES_MAX = 1 << 20;
/** How far the stack in memory may grow from one suspension to the next. That of the engine grows faster. */
const STACK_STEP_BYTES = 48 << 10;

/**
 * The address of a limit for the stack pointer. A suspension empties the small stack of the engine, so code
 * that recurses deeply should be suspended at this limit.
 */
export const STACK_LIMIT = 116;

export function isInvoke(imported: string): boolean {
  return imported.startsWith('invoke_');
}

type Suspends = (imported: string) => boolean;

interface Compiled {
  readonly suspends: Suspends;
  readonly rewritten: Rewritten;
  readonly module: object;
}

/** Rewriting PostgreSQL takes most of a second, and a thread starts it once for each schema. */
const compiled = new WeakMap<Binary, Compiled>();

function compile(id: number, binary: Binary, suspends: Suspends): Compiled {
  const known = compiled.get(binary);
  if (known?.rewritten.id === id && known.suspends === suspends) return known;
  const rewritten = { id, binary, canSuspend: suspendingFunctions(binary, suspends) };
  const made = { suspends, rewritten, module: new Wasm.Module(withUnwinding(rewritten)) };
  compiled.set(binary, made);
  return made;
}

/** @template Wait what tasks yield */
export class Stacks<Wait> {
  readonly #memory: Memory;
  readonly #runtime: Runtime;
  readonly #modules: Instantiated[] = [];
  #view: DataView;
  #task: Generator<Wait, Value> | null = null;
  /** The stack pointers of the `invoke_*` that the present suspension has passed, the innermost first. */
  readonly #invokedAt: number[] = [];

  constructor(memory: Memory, runtime: Runtime) {
    this.#memory = memory;
    this.#runtime = runtime;
    this.#view = new DataView(memory.buffer);
  }

  /** @param suspends whether an imported function can suspend */
  load(binary: Binary, imports: Imports, suspends: Suspends): Loaded {
    const { rewritten, module } = compile(this.#modules.length, binary, suspends);
    const { exports: all } = new Wasm.Instance(module, {
      ...imports,
      env: this.#withInvokes(imports['env']!),
    });
    compileHugeFunctions(rewritten, all[Inner.functions]!, this.#cells);
    this.#modules.push({ ...rewritten, all, continuations: new Map() });
    const exports = Object.fromEntries(
      Object.entries(all).filter(([name]) => !name.startsWith(Inner.prefix)),
    );
    return { module, exports, functionAt: (index) => all[Inner.functions]!.get(index) };
  }

  /** An imported function returns this at once. Its callers get the result of the task instead. */
  suspend(task: Generator<Wait, Value>): number {
    this.#task = task;
    this.#cells.setUint8(IS_UNWINDING, 1);
    this.#cells.setUint32(FRAMES_END, this.#runtime.framesAt(), true);
    return 0;
  }

  /** Calls a function that may suspend. */
  call(func: WasmFunction, ...args: Value[]): Generator<Wait, number> {
    return this.#drive([], () => func(...args));
  }

  /** Calls `start`, and returns the stack at its first suspension. The task of that is dropped. */
  capture(start: () => unknown): Stack {
    this.#reset();
    start();
    if (this.#task === null) throw new Error('The function has ended before it was suspended.');
    const frames: SavedFrame[] = [];
    this.#takeFrames(frames);
    return frames;
  }

  /** @param value the result of the imported function that has suspended it */
  resume(stack: Stack, value: Value): Generator<Wait, number> {
    return this.#drive([...stack], () => value);
  }

  *#drive(frames: SavedFrame[], first: () => Value): Generator<Wait, number> {
    // A watchdog may have stopped an earlier run while it unwound.
    this.#reset();
    for (let step = first; ;) {
      let value: Value = 0;
      try {
        this.#cells.setUint32(STACK_LIMIT, this.#runtime.stackPointer() - STACK_STEP_BYTES, true);
        value = step();
        if (this.#task !== null) value = yield* this.#takeFrames(frames);
      } catch (thrown) {
        const catcher = frames.findLastIndex(({ catchesAt }) => catchesAt !== null);
        if (catcher < 0 || !this.#runtime.isLongjmp(thrown)) throw thrown;
        frames.length = catcher + 1;
        this.#runtime.caughtLongjmp(frames[catcher]!.catchesAt!);
      }
      const frame = frames.pop();
      if (frame === undefined) return value as number;
      step = () => this.#continue(frame, value);
    }
  }

  /** Moves the unwound frames from memory to `frames`. @returns the task that they wait for */
  #takeFrames(frames: SavedFrame[]): Generator<Wait, Value> {
    const [task, cells, unwound] = [this.#task!, this.#cells, [] as SavedFrame[]];
    const word = (at: number): number => cells.getUint32(at, true);
    const [from, to] = [this.#runtime.framesAt(), word(FRAMES_END)];
    const bytes = new Uint8Array(cells.buffer, from, to - from).slice();
    for (let at = from; at < to; at += word(at + Frame.size)) {
      const module = this.#modules[word(at + Frame.module)]!;
      const continuation = this.#continuationOf(module, word(at + Frame.func), word(at + Frame.site));
      const catchesAt = continuation.catches ? this.#invokedAt.shift()! : null;
      unwound.push({
        bytes: bytes.subarray(at - from, at - from + word(at + Frame.size)),
        continuation,
        catchesAt,
      });
    }
    this.#reset();
    frames.push(...unwound.reverse());
    return task;
  }

  #continue({ bytes, continuation: { awaited, resume } }: SavedFrame, value: Value): Value {
    const [cells, at] = [this.#cells, this.#runtime.framesAt()];
    new Uint8Array(cells.buffer).set(bytes, at);
    cells.setUint32(FRAMES_END, at, true);
    if (awaited === I32) cells.setInt32(at, Number(value), true);
    else if (awaited === I64) cells.setBigInt64(at, BigInt(value), true);
    else if (awaited === F32) cells.setFloat32(at, Number(value), true);
    else if (awaited === F64) cells.setFloat64(at, Number(value), true);
    return resume();
  }

  #continuationOf(module: Instantiated, func: number, siteIndex: number): Continuation {
    const { all, binary, continuations } = module;
    const key = func * SITES_MAX + siteIndex;
    let continuation = continuations.get(key);
    if (continuation !== undefined) return continuation;
    const { bytes, site, functions, globals } = resumerOf(module, func, siteIndex);
    const { exports } = new Wasm.Instance(new Wasm.Module(bytes), {
      env: { memory: this.#memory, table: all[Inner.table] },
      functions: Object.fromEntries(functions.map((index) => [index, all[Inner.functions]!.get(index)])),
      globals: Object.fromEntries(globals.map((index) => [index, all[`${Inner.prefix}${index}`]])),
    });
    const catches = site.callee !== null && isInvoke(binary.imported[site.callee] ?? '');
    continuations.set(key, (continuation = { resume: exports['resume']!, awaited: site.result, catches }));
    return continuation;
  }

  /** An `invoke_*` is JavaScript. Of its frame, only the stack pointer that it would restore is needed. */
  #withInvokes(env: Imports[string]): Imports[string] {
    const noting =
      (invoke: WasmFunction) =>
      (...args: Value[]): number => {
        const stackPointer = this.#runtime.stackPointer();
        const result = invoke(...args);
        if (this.#task !== null) this.#invokedAt.push(stackPointer);
        return result;
      };
    return new Proxy(env, {
      get: (_, name: string) => (isInvoke(name) ? noting(env[name] as WasmFunction) : env[name]),
    });
  }

  #reset(): void {
    this.#task = null;
    this.#invokedAt.length = 0;
    this.#cells.setUint8(IS_UNWINDING, 0);
  }

  /** Memory gets a new buffer when it grows. */
  get #cells(): DataView {
    if (this.#view.buffer.byteLength === 0) this.#view = new DataView(this.#memory.buffer);
    return this.#view;
  }
}
