/**
 * Finds missing information that would make a history linearizable: the initial value, and whether a failed
 * compare-and-set compared anything. Recorders often leave both out, so a violation that depends on them says
 * so.
 */
import type { NamedOp } from '../../properties/history/formats/meaning.ts';
import type { ParsedHistory } from '../../properties/history/formats/parse-history.ts';
import type { CheckOptions, NotLinearizable } from '../../properties/history/linearizability/check.ts';
import { faultsInForce, type HistoryFault } from '../../properties/history/history-fault.ts';
import { forPeople } from '../../properties/history/linearizability/explain/for-people.ts';
import type { AnyModel } from '../../properties/history/linearizability/model.ts';
import { typedValue } from './check/choose-model.ts';
import { passesUnlessStrict } from './check/failed-cas.ts';

/** A sentence with advice, or an empty text. @param model a built-in model with its default initial value */
export function hintSentence(
  model: AnyModel,
  history: ParsedHistory,
  found: NotLinearizable,
  options: CheckOptions,
): string {
  // The checker has already said what this explains.
  if (found.firstValue !== undefined)
    return ` If that is correct, add --initial ${typedValue(found.firstValue)}.`;
  const isNilRead = (found.operation.op as NamedOp | null)?.f === 'read' && found.operation.value === null;
  if (isNilRead && (model.name === 'counter' || model.name === 'set'))
    return ` A ${model.name} never returns nil. If that stands for an empty one, leave out --model.`;
  return passesUnlessStrict(model, history, options)
    ? ' The history fails only with --strict-cas. If a failed cas may have compared nothing, as in Jepsen, use --no-strict-cas.'
    : '';
}

/**
 * Operations unknown to the model are skipped, although they may have changed the object.
 * @param names of these operations
 */
export function uncheckedSentence(model: AnyModel, names: readonly string[]): string {
  return ` The model ${model.name} ignores ${names.join(', ')}. If these operations change the object, the verdict may be wrong.`;
}

/** For a history that has passed without some of its operations. @param names of these operations */
export function uncheckedWarning(model: AnyModel, names: readonly string[]): string {
  return `The responses to ${names.join(', ')} were not checked, because the model ${model.name} has no such operation.`;
}

/** For a history in which no response could have contradicted the model. */
export function untestedWarning(model: AnyModel, { ok }: { readonly ok: number }): string {
  const why =
    ok === 0
      ? 'No operation got a response'
      : `No response could have contradicted the model ${model.name}, because none shows the state of the object`;
  return `${why}. Any system would pass this history. Record one in which reads succeed.`;
}

/**
 * Says between which actions of the nemesis the wrong response came, and which earlier faults were still in
 * force. Empty if there was no action before it.
 */
export function faultSentence(
  faults: readonly HistoryFault[],
  { operation }: NotLinearizable,
  response = 'The response',
): string {
  const before = faults.findLast(({ after }) => after < operation.completedAt);
  if (before === undefined) return '';
  const next = faults.find(({ after }) => after >= operation.completedAt);
  const until = next === undefined ? '' : `, and before its “${forPeople(next.name)}”`;
  const earlier = faultsInForce(faults, operation.completedAt).filter(({ name }) => name !== before.name);
  const names = [...new Set(earlier.map(({ name }) => `“${forPeople(name)}”`))];
  const inForce = names.length === 0 ? '' : ` Still in force: ${names.join(', ')}.`;
  return ` ${response} came after the nemesis’s “${forPeople(before.name)}”${until}.${inForce}`;
}

/** Joins the warnings that apply to one history; `null` if none does. */
export function joinWarnings(warnings: readonly (string | null | undefined)[]): string | null {
  return warnings.filter((text) => text != null).join(' ') || null;
}
