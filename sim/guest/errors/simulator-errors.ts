/**
 * The errors of the current run for which the simulator is to blame. A program may catch such an error, and
 * go wrong because of it: a handler answers with status 500, and a check fails. So after one, a violation
 * gets no verdict.
 *
 * Probes are the exception. While it starts, a package may try a native addon or a command, and silently do
 * without it.
 */
import { CannotRun } from '../../cannot-run.ts';
import { currentGuest } from '../program/current.ts';
import type { Guest } from '../program/guest.ts';

/** How long the start of a program lasts, unless it listens earlier. */
const STARTS_IN_MS = 1_000;
/** Reports name at most so many refusals. */
const KEPT_MAX = 8;

/** By the text of the error, because programs wrap errors, and send their texts to others. */
const errors = new Map<string, CannotRun>();
const refusalsOfRun = new Map<string, CannotRun>();
/** The first one that was no probe. */
let serious: CannotRun | null = null;

/** @param text the message of the error that the program gets */
export function noteSimulatorError(text: string, cause: CannotRun): void {
  const guest = currentGuest();
  if (guest === null) return;
  const { refusals } = guest.machine.setbacks;
  const told = withEarlier(cause, refusals);
  if (!errors.has(text)) errors.set(text, told);
  if (!isStarting(guest)) serious ??= told;
  if (cause.code !== 'UNSUPPORTED' || refusals.size >= KEPT_MAX) return;
  refusals.set(text, cause);
  if (!refusalsOfRun.has(text)) refusalsOfRun.set(text, cause);
}

/** A package that was refused its addon may try a download next. Then the first refusal matters. */
function withEarlier(cause: CannotRun, earlier: ReadonlyMap<string, CannotRun>): CannotRun {
  const name = packageIn(cause);
  const first = [...earlier.values()].find((one) => name !== undefined && packageIn(one) === name);
  if (first === undefined || first.next === cause.next) return cause;
  const then = cause.message.slice(cause.message.indexOf('): ') + '): '.length);
  return new CannotRun(
    first.code,
    `${first.message} ${name} caught that, and met the next limit: ${then}`,
    first.next,
  );
}

/** The package whose line a refusal names. */
function packageIn({ message }: CannotRun): string | undefined {
  return /^\S+ \([^)]*\/node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(message)?.[1];
}

/** Sentences about a refusal after which a program went on. */
export function caughtRefusal({ message, next }: CannotRun): string {
  // The file of a package is of no use to its user.
  const short = message.replace(/ \([^)]*\/node_modules\/[^)]*\):/, ':');
  return `Earlier, a refusal was caught in ${short} If the program needs that: ${next}`;
}

/** The program is made to work without what was refused, so a later violation need not name it. */
export function noteHarmless(text: string): void {
  refusalsOfRun.delete(text);
}

/** Lists the refusals of all programs, as `caughtRefusal` tells them. */
export function caughtRefusals(): readonly string[] {
  return [...refusalsOfRun.values()].slice(0, KEPT_MAX).map(caughtRefusal);
}

/** The one that an error or a printed line quotes. */
export function simulatorErrorIn(text: string): CannotRun | null {
  for (const [known, cause] of errors) if (text.includes(known)) return cause;
  return null;
}

/** A program that prints the error does not take it for a probe. */
export function notePrinted(text: string): void {
  serious ??= simulatorErrorIn(text);
}

/** Forgets all of them. @returns the first one that may have changed the outcome of the run */
export function takeSimulatorError(): CannotRun | null {
  const first = serious;
  errors.clear();
  refusalsOfRun.clear();
  serious = null;
  return first;
}

function isStarting(guest: Guest): boolean {
  const serves = guest.program.staysAlive === true || guest.sockets.ownPorts.length > 0;
  return guest.isLoading || (!serves && guest.loopMs() < STARTS_IN_MS);
}

/** @param what a sentence without its full stop */
export function internalError(what: string): CannotRun {
  return new CannotRun(
    'CANNOT_RUN',
    `${what.replace(/\.$/, '')}.`,
    'Please report this as a bug of Stormglass.',
  );
}
