/**
 * Loads PGlite's JavaScript with globals of its own. The current program must not notice that a thread did
 * this for its first world.
 */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname } from 'node:path';
import process from 'node:process';
import { compileFunction } from 'node:vm';

/** @param wasm stands in for `WebAssembly`. @returns its exports */
export function evaluate(file: string, now: () => number, wasm: object): unknown {
  class Clock extends Date {
    constructor(...given: [] | [number]) {
      super(...(given.length === 0 ? ([now()] as const) : given));
    }
    static override now = now;
  }
  const module = { exports: {} };
  const require = createRequire(file);
  // During an event, `process` is the program's. PGlite would keep it, and so that world.
  const ownProcess = Object.create(process, { exitCode: { writable: true } }) as object;
  const globals = {
    module,
    exports: module.exports,
    require,
    __filename: file,
    __dirname: dirname(file),
    Date: Clock,
    Math: Object.create(Math, { random: { value: () => 0.5 } }) as Math,
    WebAssembly: wasm,
    load: (name: string): Promise<unknown> => Promise.resolve(require(name)),
    process: ownProcess,
    globalThis: Object.create(globalThis, { process: { value: ownProcess }, navigator: {} }) as object,
  };
  // An import would finish at an unpredictable time.
  const text = readFileSync(file, 'utf8').replace(/\bimport\(/g, 'load(');
  Reflect.apply(
    compileFunction(text, Object.keys(globals), { filename: file }),
    null,
    Object.values(globals),
  );
  return module.exports;
}
