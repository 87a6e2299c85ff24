/** Checks the options in a scenario against their schema, because its file is loaded without a type check. */
import { numberRulesOf, wrongName, wrongValue } from '../../../sim/faults/nemesis/option-schema.ts';
import type { SchemaOf } from '../../../sim/faults/nemesis/option-schema.ts';
import { withUnquoted } from './check-numbers.ts';
import { ScenarioError } from '../input/scenario-error.ts';

/**
 * Prints a warning for each number that is likely a slip.
 * @param what the function that has these options, for the message: `mix()`
 * @returns the options to go on with, in which numbers in strings are numbers
 * @throws ScenarioError if an option is unknown, or has a value that the schema refuses
 */
export function checkOptions<O extends object>(what: string, given: O, schema: SchemaOf<NoInfer<O>>): O {
  checkNames(`options of ${what}`, given, Object.keys(schema));
  return checkFields(what, given, schema);
}

/** As `checkOptions`, for an object that `what` names itself, such as `job "migrate"`. */
export function checkFields<O extends object>(what: string, given: O, schema: SchemaOf<NoInfer<O>>): O {
  checkNames(what, given, Object.keys(schema));
  const wrong = wrongValue(what, given, schema);
  if (wrong !== null) throw new ScenarioError(wrong.message, wrong.next);
  return withUnquoted(given, numberRulesOf<O>(schema));
}

/** @throws ScenarioError if `given` has an unknown name, with the nearest known name */
export function checkNames(what: string, given: unknown, known: readonly string[]): void {
  const wrong = wrongName(what, given, known);
  if (wrong !== null) throw new ScenarioError(wrong.message, wrong.next);
}
