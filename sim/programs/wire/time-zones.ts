/**
 * The one table of time zones. Node's own rules change with its version, and so would the hash of a run. So
 * the rules come from a pinned package.
 */
import { createRequire } from 'node:module';

export interface ZoneRules {
  /** As the IANA database spells it. */
  readonly name: string;
  /** How many minutes the zone is behind UTC at an instant. */
  utcOffset(ms: number): number;
  /** The same, when the zone's clocks show this time. */
  parse(localMs: number): number;
}

const require = createRequire(import.meta.url);
/** Few scenarios need it, and it takes 40 ms to load. */
let table: { readonly tz: { zone(name: string): ZoneRules | null } } | undefined;

/** @param name in the IANA database, in upper or lower case. Null: there is no such zone */
export function rulesOfZone(name: string): ZoneRules | null {
  table ??= require('moment-timezone') as NonNullable<typeof table>;
  return table.tz.zone(name);
}
