/** These tests take too long for `fast-check.test.ts`. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { transformSync } from 'esbuild';
import * as fc from 'fast-check';
import { describe, expect, onTestFinished, test } from 'vitest';
import { installPackage, runNode } from '../cli/tests/installed-package.test-support.ts';
import { holds, planArbitrary } from './fast-check.ts';
import { catalogued } from '../bugs/catch.ts';

const crashDuringFsync = catalogued('crash-during-fsync');

describe('plans as arbitrary values', () => {
  test('a scenario that holds, holds for the plans that fast-check draws', async () => {
    await fc.assert(
      fc.property(planArbitrary(crashDuringFsync), (run) => holds(crashDuringFsync, run)),
      { numRuns: 3 },
    );
  });
});

/** `.ci/install` runs the same program with fast-check 4. */
test('a program that uses the whole entry runs in a project', () => {
  const folder = mkdtempSync(join(tmpdir(), 'stormglass-fast-check-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  installPackage(folder, 'fast-check');
  const source = readFileSync(new URL('fast-check-user.mts.txt', import.meta.url), 'utf8');
  writeFileSync(join(folder, 'user.mjs'), transformSync(source, { loader: 'ts' }).code);
  expect(runNode(folder, ['user.mjs'])).toMatchObject({
    err: '',
    out: `All is as expected with fast-check ${fc.__version}\n`,
  });
});
