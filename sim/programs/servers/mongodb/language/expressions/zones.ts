/** Time zones, by their offset or by their name in the IANA database. */
import { rulesOfZone } from '../../../../wire/time-zones.ts';
import { typeOf } from '../../values/types.ts';
import type { Maybe } from '../fields.ts';
import { fail } from '../fields.ts';

/** @returns how many milliseconds the clocks of the zone are ahead of UTC at this time */
export type Zone = (time: number) => number;

const DAY = 86_400_000;

export const utc: Zone = () => 0;

export function zoneOf(name: Maybe): Zone {
  if (name === undefined) return utc;
  if (typeof name !== 'string') fail(40_517, `timezone must evaluate to a string, found ${typeOf(name)}`);
  if (/^(Etc\/)?(UTC|GMT)$/.test(name)) return utc;
  const [, sign, hours, minutes = 0] = /^([-+])(\d\d):?(\d\d)?$/.exec(name) ?? [];
  if (sign) return () => Number(`${sign}1`) * (Number(hours) * 60 + Number(minutes)) * 60_000;
  const rules = rulesOfZone(name);
  if (rules?.name !== name) fail(40_485, `unrecognized time zone identifier: "${name}"`);
  return (time) => Math.round(-rules.utcOffset(time) * 60) * 1_000;
}

/**
 * When the clocks show this local time. A time that they skip moves forward.
 * @param preferred the offset for a time that they show twice; by default the later one
 */
export function timeAt(local: number, zone: Zone, preferred?: number): number {
  const after = zone(local + DAY);
  const offset = [preferred ?? after, after].find((one) => zone(local - one) === one);
  return local - (offset ?? zone(local - DAY));
}
