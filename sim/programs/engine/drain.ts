/**
 * Runs all promises and ticks to their end, so that an event of a program is complete when it returns.
 *
 * Node has no public function for this. `process._tickCallback` is what Node itself runs after each callback.
 * It does nothing inside a promise's callback, so worlds with programs cannot run there. `canDrain` detects
 * both problems.
 */
import process from 'node:process';
import { unsupportedNode } from '../../platform/supported-nodes.ts';

interface Inner {
  readonly _tickCallback?: () => void;
  readonly _fatalException?: (error: unknown, fromPromise: boolean) => boolean;
}
const inner = process as unknown as Inner;
const tick = inner._tickCallback;

let done = 0;
let instead: (() => void) | null = null;

/** The number of drains that have ended. */
export function drainsDone(): number {
  return done;
}

/** During `work`, each drain calls `other` and nothing else. A blocked thread needs that (`queues.ts`). */
export function drainInstead(other: () => void, work: () => void): void {
  const before = instead;
  instead = other;
  try {
    work();
  } finally {
    instead = before;
  }
}

export function isDrainReplaced(): boolean {
  return instead !== null;
}

export function drain(): void {
  if (instead !== null) return instead();
  for (;;) {
    try {
      tick!.call(process);
      done += 1;
      return;
    } catch (error) {
      // Node's own handler for a tick that threw. It also restores the stack of asynchronous contexts,
      // without which the process would end later.
      inner._fatalException!(error, false);
    }
  }
}

/** False inside a promise. @throws CannotRun if this Node cannot drain at all */
export function canDrain(): boolean {
  if (typeof tick !== 'function') throw unsupportedNode('it has no process._tickCallback');
  let ran = 0;
  process.nextTick(() => (ran += 1));
  void Promise.resolve().then(() => (ran += 2));
  tick.call(process);
  return ran === 3;
}
