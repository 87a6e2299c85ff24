/** Starts the build of the query engine in WebAssembly that `@prisma/client` has for edge platforms. */
import { existsSync, readFileSync } from 'node:fs';
import { compileFunction } from 'node:vm';
import { ownWork } from '../../../heartbeat.ts';
import type { Alarm } from '../../../streams/connection.ts';
import { globalNames } from '../../load/global-parameters.ts';
import type { Guest } from '../../program/guest.ts';
import { perBoot } from '../../program/per-boot.ts';

type Call = (first: string, ...rest: (string | undefined)[]) => Promise<string>;
export type Method = 'query' | 'startTransaction' | 'commitTransaction' | 'rollbackTransaction';
export type WasmEngine = Record<Method | 'connect' | 'disconnect', Call>;
export type WasmEngineClass = new (
  options: object,
  log: (line: string) => void,
  adapter: object,
) => WasmEngine;

interface Glue {
  readonly QueryEngine?: WasmEngineClass;
  readonly __wbg_set_wasm?: (exports: object) => void;
}

interface Compiled {
  readonly runGlue: (...globals: unknown[]) => void;
  readonly module: object;
}

declare const WebAssembly: {
  readonly Module: new (bytes: Uint8Array) => object;
  readonly Instance: new (module: object, imports: object) => { exports: { __wbindgen_start?: () => void } };
};

export const ENGINE_FILE = 'runtime/query_engine_bg.postgresql';

/* Both by the folder of the package. */
const compiled = new Map<string, Compiled | null>();
const started = perBoot(() => new Map<string, WasmEngineClass | undefined>());

/** Undefined: the package has no such engine. */
export function wasmEngineIn(guest: Guest, folder: string): WasmEngineClass | undefined {
  if (!compiled.has(folder))
    compiled.set(
      folder,
      ownWork(() => compile(`${folder}/${ENGINE_FILE}`)),
    );
  const code = compiled.get(folder);
  const classes = started(guest);
  if (code && !classes.has(folder)) classes.set(folder, start(guest, code));
  return classes.get(folder);
}

function compile(base: string): Compiled | null {
  const read = (ending: string): Buffer | undefined =>
    existsSync(base + ending) ? readFileSync(base + ending) : undefined;
  const glue = read('.js');
  const bytes = read('.wasm') ?? decoded(read('.wasm-base64.js')?.toString() ?? '');
  if (glue === undefined || bytes === undefined) return null;
  const runGlue = compileFunction(glue.toString(), ['module', ...globalNames]) as Compiled['runGlue'];
  return { runGlue, module: new WebAssembly.Module(bytes) };
}

/** Each module of WebAssembly begins with the same bytes. */
function decoded(script: string): Buffer | undefined {
  const [text] = /AGFzbQ[\w+/]+/.exec(script) ?? [];
  return text === undefined ? undefined : Buffer.from(text, 'base64');
}

function start(guest: Guest, { runGlue, module }: Compiled): WasmEngineClass | undefined {
  const globals: Guest['globals'] = {
    ...guest.globals,
    ...hiddenTimers(guest),
    // A trace follows the program's line through `then`, but not through a microtask.
    queueMicrotask: (task: () => void) => Promise.resolve().then(task),
  };
  const loaded = { exports: {} as Glue };
  runGlue(loaded, ...globalNames.map((name) => globals[name]));
  const glue = loaded.exports;
  if (glue.__wbg_set_wasm === undefined) return undefined;
  const { exports } = new WebAssembly.Instance(module, { './query_engine_bg.js': glue });
  glue.__wbg_set_wasm(exports);
  exports.__wbindgen_start?.();
  return glue.QueryEngine;
}

/** The timer of a transaction runs on after its commit. It must not keep the process alive, or be a leak. */
function hiddenTimers(guest: Guest): object {
  const alarms = new Map<number, Alarm>();
  let count = 0;
  return {
    setTimeout(callback: () => void, ms: number): number {
      const id = (count += 1);
      const run = (): void => {
        alarms.delete(id);
        callback();
      };
      alarms.set(id, guest.timer(Math.max(1, ms) * 1000, guest.bound(run)));
      return id;
    },
    clearTimeout(id: number): void {
      alarms.get(id)?.cancel();
      alarms.delete(id);
    },
  };
}
