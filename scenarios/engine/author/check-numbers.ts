/** Finds wrong numbers in a scenario. The file of a scenario is loaded without a type check. */
import { wrongNumber, type NumberRule, type NumberRules } from '../../../sim/nemesis/option-numbers.ts';
import { ScenarioError } from '../input/scenario-error.ts';

/**
 * Prints a warning for each likely slip.
 * @param what the function that has these options, for the message: `mix()`
 * @param prefix the path of nested options: `network.`
 * @throws ScenarioError if a value can mean nothing
 */
export function checkNumbers<O>(
  what: string,
  given: O | undefined,
  rules: NumberRules<NoInfer<O>>,
  prefix = '',
): void {
  const wrong = wrongNumber<O>(what, given, rules, prefix);
  if (wrong !== null) throw new ScenarioError(wrong.message, wrong.next);
}

/** As `checkNumbers`, for each element of a list. */
export function checkList(
  what: string,
  name: string,
  list: readonly unknown[] | undefined,
  rule: NumberRule,
): void {
  list?.forEach((value, i) => checkNumbers(what, { [`${name}[${i}]`]: value }, { [`${name}[${i}]`]: rule }));
}

/** @throws ScenarioError if it is no number, with which all runs would be alike */
export function checkSeed(what: string, seed: number): void {
  checkNumbers(what, { seed }, { seed: { takes: 'a whole number', example: 1, accepts: Number.isFinite } });
}
