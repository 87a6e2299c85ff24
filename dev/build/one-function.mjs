/** Moves the code of a bundle into a function. All code keeps its line and column, for the source map. */
import { parse } from 'acorn';

const namesIn = (statements) =>
  statements.flatMap(({ specifiers }) => specifiers.map(({ local }) => local.name));

/** Separates the imports and exports of a module from its code, which has blanks in their place. */
function partsOf(text) {
  const { body } = parse(text, { ecmaVersion: 'latest', sourceType: 'module' });
  const imports = body.filter(({ type }) => type === 'ImportDeclaration');
  const exports = body.filter(({ type }) => type === 'ExportNamedDeclaration');
  const links = [...imports, ...exports];
  const sourceOf = ({ start, end }) => text.slice(start, end);
  let code = '';
  for (const link of links) code += text.slice(code.length, link.start) + sourceOf(link).replace(/./g, ' ');
  return {
    code: code + text.slice(code.length),
    links: links.map(sourceOf),
    given: namesIn(imports),
    made: [...new Set(namesIn(exports))],
  };
}

/**
 * V8 assumes that a name at the top of a module may change, unless it is a `const` that is not exported.
 * esbuild declares all with `var`, so V8 loads and checks each constant, class and function at every use.
 * Inside a function V8 sees that they never change, and folds them into the code. Long worlds run some per
 * cent faster.
 *
 * The imports are the function's parameters, and the exports are its result. So an exported variable must
 * never change: the linter sees to that.
 */
export function inOneFunction(text) {
  const { code, links, given, made } = partsOf(text);
  const own = made.filter((name) => !given.includes(name));
  const call = `const {${own}} = (function (${given}) {${code}return {${own}}; })(${given});`;
  return [call, ...links, ''].join('\n');
}

/**
 * The loader of programs compiles each ES module with Babel, which takes seconds for a built-in server.
 * CommonJS needs no compiler. So the server's code goes into such a file, and its module keeps the imports.
 * @param name of that file, beside the module
 */
export function withCodeInCommonJs(text, name) {
  const { code, links, given, made } = partsOf(text);
  if (made.length > 0) throw new Error(`The main file of a server exports ${made}. Remove that export.`);
  // Both names have the same length, for the source map. `keepUrl` allows no other use of `import.meta`.
  const body = code.replaceAll('import.meta.url', 'import_meta.url');
  return {
    module: [
      ...links,
      `import startServer from './${name}';`,
      `await startServer(import.meta, ${given});\n`,
    ].join('\n'),
    commonJs: `module.exports = async function (import_meta, ${given}) { 'use strict'; ${body}};\n`,
  };
}
