/** `Temporal.Now`, with the program's clock and time zone. The rest of `Temporal` is pure. */
import type { Guest } from '../../program/guest.ts';
import type { Holder } from '../../program/intercept.ts';
import { intercept } from '../../program/intercept.ts';
import type { Zone } from './time-zone.ts';

type Zoned = Record<string, () => unknown>;
interface Temporal {
  readonly Now: Holder;
  readonly Instant: {
    readonly prototype: Holder;
    fromEpochMilliseconds(ms: number): { toZonedDateTimeISO(zone: unknown): Zoned };
  };
}

/** Some builds of Node lack it, such as that of conda-forge. */
export const temporal = (globalThis as { readonly Temporal?: Temporal }).Temporal;

/** Once for each thread. */
export function interceptTemporal(zoneOf: (guest: Guest) => Zone): void {
  if (temporal === undefined) return;
  const { Now, Instant } = temporal;
  const instant = (guest: Guest): ReturnType<typeof Instant.fromEpochMilliseconds> => {
    guest.beforeClockLook();
    return Instant.fromEpochMilliseconds(guest.wallMs());
  };
  const zoned = (guest: Guest, zone: unknown = zoneOf(guest).id): Zoned =>
    instant(guest).toZonedDateTimeISO(zone);
  intercept(Now, 'instant', (guest) => () => instant(guest));
  intercept(Now, 'timeZoneId', (guest) => () => zoneOf(guest).id);
  intercept(Now, 'zonedDateTimeISO', (guest) => (zone) => zoned(guest, zone));
  for (const part of ['DateTime', 'Date', 'Time'])
    intercept(Now, `plain${part}ISO`, (guest) => (zone) => zoned(guest, zone)[`toPlain${part}`]!());
}
