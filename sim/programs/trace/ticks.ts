/** Prisma and DataLoader collect queries, and send them a little later. A recorded run keeps their caller. */
import type { CallStack } from '../../../core/observe-requests.ts';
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
    plain(onStack(guest, stack, callback as Callback), ...args);
  };
}

/** For a microtask, an immediate or a timeout. One that the program schedules itself has its own lines. */
export function inheriting(guest: Guest, callback: Callback): Callback {
  const stack = typeof callback === 'function' ? askingStack(guest, inheriting) : undefined;
  return stack?.[0] === undefined || stack[0].owner === '' ? callback : onStack(guest, stack, callback);
}

function onStack(guest: Guest, stack: CallStack, callback: Callback): Callback {
  return function (this: unknown, ...args) {
    inheritFrom({ guest, stack });
    try {
      Reflect.apply(callback, this, args);
    } finally {
      inheritFrom(undefined);
    }
  };
}
