/**
 * Packages of tables and pure functions, which are evaluated once a thread, not for each boot. `mime-types`
 * sorts the 2,500 types of `mime-db`, which takes as long as loading the rest of express.
 *
 * Programs cannot change the shared copy or tell it from their own: only files that do nothing but call the
 * functions below use it, and these take and return texts. Other files (`mime.types.md = …`) make the program
 * evaluate its own copy (`modules.ts`).
 */
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { packageOf } from '../checkout/packages.ts';
import { isPatched } from '../monkey-patches/monkey-patches.ts';

/**
 * The functions of each package. To add one, make sure that they keep no state and use no globals of a
 * program.
 */
const packages: { readonly [name: string]: readonly string[] } = {
  'mime-types': ['charset', 'contentType', 'extension', 'lookup'],
};

export type TextFunctions = Readonly<Record<string, (text: unknown) => unknown>>;

/** By file. Null: the package is different from what is expected here. */
const tables = new Map<string, TextFunctions | null>();
const plain = new Map<string, boolean>();

export function isTable(specifier: string): boolean {
  return Object.hasOwn(packages, specifier);
}

/**
 * @param file a module that requires another one
 * @param evaluate evaluates a file without any program
 * @returns the functions that may be shared; null: the program needs its own copy
 */
export function sharedFunctions(
  file: string,
  specifier: string,
  target: string,
  evaluate: (makeBuiltin: (name: string) => unknown) => unknown,
): TextFunctions | null {
  const names = isTable(specifier) ? packages[specifier]! : null;
  if (names === null || !callsOnly(file, specifier, names)) return null;
  let shared = tables.get(target);
  if (shared === undefined) {
    // The current program may have replaced `Array.prototype.forEach`.
    if (isPatched() || packageOf(target)?.manifest.name !== specifier) return null;
    tables.set(target, (shared = functionsIn(evaluate, names)));
  }
  return shared;
}

function functionsIn(
  evaluate: (makeBuiltin: (name: string) => unknown) => unknown,
  names: readonly string[],
): TextFunctions | null {
  const makeBuiltin = (name: string): unknown => {
    if (name === 'path') return posix;
    throw new Error(`${name} is no pure module`);
  };
  try {
    const exports = evaluate(makeBuiltin) as TextFunctions;
    const found = names.map((name) => [name, exports[name]!] as const);
    return found.every(([, one]) => typeof one === 'function') ? Object.fromEntries(found) : null;
  } catch {
    return null;
  }
}

/** Whether a CommonJS file does nothing with a package but call these functions. */
function callsOnly(file: string, specifier: string, names: readonly string[]): boolean {
  const key = `${specifier} ${file}`;
  let known = plain.get(key);
  if (known === undefined) plain.set(key, (known = findsOnlyCalls(file, specifier, names)));
  return known;
}

function findsOnlyCalls(file: string, specifier: string, names: readonly string[]): boolean {
  if (!file.includes('/node_modules/')) return false;
  const text = readFileSync(file, 'utf8');
  const [declaration, name] =
    new RegExp(`\\b(?:var|let|const) (\\w+) = require\\((['"])${specifier}\\2\\)`).exec(text) ?? [];
  if (declaration === undefined) return false;
  const code = text.replace(declaration, '').replaceAll(/^\s*(\*|\/\/|\/\*).*$/gm, '');
  return !new RegExp(`\\b${name}\\b(?!\\.(${names.join('|')})\\()|['"]${specifier}['"]`).test(code);
}
