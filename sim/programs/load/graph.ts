/** The graph of a module and all that it imports. Node looks at all of it before the first of them runs. */
import type { Transformed } from './transform.ts';

/** Finds modules and their code. Hooks have their own. */
export interface Finder {
  readonly codeOf: (module: string) => Pick<Transformed, 'imports' | 'exports' | 'awaits'>;
  /** Undefined: there is none. */
  readonly targetOf: (from: string, specifier: string) => string | undefined;
  readonly isModule: (target: string) => boolean;
}

export interface Graph {
  readonly modules: ReadonlySet<string>;
  /** The modules with a top-level await, and those that import them, also through others. */
  readonly awaiting: ReadonlySet<string>;
  /** Node's modules that they import. */
  readonly builtins: readonly { readonly name: string; readonly by: Use }[];
}

/** An import, for messages. */
export interface Use {
  readonly from: string;
  readonly specifier: string;
  readonly line: number;
  readonly names: readonly string[];
}

/** @throws SyntaxError if a module imports a name that another one does not have */
export function findGraph(module: string, find: Finder): Graph {
  const seen = new Set([module]);
  const builtins: { readonly name: string; readonly by: Use }[] = [];
  const awaiting = new Set<string>();
  const importers = new Map<string, string[]>();
  for (const from of seen) {
    const code = find.codeOf(from);
    if (code.awaits) awaiting.add(from);
    for (const one of code.imports) {
      const target = find.targetOf(from, one.specifier);
      if (target === undefined) continue;
      const use = { from, ...one };
      if (find.isModule(target)) {
        seen.add(target);
        const known = importers.get(target);
        if (known === undefined) importers.set(target, [from]);
        else known.push(from);
        const { exports } = find.codeOf(target);
        if (exports !== null) checkNames(use, (name) => exports.includes(name));
      } else if (!target.startsWith('/')) builtins.push({ name: target, by: use });
    }
  }
  for (const one of awaiting) for (const importer of importers.get(one) ?? []) awaiting.add(importer);
  return { modules: seen, awaiting, builtins };
}

/** @throws SyntaxError as Node does, before any of the modules runs */
export function checkNames({ from, specifier, line, names }: Use, has: (name: string) => boolean): void {
  const missing = names.find((name) => !has(name));
  if (missing === undefined) return;
  const error = new SyntaxError(
    `The requested module '${specifier}' does not provide an export named '${missing}'`,
  );
  error.stack = `${String(error)}\n    at import (${from}:${line}:1)`;
  throw error;
}
