/** In a run that is recorded for people, notes the system calls of a program that has `notesFileCalls`. */
import type { Guest } from '../../program/guest.ts';
import { currentOrigin } from '../../trace/origins.ts';
import { isTold, note } from '../../trace/tracing.ts';

export interface SystemCall {
  readonly name: string;
  readonly path: string | undefined;
  readonly dest: string | undefined;
  readonly act: () => unknown;
}

/** Call it while the line that asks is on the stack. @returns the function that makes the system call */
export function noted(guest: Guest, { name, path, dest, act }: SystemCall): () => unknown {
  if (guest.program.notesFileCalls !== true || path === undefined || !isTold(guest)) return act;
  const called = { kind: 'fileCalled', call: name, path, ...(dest && { dest }), ...currentOrigin(guest) };
  return () => {
    try {
      const result = act();
      note(guest, { ...called, error: '' });
      return result;
    } catch (error) {
      note(guest, { ...called, error: String((error as NodeJS.ErrnoException).code) });
      throw error;
    }
  };
}
