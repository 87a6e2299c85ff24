/** `Temporal.Now`, with the program's clock and time zone. The rest of `Temporal` is pure. */
import type { Machine } from '../../program/guest.ts';
import { share } from '../../program/intercept.ts';
import type { Holder } from '../../program/intercept.ts';
import type { Zone } from './time-zone.ts';

type Zoned = Record<string, () => unknown>;
interface Temporal {
  readonly Now: Holder;
  readonly Instant: {
    readonly prototype: Holder;
    fromEpochMilliseconds(ms: number): { toZonedDateTimeISO(zone: unknown): Zoned };
  };
}

/** Undefined before Node 26. */
export const temporal = (globalThis as { readonly Temporal?: Temporal }).Temporal;

/** Once for each thread. */
export function shareTemporal(zoneOf: (machine: Machine) => Zone): void {
  if (temporal === undefined) return;
  const { Now, Instant } = temporal;
  const instant = (machine: Machine): ReturnType<typeof Instant.fromEpochMilliseconds> =>
    Instant.fromEpochMilliseconds(machine.wallMs());
  const zoned = (machine: Machine, zone: unknown = zoneOf(machine).id): Zoned =>
    instant(machine).toZonedDateTimeISO(zone);
  share(Now, 'instant', (machine) => () => instant(machine));
  share(Now, 'timeZoneId', (machine) => () => zoneOf(machine).id);
  share(Now, 'zonedDateTimeISO', (machine) => (zone) => zoned(machine, zone));
  for (const part of ['DateTime', 'Date', 'Time'])
    share(Now, `plain${part}ISO`, (machine) => (zone) => zoned(machine, zone)[`toPlain${part}`]!());
}
