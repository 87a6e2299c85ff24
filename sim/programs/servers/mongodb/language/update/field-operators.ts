/** The operators of updates that give a field a new value. */
import { Int32, Timestamp } from 'bson';
import { add, bigintOf, isIntegral, multiply, narrowed } from '../../values/arithmetic.ts';
import type { Numeric } from '../../values/numbers.ts';
import { isNumeric } from '../../values/numbers.ts';
import { compare } from '../../values/order.ts';
import { show } from '../../values/text.ts';
import { typeOf } from '../../values/types.ts';
import type { Doc, Value } from '../../values/value.ts';
import { int, isDoc } from '../../values/value.ts';
import { entryOf, fail } from '../fields.ts';
import type { Context } from '../types.ts';
import type { Change } from './edit.ts';

export type Operator = (operand: Value, context: Context, path: string) => Change;

export function idOf(doc: Doc): string {
  return doc.has('_id') ? `{_id: ${show(doc.get('_id')!)}}` : '{no id}';
}

function arithmetic(name: string, verb: string, operate: (a: Numeric, b: Numeric) => Numeric): Operator {
  return (operand, _, path) => {
    if (!isNumeric(operand))
      fail('TypeMismatch', `Cannot ${verb} with non-numeric argument: {${path}: ${show(operand)}}`);
    return (old, { doc, parts }) => {
      if (old === undefined) return operate === add ? operand : operate(int(0), operand);
      if (!isNumeric(old))
        fail(
          'TypeMismatch',
          `Cannot apply ${name} to a value of non-numeric type. ${idOf(doc)} has the field '${parts.at(-1)}' of non-numeric type ${typeOf(old)}`,
        );
      const result = operate(old, operand);
      if (isIntegral(old) && isIntegral(operand) && !isIntegral(result))
        fail(
          'BadValue',
          `Failed to apply ${name} operations to current value (${show(old)}) for document ${idOf(doc)}`,
        );
      return result;
    };
  };
}

function extreme(direction: number): Operator {
  return (operand, { collator }) =>
    (old) =>
      old === undefined || compare(operand, old, collator) === direction ? operand : old;
}

const bitwise: Readonly<Record<string, (a: bigint, b: bigint) => bigint>> = {
  and: (a, b) => a & b,
  or: (a, b) => a | b,
  xor: (a, b) => a ^ b,
};

export const fieldOperators: Readonly<Record<string, Operator>> = {
  $set: (operand) => () => operand,
  $setOnInsert:
    (operand) =>
    (old, { isInsert }) =>
      isInsert ? operand : old,
  $unset: () => () => undefined,
  $inc: arithmetic('$inc', 'increment', add),
  $mul: arithmetic('$mul', 'multiply', multiply),
  $min: extreme(-1),
  $max: extreme(1),
  $currentDate(operand, { now }) {
    const type = typeof operand === 'boolean' ? 'date' : isDoc(operand) && operand.get('$type');
    if (type === 'date') return () => now;
    if (type === 'timestamp') return () => new Timestamp({ t: Math.floor(now.getTime() / 1000), i: 1 });
    return fail(
      'BadValue',
      `${typeOf(operand)} is not valid type for $currentDate. Please use a boolean ('true') or a $type expression ({$type: 'timestamp/date'}).`,
    );
  },
  $bit(operand) {
    const malformed = (): never =>
      fail('BadValue', `The $bit modifier takes {and/or/xor: integer}, not ${show(operand)}`);
    const steps = (isDoc(operand) && operand.size > 0 ? [...operand] : malformed()).map(([name, mask]) => ({
      operate: entryOf(bitwise, name) ?? malformed(),
      mask: isIntegral(mask) ? mask : malformed(),
    }));
    return (old = int(0), { doc }) =>
      steps.reduce<Value>((value, { operate, mask }) => {
        if (!isIntegral(value))
          fail('BadValue', `Cannot apply $bit to a value of non-integral type. ${idOf(doc)}`);
        const mayBeInt = value instanceof Int32 && mask instanceof Int32;
        return narrowed(operate(bigintOf(value), bigintOf(mask)), mayBeInt);
      }, old);
  },
};
