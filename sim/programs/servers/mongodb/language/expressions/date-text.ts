/** Dates as text, and back. */
import { Unsupported } from '../../errors.ts';
import { entryOf, fail } from '../fields.ts';
import { dayAt, parts } from './calendar.ts';
import type { Zone } from './zones.ts';
import { timeAt, utc, zoneOf } from './zones.ts';

const months = 'January February March April May June July August September October November December'.split(
  ' ',
);
const numbers: Readonly<Record<string, readonly [part: keyof typeof parts, digits: number]>> = {
  Y: ['year', 4],
  m: ['month', 2],
  d: ['dayOfMonth', 2],
  H: ['hour', 2],
  M: ['minute', 2],
  S: ['second', 2],
  L: ['millisecond', 3],
  j: ['dayOfYear', 3],
  w: ['dayOfWeek', 1],
  U: ['week', 2],
  u: ['isoDayOfWeek', 1],
  V: ['isoWeek', 2],
  G: ['isoWeekYear', 4],
};
const offsetText = String.raw`(?<z>Z|[-+]\d\d(?::?\d\d)?)`;
const iso = new RegExp(
  String.raw`^(?<Y>\d{4})[-/](?<m>\d\d?)[-/](?<d>\d\d?)(?:[T ](?<H>\d\d?):(?<M>\d\d)(?::(?<S>\d\d)(?:\.(?<L>\d+))?)?)? ?${offsetText}?$`,
);
const isoMonth = /^\d{4}-\d\d?$/;

const padded = (value: number, digits: number): string => String(value).padStart(digits, '0');

export function formatDate(local: Date, format: string, offset: number): string {
  const minutes = Math.trunc(Math.abs(offset) / 60_000);
  const month = months[local.getUTCMonth()]!;
  const others = {
    '%': '%',
    B: month,
    b: month.slice(0, 3),
    z: (offset < 0 ? '-' : '+') + padded(Math.floor(minutes / 60) * 100 + (minutes % 60), 4),
    Z: String(Math.trunc(offset / 60_000)),
  };
  return format.replace(/%(.?)/g, (_, letter: string) => {
    const number = entryOf(numbers, letter);
    if (number) return padded(parts[number[0]](local), number[1]);
    return entryOf(others, letter) ?? fail(18_536, `Invalid format character '%${letter}' in format string`);
  });
}

function patternOf(format: string): RegExp {
  const source = format.replace(/%(.?)|[$()*+.?[\\\]^{|}]/g, (sign, letter: string | undefined) => {
    if (letter === undefined) return `\\${sign}`;
    if (letter === 'z') return offsetText;
    if (/[YmdHMSL]/.test(letter) && format.indexOf(sign) === format.lastIndexOf(sign))
      return `(?<${letter}>\\d{1,${numbers[letter]![1]}})`;
    throw new Unsupported(`"${sign}" in the format of $dateFromString`);
  });
  return new RegExp(`^${source}$`);
}

export function parseDate(text: string, format?: string, zone: Zone = utc): Date {
  if (format === undefined && isoMonth.test(text)) return parseDate(`${text}-01`, format, zone);
  const found = (format === undefined ? iso : patternOf(format)).exec(text)?.groups;
  // The real server reads many other forms, all of which have digits.
  if (!found && format === undefined && /\d/.test(text))
    throw new Unsupported(`the date "${text}"`, 'Write it as ISO 8601 does, or give a format.');
  const { Y, m, d, H = 0, M = 0, S = 0, L = '', z } = found ?? {};
  const [month, dayOfMonth] = [Number(m), Number(d)];
  const day = dayAt(Number(Y), month, dayOfMonth);
  const isValid = parts.month(new Date(day)) === month && Number(H) < 24 && Number(M) < 60 && Number(S) < 60;
  if (!isValid) fail('ConversionFailure', `Error parsing date string '${text}'`);
  const time = ((Number(H) * 60 + Number(M)) * 60 + Number(S)) * 1000 + Number(L.padEnd(3, '0').slice(0, 3));
  if (z !== undefined && zone !== utc)
    fail(
      'ConversionFailure',
      `you cannot pass in a date/time string with time zone information ('${z}') together with a timezone argument`,
    );
  return new Date(timeAt(day + time, z === undefined || z === 'Z' ? zone : zoneOf(z)));
}
