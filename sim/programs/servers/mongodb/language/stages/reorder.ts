/**
 * Moves filters, limits and sorts towards the start of a pipeline, as the real server does ("Aggregation
 * Pipeline Optimization" in its manual). So no stage fails on a document that they drop, and an index can
 * give the order.
 */
import { numberOf } from '../../values/numbers.ts';
import type { Doc, Value } from '../../values/value.ts';
import { docOf, isArray, isDoc } from '../../values/value.ts';
import type { Maybe } from '../fields.ts';
import { firstName, isOperator, isTrue } from '../fields.ts';

/** For a path after a stage, the path that had its value before. Null: the stage makes that value. */
type Origin = (path: string) => string | null;

const oneToOne = ['$addFields', '$set', '$project', '$unset', '$replaceRoot', '$replaceWith'];

/** @param stages each has one field. A malformed one stays, so that it gets its error */
export function reordered(stages: readonly Doc[]): Doc[] {
  const result: Doc[] = [];
  for (const stage of stages) {
    const [name, filter, sort] = [firstName(stage), stage.get('$match'), stage.get('$sort')];
    if (name === '$limit' || name === '$skip')
      result.splice(result.findLastIndex((one) => !oneToOne.includes(firstName(one))) + 1, 0, stage);
    else if (isDoc(sort)) result.splice(result.findLastIndex((one) => !sortPasses(sort, one)) + 1, 0, stage);
    else if (isDoc(filter)) addFilter(result, filter);
    else result.push(stage);
  }
  return result;
}

function sortPasses(sort: Doc, stage: Doc): boolean {
  return firstName(stage) === '$lookup' && [...sort.keys()].every((path) => originIn(stage)(path) === path);
}

/** Each condition moves by itself. Those that end at one place stay together. */
function addFilter(stages: Doc[], filter: Doc): void {
  if (filter.size === 0) return;
  const moved = conditionsOf(filter).map((condition) => earliest(stages, condition));
  const places = [...new Set(moved.map(({ at }) => at))].sort((a, b) => b - a);
  if (places.every((at) => at === stages.length)) return void stages.push(docOf({ $match: filter }));
  for (const place of places) {
    const all = moved.filter(({ at }) => at === place).map(({ condition }) => condition);
    stages.splice(place, 0, docOf({ $match: all.length === 1 ? all[0]! : docOf({ $and: all }) }));
  }
}

function conditionsOf(filter: Doc): Doc[] {
  return [...filter].flatMap(([name, value]) =>
    name === '$and' && isArray(value) && value.length > 0 && value.every(isDoc)
      ? value.flatMap(conditionsOf)
      : new Map([[name, value]]),
  );
}

/**
 * Moves a condition as far up as it can go. It overtakes a `$match` only to pass a further stage, because
 * that `$match` may drop documents on which the condition throws.
 */
function earliest(stages: readonly Doc[], given: Doc): { at: number; condition: Doc } {
  let best = { at: stages.length, condition: given };
  for (let at = stages.length - 1; at >= 0; at -= 1) {
    if (firstName(stages[at]!) === '$match') continue;
    if (firstName(stages[at]!) === '$group' && tellsMissingFromNull(best.condition)) break;
    const condition = before(best.condition, originIn(stages[at]!));
    if (condition === null) break;
    best = { at, condition };
  }
  return best;
}

/** A group has the key null for both. */
function tellsMissingFromNull(condition: Value): boolean {
  if (isArray(condition)) return condition.some(tellsMissingFromNull);
  if (!isDoc(condition)) return false;
  return [...condition].some(
    ([name, inner]) => /^\$(exists|type)$/.test(name) || tellsMissingFromNull(inner),
  );
}

/** The same condition in front of a stage. Null: there is none. */
function before(condition: Doc, origin: Origin): Doc | null {
  const moved = new Map<string, Value>();
  for (const [name, operand] of condition) {
    const clause = clauseBefore(name, operand, origin);
    if (clause === null || moved.has(clause[0])) return null;
    moved.set(...clause);
  }
  return moved;
}

function clauseBefore(name: string, operand: Value, origin: Origin): [string, Value] | null {
  if (name === '$expr') {
    const expression = expressionBefore(operand, origin);
    return expression === undefined ? null : [name, expression];
  }
  if (/^\$(and|or|nor)$/.test(name) && isArray(operand)) {
    const branches = operand.map((branch) => (isDoc(branch) ? before(branch, origin) : null));
    return branches.includes(null) ? null : [name, branches];
  }
  const path = name.startsWith('$') ? null : origin(name);
  return path === null ? null : [path, operand];
}

