/**
 * The errors of the current run for which the simulator is to blame. A program may catch such an error, and go wrong because of it: a handler answers
 * with status 500, and a check fails. So after one, a violation gets no verdict.
 *
 * Probes are the exception. While it starts, a package may try a native addon or a command, and silently do without it.
 */
import type { CannotRun } from '../../cannot-run.ts';
import { machineAtWork } from '../program/current.ts';
import type { Machine } from '../program/guest.ts';

/** How long the start of a program lasts, unless it listens earlier. */
const STARTS_IN_MS = 1_000;

/** By the text of the error, because programs wrap errors, and send their texts to others. */
const troubles = new Map<string, CannotRun>();
/** The first one that was no probe. */
let serious: CannotRun | null = null;

/** @param text the message of the error that the program gets */
export function noteTrouble(text: string, cause: CannotRun): void {
  const machine = machineAtWork();
  if (machine === null) return;
  if (!troubles.has(text)) troubles.set(text, cause);
  if (!isStarting(machine)) serious ??= cause;
}

/** The trouble that an error or a printed line quotes. */
export function troubleIn(text: string): CannotRun | null {
  for (const [known, cause] of troubles) if (text.includes(known)) return cause;
  return null;
}

/** A program that prints the error does not take it for a probe. */
export function notePrinted(text: string): void {
  serious ??= troubleIn(text);
}

/** Forgets all troubles. @returns the first one that may have changed the outcome of the run */
export function takeTrouble(): CannotRun | null {
  const first = serious;
  troubles.clear();
  serious = null;
  return first;
}

function isStarting(machine: Machine): boolean {
  const serves = machine.program.isCalled === true || machine.network.ownPorts.length > 0;
  return machine.isLoading || (!serves && machine.loopMs() < STARTS_IN_MS);
}
