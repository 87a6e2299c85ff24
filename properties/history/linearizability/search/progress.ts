/** How a search reports its progress, and how its caller stops it before the memory runs out. */

/** @param states those that the search has visited since its last report */
export type OnProgress = (states: number) => void;

/** The states between two reports. So few that even large ones fill little memory in between. */
export const progressEvery = 2_000;

/** The characters of states after which memory is looked at, however few states they were. */
const charsPerLook = 1 << 22;
let charsSinceLook = 0;
let lookAtMemory: (() => void) | null = null;

/**
 * States with large values fill the memory long before the next report. Every method of the checker turns its
 * states into text, so that is where their size is counted, for the whole thread.
 *
 * @param look may throw `MemoryFull`; `null` ends the watch
 */
export function watchLargeStates(look: (() => void) | null): void {
  lookAtMemory = look;
}

export function countStateChars(chars: number): void {
  charsSinceLook += chars;
  if (charsSinceLook < charsPerLook) return;
  charsSinceLook = 0;
  lookAtMemory?.();
}

/** Thrown by an `OnProgress` to stop the search. Its message tells the user why, in whole sentences. */
export class MemoryFull extends Error {}

/** The states of a search that was stopped, and the message of its `MemoryFull`. */
export interface Stopped {
  readonly verdict: 'stopped';
  readonly states: number;
  readonly why: string;
}

/** The result of `search`, unless `onProgress` stops it. */
export function unlessStopped<Result>(
  search: (onProgress: OnProgress) => Result,
  onProgress?: OnProgress,
): Result | Stopped {
  let states = 0;
  try {
    return search((more) => {
      states += more;
      onProgress?.(more);
    });
  } catch (error) {
    if (error instanceof MemoryFull) return { verdict: 'stopped', states, why: error.message };
    throw error;
  }
}
