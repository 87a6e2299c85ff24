/** The validator of a collection is a filter. It also tells why a document fails, as `errInfo` does. */
import { BSONRegExp } from 'bson';
import { MongoError, Unsupported } from '../errors.ts';
import { valuesAt } from '../values/paths.ts';
import { typeOf } from '../values/types.ts';
import type { Doc, Value } from '../values/value.ts';
import { docOf, int, isDoc } from '../values/value.ts';
import { entryOf, fail, fieldAt, firstName, isOperator } from './fields.ts';
import { compileFilter } from './filter/filter.ts';
import { compileSchema } from './schema/schema.ts';
import type { Context } from './types.ts';

const reasons: Readonly<Record<string, string>> = {
  $ne: 'comparison succeeded',
  $in: 'no matching value found in array',
  $nin: 'matching value found in array',
  $type: 'type did not match',
  $regex: 'regular expression did not match',
  $mod: '$mod did not evaluate to expected remainder',
  $size: 'array length was not equal to given size',
  $all: 'array did not contain all specified values',
  $elemMatch: 'array did not satisfy the child predicate',
};

/** @returns null for a valid document, and else the details */
export function compileValidator(filter: Doc, context: Context): (doc: Doc) => Doc | null {
  const banned = ['$where', '$text'].find((name) => filter.has(name));
  if (banned !== undefined) fail('BadValue', `${banned} is not allowed in this context`);
  const matches = compileFilter(filter, context);
  return (doc) => {
    try {
      if (matches(doc) !== null) return null;
    } catch (error) {
      if (!(error instanceof MongoError) || error instanceof Unsupported) throw error;
      return docOf({ operatorName: '$expr', reason: 'failed to evaluate aggregation expression' });
    }
    return detailsOf(filter, doc, context);
  };
}

/** @param filter does not match the document */
function detailsOf(filter: Doc, doc: Doc, context: Context): Doc {
  const [[name, operand] = ['', null]] = filter;
  const ofClauses = (operatorName: string, clauses: readonly Doc[]): Doc => {
    const clausesNotSatisfied = clauses.flatMap((clause, index) => {
      const details = compileValidator(clause, context)(doc);
      return details === null ? [] : docOf({ index: int(index), details });
    });
    return docOf({ operatorName, clausesNotSatisfied });
  };
  if (filter.size > 1)
    return ofClauses(
      '$and',
      [...filter].map((clause) => new Map([clause])),
    );
  if (name === '$and' || name === '$or') return ofClauses(name, operand as Doc[]);
  if (name === '$jsonSchema') {
    const schema = compileSchema(operand);
    return docOf({ operatorName: name, ...schema.notes, schemaRulesNotSatisfied: schema.check(doc) });
  }
  if (name.startsWith('$'))
    return docOf({ operatorName: name, specifiedAs: filter, reason: 'expression did not match' });
  if (isDoc(operand) && isOperator(operand) && operand.size > 1 && !operand.has('$options'))
    return ofClauses(
      '$and',
      [...operand].map((one) => new Map([[name, new Map([one])]])),
    );
  return ofCondition(name, operand, doc);
}

function ofCondition(path: string, condition: Value, doc: Doc): Doc {
  const plain = condition instanceof BSONRegExp ? '$regex' : '$eq';
  const operatorName = isOperator(condition) ? firstName(condition as Doc) : plain;
  const head = { operatorName, specifiedAs: new Map([[path, condition]]) };
  const whole = /^\$(size|all|elemMatch)$/.test(operatorName) ? fieldAt(doc, path.split('.')) : undefined;
  const values = whole === undefined ? valuesAt(doc, path).values : [whole];
  if (operatorName === '$exists')
    return docOf({ ...head, reason: values.length === 0 ? 'path does not exist' : 'path does exist' });
  if (values.length === 0) return docOf({ ...head, reason: 'field was missing' });
  const reason = entryOf(reasons, operatorName) ?? 'comparison failed';
  if (values.length > 1) return docOf({ ...head, reason, consideredValues: values });
  const consideredType = operatorName === '$type' ? typeOf(values[0]) : undefined;
  return docOf({ ...head, reason, consideredValue: values[0], consideredType });
}
