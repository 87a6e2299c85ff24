import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith } from '../../../sim/programs/harness.test-support.ts';
import {
  programOfCheckout,
  root,
  runNode,
  withCache,
} from '../../../scenarios/cli/tests/installed-package.test-support.ts';

const LINE = /It needs an account that was changed in the simulated database:.*"skipper"/s;

test('the summary, the finding, its repro and its script name the accounts that were edited', () => {
  const folder = withCache(folderWith({}));
  const stormglass = (...words: string[]) => runNode(folder, [programOfCheckout, ...words]);
  const scenario = join(root, 'dev/programs/marina/scenarios.mjs');
  const { code, out } = stormglass(
    'run',
    '--scenario',
    scenario,
    '--seeds',
    '1',
    '--no-shrink',
    '--workers',
    '1',
  );
  expect([code, out]).toEqual([1, expect.stringMatching(LINE)]);
  expect(out).toMatch(/^ {2}writes {3}5 of 5 writes work\..*\n {2}accounts /m);

  const repro = join(
    'stormglass-out',
    readdirSync(join(folder, 'stormglass-out')).find((name) => name.startsWith('marina-'))!,
  );
  expect(readFileSync(join(folder, repro), 'utf8')).toContain('It needs an account that was changed');
  expect(stormglass('replay', repro).out).toMatch(LINE);

  expect(stormglass('show', '1', '--emit', 'script=race.mjs')).toMatchObject({ code: 0 });
  const script = runNode(folder, ['race.mjs']).out;
  expect(script).toMatch(
    /an account with users.role = "warden" and a confirmed address.*RACE_ACCOUNT_1_EMAIL/,
  );
  expect(script).toMatch(/another account with users.role = "skipper".*RACE_ACCOUNT_2_PASSWORD/);
  expect(script).not.toMatch(/\}\/register|\}\/confirm|Storm9/);
});
