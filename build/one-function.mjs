/**
 * V8 assumes that a name at the top of a module may change, unless it is a `const` that is not exported.
 * esbuild declares all with `var`, so V8 loads and checks each constant, class and function at every use.
 * Inside a function V8 sees that they never change, and folds them into the code. Long worlds run some per
 * cent faster.
 */
import { parse } from 'acorn';

const namesIn = (statements) =>
  statements.flatMap(({ specifiers }) => specifiers.map(({ local }) => local.name));

/**
 * Moves the code of a chunk into a function. The imports are its parameters, and the exports are its result.
 * So an exported variable must never change: the linter sees to that. All code keeps its line and column, for
 * the source map.
 */
export function inOneFunction(text) {
  const { body } = parse(text, { ecmaVersion: 'latest', sourceType: 'module' });
  const imports = body.filter(({ type }) => type === 'ImportDeclaration');
  const exports = body.filter(({ type }) => type === 'ExportNamedDeclaration');
  const links = [...imports, ...exports];
  const sourceOf = ({ start, end }) => text.slice(start, end);
  let code = '';
  for (const link of links) code += text.slice(code.length, link.start) + sourceOf(link).replace(/./g, ' ');
  const end = text.lastIndexOf('//# sourceMappingURL=');
  code += text.slice(code.length, end);
  const [given, made] = [namesIn(imports), [...new Set(namesIn(exports))]];
  const own = made.filter((name) => !given.includes(name));
  return [
    `const {${own}} = (function (${given}) {${code}return {${own}}; })(${given});`,
    ...links.map(sourceOf),
    text.slice(end),
  ].join('\n');
}
