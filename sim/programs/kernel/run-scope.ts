/** Sets up the thread for a run with programs, and cleans up after it. */
import type { NamedProtocol } from '../wire/protocol.ts';
import { leaveContexts } from '../engine/async-contexts.ts';
import { canDrain } from '../engine/drain.ts';
import { hideGlobals } from '../environment/global-object.ts';
import { GuestError } from '../errors/errors.ts';
import { beginRun, endRun, markPatchesUnchecked } from '../monkey-patches/monkey-patches.ts';
import { currentGuest, leaveGuest } from '../program/current.ts';
import { closeAllLeaks } from '../program/leaks.ts';
import { useProtocols } from '../trace/protocols.ts';
import { endTracing } from '../trace/scope.ts';

/**
 * Every world with a `Kernel` runs inside this call.
 * @param protocols those that a traced run knows beside HTTP
 * @throws GuestError `GUEST_IN_PROMISE`
 */
export function withPrograms<T>(work: () => T, protocols: readonly NamedProtocol[]): T {
  checkDrain();
  useProtocols(protocols);
  hideGlobals();
  beginRun();
  try {
    return work();
  } finally {
    closeAllLeaks();
    endTracing();
    endRun();
  }
}

/** @throws GuestError if promises would wait until after the run */
export function checkDrain(): void {
  if (canDrain()) return;
  throw new GuestError(
    'GUEST_IN_PROMISE',
    'a run with programs was started inside a promise, where their own promises cannot run. Write await inMacrotask(() => …) around the call, or use expectHolds.',
  );
}

/**
 * Cleans up after an event that a watchdog has stopped, whose `finally` blocks did not run.
 * @returns the name of the program that was running
 */
export function abandonEvent(): string | null {
  const name = currentGuest()?.program.name ?? null;
  leaveContexts();
  markPatchesUnchecked();
  leaveGuest();
  return name;
}
