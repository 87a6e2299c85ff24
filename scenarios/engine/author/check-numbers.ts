/** Finds wrong numbers in a scenario. The file of a scenario is loaded without a type check. */
import {
  unquoted,
  wrongNumber,
  type NumberRule,
  type NumberRules,
} from '../../../sim/faults/nemesis/option-numbers.ts';
import { ScenarioError } from '../input/scenario-error.ts';

/**
 * Prints a warning for each likely slip.
 * @param what the function that has these options, for the message: `mix()`
 * @param prefix the path of nested options: `network.`
 * @returns the options to go on with, in which numbers in strings are numbers
 * @throws ScenarioError if a value can mean nothing
 */
export function checkNumbers<O>(
  what: string,
  given: O,
  rules: NumberRules<NoInfer<NonNullable<O>>>,
  prefix = '',
): O {
  if (given == null) return given;
  const wrong = wrongNumber(what, given, rules, prefix);
  if (wrong !== null) throw new ScenarioError(wrong.message, wrong.next);
  return withUnquoted(given, rules);
}

/** `given`, in which the options that take numbers have no numbers in strings. */
export function withUnquoted<O>(given: O, rules: NumberRules<NoInfer<NonNullable<O>>>): O {
  const names = Object.keys(rules) as (keyof O)[];
  const quoted = names.filter((name) => [given[name]].flat().some((one) => typeof one === 'string'));
  if (quoted.length === 0) return given;
  return { ...given, ...Object.fromEntries(quoted.map((name) => [name, unquoted(given[name])])) };
}

/** As `checkNumbers`, for each element of a list. */
export function checkList<L extends readonly unknown[] | undefined>(
  what: string,
  name: string,
  list: L,
  rule: NumberRule,
): L {
  list?.forEach((value, i) => checkNumbers(what, { [`${name}[${i}]`]: value }, { [`${name}[${i}]`]: rule }));
  return unquoted(list);
}

/** @throws ScenarioError if it is no number, with which all runs would be alike */
export function checkSeed(what: string, seed: number): number {
  const rule = { takes: 'a whole number', example: 1, accepts: Number.isFinite };
  return checkNumbers(what, { seed }, { seed: rule }).seed;
}