/** Undefined: there is none. */
function expressionBefore(value: Value, origin: Origin): Maybe {
  if (isArray(value)) {
    const elements = value.map((element) => expressionBefore(element, origin));
    return elements.every((element) => element !== undefined) ? elements : undefined;
  }
  if (isDoc(value) && !value.has('$literal')) {
    const isOpaque = value.has('$rand') || value.has('$getField');
    const values = isOpaque ? undefined : expressionBefore([...value.values()], origin);
    return isArray(values) ? new Map([...value.keys()].map((name, i) => [name, values[i]!])) : undefined;
  }
  if (typeof value !== 'string' || !value.startsWith('$')) return value;
  if (value.startsWith('$$')) return /^\$\$(ROOT|CURRENT)\b/.test(value) ? undefined : value;
  const path = origin(value.slice(1));
  return path === null ? undefined : `$${path}`;
}

function originIn(stage: Doc): Origin {
  const name = firstName(stage);
  const spec = stage.get(name)!;
  const field = (key: string): Maybe => (isDoc(spec) ? spec.get(key) : undefined);
  if (name === '$sort') return (path) => path;
  if (name === '$lookup' || name === '$graphLookup') return changing([field('as')]);
  if (name === '$unset') return changing(isArray(spec) ? spec : [spec]);
  if (name === '$unwind') {
    const path = field('path') ?? spec;
    return changing([typeof path === 'string' ? path.slice(1) : null, field('includeArrayIndex') ?? '']);
  }
  if (name === '$group') return originInGroup(field('_id') ?? null);
  if (!isDoc(spec)) return () => null;
  const leaves = leavesOf(spec);
  if (name === '$set' || name === '$addFields') return orRenamed(leaves, changing([...leaves.keys()]));
  return name === '$project' ? originInProjection(leaves) : () => null;
}

/** Only its key has a value of the documents before it. */
function originInGroup(key: Value): Origin {
  if (!isDoc(key)) return orRenamed(docOf({ _id: key }), () => null);
  const inKey = orRenamed(key, () => null);
  return (path) => (path.startsWith('_id.') && !isOperator(key) ? inKey(path.slice('_id.'.length)) : null);
}

function originInProjection(leaves: Doc): Origin {
  const isFlag = (value: Value): boolean => typeof value === 'boolean' || numberOf(value) !== undefined;
  if ([...leaves.values()].every((value) => isFlag(value) && !isTrue(value)))
    return changing([...leaves.keys()]);
  const kept = [...leaves].flatMap(([path, value]) => (isFlag(value) && isTrue(value) ? path : []));
  if (![...leaves.keys()].some((path) => isWithin(path, '_id'))) kept.push('_id');
  return orRenamed(leaves, (path) => (kept.some((one) => isWithin(path, one)) ? path : null));
}

/** `{ a: { b: 1 } }` becomes `{ 'a.b': 1 }`. */
function leavesOf(spec: Doc, prefix = ''): Doc {
  return new Map(
    [...spec].flatMap(([name, value]) =>
      isDoc(value) && value.size > 0 && !isOperator(value)
        ? [...leavesOf(value, `${prefix}${name}.`)]
        : [[prefix + name, value] as const],
    ),
  );
}

/** For a stage that leaves all but these paths as they are. */
function changing(paths: readonly Maybe[]): Origin {
  const touches = (path: string, changed: Maybe): boolean =>
    typeof changed !== 'string' ||
    isWithin(path, changed) ||
    isWithin(changed, path) ||
    sharesArray(path, changed);
  return (path) => (paths.some((changed) => touches(path, changed)) ? null : path);
}

/** `items.0.price` may be what `items.price` has changed. */
function sharesArray(a: string, b: string): boolean {
  return a.split('.')[0] === b.split('.')[0] && /\.\d+(\.|$)/.test(a);
}

/** Only a rename of a whole field keeps the shape of arrays. */
function orRenamed(leaves: Doc, otherwise: Origin): Origin {
  return (path) => {
    const [root = '', ...rest] = path.split('.');
    const value = leaves.get(root);
    const isRename = typeof value === 'string' && /^\$[^$.]+$/.test(value);
    return isRename ? [value.slice(1), ...rest].join('.') : otherwise(path);
  };
}

function isWithin(path: string, outer: string): boolean {
  return path === outer || path.startsWith(`${outer}.`);
}
