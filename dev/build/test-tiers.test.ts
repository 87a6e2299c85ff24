import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { testFiles } from './test-areas.mjs';
import { alwaysTested, expensiveTests, tiers } from './test-tiers.mjs';

const tiersOf = (file: string) => Object.entries(tiers).flatMap(([name, has]) => (has(file) ? name : []));

test('each test file is in exactly one tier', () => {
  expect(testFiles().filter((file) => tiersOf(file).length !== 1)).toEqual([]);
});

test.each([
  ['core/raft/new.test.ts', 'test'],
  ['dev/golden/hashes.test.ts', 'test'],
  ['scenarios/bugs/proof.test.ts', 'test'],
  ['core/host/tls/tls.test.ts', 'test:integration'],
  ['sim/programs/new.test.ts', 'test:integration'],
  ['scenarios/backends/new.test.ts', 'test:integration'],
  ['dev/golden/hashes.long.test.ts', 'test:long'],
])('%s runs in %s', (file, tier) => {
  expect(tiersOf(file)).toEqual([tier]);
});

test('every path that is listed exists', () => {
  expect([...expensiveTests, ...alwaysTested].filter((path) => !existsSync(path))).toEqual([]);
});

test('each tier has its script, and the scripts of CI run them all', () => {
  const { scripts } = JSON.parse(readFileSync('package.json', 'utf8'));
  for (const tier of Object.keys(tiers)) expect(scripts[tier]).toBe(`node dev/build/run-tests.mjs ${tier}`);
  expect(readFileSync('.ci/run', 'utf8')).toMatch(/npm test .*npm run test:integration /s);
  expect(readFileSync('.ci/long', 'utf8')).toContain('npm run test:long ');
});
