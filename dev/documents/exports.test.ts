/** Each export of the main entry is in the manual, or points to its own entry. `npm test` builds first. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { expect, test } from 'vitest';
import { root } from '../../scenarios/cli/tests/installed-package.test-support.ts';
import { allPages, readPage } from './manual.test-support.ts';

/** By name: the text of its tag `@deprecated`, as an editor reads it. */
function exportsOf(entry: string): Map<string, string | undefined> {
  const text = readFileSync(join(root, `dist/${entry}/index.d.ts`), 'utf8');
  const specifiers = ts
    .createSourceFile('index.d.ts', text, ts.ScriptTarget.Latest, true)
    .statements.filter(ts.isExportDeclaration)
    .flatMap(({ exportClause }) => (exportClause as ts.NamedExports).elements);
  return new Map(specifiers.map((one) => [one.name.text, ts.getJSDocDeprecatedTag(one)?.comment as string]));
}

const main = exportsOf('scenarios');
const codeOfManual = allPages()
  .flatMap((page) => readPage(page).match(/```[^]*?```|`[^`\n]+`/g) ?? [])
  .join('\n');
const namesInManual = new Set(codeOfManual.match(/\w+/g));

test('the manual names each export that is not deprecated, or the function whose options it is', () => {
  const current = [...main.keys()].filter((name) => main.get(name) === undefined);
  expect(current).toEqual(expect.arrayContaining(['healthy', 'lostUpdates', 'linearizable', 'Model']));
  expect(current.filter((name) => !namesInManual.has(name) && !name.endsWith('Options'))).toEqual([]);
});

test('the others point to an entry that has them', () => {
  const properties = exportsOf('properties');
  const moved = [...main.keys()].filter((name) => main.get(name) !== undefined);
  expect(main.get('voteOnce')).toBe('Import it from `stormglass/properties`.');
  expect(moved.filter((name) => !properties.has(name) || properties.get(name) !== undefined)).toEqual([]);
});

test('the examples of the manual import no deprecated name', () => {
  const lists = codeOfManual.matchAll(/import (?:type )?\{([^}]*)\} from 'stormglass';/g);
  const imported = [...lists].flatMap(([, list]) => list!.match(/\w+/g) ?? []);
  expect(imported).toContain('scenario');
  expect(imported.filter((name) => main.get(name) !== undefined)).toEqual([]);
});
