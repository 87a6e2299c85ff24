/**
 * `node:util`. Most of it is pure; the rest uses the program's timers, clock, environment, stack and signals.
 */
import real from 'node:util';
import { utilFunction } from '../../engine/private-modules.ts';
import { callSites } from '../../errors/stack.ts';
import { KILLED } from '../../linux/numbers.ts';
import { copyOf } from '../../names/exports.ts';
import type { Guest } from '../../program/guest.ts';
import { seenBy } from '../../program/seen-node.ts';
import { makeDebuglog } from './debuglog.ts';

export function makeUtil(guest: Guest): object {
  const nodes = real as unknown as Record<string, (...args: unknown[]) => unknown>;
  /** The module of such a function is loaded on first use. */
  const withTimers =
    (name: string) =>
    (...args: unknown[]): unknown =>
      utilFunction(guest, name)(...args);
  const debuglog = makeDebuglog(() => guest.globals['process'] as NodeJS.Process);
  const simulated = {
    debuglog,
    debug: debuglog,
    debounce: withTimers('debounce'),
    throttle: withTimers('throttle'),
    getCallSites: (frames: unknown) => callSites(typeof frames === 'number' ? frames : 10),
    log(...args: unknown[]): void {
      const [, month, day, , time] = String(new Date()).split(' ');
      (guest.globals['console'] as Console).log(
        '%s - %s',
        `${Number(day)} ${month} ${time}`,
        real.format(...args),
      );
    },
    convertProcessSignalToExitCode(signal: NodeJS.Signals): unknown {
      const number = guest.builtin('os').constants.signals[signal] as number | undefined;
      // Node's own function has the error for a wrong name.
      return number === undefined ? nodes['convertProcessSignalToExitCode']!(signal) : KILLED + number;
    },
  };
  const own = copyOf(real);
  for (const [name, value] of Object.entries(simulated))
    if (name in real) Object.defineProperty(own, name, { value, writable: true });
  // Node 23 has removed it.
  if (seenBy(guest).major < 23) own['log'] = simulated.log;
  return own;
}
