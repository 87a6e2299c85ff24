/** Reads cron expressions, as queues store them. */
import { createRequire } from 'node:module';
import type * as CronParser from 'cron-parser';
import { rulesOfZone } from './time-zones.ts';

export interface Cron {
  readonly text: string;
  /** Its name in the IANA database. Default: UTC. */
  readonly zone?: string | undefined;
}

const MINUTE_MS = 60_000;
// Few scenarios need the parser. It gets all times in UTC, because it would ask Node for a zone's rules.
const require = createRequire(import.meta.url);

/** @param values of one statement: an expression, and perhaps its zone. Null: none is an expression */
export function cronAmong(values: readonly string[]): Cron | null {
  const text = values.find(isExpression);
  if (text === undefined) return null;
  return {
    text,
    zone: values.find((value) => /^[\w/+-]+$/.test(value) && value !== 'UTC' && rulesOfZone(value) !== null),
  };
}

/** The first time from `fromMs` on. */
export function nextRunMs({ text, zone }: Cron, fromMs: number): number {
  const { CronExpressionParser } = require('cron-parser') as typeof CronParser;
  const rules = zone === undefined ? null : rulesOfZone(zone);
  const currentDate = Math.ceil(fromMs) - 1 - (rules?.utcOffset(fromMs) ?? 0) * MINUTE_MS;
  const localMs = CronExpressionParser.parse(text, { currentDate, tz: 'UTC', hashSeed: text })
    .next()
    .getTime();
  return localMs + (rules?.parse(localMs) ?? 0) * MINUTE_MS;
}

function isExpression(text: string): boolean {
  if (!/^(@\w+|(\S+ +){4,5}\S+)$/.test(text) || !/[*@?]/.test(text)) return false;
  try {
    return nextRunMs({ text }, Date.UTC(2024, 0)) > 0;
  } catch {
    return false;
  }
}
