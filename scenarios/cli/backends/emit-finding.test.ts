import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runCommand } from '../tests/installed-package.test-support.ts';
import { found } from './emit-finding.test-support.ts';

test('a race gives a script and a test', async () => {
  const { folder, stormglass, resultsOf } = found('admins');
  const repro = readdirSync(join(folder, 'stormglass-out')).find((name) => name.startsWith('mistaken-'));
  expect(stormglass('shrink', `stormglass-out/${repro}`, '--emit', 'vitest=race.test.ts')).toMatchObject({
    code: 0,
    out: expect.stringMatching(/fails until/),
  });
  expect(resultsOf('race.test.ts')).toEqual([
    expect.stringContaining('at once both get 200'),
    'passed',
    'No verdict: POST /change/ no longer succeeds, even alone.',
  ]);

  expect(stormglass('show', '1', '--emit', 'script=race.mjs')).toMatchObject({ code: 0 });
  expect(readFileSync(join(folder, 'race.mjs'), 'utf8')).toMatch(
    /^(\/\/.*\n)+const race = .*server: 'redis'/s,
  );
  for (const [given, code] of [
    ['script=race.mjs', 'TEST_EXISTS'],
    ['script=race.js', 'BAD_EMIT'],
    ['jest', 'BAD_EMIT'],
  ])
    expect(await runCommand(folder, ['show', '1', '--emit', given!])).toMatchObject({
      code: 2,
      err: expect.stringContaining(code!),
    });
  expect(existsSync(join(folder, 'race.js'))).toBe(false);
});
