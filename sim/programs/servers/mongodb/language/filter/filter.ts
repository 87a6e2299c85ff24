/** Filters: `{ age: { $gt: 3 }, $or: [...] }`. */
import { BSONRegExp } from 'bson';
import { integerOf, numberOf } from '../../values/numbers.ts';
import { compareTexts } from '../../values/order.ts';
import { show } from '../../values/text.ts';
import type { Doc, Value } from '../../values/value.ts';
import { isArray, isDoc } from '../../values/value.ts';
import { compileExpression } from '../expressions/compile.ts';
import type { Maybe } from '../fields.ts';
import { entryOf, fail, firstName, isOperator, isTrue, split } from '../fields.ts';
import { refuseIfReal } from '../refused.ts';
import { compileSchema } from '../schema/schema.ts';
import type { Context, Filter } from '../types.ts';
import type { MatchedElement, Subject } from './subject.ts';
import { some, someWhole } from './subject.ts';
import { among, equalTo, like, matching, tests } from './tests.ts';

type Clause = (doc: Doc, found: MatchedElement) => boolean;
type Condition = (subject: Subject) => boolean;

const ranks = ['$elemMatch', '$eq', '$lte', '$lt', '$gt', '$gte', '$regex', '$mod', '$exists', '$in'];

const unheeded = (): MatchedElement => ({ position: null });

export function compileFilter(filter: Doc, context: Context): Filter {
  const clause = compileClauses(filter, context);
  return (doc) => {
    const found: MatchedElement = { position: null };
    return clause(doc, found) ? found : null;
  };
}

/** If several arrays match, the last gives its position to `$`. So the order is that of the real server. */
function compareClauses([a, x]: readonly [string, Value], [b, y]: readonly [string, Value]): number {
  const rankOf = (operand: Value): number =>
    ranks.indexOf(isOperator(operand) ? firstName(operand as Doc) : '$eq');
  return Number(a === '$expr') - Number(b === '$expr') || rankOf(x) - rankOf(y) || compareTexts(a, b);
}

function compileClauses(filter: Doc, context: Context): Clause {
  const all = [...filter]
    .sort(compareClauses)
    .map(([name, operand]) => compileClause(name, operand, context));
  return (doc, found) => all.every((clause) => clause(doc, found));
}

function compileClause(name: string, operand: Value, context: Context): Clause {
  if (/^\$(?!(ref|id|db)$)/.test(name)) {
    refuseIfReal('query operator', name);
    const compile = entryOf(clauses, name) ?? fail('BadValue', `unknown top level operator: ${name}.`);
    return compile(operand, context);
  }
  const parts = split(name);
  const condition = compileCondition(operand, context);
  return (root, found) => condition({ root, parts, found });
}

function branchesOf(name: string, operand: Value, context: Context): Clause[] {
  if (!isArray(operand)) fail('BadValue', `${name} argument must be an array`);
  if (operand.length === 0) fail('BadValue', `${name} argument must be a non-empty array`);
  if (!operand.every(isDoc)) fail('BadValue', `${name} argument's entries must be objects`);
  return operand.map((branch) => compileClauses(branch, context));
}

/** An `$or` gives no position to `$`, unless the real server turns it into its only branch, or into `$in`. */
function isRewritten(branches: readonly Doc[]): boolean {
  const path = firstName(branches[0]!);
  const isEquality = (branch: Doc): boolean =>
    branch.size === 1 && branch.has(path) && !isOperator(branch.get(path));
  return branches.length === 1 || branches.every(isEquality);
}

const clauses: Readonly<Record<string, (operand: Value, context: Context) => Clause>> = {
  $and(operand, context) {
    const branches = branchesOf('$and', operand, context);
    return (doc, found) => branches.every((branch) => branch(doc, found));
  },
  $or(operand, context) {
    const branches = branchesOf('$or', operand, context);
    const hasPosition = isRewritten(operand as Doc[]);
    return (doc, found) => branches.some((branch) => branch(doc, hasPosition ? found : unheeded()));
  },
  $nor(operand, context) {
    const branches = branchesOf('$nor', operand, context);
    return (doc) => !branches.some((branch) => branch(doc, unheeded()));
  },
  $expr(operand, context) {
    const expression = compileExpression(operand, context);
    return (doc) => isTrue(expression(doc));
  },
  $jsonSchema(operand) {
    const schema = compileSchema(operand);
    return (doc) => schema.check(doc).length === 0;
  },
  $sampleRate(operand, context) {
    const rate = numberOf(operand) ?? NaN;
    if (!(rate >= 0 && rate <= 1)) fail('BadValue', 'argument to $sampleRate must be a number in [0, 1]');
    return () => context.random() < rate;
  },
  $comment: () => () => true,
  $alwaysTrue: () => () => true,
  $alwaysFalse: () => () => false,
};

