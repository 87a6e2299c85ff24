/**
 * The errors of the current run for which the simulator is to blame. A program may catch such an error, and
 * go wrong because of it: a handler answers with status 500, and a check fails. So a run that fails after one
 * may get no verdict (scenarios/programs/runtime/refusals.ts).
 */
import { CannotRun } from '../../cannot-run.ts';
import { currentGuest } from '../program/current.ts';
import type { Guest } from '../program/guest.ts';
import { perBoot } from '../program/per-boot.ts';
import { briefMessage, withEarlier } from './placed-error.ts';

/** One such error, as plain data. */
export interface Refusal extends Pick<CannotRun, 'code' | 'message' | 'next'> {
  /** The message of the error that the program got. */
  readonly text: string;
  /** The message without the file and line, if these are in an installed package (`briefMessage`). */
  readonly brief?: string;
  /**
   * `start`: it came only while programs started, when a package may try a feature and do without it.
   * `printed`: a program printed it, and so did not take it for such a probe.
   */
  readonly met: 'start' | 'later' | 'printed';
  /** A process has asked again after it was refused, so it has not settled for doing without. */
  readonly isRepeated?: boolean;
  /** It came while a program started, and perhaps also later. */
  readonly cameAtStart?: boolean;
  /**
   * What an installed package has asked for, and where. Unlike `text`, it does not depend on which of the
   * user's lines was the first to use the package.
   */
  readonly packageCall?: string | undefined;
  /** The hosts on which it came. Undefined: it may concern any host. */
  readonly hosts?: readonly number[] | undefined;
  /** A built-in server has refused, and not Node's API. */
  readonly isOfServer: boolean;
}

/** How long the start of a program lasts, unless it listens earlier. */
const STARTS_IN_MS = 1_000;
/** A server does not know when its clients start. By this time they have usually connected. */
const CLIENTS_START_IN_MS = 2_000;
/** Reports name at most so many refusals. */
const KEPT_MAX = 8;

/** By the text of the error, because programs wrap errors, and send their texts to others. */
const errors = new Map<string, CannotRun>();
const refusalsOfRun = new Map<string, Refusal>();
/** When each process first met each refusal. */
const firstTimesOf = perBoot(() => new Map<string, number>());

/** @param text the message of the error that the program gets */
export function noteSimulatorError(
  text: string,
  cause: CannotRun,
  { isOfServer = false, packageCall }: Partial<Pick<Refusal, 'isOfServer' | 'packageCall'>> = {},
): void {
  const guest = currentGuest();
  if (guest === null) return;
  const { refusals } = guest.machine.setbacks;
  const told = errors.get(text) ?? withEarlier(cause, [...refusals.values()]);
  errors.set(text, told);
  const isEarly = isOfServer ? guest.loopMs() < CLIENTS_START_IN_MS : isStarting(guest);
  const { code, message, next } = told;
  const known = refusalsOfRun.get(text);
  const firstMs = firstTimesOf(guest).get(packageCall ?? text) ?? guest.loopMs();
  firstTimesOf(guest).set(packageCall ?? text, firstMs);
  refusalsOfRun.set(text, {
    code,
    message,
    brief: briefMessage(told),
    next,
    text,
    isOfServer,
    met: known !== undefined && known.met !== 'start' ? known.met : isEarly ? 'start' : 'later',
    cameAtStart: known?.cameAtStart === true || isEarly,
    packageCall,
    isRepeated: known?.isRepeated === true || (!isEarly && firstMs < guest.loopMs()),
    hosts: [...new Set([...(known?.hosts ?? []), guest.ports.node])],
  });
  if (cause.code === 'UNSUPPORTED' && refusals.size < KEPT_MAX) refusals.set(text, cause);
}

/** Sentences about a refusal after which a program went on. */
export function caughtRefusal(message: string, next: string): string {
  return `Earlier, a refusal was caught in ${message} If the program needs that: ${next}`;
}

/** The program is made to work without what was refused, so a later violation does not follow from it. */
export function noteHarmless(text: string): void {
  refusalsOfRun.delete(text);
}

/** The one that an error or a printed line quotes. */
export function simulatorErrorIn(text: string): CannotRun | null {
  for (const [known, cause] of errors) if (text.includes(known)) return cause;
  return null;
}

export function notePrinted(text: string): void {
  for (const [known, refusal] of refusalsOfRun)
    if (text.includes(known)) refusalsOfRun.set(known, { ...refusal, met: 'printed' });
}

/** Returns those of the run, oldest first, and forgets them. */
export function takeRefusals(): readonly Refusal[] {
  const all = [...refusalsOfRun.values()];
  errors.clear();
  refusalsOfRun.clear();
  return all;
}

/** Sentences for a violation that stands, although these came before it. */
export function caughtRefusals(refusals: readonly Refusal[]): readonly string[] {
  const shown = refusals.filter(({ code }) => code === 'UNSUPPORTED').slice(0, KEPT_MAX);
  return shown.map(({ message, brief = message, next }) => caughtRefusal(brief, next));
}

function isStarting(guest: Guest): boolean {
  const serves = guest.program.staysAlive === true || guest.sockets.ownPorts.length > 0;
  return guest.isLoading || (!serves && guest.loopMs() < STARTS_IN_MS);
}

/** @param what a sentence without its full stop */
export function internalError(what: string, reason?: string): CannotRun {
  return new CannotRun(
    'CANNOT_RUN',
    `${what.replace(/\.$/, '')}.`,
    'Please report this as a bug of Stormglass.',
    reason,
  );
}
