/**
 * Node's stack of asynchronous contexts. An error that nothing catches leaves entries on it, which would
 * later end the process. Node clears the stack; here, the contexts below belong to other code of the thread.
 */
import { internals } from './internals.ts';

interface Hooks {
  executionAsyncId(): number;
  /** Leaves a context. */
  emitAfter(id: number): void;
}
/** Newer versions keep the values of contexts there. */
interface Frames {
  current(): unknown;
  set(frame: unknown): void;
}

interface Contexts {
  /** The length of the stack is at this place. */
  readonly fields: Uint32Array;
  readonly at: number;
  readonly hooks: Hooks;
  readonly frames: Frames | null;
}

let known: Contexts | null = null;

function contexts(): Contexts {
  if (known !== null) return known;
  const { require, internalBinding, sources } = internals();
  const wrap = internalBinding('async_wrap');
  const frames = 'internal/async_context_frame';
  known = {
    fields: wrap['async_hook_fields'] as Uint32Array,
    at: (wrap['constants'] as { kStackLength: number }).kStackLength,
    hooks: require('internal/async_hooks') as Hooks,
    frames: sources[frames] === undefined ? null : (require(frames) as Frames),
  };
  return known;
}

/** Returns to the contexts of before the event. */
let restore = (): void => {};

/** @param failed is called in the context of the error */
export function keepingContexts(callback: () => void, failed: (error: unknown) => void): void {
  const { fields, at, hooks, frames } = contexts();
  const length = fields[at]!;
  const frame = frames?.current();
  const restoreThese = (): void => {
    while (fields[at]! > length) hooks.emitAfter(hooks.executionAsyncId());
    frames?.set(frame);
  };
  restore = restoreThese;
  try {
    callback();
  } catch (error) {
    try {
      failed(error);
    } finally {
      restoreThese();
    }
  }
}

/** An event was stopped from outside, so nothing after its callback ran. */
export function leaveContexts(): void {
  restore();
}
