/** `Date` and `Temporal.Now` with a simulated clock and time zone. */
import type { Swap } from './swaps.ts';

export interface SimulatedClock {
  /** @param source how the user's code has asked: `Date.now()` */
  timeMs(source: string): number;
  /** How far the local time is ahead of UTC. */
  zoneHours(): number;
}

interface TemporalParts {
  readonly Now: object;
  readonly Instant: {
    fromEpochMilliseconds(ms: number): { toZonedDateTimeISO(zone: string): Record<string, () => unknown> };
  };
}

const HOUR_MS = 3_600_000;
/** JavaScript reads any other text of a date as a local time. */
const hasZone = /^[+-]?\d{4,6}(-\d\d){0,2}$|Z$|UTC?|GMT|[ECMP][SD]T|:\d\d(\.\d+)? ?[+-]\d\d/i;

export function clockSwaps(realm: typeof globalThis, clock: SimulatedClock): readonly Swap[] {
  const { Temporal } = realm as { readonly Temporal?: TemporalParts };
  return [
    [realm, 'Date', simulatedDate(realm.Date, clock)],
    ...(Temporal === undefined ? [] : temporalSwaps(Temporal, clock)),
  ];
}

export function zoneName(hours: number): string {
  // These names have the opposite sign.
  return hours === 0 ? 'UTC' : `Etc/GMT${hours > 0 ? '-' : '+'}${Math.abs(hours)}`;
}

function temporalSwaps({ Now, Instant }: TemporalParts, clock: SimulatedClock): readonly Swap[] {
  const zone = (): string => zoneName(clock.zoneHours());
  const instant = (name: string) => Instant.fromEpochMilliseconds(clock.timeMs(`Temporal.Now.${name}()`));
  const plain = (part: string): Swap => {
    const name = `plain${part}ISO`;
    return [Now, name, (given = zone()) => instant(name).toZonedDateTimeISO(given)[`toPlain${part}`]!()];
  };
  return [
    [Now, 'instant', () => instant('instant')],
    [Now, 'timeZoneId', zone],
    [Now, 'zonedDateTimeISO', (given = zone()) => instant('zonedDateTimeISO').toZonedDateTimeISO(given)],
    ...['Date', 'Time', 'DateTime'].map(plain),
  ];
}

/** Simulations run in UTC, so a local method only has to shift its date. */
function simulatedDate(Real: DateConstructor, clock: SimulatedClock): unknown {
  const zoneMs = (): number => clock.zoneHours() * HOUR_MS;
  class Local extends Real {
    override getTimezoneOffset(): number {
      return -zoneMs() / 60_000;
    }
  }
  for (const name of Object.getOwnPropertyNames(Real.prototype).filter(isLocalMethod))
    Object.defineProperty(Local.prototype, name, { value: shifting(Real, name, zoneMs) });
  const parse = (text: string): number => Real.parse(text) - (hasZone.test(text) ? 0 : zoneMs());
  const timeOf = (args: readonly unknown[]): unknown => {
    if (args.length === 0) return clock.timeMs('new Date()');
    if (args.length > 1) return Real.UTC(...(args as [number, number])) - zoneMs();
    return typeof args[0] === 'string' ? parse(args[0]) : args[0];
  };
  const own = new Map<unknown, unknown>([
    ['now', () => clock.timeMs('Date.now()')],
    ['parse', parse],
  ]);
  return new Proxy(Real, {
    construct: (_, args) => new Local(timeOf(args) as number),
    apply: () => String(new Local(clock.timeMs('Date()'))),
    get: (_, name) => own.get(name) ?? Reflect.get(Real, name),
  });
}

function isLocalMethod(name: string): boolean {
  return /^([gs]et(?!UTC|Time)|to(Locale)?(Date|Time)?String$)/.test(name);
}

function shifting(Real: DateConstructor, name: string, zoneMs: () => number): unknown {
  return function (this: Date, ...args: unknown[]): unknown {
    // It may be a swapped one, which supplies the locale.
    const method = Reflect.get(Real.prototype, name) as (...args: unknown[]) => unknown;
    if ((args[1] as Intl.DateTimeFormatOptions | undefined)?.timeZone !== undefined)
      return method.apply(this, args);
    const shiftMs = zoneMs();
    const shifted = new Real(this.getTime() + shiftMs);
    const result = method.apply(shifted, args);
    return name.startsWith('set') ? this.setTime(shifted.getTime() - shiftMs) : result;
  };
}
