/** Finds misspelled names in a scenario. The file of a scenario is loaded without a type check. */
import { wrongName, type NamesOf } from '../../../sim/faults/nemesis/option-names.ts';
import { ScenarioError } from '../input/scenario-error.ts';

/**
 * @param what the object, for the message: `mix()`
 * @throws ScenarioError if `given` has an unknown name, with the nearest known names
 */
export function checkNames<O>(what: string, given: O, names: NamesOf<NoInfer<O>>): void {
  const wrong = wrongName(what, given, names);
  if (wrong !== null) throw new ScenarioError(wrong.message, wrong.next);
}
