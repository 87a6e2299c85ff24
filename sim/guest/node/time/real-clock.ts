/** The thread's clock, wherever the language or Node reads it. During an event it is the program's. */
import realBuffer from 'node:buffer';
import { inspect } from 'node:util';
import { currentGuest } from '../../program/current.ts';
import type { Guest } from '../../program/guest.ts';
import type { Call, Holder } from '../../program/intercept.ts';
import { intercept, interceptClass } from '../../program/intercept.ts';
import { simulateZones, zoneOf } from './current-zone.ts';
import { interceptTemporal } from './temporal.ts';

const nowMs = (guest: Guest): number => guest.wallMs();
const sinceStartMs = (guest: Guest): number => guest.uptimeUs() / 1000;

export function interceptClock(): void {
  // It replaces `Date`.
  simulateZones();
  interceptTemporal(zoneOf);
  interceptFormats();
  interceptTimeStamps();
  interceptClass([globalThis, realBuffer], 'File', timed(2, 'lastModified', nowMs));
  interceptClass([globalThis], 'PerformanceMark', timed(1, 'startTime', sinceStartMs));
  interceptFormFiles();
}

/** Without a date, `Intl.DateTimeFormat` formats the current one. */
function interceptFormats(): void {
  const { prototype } = Intl.DateTimeFormat;
  const dated = (format: Call): Call =>
    function (this: unknown, date = currentGuest()?.wallMs()) {
      return Reflect.apply(format, this, [date]);
    };
  const parts = prototype.formatToParts as unknown as Call;
  Object.defineProperty(prototype, 'formatToParts', {
    value: dated(parts),
    writable: true,
    configurable: true,
  });
  const { get } = Object.getOwnPropertyDescriptor(prototype, 'format')!;
  const formats = new WeakMap<object, Call>();
  Object.defineProperty(prototype, 'format', {
    get(this: object) {
      let format = formats.get(this);
      if (format === undefined) formats.set(this, (format = dated(Reflect.apply(get!, this, []) as Call)));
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
const timed =
  (at: number, option: string, time: (guest: Guest) => number) =>
  (guest: Guest, args: readonly unknown[]): readonly unknown[] => {
    const options = args[at] as Holder | undefined;
    if (args.length < at || options?.[option] !== undefined) return args;
    return [...args.slice(0, at), { ...options, [option]: time(guest) }];
  };

/** Forms make files of blobs, and of what they parse. */
function interceptFormFiles(): void {
  const form = FormData.prototype as unknown as Holder;
  for (const method of ['append', 'set'])
    intercept(
      form,
      method,
      (_, real) =>
        function (this: unknown, ...args) {
          const [name, value, fileName] = args;
          const isReady = !(value instanceof Blob) || (value instanceof File && fileName === undefined);
          return Reflect.apply(real, this, isReady ? args : [name, fileOf(value, fileName)]);
        },
    );
  for (const { prototype } of [Request, Response])
    intercept(
      prototype as unknown as Holder,
      'formData',
      (_, real) =>
        async function (this: unknown, ...args) {
          const own = new FormData();
          for (const [name, value] of (await Reflect.apply(real, this, args)) as FormData)
            own.append(
              name,
              typeof value === 'string' ? value : new File([value], value.name, { type: value.type }),
            );
          return own;
        },
    );
}

function fileOf(blob: Blob, name: unknown = 'blob'): File {
  const { type } = blob;
  return new File(
    [blob],
    String(name),
    blob instanceof File ? { type, lastModified: blob.lastModified } : { type },
  );
}
