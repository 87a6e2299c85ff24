/** In a traced run, notes the system calls of a program that has `notesFileCalls`. */
import type { Guest } from '../../program/guest.ts';
import { currentOrigin } from '../../trace/origins.ts';
import { currentRequest, isRecorded, isTraced, note } from '../../trace/tracing.ts';
import { constants } from './constants.ts';
import { Problem } from './problems.ts';

export interface SystemCall {
  readonly name: string;
  readonly path: string | undefined;
  readonly dest: string | undefined;
  /** Only `open` has flags. */
  readonly flags?: number;
  /** It returns a `Problem` if the call fails and Node throws no error for that, as in `existsSync`. */
  readonly act: () => unknown;
}

const { O_WRONLY, O_RDWR, O_CREAT, O_EXCL, O_TRUNC, O_APPEND } = constants;
const LETTERS = new Map([
  [0, 'r'],
  [O_RDWR, 'r+'],
  [O_CREAT | O_TRUNC | O_WRONLY, 'w'],
  [O_CREAT | O_TRUNC | O_WRONLY | O_EXCL, 'wx'],
  [O_CREAT | O_TRUNC | O_RDWR, 'w+'],
  [O_CREAT | O_TRUNC | O_RDWR | O_EXCL, 'wx+'],
  [O_CREAT | O_APPEND | O_WRONLY, 'a'],
  [O_CREAT | O_APPEND | O_WRONLY | O_EXCL, 'ax'],
  [O_CREAT | O_APPEND | O_RDWR, 'a+'],
  [O_CREAT | O_APPEND | O_RDWR | O_EXCL, 'ax+'],
]);

/** As a program writes them: `'wx'`, or `O_RDWR|O_CREAT` if Node has no letters for them. */
function flagsInWords(flags: number): string {
  const letters = LETTERS.get(flags);
  if (letters !== undefined) return `'${letters}'`;
  return Object.entries(constants)
    .filter(([name, bits]) => name.startsWith('O_') && bits !== 0 && (flags & bits) === bits)
    .map(([name]) => name)
    .join('|');
}

/** Call it while the line that asks is on the stack. @returns the function that makes the system call */
export function noted(guest: Guest, { name, path, dest, flags, act }: SystemCall): () => unknown {
  if (guest.program.notesFileCalls !== true || path === undefined || !isTraced(guest)) return act;
  const origin = isRecorded(guest)
    ? currentOrigin(guest)
    : { cause: currentRequest(guest), place: '', within: '' };
  const has = (flag: number): boolean => ((flags ?? 0) & flag) !== 0;
  const called = {
    kind: 'fileCalled',
    call: name,
    path,
    ...(dest && { dest }),
    ...(flags !== undefined && { flags: flagsInWords(flags) }),
    ...(has(O_CREAT) && { mayCreate: true }),
    ...(has(O_TRUNC) && { truncates: true }),
    ...origin,
  };
  return () => {
    try {
      const result = act();
      note(guest, { ...called, error: result instanceof Problem ? result.code : '' });
      return result;
    } catch (error) {
      note(guest, { ...called, error: String((error as NodeJS.ErrnoException).code) });
      throw error;
    }
  };
}
