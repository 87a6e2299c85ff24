/**
 * Listeners of a run may use promises. A callback of a promise cannot be told from those of the program whose
 * event is being handled. So listeners wait until the event is over, and their promises run to their end
 * before the next one.
 */
import { drain } from '../engine/drain.ts';
import { noPatches, switchTo } from '../monkey-patches/monkey-patches.ts';

let waiting: (() => void)[] = [];

/** Runs `work` when the event that is being handled is over. */
export function afterEvent(work: () => void): void {
  waiting.push(work);
}

/** Call it between events, and after a run. */
export function runWaiting(): void {
  if (waiting.length > 0) switchTo(noPatches);
  while (waiting.length > 0) {
    const now = waiting;
    waiting = [];
    for (const work of now) work();
    drain();
  }
}
