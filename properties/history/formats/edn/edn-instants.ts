/** Reads EDN's `#inst`. A `Date` would keep only milliseconds. */
import { withoutLastZeros } from '../exact-numbers.ts';

/** RFC 3339. As in Clojure, any later parts may be missing, and a time without an offset is in UTC. */
const instantPattern =
  /^(\d{4})(?:-(\d\d)(?:-(\d\d)(?:[T ](\d\d)(?::(\d\d)(?::(\d\d)(?:\.(\d+))?)?)?)?)?)?(Z|[-+]\d\d:\d\d)?$/;

/**
 * The instant in UTC as `toISOString` writes it, with more digits if it has them. Equal instants get equal
 * texts. A text that is no such instant stays as it is.
 */
export function instantOf(text: string): string {
  const found = instantPattern.exec(text.toUpperCase());
  if (found === null) return text;
  const [, year, month = '01', day = '01', hour = '00', minute = '00', second = '00'] = found;
  const [fraction = '', offset = 'Z'] = found.slice(7);
  const local = `${year}-${month}-${day}T${hour}:${minute}`;
  const utc = new Date(local + offset);
  // A `Date` would read February 30 as a day in March.
  if (Number.isNaN(utc.getTime()) || !new Date(`${local}Z`).toISOString().startsWith(local)) return text;
  // The seconds are left out of the `Date`, because it knows no leap second.
  const minutes = utc.toISOString().slice(0, -'00.000Z'.length);
  return `${minutes}${second}.${withoutLastZeros(fraction).padEnd(3, '0')}Z`;
}
