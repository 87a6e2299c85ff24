/**
 * Chooses the model for a history: the requested one, the one that the history names, or the only one that
 * fits.
 */
import { parseWithAllDigits } from '../../../properties/history/formats/exact-numbers.ts';
import type { FirstValue } from '../../../properties/history/formats/history-event.ts';
import type { CheckResult } from '../../../properties/history/linearizability/check.ts';
import { startingWith } from '../../../properties/history/linearizability/first-value.ts';
import type { AnyModel } from '../../../properties/history/linearizability/model.ts';
import { modelNamed, modelNames } from '../../../properties/history/linearizability/models-by-name.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { shownName } from './history-input.ts';
import { verdictsInWords } from './several-models.ts';

/** Parses `--initial VALUE`: JSON, or else a plain text. */
export function firstValue(text: string): FirstValue {
  try {
    return { value: parseWithAllDigits(text) };
  } catch {
    return { value: text };
  }
}

/** Writes a value so that a shell passes it to `--initial` unchanged. */
export function typedValue(value: unknown): string {
  const text = JSON.stringify(value);
  return /^[\w.-]+$/.test(text) ? text : `'${text.replace(/'/g, `'\\''`)}'`;
}

/** Returns the model with this initial value. @throws InputError BAD_INITIAL if the model has none */
export function withFirstValue(
  model: AnyModel,
  initial: FirstValue | null,
  modelFile: string | null,
): AnyModel {
  if (initial === null) return model;
  const canBegin = (model.firstValue?.stateOf(initial.value) ?? null) !== null;
  if (modelFile === null && canBegin) return startingWith(model, initial.value);
  const shown = JSON.stringify(initial.value);
  throw modelFile === null
    ? new InputError('BAD_INITIAL', `the model ${model.name} cannot start with ${shown}.`, [
        `try: without --initial; ${modelNames.filter((name) => modelNamed(name).firstValue !== undefined).join(', ')} accept an initial value`,
      ])
    : new InputError(
        'BAD_INITIAL',
        `${modelFile} defines the initial state of its model itself; got --initial ${shown}.`,
        ['try: return that state from its init()'],
      );
}

/**
 * The error that asks the user to name a model.
 * @param names names of the operations in the history
 */
export function whichModel(
  file: string,
  names: readonly string[],
  { models, isOpen }: { readonly models: readonly string[]; readonly isOpen: boolean },
): InputError {
  const asked =
    isOpen && models.length > 0
      ? `only ${names.join(', ')}, which many kinds of object have`
      : names.join(', ');
  const [first] = models;
  const fit =
    first === undefined
      ? ', and no built-in model has these operations with such responses'
      : `; it could be ${listed(models.map(withArticle))}`;
  return new InputError(
    'WHICH_MODEL',
    `${shownName(file)} does not say which model it belongs to: it has ${asked}${fit}.`,
    [
      first === undefined
        ? 'try: … --model FILE.ts, with a model of your own; docs/reference/models.md lists the built-in ones'
        : `try: … --model ${first}, or --model FILE.ts with a model of your own`,
    ],
  );
}

/** The error for a history whose verdict depends on which of the fitting models is the right one. */
export function modelsDisagree(
  file: string,
  names: readonly string[],
  verdicts: readonly { readonly model: string; readonly result: CheckResult }[],
): InputError {
  const [why = ''] = verdicts.flatMap(({ model, result }) =>
    result.verdict === 'violation' && result.headline !== undefined
      ? [` As ${model}: ${result.headline}.`]
      : [],
  );
  return new InputError(
    'WHICH_MODEL',
    `${shownName(file)} does not say which model it belongs to: it has ${names.join(', ')}, and is ${verdictsInWords(verdicts)}.${why}`,
    [`try: … --model ${verdicts[0]!.model}, or whichever of these your system promises to be`],
  );
}

function withArticle(name: string): string {
  return `${/^[aeiou]/.test(name) ? 'an' : 'a'} ${name}`;
}

/** `a, b or c`. */
function listed(names: readonly string[]): string {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} or ${names.at(-1)!}`;
}
