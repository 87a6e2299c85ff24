/** Finds the runtime of a system. */
import { programRuntime } from './programs.ts';
import { synchronousRuntime } from './synchronous.ts';
import type { SystemRuntime } from './system-runtime.ts';

export function runtimeOf(system: {
  readonly runtime?: SystemRuntime;
  readonly runsPrograms?: boolean;
}): SystemRuntime {
  // A system that was written for 0.2 or 0.3 may wrap the processes of `services()`, and say only this.
  return system.runtime ?? (system.runsPrograms === true ? programRuntime : synchronousRuntime);
}
