/**
 * Without `esModuleInterop`, `import * as cookies from 'cookie-parser'` is a plain `require`, so the name may
 * be called. A namespace cannot be called.
 */

/** The prototype of the namespace of a CommonJS module is its exports (`importedOf`). */
const unwrap = '((all, own = Object.getPrototypeOf(all)) => (typeof own === "function" ? own : all))';

/** A file that asks for `name.default` was written for a compiler that makes a namespace. */
export function withPlainStarImports(code: string, source: string): string {
  const names = [...source.matchAll(/\bimport\s*\*\s*as\s+([\w$]+)/g)]
    .map(([, name]) => name!)
    .filter((name) => !asksForDefault(name.replaceAll('$', '\\$'), source));
  // With a second import of that module, Babel writes `var _a = …;var a = _a;`.
  return code.replace(
    /\bvar ([\w$]+) = (jitiRequire\("[^"]*"\)|_[\w$]+);/g,
    (whole, name: string, value: string) =>
      names.includes(name) ? `var ${name} = ${unwrap}(${value});` : whole,
  );
}

/** @param name a pattern */
function asksForDefault(name: string, source: string): boolean {
  const asMember = String.raw`${name}( as \w+\))?(\??\.|\[['"])default\b`;
  return new RegExp(String.raw`${asMember}|\bdefault:[^}]*\}\s*=\s*${name}`).test(source);
}
