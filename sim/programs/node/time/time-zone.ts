/**
 * Time zones, computed from Node's own database. The zone of a thread cannot be changed in a worker, and each
 * program may have another one.
 */

const DAY_MS = 86_400_000;
/** The range of `Date`. */
const MS_MAX = 8.64e15;
const { DateTimeFormat } = Intl;

export interface Zone {
  /** `Europe/Berlin` */
  readonly id: string;
  /** Local time minus UTC, at an instant. */
  offsetMs(utcMs: number): number;
  /** `Central European Summer Time` */
  nameAt(utcMs: number): string;
}

export const utc: Zone = { id: 'UTC', offsetMs: () => 0, nameAt: () => 'Coordinated Universal Time' };

const zones = new Map<string, Zone | null>([['UTC', utc]]);

/** @param variable the value of `TZ` @returns null if it names no zone of the database */
export function zoneNamed(variable: string): Zone | null {
  let zone = zones.get(variable);
  if (zone === undefined) zones.set(variable, (zone = findZone(variable.replace(/^:/, ''))));
  return zone;
}

function findZone(id: string): Zone | null {
  if (/^(|(Etc\/)?UTC0?|\/etc\/localtime)$/.test(id)) return utc;
  // `Intl` also takes offsets such as `+01:00`, which `TZ` does not.
  if (!/^[A-Z]/i.test(id)) return null;
  try {
    return zoneOfDatabase(id);
  } catch {
    return null;
  }
}

function zoneOfDatabase(id: string): Zone {
  const namer = (timeZoneName: 'long' | 'longOffset'): ((utcMs: number) => string) => {
    const format = new DateTimeFormat('en-US', { timeZone: id, timeZoneName });
    return (utcMs) =>
      format
        .formatToParts(Math.max(-MS_MAX, Math.min(MS_MAX, utcMs)))
        .find(({ type }) => type === 'timeZoneName')!.value;
  };
  const offsetText = namer('longOffset');
  // Programs ask for several fields of one date in a row.
  let last = { utcMs: NaN, offsetMs: 0 };
  return {
    id,
    nameAt: namer('long'),
    offsetMs(utcMs) {
      if (Number.isNaN(utcMs)) return 0;
      if (utcMs !== last.utcMs) last = { utcMs, offsetMs: parseOffset(offsetText(utcMs)) };
      return last.offsetMs;
    },
  };
}

/** @param text `GMT`, `GMT+01:00` or `GMT-04:56:02` */
function parseOffset(text: string): number {
  const [hours = 0, minutes = 0, seconds = 0] = (text.match(/\d+/g) ?? []).map(Number);
  const ms = ((hours * 60 + minutes) * 60 + seconds) * 1000;
  return text.includes('-') ? -ms : ms;
}

/**
 * The instant of a local time. For one that is skipped or repeated, the offset before the change counts
 * (ECMA-262, `UTC(t)`).
 */
export function instantOf(zone: Zone, localMs: number): number {
  const before = zone.offsetMs(localMs - DAY_MS);
  const after = zone.offsetMs(localMs + DAY_MS);
  const fits = (offset: number): boolean => zone.offsetMs(localMs - offset) === offset;
  return localMs - (before === after || fits(before) || !fits(after) ? before : after);
}
