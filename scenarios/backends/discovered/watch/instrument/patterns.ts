/** Inserts probes that report the fields which a program destructures, as in `const { email } = req.body`. */
import type { AnyNode, Function as AnyFunction, Pattern } from 'acorn';
import type { Taken } from '../probes.ts';
import { type File, literal, pass, probe } from './file.ts';

const ARGUMENT = '$stormglassArgument';

export function probePatterns(file: File, node: AnyNode): void {
  if (node.type === 'VariableDeclarator' && node.id.type === 'ObjectPattern' && node.init != null)
    pass(file, node.init, 'taken', keysOf(node.id));
  else if (node.type === 'AssignmentExpression' && node.left.type === 'ObjectPattern')
    pass(file, node.right, 'taken', keysOf(node.left));
  else if ('params' in node && !isSetter(file, node)) inParameters(file, node);
}

function keysOf(pattern: Pattern): Taken {
  if (pattern.type === 'AssignmentPattern') return keysOf(pattern.left);
  if (pattern.type !== 'ObjectPattern') return [];
  return pattern.properties.flatMap((one): Taken => {
    if (one.type !== 'Property' || one.computed) return [];
    const name = one.key.type === 'Identifier' ? one.key.name : 'value' in one.key ? one.key.value : null;
    return typeof name === 'string' ? [[name, keysOf(one.value)]] : [];
  });
}

/** It may have no rest parameter. */
function isSetter({ text }: File, { start }: AnyFunction): boolean {
  return /\bset\s*(\[.*\]|[^\s()]+)\s*$/.test(text.slice(Math.max(0, start - 80), start));
}

/**
 * An arrow function has no `arguments`. So `({ a }, b)` becomes
 * `(x, y, ...{ _: { a } = probe(x), _: b = y })`. That keeps its length and the order of all effects.
 */
function inParameters(file: File, { params }: AnyFunction): void {
  const first = params.findIndex((one) => keysOf(one).length > 0);
  if (first < 0 || params.at(-1)!.type === 'RestElement') return;
  const moved = params.slice(first);
  const names = moved.map(
    ({ type }, i) => `${ARGUMENT}${i}${type === 'AssignmentPattern' ? ' = void 0' : ''}`,
  );
  const { end } = moved.at(-1)!;
  const comma = /^\s*,/.exec(file.text.slice(end, end + 200))?.[0].length ?? 0;
  file.edits.wrap({ start: moved[0]!.start, end: end + comma }, `${names.join(', ')}, ...{`, '}');
  for (const [i, one] of moved.entries()) {
    const value = `${probe('taken')}${ARGUMENT}${i}, ${literal(keysOf(one))})`;
    if (one.type !== 'AssignmentPattern') file.edits.wrap(one, '_: ', ` =${value}`);
    else {
      file.edits.insert(one.start, '_: ');
      file.edits.insert(one.right.start, `${ARGUMENT}${i} !== void 0 ?${value} : `);
    }
  }
}
