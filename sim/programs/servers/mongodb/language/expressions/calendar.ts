/** The calendar. A local time is a date whose fields in UTC are those on the clocks of a time zone. */
import { entryOf, fail } from '../fields.ts';

const day = 86_400_000;
const lengths = { millisecond: 1, second: 1000, minute: 60_000, hour: 3_600_000, day, week: 7 * day };
const months = { month: 1, quarter: 3, year: 12 };
const weekdays = ['sunday', 'monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday'];

/** Unlike `Date.UTC`, it takes the years before 100 as they are. */
export function dayAt(year: number, month: number, dayOfMonth: number): number {
  return new Date(0).setUTCFullYear(year, month - 1, dayOfMonth);
}

const dayOfYear = (date: Date): number => Math.floor((+date - dayAt(date.getUTCFullYear(), 1, 1)) / day) + 1;
const isoDayOfWeek = (date: Date): number => date.getUTCDay() || 7;
/** A week of ISO 8601 belongs to the year of its Thursday. */
const thursdayOf = (date: Date): Date => new Date(+date + (4 - isoDayOfWeek(date)) * day);

export const parts = {
  year: (date) => date.getUTCFullYear(),
  month: (date) => date.getUTCMonth() + 1,
  dayOfMonth: (date) => date.getUTCDate(),
  hour: (date) => date.getUTCHours(),
  minute: (date) => date.getUTCMinutes(),
  second: (date) => date.getUTCSeconds(),
  millisecond: (date) => date.getUTCMilliseconds(),
  dayOfWeek: (date) => date.getUTCDay() + 1,
  dayOfYear,
  week: (date) => Math.floor((dayOfYear(date) + 6 - date.getUTCDay()) / 7),
  isoDayOfWeek,
  isoWeek: (date) => Math.ceil(dayOfYear(thursdayOf(date)) / 7),
  isoWeekYear: (date) => thursdayOf(date).getUTCFullYear(),
} satisfies Record<string, (date: Date) => number>;

export interface Unit {
  /** Hours and smaller units have the same length also when a zone changes its clocks. */
  readonly isElapsed: boolean;
  /** How many whole units lie between the start of 2000 and the date. */
  count(date: Date): number;
  startOf(count: number): number;
  add(date: Date, amount: number): number;
}

export function unitOf(name: string, startOfWeek = 'sunday'): Unit {
  const size = entryOf(months, name);
  if (size) return unitOfMonths(size);
  const length = entryOf(lengths, name) ?? fail('FailedToParse', `unknown time unit value: ${name}`);
  const weekday = weekdays.findIndex((full) => [full, full.slice(0, 3)].includes(startOfWeek.toLowerCase()));
  if (weekday < 0) fail('FailedToParse', `unknown day of week value: ${startOfWeek}`);
  // The year 2000 began on a Saturday.
  const origin = dayAt(2000, 1, name === 'week' ? 1 + ((weekday + 1) % 7) : 1);
  return {
    isElapsed: length < day,
    count: (date) => Math.floor((+date - origin) / length),
    startOf: (count) => origin + count * length,
    add: (date, amount) => +date + amount * length,
  };
}

function unitOfMonths(size: number): Unit {
  return {
    isElapsed: false,
    count: (date) => Math.floor(((parts.year(date) - 2000) * 12 + date.getUTCMonth()) / size),
    startOf: (count) => dayAt(2000, 1 + count * size, 1),
    add(date, amount) {
      const month = date.getUTCMonth() + amount * size;
      const last = parts.dayOfMonth(new Date(dayAt(parts.year(date), month + 2, 0)));
      return new Date(date).setUTCMonth(month, Math.min(parts.dayOfMonth(date), last));
    },
  };
}
