/**
 * Finds the line that defines a scenario, for annotations. It reads the source and does not run it: line
 * numbers in stack traces refer to the code that a loader made from TypeScript.
 */
import { readFileSync } from 'node:fs';
import type { ScenarioTest } from '../../../reports/words/commands.ts';
import type { ScenarioRef } from './scenario-ref.ts';

/**
 * Returns the line, counted from 1, with the property `name: '…'` of the scenario. If the name is computed,
 * returns the line of the export. Null if the file has neither or cannot be read.
 */
export function definitionLine(ref: Pick<ScenarioRef, 'file' | 'name' | 'exportName'>): number | null {
  const lines = linesOf(ref.file);
  const named = lines.findIndex((line) => nameIn(line) === ref.name);
  if (named >= 0) return named + 1;
  const exported = lines.findIndex((line) => exportIn(line) === ref.exportName);
  return exported >= 0 ? exported + 1 : null;
}

/**
 * Returns the first line, counted from 1, with the name of the test in quotes; null if there is none, as with
 * `test.each`.
 */
export function testLine({ file, name }: ScenarioTest): number | null {
  const quoted = ["'", '"', '`'].map((quote) => quote + name + quote);
  const found = linesOf(file).findIndex((line) => quoted.some((text) => line.includes(text)));
  return found < 0 ? null : found + 1;
}

/** Empty if the file cannot be read. */
function linesOf(file: string): readonly string[] {
  try {
    return readFileSync(file, 'utf8').split('\n');
  } catch {
    return [];
  }
}

/** The text after `name:`, as written in the source. */
function nameIn(line: string): string | null {
  return /(?:^|[\s{,])name:\s*(?:'([^']*)'|"([^"]*)"|`([^`]*)`)/.exec(line)?.slice(1).find(isText) ?? null;
}

const isText = (group: string | undefined): boolean => group !== undefined;

function exportIn(line: string): string | null {
  if (/^\s*export\s+default\b/.test(line)) return 'default';
  return /^\s*export\s+(?:const|let|var)\s+([\p{ID_Start}$_][\p{ID_Continue}$]*)/u.exec(line)?.[1] ?? null;
}
