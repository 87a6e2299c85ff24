/** Generates a Vitest file that runs one seed with `expectHolds`. */
import { isAbsolute, relative, resolve } from 'node:path';
import { defined } from '../../../core/assert.ts';
import { plantedId } from '../project/scenario-ref.ts';
import { splitName } from '../project/variation.ts';
import type { ScenarioRef } from '../project/scenario-ref.ts';
import { scenarioOfLayer } from '../../layer.ts';

/** Time limit of the test in ms, as source text. A run takes seconds, on a busy machine up to a minute. */
const testTimeout = '120_000';
/** Names that can follow `import {` unquoted. */
const identifier = /^[A-Za-z_$][\w$]*$/;

/**
 * Returns the whole file, for the current folder. A user's scenario is imported from its file, a built-in one
 * from `stormglass`.
 * @param drawn whether the seed still draws the plan of the run. If not, a comment says so
 */
export function vitestText(ref: ScenarioRef, seed: number, drawn: boolean): string {
  const { imports, expression } = scenarioImport(ref, process.cwd());
  return [
    ...imports,
    '',
    ...(drawn ? [] : ['// The run was replayed from a repro whose plan this seed no longer generates.']),
    `test(${literal(`${ref.name} passes with seed ${seed}`)}, async () => {`,
    `  await expectHolds(${expression}, { seeds: 1, first: ${seed} });`,
    `}, ${testTimeout});`,
    '',
  ].join('\n');
}

/** The import lines of a test file, and the expression that is its scenario. */
export interface ScenarioImport {
  readonly imports: readonly string[];
  readonly expression: string;
}

/**
 * @param folder the folder of the test file
 * @param more what else the test needs from the package
 */
export function scenarioImport(ref: ScenarioRef, folder: string, ...more: readonly string[]): ScenarioImport {
  const { base, variation } = splitName(ref.name);
  if (ref.from === 'catalogue' && base !== ref.name) {
    const { imports, expression } = scenarioImport({ ...ref, name: base }, folder, ...more, 'variedScenario');
    const fields = Object.entries(variation).map(
      ([name, value]: [string, number | string[]]) =>
        `${name}: ${typeof value === 'number' ? value : `[${value.map(literal).join(', ')}]`}`,
    );
    return { imports, expression: `variedScenario(${expression}, { ${fields.join(', ')} })` };
  }
  const fromPackage = (...names: readonly string[]): string =>
    `import { ${[...more, ...names].sort(byName).join(', ')} } from 'stormglass';`;
  const vitest = "import { test } from 'vitest';";
  const maker = ref.from === 'catalogue' ? scenarioOfLayer(ref.name)?.maker : undefined;
  if (maker !== undefined) {
    const expression = `${maker.name}(${maker.takesName ? literal(ref.name) : ''})`;
    return { imports: [fromPackage(maker.name, 'expectHolds'), vitest], expression };
  }
  const bug = ref.from === 'catalogue' ? plantedId(ref.name) : undefined;
  if (bug !== undefined) {
    const expression = `plantedScenario(${literal(bug)})`;
    return { imports: [fromPackage('expectHolds', 'plantedScenario'), vitest], expression };
  }
  if (ref.from === 'catalogue') {
    const expression = `catalogue.find(({ name }) => name === ${literal(ref.name)})!.scenario`;
    return { imports: [fromPackage('catalogue', 'expectHolds'), vitest], expression };
  }
  const { file, exportName } = ref;
  const imported =
    exportName === 'default'
      ? 'scenario'
      : `{ ${identifier.test(exportName) ? exportName : literal(exportName)} as scenario }`;
  const own = `import ${imported} from ${literal(specifier(file, folder))};`;
  return { imports: [fromPackage('expectHolds'), vitest, own], expression: 'scenario' };
}

function byName(a: string, b: string): number {
  return a < b ? -1 : 1;
}

/** The path in an import: relative to the folder, unless the file is on another drive. */
function specifier(file: string, folder: string): string {
  const path = relative(folder, resolve(file)).replaceAll('\\', '/');
  if (isAbsolute(path)) return path;
  return path.startsWith('.') ? path : `./${path}`;
}

/** A JavaScript string literal in single quotes. */
export function literal(text: string): string {
  const inner = JSON.stringify(text).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'");
  const escaped = (one: string): string => `\\u{${defined(one.codePointAt(0), 'it matched').toString(16)}}`;
  // Invisible characters could hide code from a reader.
  return `'${inner.replaceAll(/[\p{Cc}\p{Cf}\u2028\u2029]/gu, escaped)}'`;
}