const holds =
  (test: (value: Maybe) => boolean): Condition =>
  (subject) =>
    some(subject, test);
const not =
  (condition: Condition): Condition =>
  (subject) =>
    !condition({ ...subject, found: unheeded() });
const every =
  (all: readonly Condition[]): Condition =>
  (subject) =>
    all.every((one) => one(subject));

function compileCondition(operand: Value, context: Context): Condition {
  if (isDoc(operand) && isOperator(operand)) return compileOperators(operand, context);
  return holds(like(operand, context.collator));
}

function compileOperators(spec: Doc, context: Context): Condition {
  return every(
    [...spec].map(([name, operand]) => {
      const test = entryOf(tests, name);
      if (test) return holds(test(operand, context.collator));
      refuseIfReal('query operator', name);
      const compile = entryOf(conditions, name) ?? fail('BadValue', `unknown operator: ${name}`);
      return compile(operand, context, spec);
    }),
  );
}

/** Tests one element of an array, by operators or as a document. */
export function compileElementTest(spec: Doc, context: Context): (element: Value) => boolean {
  if (isOperator(spec) && !entryOf(clauses, firstName(spec))) {
    const condition = compileOperators(spec, context);
    return (root) => condition({ root, parts: [], found: unheeded() });
  }
  if (spec.has('$expr')) fail('BadValue', '$expr can only be applied to the top-level document');
  const clause = compileClauses(spec, context);
  return (element) => {
    const doc = isArray(element) ? new Map(element.map((value, index) => [String(index), value])) : element;
    return isDoc(doc) && clause(doc, unheeded());
  };
}

const conditions: Readonly<Record<string, (operand: Value, context: Context, spec: Doc) => Condition>> = {
  $ne(operand, { collator }) {
    if (operand instanceof BSONRegExp) fail('BadValue', "Can't have regex as arg to $ne.");
    return not(holds(equalTo(operand, collator)));
  },
  $nin: (operand, { collator }) => not(holds(among('$nin', operand, collator))),
  $not(operand, context) {
    if (operand instanceof BSONRegExp) return not(compileCondition(operand, context));
    if (!isDoc(operand)) fail('BadValue', '$not argument must be a regex or an object');
    if (operand.size === 0) fail('BadValue', '$not argument must be a non-empty object');
    return not(compileOperators(operand, context));
  },
  $exists(operand) {
    const exists = holds((value) => value !== undefined);
    return isTrue(operand) ? exists : not(exists);
  },
  $regex(operand, _, spec) {
    const options = spec.get('$options') ?? '';
    if (typeof options !== 'string') fail('BadValue', '$options has to be a string');
    if (typeof operand === 'string') return holds(matching(operand, options));
    if (!(operand instanceof BSONRegExp)) fail('BadValue', '$regex has to be a string');
    if (options && operand.options) fail(51_075, 'options set in both $regex and $options');
    return holds(matching(operand.pattern, options || operand.options));
  },
  $options: (_, __, spec) => (spec.has('$regex') ? () => true : fail('BadValue', '$options needs a $regex')),
  $size(operand) {
    const size = integerOf(operand) ?? -1;
    if (size < 0)
      fail('BadValue', `Failed to parse $size. Expected a non-negative integer in: $size: ${show(operand)}`);
    return (subject) => someWhole(subject, (value) => isArray(value) && value.length === size);
  },
  $all(operand, context) {
    if (!isArray(operand)) fail('BadValue', '$all needs an array');
    if (operand.some((value) => isOperator(value) && firstName(value as Doc) !== '$elemMatch'))
      fail('BadValue', 'no $ expressions in $all');
    return operand.length > 0 ? every(operand.map((value) => compileCondition(value, context))) : () => false;
  },
  $elemMatch(operand, context) {
    if (!isDoc(operand)) fail('BadValue', '$elemMatch needs an Object');
    const test = compileElementTest(operand, context);
    return (subject) =>
      someWhole(subject, (value) => {
        const position = isArray(value) ? value.findIndex(test) : -1;
        return position >= 0 && position;
      });
  },
};
