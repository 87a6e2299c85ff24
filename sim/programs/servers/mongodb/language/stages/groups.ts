/** The stages that make one document of many. */
import { compare, keyOf, rankOf } from '../../values/order.ts';
import type { Doc, Value } from '../../values/value.ts';
import { docOf, int, isArray, isDoc } from '../../values/value.ts';
import { countOf, pickers, reducers } from '../expressions/accumulators.ts';
import { compileExpression, constantOf } from '../expressions/compile.ts';
import { argumentsOf } from '../expressions/operator.ts';
import { entryOf, fail, firstName, isOperator } from '../fields.ts';
import { refuseIfReal } from '../refused.ts';
import { compileSort } from '../sort.ts';
import type { Context } from '../types.ts';
import type { Stages } from './stage.ts';
import { blocking, specOf } from './stage.ts';

type Accumulator = (docs: readonly Doc[]) => Value;

const counting = docOf({ count: docOf({ $sum: int(1) }) });

function compileRanking(name: string, operand: Value, context: Context): Accumulator {
  const isList = name.endsWith('N');
  const spec = argumentsOf(operand, name, isList ? 'output sortBy n' : 'output sortBy');
  const count = isList ? countOf(constantOf(spec.get('n')!, context)) : 1;
  const sort = compileSort(specOf(spec.get('sortBy'), 'sortBy', 5_788_005), context);
  const output = compileExpression(spec.get('output')!, context);
  return (docs) => {
    const chosen = name.startsWith('$top') ? sort(docs).slice(0, count) : sort(docs).slice(-count);
    const values = chosen.map((doc) => output(doc) ?? null);
    return isList ? values : values[0]!;
  };
}

function compileAccumulator(field: string, given: Value, context: Context): Accumulator {
  if (!isDoc(given) || !isOperator(given)) fail(40_234, `The field '${field}' must be an accumulator object`);
  if (field.includes('.')) fail(40_235, `The field name '${field}' cannot contain '.'`);
  if (given.size > 1) fail(40_238, `The field '${field}' must specify one accumulator`);
  const name = firstName(given);
  const operand = given.get(name)!;
  refuseIfReal('accumulator', name);
  if (isArray(operand)) fail(40_237, `The ${name} accumulator is a unary operator`);
  if (/^\$(top|bottom)N?$/.test(name)) return compileRanking(name, operand, context);
  const pick = entryOf(pickers, name);
  if (pick) {
    const spec = argumentsOf(operand, name, 'input n');
    const input = compileExpression(spec.get('input')!, context);
    const count = countOf(constantOf(spec.get('n')!, context));
    return (docs) => pick(docs.map(input), count, context);
  }
  const reduce = entryOf(reducers, name) ?? fail(15_952, `unknown group operator '${name}'`);
  const input = compileExpression(operand, context);
  return (docs) => reduce(docs.map(input), context);
}

function grouping(idOf: (doc: Doc) => Value, output: Doc, context: Context): (docs: Doc[]) => Doc[] {
  const fields = [...output].map(([name, spec]) => [name, compileAccumulator(name, spec, context)] as const);
  return (docs) => {
    const found = new Map<string, { id: Value; members: Doc[] }>();
    for (const doc of docs) {
      const id = idOf(doc);
      const key = keyOf(id, context.collator);
      if (!found.has(key)) found.set(key, { id, members: [] });
      found.get(key)!.members.push(doc);
    }
    return context
      .inAnyOrder([...found.values()])
      .map(
        ({ id, members }) =>
          new Map([['_id', id], ...fields.map(([name, accumulate]) => [name, accumulate(members)] as const)]),
      );
  };
}

/** A missing value counts as null, also in the only field of a document. */
function compileId(spec: Value, context: Context): (doc: Doc) => Value {
  const expression = compileExpression(spec, context);
  const only = isDoc(spec) && spec.size === 1 && !isOperator(spec) ? firstName(spec) : undefined;
  if (only === undefined) return (doc) => expression(doc) ?? null;
  return (doc) => new Map([[only, (expression(doc) as Doc).get(only) ?? null]]);
}

function boundariesOf(spec: Doc, context: Context): readonly Value[] {
  const boundaries = constantOf(spec.get('boundaries')!, context);
  if (!isArray(boundaries) || boundaries.length < 2)
    fail(40_192, "The $bucket 'boundaries' field must be an array of at least 2 values");
  for (const [at, upper] of boundaries.slice(1).entries()) {
    if (rankOf(boundaries[at]) !== rankOf(upper))
      fail(40_193, "All values in the 'boundaries' option to $bucket must have the same type.");
    if (compare(boundaries[at], upper, context.collator) >= 0)
      fail(40_194, "The 'boundaries' option to $bucket must be sorted in ascending order.");
  }
  return boundaries;
}

export const groups: Stages = {
  $group(given, context) {
    const output = new Map(specOf(given, '$group', 15_947));
    const id = output.get('_id');
    if (id === undefined) fail(15_955, 'a group specification must include an _id');
    output.delete('_id');
    return blocking(grouping(compileId(id, context), output, context));
  },
  $sortByCount(spec, context) {
    if (!isOperator(spec) && !(typeof spec === 'string' && spec.startsWith('$')))
      fail(40_148, 'the sortByCount field must be defined as a $-prefixed path or an expression');
    const group = grouping(compileId(spec, context), counting, context);
    const sort = compileSort(docOf({ count: -1 }), context);
    return blocking((docs) => sort(group(docs)));
  },
  $bucket(given, context) {
    const spec = argumentsOf(given, '$bucket', 'groupBy boundaries default? output?');
    const valueOf = compileId(spec.get('groupBy')!, context);
    const boundaries = boundariesOf(spec, context);

    function bucketOf(doc: Doc): Value {
      const value = valueOf(doc);
      const above = boundaries.findIndex((boundary) => compare(value, boundary, context.collator) < 0);
      if (above > 0) return boundaries[above - 1]!;
      if (spec.has('default')) return spec.get('default')!;
      return fail(
        7_158_303,
        '$bucket could not find a matching branch for an input, and no default was specified.',
      );
    }

    const group = grouping(bucketOf, specOf(spec.get('output') ?? counting, 'output', 40_196), context);
    const sort = compileSort(docOf({ _id: 1 }), context);
    return blocking((docs) => sort(group(docs)));
  },
  $count(name) {
    if (typeof name !== 'string' || !/^[^$.][^.]*$/.test(name))
      fail(40_156, "the count field must be a non-empty string without '.' and a leading '$'");
    return blocking((docs) => (docs.length > 0 ? [new Map([[name, int(docs.length)]])] : []));
  },
  $facet(given, context, compile) {
    const facets = [...specOf(given, '$facet', 40_169)].map(
      ([name, stages]) => [name, compile(stages, context)] as const,
    );
    if (facets.length === 0) fail(40_169, 'the $facet specification must be a non-empty object');
    return blocking((docs) => [new Map(facets.map(([name, pipeline]) => [name, [...pipeline(docs)]]))]);
  },
};
