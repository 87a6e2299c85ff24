/** Makes up values for request fields. Texts differ, so that each can be traced in statements and rows. */
import type { Json } from '../../../../core/observe-requests.ts';
import { streamOf } from '../../../../sim/random/random.ts';
import { matching } from '../../../programs/services/clients/patterns.ts';
import { FILE } from '../../../programs/services/clients/uploads.ts';
import type { Format, Shape } from '../watch/observed.ts';
import type { Fresh } from './recipe.ts';

/**
 * - `small`: the numbers of a request differ, and rise from 2.
 * - `least`: each is 1. Stock, seats and funds are then used up at once, and races show at such a limit.
 * - `distinct`: each request has other numbers, as a unique column demands.
 */
export type Numbers = 'small' | 'least' | 'distinct';

export interface Occasion {
  /** Differs for each value, and for each request. */
  readonly serial: number;
  readonly request: number;
  readonly numbers: Numbers;
  readonly nowMs: number;
  /** The dates of requests spread over so many weeks. */
  readonly weeks?: number | undefined;
}

/** All accounts have it. It passes the usual rules. */
export const PASSWORD = 'Storm9Glass!pw';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const WEEKS = 3;
const LARGE = 1_000;
const LENGTH_MAX = 10_000;

export function valueOf(fresh: Fresh, occasion: Occasion): Json {
  const { type } = fresh.shape;
  if (type === 'boolean') return true;
  return type === 'integer' || type === 'number' ? numberOf(fresh, occasion) : textOf(fresh, occasion);
}

function numberOf({ shape, style, offset = 0 }: Fresh, { numbers, serial }: Occasion): number {
  const { minimum = -Infinity, maximum = Infinity, multipleOf = 1 } = shape;
  // Exclusive bounds become the next integers, so "above 0 and below 1" has them in the wrong order.
  if (Number.isInteger(maximum) && minimum === maximum + 1) return maximum + 0.5;
  const step = { small: 1 + offset, least: 0, distinct: 20 + (serial % 30_000) }[numbers];
  const least = style === 'large' ? Math.max(LARGE, minimum) : Math.max(1, minimum);
  if (multipleOf <= 1 || !Number.isInteger(multipleOf)) return Math.min(maximum, least + step);
  return multipleOf * Math.min(Math.floor(maximum / multipleOf), Math.ceil(least / multipleOf) + step);
}

function textOf(fresh: Fresh, occasion: Occasion): string {
  const { format, patterns = [], minLength = 0, maxLength = Infinity } = fresh.shape;
  const made = (one: Format | undefined): string => fitted(formatted(one, fresh, occasion), fresh.shape);
  const [first] = patterns;
  if (first === undefined) return made(format);
  const usual = [format, 'letters', 'password', 'digits', 'phone', 'time', 'date', 'email'] as const;
  const random = streamOf(occasion.serial, 'plan/pattern');
  const lengths = { minLength: Math.min(minLength, LENGTH_MAX), maxLength };
  const fits = (text: string): boolean => patterns.every((pattern) => matches(text, pattern));
  const local = fitted(formatted('phone', { ...fresh, style: 'local' }, occasion), fresh.shape);
  return (
    [...usual.map(made), local, made(format).toUpperCase()].find(fits) ?? matching('', first, lengths, random)
  );
}

function matches(text: string, pattern: string): boolean {
  try {
    return new RegExp(pattern, pattern.includes('\\p{') ? 'u' : '').test(text);
  } catch {
    // It is the pattern of another language.
    return true;
  }
}

/** The part that differs stands at the end. */
function fitted(text: string, { minLength = 0, maxLength = Infinity, format }: Shape): string {
  if (format === 'file') return text;
  const cut = text.length > maxLength ? text.slice(text.length - maxLength) : text;
  return cut.padStart(Math.min(minLength, LENGTH_MAX), /^\d+$/.test(cut) ? '1' : 'x');
}

function formatted(format: Format | undefined, fresh: Fresh, occasion: Occasion): string {
  const { style } = fresh;
  const { serial } = occasion;
  const digits = (length: number): string => String(serial).padStart(length, '0').slice(-length);
  const word = `text${String(serial).padStart(4, '0')}`;
  switch (format) {
    case 'email':
      return `user${serial}@example.com`;
    case 'password':
      return style === 'long' ? `${PASSWORD}2` : PASSWORD;
    case 'url':
      return `https://example.com/${word}.png`;
    case 'uuid':
      return `5e1f0000-0000-4000-8000-${digits(12)}`;
    case 'objectId':
      return `5e1f0000${digits(16)}`;
    case 'cuid':
      return `c5e1f0000${digits(16)}`;
    case 'phone':
      return style === 'local' ? `091${digits(7)}` : `+14152${digits(6)}`;
    case 'digits':
      return style === 'long' ? `98${digits(8)}` : `7${digits(5)}`;
    case 'letters':
      return word.replace(/\d/g, (digit) => 'abcdefghij'.charAt(Number(digit)));
    case 'color':
      return `#${digits(6)}`;
    case 'file':
      return FILE;
    case 'date':
      return dateOf(fresh, occasion, DAY_MS).slice(0, 10);
    case 'date-time':
      return dateOf(fresh, occasion, HOUR_MS);
    case 'time':
      return dateOf(fresh, occasion, HOUR_MS).slice(11, 16);
    case undefined:
      if (style === 'long') return `A longer sentence for the fields that ask for many words, ${word}`;
      return style === 'upper' ? word.toUpperCase() : word;
  }
}

/** Mostly a working day soon, from ten o'clock on. */
function dateOf(
  { style, offset = 0 }: Fresh,
  { nowMs, request, weeks = WEEKS }: Occasion,
  stepMs: number,
): string {
  const today = Math.floor(nowMs / DAY_MS);
  // Day 0 was a Thursday.
  const nextMonday = today + 2 + ((((2 - today) % 7) + 7) % 7);
  const soon = nextMonday + 7 * (Math.floor(request / 5) % weeks) + (request % 5);
  const days: Partial<Record<NonNullable<Fresh['style']>, number>> = {
    today,
    past: today - 30,
    birth: today - 11_000,
  };
  const day = (style && days[style]) ?? soon;
  return new Date(day * DAY_MS + 10 * HOUR_MS + offset * stepMs).toISOString();
}
