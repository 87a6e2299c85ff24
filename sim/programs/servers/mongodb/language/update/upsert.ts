/** An upsert copies the equalities of its filter into the new document. */
import { BSONRegExp } from 'bson';
import type { Doc, Value } from '../../values/value.ts';
import { isArray, isDoc } from '../../values/value.ts';
import { fail, isOperator, split } from '../fields.ts';
import type { Step } from './steps.ts';
import { applied, conflictOf } from './steps.ts';

function valuesOf(condition: Value): readonly Value[] {
  if (condition instanceof BSONRegExp) return [];
  if (!isDoc(condition) || !isOperator(condition)) return [condition];
  return [...condition].flatMap(([name, operand]) => {
    if (name === '$eq') return [operand];
    const isEquality = isArray(operand) && (name === '$all' || (name === '$in' && operand.length === 1));
    return isEquality ? operand.flatMap(valuesOf) : [];
  });
}

function equalitiesOf(filter: Doc): Step[] {
  return [...filter].flatMap(([path, condition]) => {
    if (!path.startsWith('$'))
      return valuesOf(condition).map((value) => ({ parts: split(path), change: () => value }));
    const allHold = isArray(condition) && (path === '$and' || (path === '$or' && condition.length === 1));
    return allHold ? condition.filter(isDoc).flatMap(equalitiesOf) : [];
  });
}

/** The fields that the filter demands to be equal to a value. */
export function seedOf(filter: Doc, isOnlyId: boolean): Doc {
  const steps = equalitiesOf(filter).filter(({ parts }) => !isOnlyId || parts[0] === '_id');
  const conflict = conflictOf(steps);
  if (conflict)
    fail('NotSingleValueField', `cannot infer query fields to set, path '${conflict.at}' is matched twice`);
  return applied(new Map(), steps, true);
}
