/** The thread's `process`, which Node's own modules use. During an event it acts as the program's. */
import process from 'node:process';
import { currentGuest } from '../../program/current.ts';
import type { Guest } from '../../program/guest.ts';
import type { Holder } from '../../program/intercept.ts';
import { interceptProperty } from '../../program/intercept.ts';
import { handleUncaught } from './uncaught.ts';

/** Once for each thread. */
export function interceptProcess(): void {
  interceptProperties();
  interceptEvents();
}

/**
 * Node's shared modules read these, for `path.resolve`, `util.parseArgs` and colours in messages. A package
 * of the test may replace them later, as graceful-fs does with `cwd`, and that must not reach a program.
 */
function interceptProperties(): void {
  const holder = process as unknown as Holder;
  const environment = {};
  interceptProperty(holder, 'env', () => environment);
  for (const name of ['cwd', 'argv', 'stdout', 'stderr'] as const)
    interceptProperty(holder, name, (guest) => (guest.globals['process'] as NodeJS.Process)[name]);
}

/**
 * An uncaught error belongs to the current program, not to a test runner that listens on the real process.
 */
function interceptEvents(): void {
  const events = process as unknown as { emit: (name: string, ...rest: unknown[]) => boolean };
  const { emit } = events;
  events.emit = function (name, ...rest) {
    const guest = currentGuest();
    if (guest === null) return Reflect.apply(emit, this, [name, ...rest]) as boolean;
    if (name === 'unhandledRejection' || name === 'uncaughtException')
      handleUncaught(guest, rest[0], name, rest[1]);
    else if (name === 'warning') warn(guest, rest[0] as Error);
    else if (name === 'rejectionHandled') processOf(guest).emit(name, ...rest);
    else return Reflect.apply(emit, this, [name, ...rest]) as boolean;
    return true;
  };
}

/** Node warns of its own functions once in a process, and each version of others. */
const ofNode = /^DEP\d/;

function warn(guest: Guest, warning: Error & { readonly code?: string }): void {
  if (warning.name === 'ExperimentalWarning' || ofNode.test(warning.code ?? '')) return;
  guest.print('warn', `${warning.name}: ${warning.message}`);
  processOf(guest).emit('warning', warning);
}

function processOf({ globals }: Guest): NodeJS.EventEmitter {
  return globals['process'] as NodeJS.EventEmitter;
}
