/** Refuses a history that lacks what its model needs, because a verdict on it would mean nothing. */
import { missingOfAnswer, missingOfQuestion } from '../../../properties/history/formats/missing-fields.ts';
import type { ParsedHistory } from '../../../properties/history/formats/parse-history.ts';
import { BadModel } from '../../../properties/history/linearizability/bad-model.ts';
import type { AnyModel } from '../../../properties/history/linearizability/model.ts';
import { shownValue } from '../../../properties/history/linearizability/models/json-value.ts';
import {
  isBlankRead,
  lacksReads,
} from '../../../properties/history/linearizability/models/transaction-steps.ts';
import { MemoryFull } from '../../../properties/history/linearizability/search/progress.ts';
import { inputTooLarge } from '../../engine/input/heap-room.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { shownName } from './history-input.ts';
import { nameOfOperation, type OperationCounts } from './operation-counts.ts';

/** @throws InputError BAD_OPERATION for the first operation that lacks a field the model needs */
export function checkFields(file: string, model: AnyModel, { operations, lineOf }: ParsedHistory): void {
  operations.forEach(({ op, outcome, value }, place) => {
    if (model.handles?.(op) === false) return;
    const question = missingOfQuestion(model.name, op);
    const missing = question ?? missingOfAnswer(model.name, op, outcome, value);
    if (missing !== null) throw unsaid(file, lineOf(place, question === null), missing);
  });
}

/** @throws InputError BAD_OPERATION for the first transaction that does not tell what it has read */
export function checkReads(file: string, { operations, fitting, lineOf }: ParsedHistory): void {
  const hasNoOthers = fitting.models.includes('transactions');
  const place = operations.findIndex((o) => lacksReads(o) || (hasNoOthers && isBlankRead(o)));
  if (place < 0) return;
  const { op, value } = operations[place]!;
  const why = `${nameOfOperation(op)} ended ok with ${shownValue(value ?? null)}, but a transaction returns its steps in their order, with the values that it read`;
  throw unsaid(file, lineOf(place, true), why);
}

const tryOperation =
  'try: record what the model needs, or name another --model; docs/reference/models.md lists the operations of each model';

/** The error for an operation that lacks a field the model needs. @param line its line, if known */
export function unsaid(file: string, line: number | undefined, missing: string): InputError {
  const where = line === undefined ? '' : `, line ${line}`;
  return new InputError('BAD_OPERATION', `${shownName(file)}${where}: ${missing}.`, [tryOperation]);
}

/**
 * @throws InputError UNFIT_MODEL if the model knows none of the operations: its verdict would mean nothing
 */
export function checkFit(
  file: string,
  model: Pick<AnyModel, 'name'>,
  { isKnown, notChecked, ok, unknown, names }: OperationCounts,
): void {
  if (isKnown && (notChecked === 0 || notChecked < ok + unknown)) return;
  throw new InputError(
    'UNFIT_MODEL',
    `${shownName(file)} has no operation that the model ${model.name} knows (${names.join(', ')}).`,
    ['try: … --model NAME, with a model that has these operations'],
  );
}

/**
 * Converts errors of models: an operation that a model rejects is bad input, and so is any error of a user's
 * model.
 */
export function refused(error: unknown, file: string, modelFile: string | null): unknown {
  if (error instanceof InputError) return error;
  if (error instanceof MemoryFull) return inputTooLarge(shownName(file));
  const { code, message, stack } = error as Partial<Error> & { code?: unknown };
  if (code === 'BAD_OPERATION') {
    return new InputError('BAD_OPERATION', `${shownName(file)}: ${message ?? ''}`, [tryOperation]);
  }
  if (error instanceof BadModel) {
    return new InputError('BAD_MODEL', `${modelFile ?? shownName(file)}: ${error.message}`, [
      'try: fix the model; docs/histories/check.md#a-model-of-your-own shows one in ten lines',
    ]);
  }
  if (modelFile === null) return error;
  const text = message ?? String(error);
  return new InputError(
    'MODEL_THREW',
    `${modelFile} threw an error while checking ${shownName(file)}: ${text}`,
    ['try: fix the model; --debug prints the stack trace'],
    stack ?? text,
  );
}
