/** The files of the simulated core, with Istanbul's counters. Paths are relative to the package folder. */
import type { FileCoverageData } from 'istanbul-lib-coverage';
import { createInstrumenter } from 'istanbul-lib-instrument';
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import ts from 'typescript';

/**
 * All of `core/` but `core/host/`, which does real I/O, and the files that run a user's machine, which its
 * own scenarios test. `core/text/` holds the wording that the command line and the reports share, so a file
 * of it counts only if the core itself imports it.
 */
export function simulatedFiles(): readonly string[] {
  const files = readdirSync('core', { recursive: true, encoding: 'utf8' })
    .map((name) => `core/${name.replaceAll('\\', '/')}`)
    .filter(
      (file) =>
        file.endsWith('.ts') &&
        !/^core\/(host\/|machine\/user\/|replica\/user-commands)|\.test(-support)?\.ts$/.test(file),
    )
    .sort();
  const isText = (file: string): boolean => file.startsWith('core/text/');
  const code = files.flatMap((file) => (isText(file) ? [] : readFileSync(file, 'utf8'))).join('');
  return files.filter((file) => !isText(file) || code.includes(`/text/${basename(file)}'`));
}

/** How often each statement, function and branch of a file ran. */
export type FileCounts = Pick<FileCoverageData, 's' | 'f' | 'b'>;

export interface Instrumented {
  readonly file: string;
  /** The name under which its counts are stored. It changes with the text of the file. */
  readonly version: string;
  readonly source: string;
  /** The source with counters. */
  readonly code: string;
  /** What each counter stands for. All are 0. */
  readonly counters: FileCoverageData;
}

/**
 * Replaces each `as Type` by spaces. Istanbul prints `a | (b as number) | c` without the parentheses, which
 * makes `c` a part of the type.
 */
export function withoutCasts(text: string): string {
  let result = text;
  const visit = (node: ts.Node): void => {
    if (ts.isAsExpression(node)) {
      const blank = text.slice(node.expression.end, node.end).replace(/./g, ' ');
      result = result.slice(0, node.expression.end) + blank + result.slice(node.end);
    }
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile('', text, ts.ScriptTarget.Latest));
  return result;
}

export function instrument(file: string, text: string = readFileSync(file, 'utf8')): Instrumented {
  const source = withoutCasts(text);
  const instrumenter = createInstrumenter({
    esModules: true,
    parserPlugins: ['typescript'],
    coverageGlobalScope: 'globalThis',
    coverageGlobalScopeFunc: false,
  });
  const version = `${file}@${createHash('sha256').update(text).digest('hex').slice(0, 16)}`;
  const code = instrumenter.instrumentSync(source, version);
  return { file, version, source, code, counters: instrumenter.lastFileCoverage() };
}
