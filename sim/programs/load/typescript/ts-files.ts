/** Finds and parses the files whose types the compiler reads. Each thread does that once for a file. */
import { isBuiltin } from 'node:module';
import { dirname } from 'node:path';
import type TS from 'typescript';
import { heartbeat } from '../../../heartbeat.ts';
import { slashed } from '../../../platform/real-paths.ts';
import { readSourceText } from '../../../platform/source-map.ts';
import { aliasedPaths, aliasKeyOf } from './aliases.ts';
import { parse, ts } from './ts-api.ts';
import { settingsOf } from './tsconfig.ts';

interface Resolved {
  readonly module: TS.ResolvedModuleFull | undefined;
  /** If there is no such module: the files that would have been it. */
  readonly missing: readonly string[];
}

const parsed = new Map<string, TS.SourceFile | undefined>();
const resolved = new Map<string, Resolved>();
const globals = new Map<string, readonly TS.SourceFile[]>();

export function sourceFileAt(file: string): TS.SourceFile | undefined {
  if (!parsed.has(file)) {
    const text = readSourceText(file);
    parsed.set(file, text === null ? undefined : parse(file, text));
    heartbeat();
  }
  return parsed.get(file);
}

export function resolveTypes(parent: string, specifier: string): Resolved {
  const key = `${dirname(parent)}\n${aliasKeyOf(parent)}\n${specifier}`;
  const known = resolved.get(key) ?? search(parent, specifier);
  resolved.set(key, known);
  return known;
}

function search(parent: string, specifier: string): Resolved {
  const missing = new Set<string>();
  const fileExists = (file: string): boolean => {
    const exists = ts.sys.fileExists(file);
    if (!exists) missing.add(file);
    return exists;
  };
  const host = { fileExists, readFile: ts.sys.readFile, realpath: ts.sys.realpath ?? slashed };
  const { Bundler, Node10 } = ts.ModuleResolutionKind;
  const names = isBuiltin(specifier)
    ? []
    : [...aliasedPaths(parent, specifier).map((path) => slashed(path)), specifier];
  for (const name of names)
    for (const moduleResolution of [Bundler, Node10]) {
      const options = { moduleResolution, customConditions: ['node'] };
      const { resolvedModule: module } = ts.resolveModuleName(name, parent, options, host);
      if (module?.extension.includes('ts') === true) return { module, missing: [] };
    }
  return { module: undefined, missing: [...missing] };
}

/** The project's own `.d.ts` files that declare global names. */
export function globalFilesFor(file: string): readonly TS.SourceFile[] {
  const found = settingsOf(file).config;
  if (found === null) return [];
  const known =
    globals.get(found.path) ??
    ts
      .parseJsonConfigFileContent(structuredClone(found.config), ts.sys, dirname(found.path))
      .fileNames.filter((name) => name.endsWith('.d.ts') && declaresGlobals(readSourceText(name) ?? ''))
      .flatMap((name) => sourceFileAt(name) ?? []);
  globals.set(found.path, known);
  return known;
}

/** Generated declarations have megabytes, so they are not parsed for this. */
function declaresGlobals(text: string): boolean {
  return text.includes('declare global') || !/^(import|export)\b/m.test(text);
}
