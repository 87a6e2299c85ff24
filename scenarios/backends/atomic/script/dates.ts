/** For `show --emit script`: finds dates made up for the simulated clock, which the script must shift. */
import type { PlannedCall } from '../plan/trial.ts';

export interface MadeUpDates {
  /** The time of the simulated clock. */
  readonly nowMs: number;
  readonly all: readonly string[];
}

/** A search makes up dates around today. Others, such as a birthday, fit any day. */
const NEAR_MS = 35 * 86_400_000;

export function datesIn(text: string): readonly string[] {
  return [...new Set(text.match(/\b\d{4}-\d\d-\d\d(?!\d)/g))];
}

/** A date in a route, an address or a header is the version of an API. */
export function madeUpDates(walk: readonly PlannedCall[], nowMs: number): MadeUpDates {
  // Only the calls of a search return all of their response.
  const calls = walk
    .map(({ op }) => Object(op) as Record<string, unknown>)
    .filter((op) => 'returnsAll' in op);
  const datesOf = (...parts: readonly string[]): readonly string[] =>
    datesIn(JSON.stringify(calls.map((call) => parts.map((part) => call[part]))));
  const fixed = datesOf('f', 'base', 'headers');
  const isNear = (date: string): boolean => Math.abs(Date.parse(date) - nowMs) < NEAR_MS;
  return {
    nowMs,
    all: datesOf('path', 'query', 'body').filter((date) => isNear(date) && !fixed.includes(date)),
  };
}
