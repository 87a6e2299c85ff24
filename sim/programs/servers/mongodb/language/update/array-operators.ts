/** The operators of updates that add elements to an array, or take them out. */
import { BSONRegExp } from 'bson';
import { integerOf } from '../../values/numbers.ts';
import { keyOf } from '../../values/order.ts';
import { show } from '../../values/text.ts';
import { typeOf } from '../../values/types.ts';
import type { Doc, Value } from '../../values/value.ts';
import { isArray, isDoc } from '../../values/value.ts';
import { fail, firstName, isOperator } from '../fields.ts';
import { compileElementTest, compileFilter } from '../filter/filter.ts';
import { equalTo } from '../filter/tests.ts';
import { compileArraySort } from '../sort.ts';
import type { Context } from '../types.ts';
import type { Change } from './edit.ts';
import { absent } from './edit.ts';
import type { Operator } from './field-operators.ts';
import { idOf } from './field-operators.ts';

function integerIn(spec: Doc, name: string): number | undefined {
  const value = spec.get(name);
  if (value === undefined) return undefined;
  return (
    integerOf(value) ??
    fail('BadValue', `The value for ${name} must be an integer value but was given type: ${typeOf(value)}`)
  );
}

function without(isUnwanted: (element: Value) => boolean): Change {
  return (old, place) => {
    if (old === undefined) return absent(place);
    if (!isArray(old)) fail('BadValue', 'Cannot apply $pull to a non-array value');
    return old.some(isUnwanted) ? old.filter((element) => !isUnwanted(element)) : old;
  };
}

function compilePull(operand: Value, context: Context): (element: Value) => boolean {
  const isLogical = isDoc(operand) && ['$and', '$or', '$nor'].includes(firstName(operand));
  if (operand instanceof BSONRegExp || (isOperator(operand) && !isLogical)) {
    const filter = compileFilter(new Map([['element', operand]]), context);
    return (element) => filter(new Map([['element', element]])) !== null;
  }
  if (!isDoc(operand)) return equalTo(operand, context.collator);
  const test = compileElementTest(operand, context);
  return (element) => isDoc(element) && test(element);
}

export const arrayOperators: Readonly<Record<string, Operator>> = {
  $push(operand, context) {
    const spec: Doc = isDoc(operand) && operand.has('$each') ? operand : new Map([['$each', [operand]]]);
    const each = spec.get('$each');
    if (!isArray(each))
      fail('BadValue', `The argument to $each in $push must be an array but it was of type: ${typeOf(each)}`);
    const unknown = [...spec.keys()].find(
      (name) => !['$each', '$position', '$slice', '$sort'].includes(name),
    );
    if (unknown !== undefined) fail('BadValue', `Unrecognized clause in $push: ${unknown}`);
    const position = integerIn(spec, '$position') ?? Infinity;
    const slice = integerIn(spec, '$slice') ?? Infinity;
    const sort = spec.has('$sort') ? compileArraySort(spec.get('$sort')!, context) : undefined;
    return (old = [], { doc, parts }) => {
      if (!isArray(old))
        fail(
          'BadValue',
          `The field '${parts.join('.')}' must be an array but is of type ${typeOf(old)} in document ${idOf(doc)}`,
        );
      const pushed = [...old.slice(0, position), ...each, ...old.slice(position)];
      const sorted = sort?.(pushed) ?? pushed;
      return slice < 0 ? sorted.slice(slice) : sorted.slice(0, slice);
    };
  },
  $addToSet(operand, { collator }) {
    const hasEach = isDoc(operand) && firstName(operand) === '$each';
    const each = hasEach ? operand.get('$each') : [operand];
    if (!isArray(each))
      fail(
        'TypeMismatch',
        `The argument to $each in $addToSet must be an array but it was of type ${typeOf(each)}`,
      );
    if (hasEach && operand.size > 1)
      fail('BadValue', `Found unexpected fields after $each in $addToSet: ${show(operand)}`);
    return (old = [], { parts }) => {
      if (!isArray(old))
        fail(
          'BadValue',
          `Cannot apply $addToSet to non-array field. Field named '${parts.at(-1)}' has non-array type ${typeOf(old)}`,
        );
      const keys = new Set(old.map((element) => keyOf(element, collator)));
      const added = each.filter((element) => keys.size < keys.add(keyOf(element, collator)).size);
      return added.length > 0 ? [...old, ...added] : old;
    };
  },
  $pop(operand) {
    const end = integerOf(operand);
    if (end !== 1 && end !== -1) fail('FailedToParse', `$pop expects 1 or -1, found: ${show(operand)}`);
    return (old, place) => {
      if (old === undefined) return absent(place);
      if (!isArray(old))
        fail(
          'TypeMismatch',
          `Path '${place.parts.join('.')}' contains an element of non-array type '${typeOf(old)}'`,
        );
      return end === 1 ? old.slice(0, -1) : old.slice(1);
    };
  },
  $pull: (operand, context) => without(compilePull(operand, context)),
  $pullAll(operand, { collator }) {
    if (!isArray(operand))
      fail('BadValue', `$pullAll requires an array argument but was given a ${typeOf(operand)}`);
    const keys = new Set(operand.map((element) => keyOf(element, collator)));
    return without((element) => keys.has(keyOf(element, collator)));
  },
};
