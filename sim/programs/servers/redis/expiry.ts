/** Reads the times at which keys end. */
import { errors, RedisError } from './errors.ts';
import { readInteger } from './numbers.ts';

/** The unit in milliseconds, and whether the time is relative. */
const units: { readonly [option: string]: readonly [ms: number, fromNow: boolean] } = {
  EX: [1000, true],
  PX: [1, true],
  EXAT: [1000, false],
  PXAT: [1, false],
};

/** Greater times do not fit into 64 bits. */
const TIME_MAX = 2n ** 63n - 1n;

/** Times below need no big integers. */
const EXACT_MAX = 1e12;

export function isExpiryOption(name: string): boolean {
  return Object.hasOwn(units, name);
}

/** An option with its time. It is evaluated after all options have been read. */
export type Expiry = readonly [option: string, time: string];

/** @throws RedisError for a time that is not after the epoch */
export function readExpiry([option, time]: Expiry, nowMs: number, command: string): number {
  return endOf([option, time], nowMs, command, true);
}

/** @param mustBePositive whether the time must be one @returns when a key ends, in milliseconds */
export function endOf(
  [option, time]: Expiry,
  nowMs: number,
  command: string,
  mustBePositive = false,
): number {
  const [unitMs, fromNow] = units[option]!;
  const value = readInteger(time);
  if (value === undefined) throw errors.notInteger;
  if (typeof value === 'number' && Math.abs(value) < EXACT_MAX && (value > 0 || !mustBePositive))
    return value * unitMs + (fromNow ? nowMs : 0);
  const ms = BigInt(value) * BigInt(unitMs);
  const atMs = ms + BigInt(fromNow ? Math.floor(nowMs) : 0);
  if ((mustBePositive && value <= 0) || ms < -TIME_MAX - 1n || atMs > TIME_MAX)
    throw new RedisError(`ERR invalid expire time in '${command}' command`);
  return Number(atMs);
}
