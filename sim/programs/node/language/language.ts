/** Replaces parts of the language that depend on timing: garbage collection, and compilation on threads. */
import { createHash } from 'node:crypto';

/** A `WeakRef` that keeps its target, because the seed does not control garbage collection. */
export class StrongRef {
  readonly #target: unknown;
  constructor(target: unknown) {
    this.#target = target;
  }
  deref(): unknown {
    return this.#target;
  }
}

/** A `FinalizationRegistry` that never calls back, for the same reason. */
export class NoFinalization {
  register(): void {}
  unregister(): boolean {
    return false;
  }
}

interface Module {
  readonly bytes?: never;
}
interface Wasm {
  readonly Module: new (bytes: Uint8Array) => Module;
  readonly Instance: new (module: Module, imports: unknown) => object;
}
const real = (globalThis as unknown as { WebAssembly: Wasm }).WebAssembly;

/** Compiled modules have no state, and take seconds to compile. By the SHA-256 of all their bytes. */
const compiled = new Map<string, Module>();

function compile(source: ArrayBuffer | ArrayBufferView): Module {
  const bytes = ArrayBuffer.isView(source)
    ? new Uint8Array(source.buffer, source.byteOffset, source.byteLength)
    : new Uint8Array(source);
  const key = createHash('sha256').update(bytes).digest('base64');
  let module = compiled.get(key);
  if (module === undefined) compiled.set(key, (module = new real.Module(bytes)));
  return module;
}

/** Compiles synchronously, because other threads finish at unpredictable times. */
export const WebAssembly: object = Object.create(real, {
  compile: { value: async (bytes: ArrayBuffer) => compile(bytes) },
  instantiate: {
    value: async (source: Module | ArrayBuffer, imports: unknown) => {
      if (source instanceof real.Module) return new real.Instance(source, imports);
      const module = compile(source as ArrayBuffer);
      return { module, instance: new real.Instance(module, imports) };
    },
  },
  compileStreaming: {
    value: async (response: Promise<Response>) => compile(await (await response).arrayBuffer()),
  },
  instantiateStreaming: {
    value: async (response: Promise<Response>, imports: unknown) => {
      const module = compile(await (await response).arrayBuffer());
      return { module, instance: new real.Instance(module, imports) };
    },
  },
});
