/** A shrunk run contains the bug, so it passes after the correct fix. `npm test` builds first. */
import { readFileSync, writeFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { releasedProject } from '../../../dev/released/project.test-support.ts';
import { program, runNode, type Ran } from './installed-package.test-support.ts';

/** Its `secret.ts` has `crashes({ downMax: 1 })`, and a server that loses its secret in a restart. */
const stormglass = releasedProject('44b0a04e');
const shrunk = 'stormglass-out/secret-1.shrunk.json';
const withFix = (...words: string[]): Ran =>
  runNode(stormglass.pathOf('.'), [program, ...words], { ...process.env, FIXED: '1' });

let found: Ran;
beforeAll(async () => {
  found = await stormglass('run --scenario secret.ts --seeds 1 --workers 1');
});

test('the shrunk run has the restart, and one server down at a time', () => {
  expect(found.out).toMatch(/n2 crashed .* n2 started .* n0 crashed/);
  expect(found.out).toContain('faults active: crash (n0) just ended: crash (n2)');
});

test('its repro passes with the fix, although only an environment variable has changed', () => {
  const { code, out } = withFix('replay', shrunk);
  expect(out.replace(/\s+/g, ' ')).toContain('An environment variable that your files name changed');
  expect(code).toBe(0);
});

test('the test that is written from it keeps the restart, too', async () => {
  await stormglass(`shrink ${shrunk} --emit vitest=secret.test.ts`);
  const text = readFileSync(stormglass.pathOf('secret.test.ts'), 'utf8');
  const [first, second] = [...text.matchAll(/atMs: ([\d_.]+)/g)].map(([, ms]) =>
    Number(ms!.replaceAll('_', '')),
  );
  expect(second! - first!).toBeGreaterThanOrEqual(2_000);
  expect(text).toMatch(/forMs: ([5-9]\d\d|1_?000)\b/);
});

test('a finding and its replay name a kept fault that ended long before', async () => {
  const text = readFileSync(stormglass.pathOf('secret.ts'), 'utf8');
  writeFileSync(
    stormglass.pathOf('rare.ts'),
    text.replace('[2_000, 3_000]', '4_000').replace("'secret'", "'rare'"),
  );
  const kept = /faults active: power-cut \(n2\) earlier: power-cut \(n0\)/;
  expect((await stormglass('run --scenario rare.ts --seeds 3 --workers 1')).out).toMatch(kept);
  expect((await stormglass('replay stormglass-out/rare-1.shrunk.json')).out).toMatch(kept);
});
