/**
 * Notices calls of Node's secure random numbers, such as `randomUUID()`. They keep their real results.
 *
 * A module keeps the functions that it has imported, so these cannot be replaced only while a user's function
 * runs. They are wrapped once, and the wrappers do nothing at other times.
 */
import crypto from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';

let listener: ((source: string) => void) | null = null;
let isWrapped = false;

/** Call it before a run. In a run of programs, the change would look like a program's monkey patch. */
export function wrapSecureRandom(): void {
  if (isWrapped) return;
  for (const owner of [crypto, Object.getPrototypeOf(crypto.webcrypto) as object]) {
    for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(owner))) {
      if (typeof value !== 'function' || !/random/i.test(name)) continue;
      const apply = (real: (...args: unknown[]) => unknown, self: unknown, args: unknown[]): unknown => {
        listener?.(`${name}()`);
        return real.apply(self, args);
      };
      Reflect.set(owner, name, new Proxy(value as () => unknown, { apply }));
    }
  }
  syncBuiltinESMExports();
  isWrapped = true;
}

export function noticingSecureRandom<T>(onCall: (source: string) => void, work: () => T): T {
  listener = onCall;
  try {
    return work();
  } finally {
    listener = null;
  }
}
