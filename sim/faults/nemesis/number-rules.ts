/** The kinds of numbers that several options take. */
import type { NumberRule } from './option-numbers.ts';

const MILLION = 1_000_000;

export const rate: NumberRule = {
  takes: 'parts per million, from 0 to 1000000 (50000 is 5 %)',
  example: 50_000,
  accepts: (ppm) => ppm >= 0,
  doubt(ppm) {
    if (ppm > MILLION) return 'The unit is parts per million, so 1000000 is already 100 %.';
    if (ppm === 0 || ppm >= 1) return undefined;
    const meant = Math.round(ppm * MILLION);
    return `The unit is parts per million, so that is almost nothing. For ${meant / 10_000} %, write ${meant}.`;
  },
};

export const fraction: NumberRule = {
  takes: 'a fraction from 0 to 1',
  example: 0.5,
  accepts: (value) => value >= 0 && value < Infinity,
  doubt: (value) => (value > 1 ? 'It is a fraction, so 1 is already 100 %. For 50 %, write 0.5.' : undefined),
};

export const frequency: NumberRule = {
  takes: 'a relative frequency, which is a whole number of 0 or more',
  example: 1,
  accepts: (value) => value >= 0 && value < Infinity,
  doubt: (value) =>
    Number.isInteger(value)
      ? undefined
      : 'Only whole numbers keep their proportions: with 0.7 and 0.3, the second is never drawn. Write 7 and 3.',
};

/** How many faults may overlap. */
export const overlap: NumberRule = {
  ...count(0),
  doubt: (value) => (value === 0 ? 'So this fault never happens. Write 1 or more.' : doubtOfFraction(value)),
};

export const milliseconds: NumberRule = {
  takes: 'milliseconds, 0 or more',
  example: 100,
  accepts: (ms) => ms >= 0 && ms < Infinity,
};

export const microseconds: NumberRule = { ...count(0, 20_000), takes: 'whole microseconds, 0 or more' };

/** A number of things. It may be Infinity, which means no limit. */
export function count(least: number, example = least + 1): NumberRule {
  return {
    takes: `a whole number of ${least} or more`,
    example,
    accepts: (value) => value >= least,
    doubt: doubtOfFraction,
  };
}

/** For an option with which anything but such a number fails in the run. */
export function integer(least: number, most: number, example: number): NumberRule {
  return {
    takes: `a whole number from ${least} to ${most}`,
    example,
    accepts: (value) => Number.isInteger(value) && value >= least && value <= most,
    isStrict: true,
  };
}

export function finite(rule: NumberRule): NumberRule {
  return { ...rule, accepts: (value) => Number.isFinite(value) && rule.accepts(value) };
}

export function orRange(rule: NumberRule): NumberRule {
  return { ...rule, isRange: true };
}

/** The same rule for each field of an object. */
export function forAll(given: object | undefined, rule: NumberRule): { [name: string]: NumberRule } {
  return Object.fromEntries(Object.keys(given ?? {}).map((name) => [name, rule]));
}

function doubtOfFraction(value: number): string | undefined {
  return Math.floor(value) === value
    ? undefined
    : 'It should be a whole number. Check its unit, or round it.';
}
