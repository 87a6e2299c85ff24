/** Records what a program compares a request's values with, as in `['card', 'cash'].includes(method)`. */
import { types } from 'node:util';
import { isObject } from '../../../../../core/text/plain-data.ts';
import { proxyTargets } from '../../../../../sim/programs/index.ts';
import type { Comparison, Operand } from '../observed.ts';
import { entriesOf, isPlain, peek } from '../values.ts';
import type { Notes } from './notes.ts';

const CHOICES_MAX = 24;
const TEXT_MAX = 500;
const OBJECT_ID = '^[0-9a-f]{24}$';

/** Undefined: it is no plain value. */
function operandOf(value: unknown): Operand | undefined {
  if (typeof value === 'string') return value.length > TEXT_MAX ? undefined : value;
  if (typeof value === 'number') return Number.isFinite(value) ? value : undefined;
  if (typeof value === 'boolean') return value;
  if (types.isDate(value)) return operandOf(Date.prototype.getTime.call(value));
  return value == null ? null : undefined;
}

export function noteComparison(notes: Notes, kind: Comparison['kind'], a: unknown, b: unknown): void {
  const left = operandOf(a);
  const right = operandOf(b);
  if (left === undefined || right === undefined || (left === null && right === null)) return;
  if (left === null && kind !== 'equal' && kind !== 'order') return;
  const isDate = kind === 'order' && (types.isDate(a) || types.isDate(b));
  notes.compared({ kind: isDate ? 'date' : kind, left, right });
}

export function noteChoices(notes: Notes, value: unknown, choices: Iterable<unknown>): void {
  let count = 0;
  for (const choice of choices) {
    if ((count += 1) > CHOICES_MAX) return;
    noteComparison(notes, 'equal', value, choice);
  }
}

export function noteKeys(notes: Notes, key: unknown, table: unknown): void {
  if (!isPlain(table)) return;
  const keys = entriesOf(table, CHOICES_MAX).map(([one]) => one);
  noteChoices(notes, key, keys);
}

type Listener = (notes: Notes, given: readonly unknown[], result: unknown) => void;

/** What a call of this method compares. Undefined: nothing. */
export function comparerOf(object: unknown, method: string): Listener | undefined {
  if (typeof object === 'string') return ofText(object, method);
  if (typeof object === 'function') return ofClass(object, method);
  if (!isObject(object)) return undefined;
  switch (method) {
    case 'includes':
    case 'indexOf':
      if (types.isProxy(proxyTargets.get(object) ?? object) || !Array.isArray(object)) return undefined;
      return (notes, [value]) => {
        const items = entriesOf(object, CHOICES_MAX).map(([, item]) => item);
        noteChoices(notes, value, items);
      };
    case 'has':
    case 'get':
      if (types.isSet(object))
        return (notes, [value]) => noteChoices(notes, value, Set.prototype.keys.call(object));
      if (!types.isMap(object)) return undefined;
      return (notes, [value], result) => {
        if (method === 'has' || result === undefined)
          noteChoices(notes, value, Map.prototype.keys.call(object));
      };
    case 'test':
    case 'exec':
      return types.isRegExp(object)
        ? (notes, [text], result) => notePattern(notes, text, object, result)
        : undefined;
    case 'hasOwnProperty':
      return (notes, [key]) => noteKeys(notes, key, object);
    default:
      return undefined;
  }
}

function ofText(text: string, method: string): Listener | undefined {
  if (method === 'match') return (notes, [pattern], result) => notePattern(notes, text, pattern, result);
  if (method === 'includes') return (notes, [part]) => noteComparison(notes, 'equal', text, part);
  if (method !== 'startsWith') return undefined;
  return (notes, [start], result) => {
    if (result === false) noteComparison(notes, 'prefix', text, start);
  };
}

function ofClass(owner: object, method: string): Listener | undefined {
  const wants =
    (type: string): Listener =>
    (notes, [value]) =>
      noteComparison(notes, 'type', value, type);
  if (owner === Array && method === 'isArray') return wants('array');
  if (owner === Number && /^(is(Safe)?Integer|parseInt)$/.test(method)) return wants('integer');
  if (owner === Number && /^(isNaN|isFinite|parseFloat)$/.test(method)) return wants('number');
  if (owner === Object && method === 'hasOwn') return (notes, [table, key]) => noteKeys(notes, key, table);
  if (method === 'parse' && peek(owner, 'UTC') !== undefined) return wants('date');
  if (method !== 'isValid' || peek(owner, 'createFromHexString') === undefined) return undefined;
  return (notes, [text], result) => {
    if (result === false) noteComparison(notes, 'pattern', text, OBJECT_ID);
  };
}

function notePattern(notes: Notes, text: unknown, pattern: unknown, result: unknown): void {
  if (!result && typeof text === 'string' && types.isRegExp(pattern))
    noteComparison(notes, 'pattern', text, pattern.source);
}
