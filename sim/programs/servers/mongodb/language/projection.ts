/** The projections of `find`, `$project` and `$addFields`. */
import { isNumeric, numberOf } from '../values/numbers.ts';
import type { Doc, Value } from '../values/value.ts';
import { isArray, isDoc } from '../values/value.ts';
import { compileExpression } from './expressions/compile.ts';
import { fail, firstName, isOperator, isTrue, partsOf } from './fields.ts';
import { compileElementTest } from './filter/filter.ts';
import type { Leaf, Shape } from './shape.ts';
import { addLeaf, computed, computes, selected } from './shape.ts';
import type { Context, Match } from './types.ts';

type Field = readonly [path: string, value: Value];
/** Gives the leaf of an operator that only `find` has. */
type Special = (field: Field) => Leaf | undefined;

const named: Leaf = { kind: 'named' };
const isFlag = (value: Value): boolean => typeof value === 'boolean' || isNumeric(value);

function fieldsOf(spec: Doc, prefix = ''): Field[] {
  return [...spec].flatMap(([name, value]): Field[] =>
    isDoc(value) && value.size > 0 && !isOperator(value)
      ? fieldsOf(value, `${prefix}${name}.`)
      : [[prefix + name, value]],
  );
}

function computedLeaf(value: Value, context: Context): Leaf {
  return { kind: 'computed', compute: compileExpression(value, context) };
}

export function compileAddFields(spec: Doc, context: Context): (doc: Doc) => Doc {
  const shape: Shape = new Map();
  for (const [path, value] of fieldsOf(spec)) addLeaf(shape, partsOf(path), computedLeaf(value, context));
  return (doc) => computed(doc, shape, doc);
}

export function compileProject(spec: Doc, context: Context, special?: Special): (doc: Doc) => Doc {
  const shape: Shape = new Map();
  let isInclusion: boolean | undefined;
  let keepsId: boolean | undefined;
  let hasSlice = false;
  for (const [path, value] of fieldsOf(spec)) {
    if (path === '_id' && isFlag(value)) {
      keepsId = isTrue(value);
      continue;
    }
    if (isDoc(value) && value.size === 0)
      fail(51_270, `An empty sub-projection is not a valid value. Found empty object at path ${path}`);
    const leaf = special?.([path, value]) ?? (isFlag(value) ? named : computedLeaf(value, context));
    addLeaf(shape, partsOf(path), leaf);
    hasSlice ||= leaf.kind === 'changed';
    if (leaf.kind === 'changed' || (isDoc(value) && value.has('$elemMatch'))) continue;
    const includes = leaf !== named || isTrue(value);
    if (isInclusion === true && !includes)
      fail(31_254, `Cannot do exclusion on field ${path} in inclusion projection`);
    if (isInclusion === false && includes)
      fail(
        leaf === named ? 31_253 : isDoc(value) ? 31_252 : 31_310,
        `Cannot do inclusion on field ${path} in exclusion projection`,
      );
    isInclusion = includes;
  }
  const isComputed = computes(shape);
  const includes = isInclusion ?? (keepsId === true || (isComputed && !hasSlice));
  if (!shape.has('_id') && (keepsId ?? true) === includes) shape.set('_id', named);
  return (doc) => {
    const kept = selected(doc, shape, includes);
    return isComputed ? computed(kept, shape, doc) : kept;
  };
}

export function compileProjection(spec: Doc, context: Context): (doc: Doc, match: Match) => Doc {
  const [positional, another] = [...spec.keys()].filter((path) => path.endsWith('.$'));
  if (another) fail(31_276, 'Cannot specify more than one positional projection per query.');
  if ([...spec.keys()].some((path) => path.includes('.$.')))
    fail(31_394, 'As of 4.4, it is illegal to specify positional operator in the middle of a path.');
  const plain = new Map([...spec].map(([path, value]) => [path.replace(/\.\$$/, ''), value]));
  const project = compileProject(plain, context, (field) => leafOfFind(field, context));
  if (positional === undefined) return project;
  const parts = positional.split('.').slice(0, -1);
  return (doc, { position }) => project(withOnly(doc, parts, position) as Doc);
}

/** Leaves one element in the first array on the path. */
function withOnly(value: Value, [name, ...rest]: readonly string[], position: number | null): Value {
  if (isArray(value)) {
    if (position === null)
      fail(51_246, "positional operator '.$' couldn't find a matching element in the array");
    if (position >= value.length) fail(51_247, "positional operator '.$' element mismatch");
    return [value[position]!];
  }
  if (name === undefined || !isDoc(value) || !value.has(name)) return value;
  return new Map(value).set(name, withOnly(value.get(name)!, rest, position));
}

function leafOfFind([path, spec]: Field, context: Context): Leaf | undefined {
  if (!isDoc(spec)) return undefined;
  const name = firstName(spec);
  const operand = spec.get(name)!;
  if (name === '$slice') return sliceLeaf(operand);
  if (name !== '$elemMatch') return undefined;
  if (!isDoc(operand)) fail(31_274, 'elemMatch: Invalid argument, object required');
  if (path.includes('.')) fail(31_275, 'Cannot use $elemMatch projection on a nested field.');
  const test = compileElementTest(operand, context);
  return {
    kind: 'computed',
    compute(root) {
      const array = root.get(path);
      const element = isArray(array) ? array.find(test) : undefined;
      return element === undefined ? undefined : [element];
    },
  };
}

/** @returns undefined if it is the expression of the same name */
function sliceLeaf(operand: Value): Leaf | undefined {
  const count = numberOf(operand);
  const pair = isArray(operand) && operand.length === 2 ? operand.map(numberOf) : [];
  const [skip, limit] = count === undefined ? pair : count < 0 ? [count, Infinity] : [0, count];
  if (skip === undefined || limit === undefined || (count === undefined && limit <= 0)) return undefined;
  return { kind: 'changed', change: (value) => (isArray(value) ? value.slice(skip).slice(0, limit) : value) };
}
