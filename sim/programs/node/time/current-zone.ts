/**
 * Decides the time zone: a program has that of its variable `TZ`, and all other code of a run has UTC. The
 * real machine's zone never counts.
 */
import { utcOfRuns } from '../../../platform/utc.ts';
import { unsupported } from '../../errors/errors.ts';
import { currentGuest } from '../../program/current.ts';
import type { Guest } from '../../program/guest.ts';
import { replaceDates } from './dates.ts';
import { replaceFormats } from './formats.ts';
import type { Zone } from './time-zone.ts';
import { utc, zoneNamed } from './time-zone.ts';

export const ZONE_ADVICE = "Write a name of the time zone database, such as TZ: 'Europe/Berlin'.";

let isReplaced = false;

/** Call it before the first program of a thread runs. */
export function interceptTimeZones(): void {
  if (isReplaced) return;
  isReplaced = true;
  replaceDates(currentZone);
  replaceFormats(currentZone);
}

utcOfRuns.emulate = interceptTimeZones;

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
  return utcOfRuns.isActive ? utc : null;
}
