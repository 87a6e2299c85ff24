/** The stack on which the callback that now runs was scheduled: by `await`, `then`, or as in `ticks.ts`. */
import type { CallStack } from '../../../core/observe-requests.ts';
import type { Guest } from '../program/guest.ts';

interface Scheduled {
  readonly guest: Guest;
  readonly stack: CallStack | undefined;
}

let running: Scheduled | undefined;

/** @param scheduled undefined: the callback has ended */
export function inheritFrom(scheduled: Scheduled | undefined): void {
  running = scheduled;
}

export function inheritedStack(guest: Guest): CallStack | undefined {
  return running?.guest === guest ? running.stack : undefined;
}
