/** Makes `Date` use the current time zone, instead of that of the thread. */
import { isDate } from 'node:util/types';
import { currentGuest } from '../../program/current.ts';
import { noteClockRead } from '../../trace/clock.ts';
import type { AnyFunction, Holder } from '../../program/intercept.ts';
import { parseIn } from './parse.ts';
import type { Zone } from './time-zone.ts';
import { instantOf } from './time-zone.ts';

/** Null: that of the thread. */
export type CurrentZone = () => Zone | null;

const Real = Date;
const real = Object.getOwnPropertyDescriptors(Real.prototype) as unknown as Record<
  string,
  { value: AnyFunction }
>;
const call = (name: string, date: unknown, ...args: unknown[]): number =>
  real[name]!.value.apply(date, args) as number;

const fields = ['FullYear', 'Month', 'Date', 'Hours', 'Minutes', 'Seconds', 'Milliseconds'];

/** Once for each thread. */
export function replaceDates(currentZone: CurrentZone): void {
  const replace = (name: string, own: (zone: Zone, date: Date, args: unknown[]) => unknown): void => {
    const before = (Real.prototype as unknown as Holder)[name] as AnyFunction;
    const { [name]: method } = {
      [name](this: Date, ...args: unknown[]): unknown {
        const zone = currentZone();
        return zone === null ? before.apply(this, args) : own(zone, this, args);
      },
    };
    Object.defineProperty(Real.prototype, name, { value: method });
  };
  for (const field of [...fields, 'Day']) {
    const inUtc = `getUTC${field}`;
    replace(`get${field}`, (zone, date) => call(inUtc, localOf(zone, date)));
  }
  for (const field of fields) replace(`set${field}`, (zone, date, args) => setIn(zone, date, field, args));
  replace('getYear', (zone, date) => call('getUTCFullYear', localOf(zone, date)) - 1900);
  replace('setYear', (zone, date, [year]) =>
    setIn(zone, date, 'FullYear', [call('getUTCFullYear', new Real(Real.UTC(year as number)))]),
  );
  replace('getTimezoneOffset', (zone, date) =>
    Math.trunc((call('getTime', date) - call('getTime', localOf(zone, date))) / 60_000),
  );
  replace('toString', (zone, date) => textsOf(zone, date).join(' '));
  replace('toDateString', (zone, date) => textsOf(zone, date).at(0));
  replace('toTimeString', (zone, date) => textsOf(zone, date).at(-1));
  replaceConstructor(currentZone);
}

/** A date whose fields in UTC are the local fields of this one. */
function localOf(zone: Zone, date: Date): Date {
  const utcMs = call('getTime', date);
  const offsetMs = zone.offsetMs(utcMs);
  return offsetMs === 0 ? date : new Real(utcMs + offsetMs);
}

function setIn(zone: Zone, date: Date, field: string, args: readonly unknown[]): number {
  const local = new Real(call('getTime', localOf(zone, date)));
  return call('setTime', date, instantOf(zone, call(`setUTC${field}`, local, ...args)));
}

/** `Thu Jan 01 1970` and `01:00:00 GMT+0100 (Central European Standard Time)`, or only `Invalid Date`. */
function textsOf(zone: Zone, date: Date): readonly string[] {
  const utcMs = call('getTime', date);
  if (Number.isNaN(utcMs)) return ['Invalid Date'];
  const [weekday, day, month, year, time] = String(call('toUTCString', localOf(zone, date))).split(/,? /);
  const offset = Math.trunc(zone.offsetMs(utcMs) / 60_000);
  const minutes = Math.abs(offset);
  const digits = String(Math.trunc(minutes / 60) * 100 + (minutes % 60)).padStart(4, '0');
  return [
    `${weekday} ${month} ${day} ${year}`,
    `${time} GMT${offset < 0 ? '-' : '+'}${digits} (${zone.nameAt(utcMs)})`,
  ];
}

/** During an event, it also has the program's clock. */
function replaceConstructor(currentZone: CurrentZone): void {
  const now = (): number => {
    const guest = currentGuest();
    if (guest === null) return Real.now();
    guest.beforeClockLook();
    noteClockRead(guest);
    return guest.wallMs();
  };
  const parse = (text: unknown): number => {
    const zone = currentZone();
    return zone === null ? Real.parse(text as string) : parseIn(zone, `${text as string}`);
  };
  const argumentsFor = (args: unknown[]): unknown[] => {
    const [first] = args;
    if (args.length === 0) return [now()];
    if (args.length === 1) {
      const value = typeof first !== 'object' || first === null || isDate(first) ? first : primitiveOf(first);
      return [typeof value === 'string' ? parse(value) : value];
    }
    const zone = currentZone();
    return zone === null ? args : [instantOf(zone, Real.UTC(...(args as [number])))];
  };
  function Original(...args: unknown[]): unknown {
    if (!new.target) return new Real(now()).toString();
    return Reflect.construct(
      Real,
      argumentsFor(args),
      new.target === (Original as unknown) ? Real : new.target,
    );
  }
  Object.defineProperties(Original, {
    name: { value: 'Date' },
    length: { value: 7 },
    prototype: { value: Real.prototype },
    now: { value: now, writable: true, configurable: true },
    parse: { value: parse, writable: true, configurable: true },
    UTC: { value: Real.UTC, writable: true, configurable: true },
  });
  Real.prototype.constructor = Original;
  (globalThis as unknown as Holder)['Date'] = Original;
}

/** As the constructor converts an object (ECMA-262, `ToPrimitive`). */
function primitiveOf(object: object): unknown {
  const own = (object as { [Symbol.toPrimitive]?: (hint: string) => unknown })[Symbol.toPrimitive];
  return own === undefined
    ? Real.prototype[Symbol.toPrimitive].call(object, 'number')
    : own.call(object, 'default');
}
