/**
 * Finds missing information that would make a history linearizable: the initial value, and whether a failed
 * compare-and-set compared anything. Recorders often leave both out, so a violation that depends on them says
 * so.
 */
import type { ParsedHistory } from '../../properties/history/formats/parse-history.ts';
import { checkLinearizable } from '../../properties/history/linearizability/check.ts';
import type { CheckOptions, NotLinearizable } from '../../properties/history/linearizability/check.ts';
import type { AnyModel } from '../../properties/history/linearizability/model.ts';
import { typedValue } from './check/choose-model.ts';

/** A sentence with advice, or an empty text. @param model a built-in model with its default initial value */
export function hintSentence(
  model: AnyModel,
  { operations, format }: Pick<ParsedHistory, 'operations' | 'format'>,
  found: NotLinearizable,
  options: CheckOptions,
): string {
  // The checker has already said what this explains.
  if (found.firstValue !== undefined)
    return ` If that is correct, add --initial ${typedValue(found.firstValue)}.`;
  if (format === 'json-lines') return '';
  const compared = operations.filter(
    ({ op, value }) => !((op as { f?: unknown }).f === 'cas' && value === false),
  );
  return compared.length < operations.length && checkLinearizable(model, compared, options).verdict === 'ok'
    ? ' If the cas operations with :fail never compared anything, the history may be correct: record them with their :error.'
    : '';
}

/**
 * Operations unknown to the model are skipped, although they may have changed the object.
 * @param names of these operations
 */
export function unjudgedSentence(model: AnyModel, names: readonly string[]): string {
  return ` The model ${model.name} ignores ${names.join(', ')}. If these operations change the object, the verdict may be wrong.`;
}
