/** Prisma and DataLoader collect queries, and send them in the next tick. A told run keeps their caller. */
import type { Guest } from '../program/guest.ts';
import { inheritFrom } from './inherited-stack.ts';
import { askingStack, mayHaveLines } from './tracing.ts';

type NextTick = NodeJS.Process['nextTick'];
type Callback = (...args: unknown[]) => void;

export function tracedNextTick(guest: Guest, plain: NextTick): NextTick {
  if (!mayHaveLines(guest)) return plain;
  return function nextTick(callback: unknown, ...args: unknown[]) {
    const stack = typeof callback === 'function' ? askingStack(guest, nextTick) : undefined;
    if (stack === undefined) return plain(callback as Callback, ...args);
    plain(() => {
      inheritFrom({ guest, stack });
      try {
        (callback as Callback)(...args);
      } finally {
        inheritFrom(undefined);
      }
    });
  };
}
