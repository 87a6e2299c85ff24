/** Gives the current time zone to the functions that format a date for a locale. */
import type { Holder } from '../../program/intercept.ts';
import { adaptArguments } from '../../program/intercept.ts';
import type { CurrentZone } from './dates.ts';
import { temporal } from './temporal.ts';

/** Once for each thread. */
export function replaceFormats(currentZone: CurrentZone): void {
  const withZone = (args: readonly unknown[]): readonly unknown[] => {
    const [locales, options] = args as [unknown, Intl.DateTimeFormatOptions | null | undefined];
    const zone = currentZone();
    if (zone === null || options === null || options?.timeZone !== undefined) return args;
    return [locales, { __proto__: Object(options) as object, timeZone: zone.id }];
  };
  adaptArguments(Intl as unknown as Holder, 'DateTimeFormat', withZone);
  for (const name of ['toLocaleString', 'toLocaleDateString', 'toLocaleTimeString'])
    adaptArguments(Date.prototype as unknown as Holder, name, withZone);
  if (temporal !== undefined) adaptArguments(temporal.Instant.prototype, 'toLocaleString', withZone);
}
