/** Loads a binary and Go's `wasm_exec.js`, once in each thread. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { compileFunction } from 'node:vm';
import { ownWork } from '../../heartbeat.ts';
import type { GoBinary } from './binary.ts';

/** The parts of that file's class `Go` that are used here. */
export interface Glue {
  argv: readonly string[];
  env: object;
  exit(code: number): void;
  readonly mem: DataView;
  readonly importObject: { readonly gojs: { [name: string]: (stackPointer: number) => void } };
  run(instance: Instance): Promise<void>;
  _resume(): void;
}

export interface Instance {
  readonly exports: { readonly mem: { readonly buffer: ArrayBuffer } };
}

interface Wasm {
  readonly Module: new (bytes: Uint8Array) => object;
  readonly Instance: new (module: object, imports: object) => Instance;
}

/** The globals that the file uses. Go finds these and no others, so it cannot reach the real machine. */
export interface GoGlobals {
  readonly [name: string]: unknown;
}

const NAMES = ['globalThis', 'crypto', 'performance', 'Date', 'WebAssembly'];
// Taken before any program runs, because each of them sees its own.
const { WebAssembly } = globalThis as unknown as { WebAssembly: Wasm };

interface Loaded {
  readonly digest: string;
  newGlue(globals: GoGlobals): Glue;
  instantiate(imports: object): Instance;
}

const loaded = new Map<string, Loaded>();

export function load({ file, glue }: GoBinary): Loaded {
  const known = loaded.get(file) ?? ownWork(() => loadAnew(file, glue));
  loaded.set(file, known);
  return known;
}

function loadAnew(file: string, glue: string): Loaded {
  const bytes = readFileSync(file);
  const module = new WebAssembly.Module(bytes);
  // With this name, its frames count as those of Stormglass, which no stack shows.
  const define = compileFunction(readFileSync(glue, 'utf8'), NAMES, { filename: import.meta.url });
  return {
    digest: createHash('sha1').update(bytes).digest('hex'),
    newGlue(globals) {
      const all: GoGlobals = { ...globals, globalThis: globals, WebAssembly };
      define(...NAMES.map((name) => all[name]));
      return new (globals['Go'] as new () => Glue)();
    },
    instantiate: (imports) => new WebAssembly.Instance(module, imports),
  };
}
