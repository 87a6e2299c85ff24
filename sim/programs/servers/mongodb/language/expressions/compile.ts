/** The expressions of pipelines and of `$expr`. */
import { Unsupported } from '../../errors.ts';
import type { Doc, Value } from '../../values/value.ts';
import { isArray, isDoc } from '../../values/value.ts';
import type { Maybe } from '../fields.ts';
import { entryOf, fail, firstName, isOperator, partsOf } from '../fields.ts';
import { refuseIfReal } from '../refused.ts';
import type { Context } from '../types.ts';
import { accumulating } from './accumulators.ts';
import { arrays } from './arrays.ts';
import { conversions } from './conversions.ts';
import { dates } from './dates.ts';
import { logic } from './logic.ts';
import { loops } from './loops.ts';
import { numbers } from './numbers.ts';
import { objects } from './objects.ts';
import type { Expression, Operators } from './operator.ts';
import { sets } from './sets.ts';
import { texts } from './texts.ts';

const operators: Operators = {
  ...accumulating,
  ...arrays,
  ...conversions,
  ...dates,
  ...logic,
  ...loops,
  ...numbers,
  ...objects,
  ...sets,
  ...texts,
};

export function compileExpression(expression: Value, context: Context): (doc: Doc) => Maybe {
  const compiled = compile(expression, context, []);
  return (doc) => compiled(doc);
}

/** The value of an expression without a document, for `let`. */
export function constantOf(expression: Value, context: Context): Value {
  return compileExpression(expression, context)(new Map()) ?? null;
}

/** @param scope the names of the local variables */
function compile(expression: Maybe, context: Context, scope: readonly string[]): Expression {
  if (typeof expression === 'string' && expression.startsWith('$'))
    return compilePath(expression, context, scope);
  if (isArray(expression)) {
    const elements = expression.map((element) => compile(element, context, scope));
    return (root, locals) => elements.map((element) => element(root, locals) ?? null);
  }
  if (!isDoc(expression)) return () => expression;
  if (!isOperator(expression)) return compileObject(expression, context, scope);
  if (expression.size > 1)
    fail(15_983, 'an expression specification must contain exactly one field, the name of the expression.');
  const name = firstName(expression);
  refuseIfReal('expression', name);
  const operator =
    entryOf(operators, name) ?? fail('InvalidPipelineOperator', `Unrecognized expression '${name}'`);
  return operator(expression.get(name)!, {
    name,
    context,
    compile: (operand, variables = []) => compile(operand, context, [...scope, ...variables]),
  });
}

function compileObject(spec: Doc, context: Context, scope: readonly string[]): Expression {
  const fields = [...spec].map(([name, value]) => {
    if (partsOf(name).length > 1) fail(16_412, "FieldPath field names may not contain '.'.");
    return [name, compile(value, context, scope)] as const;
  });
  return (root, locals) => {
    const doc = new Map<string, Value>();
    for (const [name, field] of fields) {
      const value = field(root, locals);
      if (value !== undefined) doc.set(name, value);
    }
    return doc;
  };
}

function compilePath(path: string, context: Context, scope: readonly string[]): Expression {
  if (path === '$') fail(16_872, "'$' by itself is not a valid FieldPath");
  const [name, ...parts] = partsOf(path.startsWith('$$') ? path.slice(2) : `CURRENT.${path.slice(1)}`);
  const variable = compileVariable(name!, context, scope);
  return (root, locals) => valueAt(variable(root, locals), parts, 0);
}

function compileVariable(name: string, context: Context, scope: readonly string[]): Expression {
  if (scope.includes(name)) return (_, locals) => locals!.get(name);
  if (name === 'ROOT' || name === 'CURRENT') return (root) => root;
  if (name === 'NOW') return () => context.now;
  if (name === 'REMOVE' || context.variables.has(name)) return () => context.variables.get(name);
  if (['CLUSTER_TIME', 'USER_ROLES', 'SEARCH_META', 'IDX'].includes(name))
    throw new Unsupported(`the variable $$${name}`);
  return fail(17_276, `Use of undefined variable: ${name}`);
}

/** A path through an array gives an array. A number in it is a name, not an index. */
function valueAt(value: Maybe, parts: readonly string[], depth: number): Maybe {
  if (depth === parts.length) return value;
  if (isDoc(value)) return valueAt(value.get(parts[depth]!), parts, depth + 1);
  if (!isArray(value)) return undefined;
  return value.map((element) => valueAt(element, parts, depth)).filter((found) => found !== undefined);
}
