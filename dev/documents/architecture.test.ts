/** ARCHITECTURE.md names files that exist, and the example in scenarios/catalogue/add-a-scenario.md works. */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Scenario } from '../../scenarios/engine/author/scenario.ts';
import { root } from '../../scenarios/cli/tests/installed-package.test-support.ts';
import { expectHolds } from '../../scenarios/testing/vitest.ts';

const text = ['ARCHITECTURE.md', 'scenarios/catalogue/add-a-scenario.md']
  .map((file) => readFileSync(join(root, file), 'utf8'))
  .join('');
/** The example's files, by the path in their first line. */
const example = new Map(
  [...text.matchAll(/```ts\n\/\/ (\S+)\n(.*?)```/gs)].map((match) => [match[1]!, match[2]!] as const),
);
const scenarioFile = 'scenarios/catalogue/overloaded.ts';

let folder: string;
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'architecture-'));
});
afterAll(() => rmSync(folder, { recursive: true }));

test('every file and folder that it names exists', () => {
  const named = [...text.matchAll(/`((?:core|sim|properties|reports|scenarios|dev|docs)\/[\w./-]*)`/g)];
  const missing = named
    .map((match) => match[1]!)
    .filter((path) => !/[A-Z]{2}/.test(path) && !example.has(path) && !existsSync(join(root, path)));
  expect(named.length).toBeGreaterThan(20);
  expect(missing).toEqual([]);
});

/** Writes the example to a folder of its own, with imports of this repository, and loads its scenario. */
async function load(name: string, scenario: string): Promise<Scenario> {
  for (const [path, code] of example) {
    const own = (path === scenarioFile ? scenario : code).replace(
      /from '(\.[^']+)'/g,
      (whole, to: string) => {
        const target = join(dirname(path), to);
        return example.has(target) ? whole : `from '${resolve(root, target)}'`;
      },
    );
    mkdirSync(join(folder, name, dirname(path)), { recursive: true });
    writeFileSync(join(folder, name, path), own);
  }
  return ((await import(join(folder, name, scenarioFile))) as { default: Scenario }).default;
}

test('its example holds, and fails with a planted bug', async () => {
  const scenario = example.get(scenarioFile)!;
  await expectHolds(await load('holds', scenario), { seeds: 5 });
  const planted = scenario
    .replace('process: replica()', 'process: replica().planted(commitPriorTermByCount.parts)')
    .replace(/^/, "import { commitPriorTermByCount } from '../bugs/replication.ts';\n");
  await expect(expectHolds(await load('planted', planted), { seeds: 50 })).rejects.toThrow('own-entry-first');
});
