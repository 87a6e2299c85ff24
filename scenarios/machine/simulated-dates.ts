/** `Date` and `Temporal.Now` with a simulated clock. */
import type { Swap } from './swaps.ts';

/** @param source how the user's code has asked: `Date.now()` */
type TimeMs = (source: string) => number;

interface TemporalParts {
  readonly Now: object;
  readonly Instant: {
    fromEpochMilliseconds(ms: number): { toZonedDateTimeISO(zone: string): Record<string, () => unknown> };
  };
}

export function clockSwaps(realm: typeof globalThis, timeMs: TimeMs): readonly Swap[] {
  const { Temporal } = realm as { readonly Temporal?: TemporalParts };
  const simulatedDate = new Proxy(realm.Date, {
    construct: (Real, args) =>
      Reflect.construct(Real, args.length === 0 ? [timeMs('new Date()')] : args) as Date,
    apply: (Real) => String(new Real(timeMs('Date()'))),
    get: (Real, name) => (name === 'now' ? () => timeMs('Date.now()') : Reflect.get(Real, name)),
  });
  return [[realm, 'Date', simulatedDate], ...(Temporal === undefined ? [] : temporalSwaps(Temporal, timeMs))];
}

/** Simulations run in UTC. */
function temporalSwaps({ Now, Instant }: TemporalParts, timeMs: TimeMs): readonly Swap[] {
  const instant = (name: string) => Instant.fromEpochMilliseconds(timeMs(`Temporal.Now.${name}()`));
  const plain = (part: string): Swap => {
    const name = `plain${part}ISO`;
    return [Now, name, (zone = 'UTC') => instant(name).toZonedDateTimeISO(zone)[`toPlain${part}`]!()];
  };
  return [
    [Now, 'instant', () => instant('instant')],
    [Now, 'zonedDateTimeISO', (zone = 'UTC') => instant('zonedDateTimeISO').toZonedDateTimeISO(zone)],
    ...['Date', 'Time', 'DateTime'].map(plain),
  ];
}
