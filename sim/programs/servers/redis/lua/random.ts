/**
 * `math.random` in scripts. It returns the same numbers in each server, as in Redis, which has its own
 * generator: that of C's `lrand48`.
 */
import { fail } from './operations.ts';
import { number } from './string-library.ts';
import type { Value } from './values.ts';
import { none } from './values.ts';

const FACTOR = 0x5deece66dn;
const STEP = 0xbn;
const BITS = 48;
const MAX = 2 ** 31 - 1;

export function randomLibrary(): { readonly [name: string]: (...args: Value[]) => Value } {
  let state = 0x1234abcd330en;
  const next = (): number => {
    state = BigInt.asUintN(BITS, state * FACTOR + STEP);
    return (Number(state >> 17n) % MAX) / MAX;
  };
  return {
    random: (...args) => {
      const part = next();
      if (args.length === 0) return part;
      const [from, to] = args.length === 1 ? [1, whole(args[0], 1)] : [whole(args[0], 1), whole(args[1], 2)];
      if (args.length > 2) return fail('wrong number of arguments');
      if (from > to) return fail(`bad argument #${args.length} to 'random' (interval is empty)`);
      return Math.floor(part * (to - from + 1)) + from;
    },
    randomseed: (seed) => {
      state = (BigInt.asUintN(32, BigInt(whole(seed, 1))) << 16n) | 0x330en;
      return none;
    },
  };
}

const whole = (value: Value, place: number): number => Math.trunc(number(value, place, 'random'));
