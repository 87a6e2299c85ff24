/**
 * Finds fields that a built-in model needs and a file left out. JSON has no `undefined`: a recorder without a
 * value omits the field. A missing field must not count as "any value".
 */
import type { Outcome } from '../../../core/observe.ts';
import type { NamedOp } from './meaning.ts';
import { answersDone, given, operationsOfKind } from './operation-names.ts';

/** By operation: the fields of its request. */
const asks: { readonly [f: string]: readonly string[] } = {
  ...Object.fromEntries([...given].map((f) => [f, ['value']])),
  cas: ['from', 'to'],
  txn: ['ops'],
};
/** For versioned registers, whose cas compares versions. */
const versionedCas = ['version', 'value'];
/** Operations that exist only for their answer. */
const answers = operationsOfKind('read', 'query');
/** Models with their own format of answers. */
const ownAnswers = new Set(['register', 'siblings', 'lock', 'barrier']);

/**
 * The problem with the request: `a cas without "from"`; `null`: none.
 * @param model the name of a built-in model
 */
export function missingOfQuestion(model: string, op: unknown): string | null {
  const { f } = (op ?? {}) as NamedOp;
  const needed = f === 'cas' && model === 'register' ? versionedCas : Object.hasOwn(asks, f) ? asks[f]! : [];
  const lacks = (field: string): boolean => (op as { [field: string]: unknown })[field] === undefined;
  if (!needed.some(lacks)) return null;
  const missing = needed.filter(lacks);
  return `${f} needs ${needed.map((field) => `"${field}"`).join(' and ')}, and has no ${missing.map((field) => `"${field}"`).join(' nor ')}`;
}

/** The problem with the answer; `null`: none. @param model the name of a built-in model */
export function missingOfAnswer(model: string, op: unknown, outcome: Outcome, value: unknown): string | null {
  const { f } = (op ?? {}) as NamedOp;
  if (outcome !== 'ok') return null;
  if (value === undefined && answers.has(f)) {
    return `${f} ended ok and has no "value", which says what was answered; null, where nothing was there`;
  }
  if (f === 'txn' && (value ?? null) === null && readsAnything(op)) {
    return 'txn ended ok and has no "value", which says what its steps read';
  }
  if (model === 'fenced-mutex' && f === 'acquire' && typeof value !== 'number' && value !== false) {
    return 'acquire ended ok without a token: its "value" is a number, or false where it was refused';
  }
  if (value === null && model === 'kv' && f === 'get') {
    return 'get has the "value" null, and returns a text: "" where the key was never written';
  }
  if (value === null && answersDone.has(f) && !ownAnswers.has(model)) {
    return `${f} has the "value" null, and returns true where it was done, false where it was refused`;
  }
  return null;
}

function readsAnything(op: unknown): boolean {
  const { ops } = op as { readonly ops?: unknown };
  return (
    Array.isArray(ops) &&
    ops.some((step: unknown) => Array.isArray(step) && (step[0] === 'r' || step[0] === 'read'))
  );
}
