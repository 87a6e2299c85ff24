/**
 * Decides the time zone: a program has that of its variable `TZ`, and all other code of a run has UTC. The
 * real machine's zone never counts.
 */
import process from 'node:process';
import { isMainThread } from 'node:worker_threads';
import { unsupported } from '../../errors/errors.ts';
import { currentGuest } from '../../program/current.ts';
import type { Guest } from '../../program/guest.ts';
import { replaceDates } from './dates.ts';
import { replaceFormats } from './formats.ts';
import type { Zone } from './time-zone.ts';
import { utc, zoneNamed } from './time-zone.ts';

export const ZONE_ADVICE = "Write a name of the time zone database, such as TZ: 'Europe/Berlin'.";

/** Instants at which a zone must be like UTC to count as it: 1970, a winter and a summer. */
const samples = [0, 1_704_067_200_000, 1_719_792_000_000];

let isReplaced = false;
let isInUtc = false;

/** Call it before the first program of a thread runs. */
export function interceptTimeZones(): void {
  if (isReplaced) return;
  isReplaced = true;
  replaceDates(currentZone);
  replaceFormats(currentZone);
}

/** Runs code of a scenario in UTC. Afterwards the thread has its own zone again. */
export function inUtc<T>(work: () => T): T {
  if (isInUtc || samples.every((ms) => new Date(ms).getTimezoneOffset() === 0)) return work();
  const { TZ: before } = process.env;
  // The variable works only in the main thread. There it also reaches other realms, such as that of a test of
  // Jest.
  if (isMainThread) process.env['TZ'] = 'UTC';
  else interceptTimeZones();
  isInUtc = true;
  try {
    return work();
  } finally {
    isInUtc = false;
    if (before === undefined) delete process.env['TZ'];
    else process.env['TZ'] = before;
  }
}

/** @throws GuestError if its `TZ` names no zone */
export function zoneOf({ globals }: Guest): Zone {
  // A program's globals are not there yet while they are made.
  const env = (globals?.['process'] as NodeJS.Process | undefined)?.env ?? {};
  const variable = 'TZ' in env ? String(env['TZ']) : 'UTC';
  const zone = zoneNamed(variable);
  if (zone === null) throw unsupported(`The time zone "${variable}"`, ZONE_ADVICE);
  return zone;
}

function currentZone(): Zone | null {
  const guest = currentGuest();
  if (guest !== null) return zoneOf(guest);
  return isInUtc ? utc : null;
}
