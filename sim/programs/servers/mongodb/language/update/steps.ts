/** An update with operators, as a list of changes to paths. */
import { compareTexts } from '../../values/order.ts';
import { indexOf } from '../../values/paths.ts';
import { show } from '../../values/text.ts';
import { typeOf } from '../../values/types.ts';
import type { Doc, Value } from '../../values/value.ts';
import { isArray, isDoc } from '../../values/value.ts';
import type { Maybe } from '../fields.ts';
import { entryOf, fail, fieldAt, split } from '../fields.ts';
import type { Context } from '../types.ts';
import { arrayOperators } from './array-operators.ts';
import type { Change } from './edit.ts';
import { absent, childOf, edited } from './edit.ts';
import { fieldOperators, idOf } from './field-operators.ts';
import { isPositional } from './positions.ts';

export interface Step {
  readonly parts: readonly string[];
  readonly change: Change;
  /** It may add elements to the end of an array. */
  readonly appends?: boolean;
}

const operators = { ...fieldOperators, ...arrayOperators };

function partsOf(path: string): string[] {
  if (path === '') fail('EmptyFieldName', 'An empty update path is not valid.');
  const parts = split(path);
  if (parts.includes(''))
    fail('EmptyFieldName', `The update path '${path}' contains an empty field name, which is not allowed.`);
  return parts;
}

export function stepsOf(update: Doc, context: Context): Step[] {
  return [...update].flatMap(([name, fields]) => {
    const operator = entryOf(operators, name);
    if (!operator && name !== '$rename')
      fail(
        'FailedToParse',
        `Unknown modifier: ${name}. Expected a valid update modifier or pipeline-style update specified as an array`,
      );
    if (!isDoc(fields))
      fail(
        'FailedToParse',
        `Modifiers operate on fields but we found type ${typeOf(fields)} instead. For example: {$mod: {<field>: ...}} not {${name}: ${show(fields)}}`,
      );
    const appends = name === '$push' || name === '$addToSet';
    return [...fields].flatMap(([path, operand]) =>
      operator
        ? [{ parts: partsOf(path), change: operator(operand, context, path), appends }]
        : rename(path, operand),
    );
  });
}

function rename(from: string, to: Value): Step[] {
  if (typeof to !== 'string')
    fail('BadValue', `The 'to' field for $rename must be a string: ${from}: ${show(to)}`);
  if (`${from}.`.startsWith(`${to}.`) || to.startsWith(`${from}.`))
    fail(
      'BadValue',
      `The source and target field for $rename must not be on the same path: ${from}: "${to}"`,
    );
  const [source, target] = [partsOf(from), partsOf(to)];
  if ([...source, ...target].some(isPositional))
    fail('BadValue', `The fields for $rename may not be dynamic: ${from}: "${to}"`);
  const move: Change = (old, { doc }) => {
    if (source.reduce<Maybe>(childOf, doc) === undefined) return old;
    for (const parts of [source, target])
      if (parts.some((_, depth) => isArray(fieldAt(doc, parts.slice(0, depth)))))
        fail(
          'BadValue',
          `The field '${parts.join('.')}' in doc with ${idOf(doc)} cannot be an array element`,
        );
    return fieldAt(doc, source);
  };
  return [
    { parts: source, change: (old, place) => (old === undefined ? absent(place) : undefined) },
    { parts: target, change: move },
  ];
}

function comparePaths(a: readonly string[], b: readonly string[]): number {
  const depth = a.findIndex((part, at) => part !== b[at]);
  const [x, y] = [a[depth], b[depth]];
  if (x === undefined || y === undefined) return a.length - b.length;
  const [m, n] = [indexOf(x), indexOf(y)];
  return m === undefined || n === undefined ? compareTexts(x, y) : m - n;
}

/** Finds a step whose path is that of another, or lies within it. */
export function conflictOf(steps: readonly Step[]): { path: string; at: string } | undefined {
  const paths = new Set<string>();
  const parents = new Set<string>();
  for (const { parts } of steps) {
    const path = parts.join('.');
    if (parents.has(path)) return { path, at: path };
    for (let depth = 1; depth <= parts.length; depth++) {
      const at = parts.slice(0, depth).join('.');
      if (paths.has(at)) return { path, at };
      parents.add(at);
    }
    paths.add(path);
  }
  return undefined;
}

/** New fields come in the order of their names. */
export function applied(doc: Doc, steps: readonly Step[], isInsert: boolean): Doc {
  return [...steps]
    .sort((a, b) => comparePaths(a.parts, b.parts))
    .reduce((sofar, { parts, change }) => edited(sofar, { doc, parts, isInsert }, change), doc);
}
