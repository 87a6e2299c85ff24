/** Asks V8 which objects are still reachable. No run may depend on the answer. */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { internals } from './internals.ts';

let collect: (() => void) | undefined;

/** A full collection. It needs no flag on Node's command line. */
export function collectGarbage(): void {
  collect ??= exposedCollector();
  // The flag holds for all threads, so another one may reset it too early.
  while (collect === undefined) {
    setFlagsFromString('--expose-gc');
    collect = exposedCollector();
    setFlagsFromString('--no-expose-gc');
  }
  collect();
}

function exposedCollector(): (() => void) | undefined {
  return runInNewContext('globalThis.gc') as (() => void) | undefined;
}

/** The keys that have not been collected. `WeakRef.deref` would keep each alive until the callback ends. */
export function keysLeft<K extends object>(map: WeakMap<K, unknown>): readonly K[] {
  const preview = internals().internalBinding('util')['previewEntries'] as (map: object) => unknown[];
  return preview(map).filter((_, index) => index % 2 === 0) as K[];
}
