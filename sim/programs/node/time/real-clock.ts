/**
 * Patches the functions with which JavaScript and Node read the time, such as `Date.now()`. While code of a
 * simulated program runs, they return that program's virtual time, and otherwise the real time.
 */
import { inspect } from 'node:util';
import { currentGuest } from '../../program/current.ts';
import type { Guest } from '../../program/guest.ts';
import type { AnyFunction, Holder } from '../../program/intercept.ts';
import { intercept } from '../../program/intercept.ts';
import { interceptTimeZones, zoneOf } from './current-zone.ts';
import { interceptTemporal } from './temporal.ts';

export const sinceStartMs = (guest: Guest): number => guest.uptimeUs() / 1000;

export function interceptClock(): void {
  // This call replaces `Date`.
  interceptTimeZones();
  interceptTemporal(zoneOf);
  interceptFormats();
  interceptTimeStamps();
}

/** Without a date, `Intl.DateTimeFormat` formats the current one. */
function interceptFormats(): void {
  const { prototype } = Intl.DateTimeFormat;
  const dated = (format: AnyFunction): AnyFunction =>
    function (this: unknown, date = currentGuest()?.wallMs()) {
      return Reflect.apply(format, this, [date]);
    };
  const parts = prototype.formatToParts as unknown as AnyFunction;
  Object.defineProperty(prototype, 'formatToParts', {
    value: dated(parts),
    writable: true,
    configurable: true,
  });
  const { get } = Object.getOwnPropertyDescriptor(prototype, 'format')!;
  const formats = new WeakMap<object, AnyFunction>();
  Object.defineProperty(prototype, 'format', {
    get(this: object) {
      let format = formats.get(this);
      if (format === undefined)
        formats.set(this, (format = dated(Reflect.apply(get!, this, []) as AnyFunction)));
      return format;
    },
    configurable: true,
  });
}

/** The creation time of an `Event`. It is mostly read in the event that creates it. */
function interceptTimeStamps(): void {
  const prototype = Event.prototype as unknown as Holder;
  const real = Object.getOwnPropertyDescriptor(prototype, 'timeStamp')!;
  const times = new WeakMap<object, number>();
  const timeOf = (event: object): number => {
    const guest = currentGuest();
    if (guest === null) return Reflect.apply(real.get!, event, []) as number;
    let time = times.get(event);
    if (time === undefined) times.set(event, (time = sinceStartMs(guest)));
    return time;
  };
  Object.defineProperty(prototype, 'timeStamp', {
    ...real,
    get(this: Event) {
      return timeOf(this);
    },
  });
  intercept(
    prototype,
    inspect.custom,
    (_, shown) =>
      function (this: unknown, ...args) {
        const text = String(Reflect.apply(shown, this, args));
        return text.replace(/(timeStamp: )[\d.]+/, (_all, name) => `${name}${timeOf(this as object)}`);
      },
  );
}

/** Adds the time to the options of a constructor, unless the program names one. */
export const timed =
  (at: number, option: string, time: (guest: Guest) => number) =>
  (guest: Guest, args: readonly unknown[]): readonly unknown[] => {
    const options = args[at] as Holder | undefined;
    if (args.length < at || options?.[option] !== undefined) return args;
    return [...args.slice(0, at), { ...options, [option]: time(guest) }];
  };
