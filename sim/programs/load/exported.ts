/**
 * Reads the names that a module exports from its text, so that a wrong name is reported before the module
 * runs.
 */
import { readSource } from '../../platform/line-ends.ts';
import { kindOf } from './code.ts';
import { transformed } from './transform-cache.ts';
import { compilesToRequire } from './typescript/tsconfig.ts';

/**
 * @returns null if they are known only after it has run: it is CommonJS, or re-exports another module
 *   completely
 */
export function exportedNames(file: string): readonly string[] | null {
  const isModule = kindOf(file) === 'module';
  if (!isModule && !compilesToRequire(file)) return null;
  const source = readSource(file);
  if (!isModule && !/^\s*export\b(?!\s*=)/m.test(source)) return null;
  const { code } = transformed(file, source, isModule);
  if (/\bObject\.keys\(_\w+\)\.forEach\(function \(key\) \{|\b__exportStar\(/.test(code)) return null;
  const names = [
    ...code.matchAll(/\bexports\.([\p{ID_Start}$_][\p{ID_Continue}$]*) = /gu),
    ...code.matchAll(/\bObject\.defineProperty\(exports, "([^"]+)"/g),
  ].map(([, name]) => name as string);
  return [...new Set(names)].filter((name) => name !== '__esModule').sort();
}
