/**
 * The compiler. It is the version that this package pins, so a run has one hash on all machines. A project's
 * own may be missing, and TypeScript 7 has no such interface.
 */
import { createRequire } from 'node:module';
import { join } from 'node:path';
import process from 'node:process';
import { cachedDataVersionTag } from 'node:v8';
import type TS from 'typescript';
import { loadCached } from '../cached-script.ts';

/** Empty until `withCompiler`, because loading takes long, and files in the cache do not need it. */
export const ts = {} as typeof TS;

export function withCompiler<T>(work: () => T): T {
  if (ts.version !== undefined) return work();
  const require = createRequire(import.meta.url);
  const file = require.resolve('typescript');
  const { version } = require('typescript/package.json') as { readonly version: string };
  const name = [
    'typescript',
    version,
    process.version,
    process.platform,
    process.arch,
    cachedDataVersionTag(),
  ].join('-');
  // The entry is next to the compiler, so all projects that use this installation share it.
  const { exports, save } = loadCached(file, join(file, '../../../.cache/stormglass', name));
  Object.assign(ts, exports);
  const result = work();
  save?.();
  return result;
}

/** A node and all nodes in it, but not those inside one that `enters` refuses. */
export function nodesIn(root: TS.Node, enters: (node: TS.Node) => boolean = () => true): readonly TS.Node[] {
  const all = [root];
  for (const node of all)
    if (enters(node))
      node.forEachChild((child) => {
        all.push(child);
      });
  return all;
}

export function parse(file: string, text: string, impliedNodeFormat?: TS.ResolutionMode): TS.SourceFile {
  const languageVersion = ts.ScriptTarget.ES2022;
  const jsDocParsingMode = ts.JSDocParsingMode.ParseNone;
  return ts.createSourceFile(file, text, { languageVersion, jsDocParsingMode, impliedNodeFormat }, true);
}

export function variablesOf(statements: readonly TS.Statement[]): readonly TS.VariableDeclaration[] {
  return statements
    .filter(ts.isVariableStatement)
    .flatMap(({ declarationList }) => declarationList.declarations);
}

export function isCallOf(node: TS.Node, name: string): node is TS.CallExpression {
  return ts.isCallExpression(node) && ts.isIdentifier(node.expression) && node.expression.text === name;
}
