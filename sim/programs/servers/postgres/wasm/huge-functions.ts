/**
 * Keeps V8 from optimizing huge functions, such as the parser of SQL. V8 estimates a function's work by the
 * length of the code that it jumps over, so a huge `switch` looks hot at once. Optimizing these few takes
 * several CPU seconds, and saves next to nothing. No result depends on this file.
 */
import { setFlagsFromString } from 'node:v8';
import type { Table } from './api.ts';
import { I64 } from './binary.ts';
import type { Rewritten } from './unwinding.ts';
import { IS_UNWINDING, isHuge } from './unwinding.ts';

/** No module has a function with this index. */
const NO_FUNCTION = 1_000_000_000;

/** V8 compiles a function at its first call, and decides then whether it may be optimized later. */
export function compileHugeFunctions(module: Rewritten, functions: Table, cells: DataView): void {
  const { binary } = module;
  setFlagsFromString(`--wasm-tier-up-filter=${NO_FUNCTION}`);
  cells.setUint8(IS_UNWINDING, 1);
  try {
    for (let func = binary.imported.length; func < binary.functionTypes.length; func += 1)
      if (isHuge(module, func))
        functions.get(func)(
          ...Array.from(binary.signatureOf(func).parameters, (type) => (type === I64 ? 0n : 0)),
        );
  } finally {
    cells.setUint8(IS_UNWINDING, 0);
    setFlagsFromString('--wasm-tier-up-filter=-1');
  }
}
