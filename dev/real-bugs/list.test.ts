/** The list, the programs, the pinned packages and the page agree. Nothing is installed. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { withoutAssertions } from './folders.ts';
import { realBugs } from './list.ts';
import { usualSeeds } from './options.ts';
import { productionBugs, unaidedBugs } from './unaided/list.ts';

const here = (path: string): URL => new URL(path, import.meta.url);
const read = (path: string): string => readFileSync(here(path), 'utf8');

test('each bug has a scenario, and each folder a bug', () => {
  const names = unaidedBugs.map(({ name }) => name);
  expect(readdirSync(here('programs')).sort()).toEqual([...names, 'common'].sort());
  expect(names.filter((name) => !existsSync(here(`programs/${name}/scenario.ts`)))).toEqual([]);
});

test('no assertion is left for production() and healthy()', () => {
  for (const { name, hasOwnChecks } of unaidedBugs) {
    for (const file of readdirSync(here(`programs/${name}`))) {
      const source = read(`programs/${name}/${file}`);
      expect(hasOwnChecks && file === 'client.ts' ? withoutAssertions(source) : source).not.toContain(
        'node:assert',
      );
    }
  }
});

test('the lock pins exactly the versions of the list, and names no registry', () => {
  const { dependencies } = JSON.parse(read('packages/package.json')) as {
    dependencies: Record<string, string>;
  };
  const lock = read('packages/package-lock.json');
  const { packages } = JSON.parse(lock) as { packages: Record<string, { dependencies?: object }> };
  const aliases = unaidedBugs
    .flatMap(({ bad, mended }) => (typeof mended === 'object' ? [bad, mended] : [bad]))
    .flatMap((versions) => Object.entries(versions))
    .map(([name, version]) => [`${name}-${version}`, `npm:${name}@${version}`]);
  const pinned = Object.entries(dependencies).filter(([, asked]) => asked.startsWith('npm:'));
  expect(Object.fromEntries(pinned)).toEqual(Object.fromEntries(aliases));
  expect(packages['']!.dependencies).toEqual(dependencies);
  expect(lock).not.toContain('"resolved"');
});

test('the pages have the results that the list expects', () => {
  const page = read('../../docs/reference/benchmarks.md');
  const all = read('results.md')
    .split('\n')
    .filter((line) => line.startsWith('|') && /https:\/\/|no report found/.test(line))
    .map((line) =>
      line
        .split('|')
        .slice(1, -1)
        .map((cell) => cell.trim()),
    );
  const [rows, ofProduction] = [all.slice(0, realBugs.length), all.slice(realBugs.length)];
  const isFoundUnaided = (name: string) =>
    unaidedBugs.find((bug) => bug.name === name)!.symptom !== undefined;
  expect(ofProduction.map((cells) => cells.slice(0, 4))).toEqual(
    productionBugs.map(({ name, summary, report = 'no report found' }) => [
      name,
      summary,
      report,
      expect.stringMatching(isFoundUnaided(name) ? /, seed \d+$/ : /^not found/),
    ]),
  );
  expect(rows).toEqual(
    realBugs.map((bug) => [
      bug.name,
      `${bug.package}@${bug.bad}`,
      bug.report,
      bug.isOutOfReach ? 'not found' : expect.stringMatching(/^(\d\d?|100)$/),
      expect.stringMatching(/^\d+\.\d$/),
      bug.mended === undefined ? 'no release' : `${bug.mended} passes for ${usualSeeds} seeds`,
      expect.stringMatching(/^(no|(the fixed function|a caller|a callee), .+:\d+\))$/),
      isFoundUnaided(bug.name) ? expect.stringMatching(/^seed \d+, /) : 'not found',
    ]),
  );
  expect(page).toContain(
    `For ${rows.filter((cells) => cells.at(-2) !== 'no').length}, a step of the timeline names`,
  );
  const found = realBugs.filter(({ isOutOfReach }) => !isOutOfReach);
  const mended = found.filter((bug) => bug.mended !== undefined);
  expect(page).toContain(
    `finds ${found.length} of these ${realBugs.length} bugs. For ${mended.length} of them`,
  );
});
