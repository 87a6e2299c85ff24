/** `npm start`. `npm test` builds first. */
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { root, runCommand, runNode } from '../tests/installed-package.test-support.ts';

const start = join(root, 'dist/scenarios/cli/start/main.js');

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'stormglass-start-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

test('it shows the three uses in two screens, and its replay command gives the same hash', async () => {
  const folder = newFolder();
  const { code, out, err } = runNode(folder, [start]);
  expect({ code, err }).toEqual({ code: 0, err: '' });
  // npm adds eight lines.
  expect(out.split('\n').length).toBeLessThanOrEqual(62);
  for (const checker of ['election safety', 'log matching', 'fencing', 'barriers'])
    expect(out).toMatch(new RegExp(`^ +${checker} +[1-9][\\d,]+ `, 'm'));
  expect(out).toContain('We plant this bug on purpose');
  expect(out).toMatch(/^ +✗ .* get k0 → /m);
  expect(existsSync(join(folder, /^Written: (\S+)/m.exec(out)![1]!))).toBe(true);

  const [hash] = /hash \w{12} as recorded/.exec(out)!;
  const replay = /(?<=\$ npx stormglass )replay \S+$/m.exec(out)![0].split(' ');
  expect(await runCommand(folder, replay)).toMatchObject({ code: 1, out: expect.stringContaining(hash) });
});

test('with arguments, it is the command line', () => {
  const { code, err } = runNode(newFolder(), [start, 'run', 'no-such-scenario']);
  expect(err).toContain('UNKNOWN_SCENARIO');
  expect(code).toBe(2);
});

test.each([
  ['the core fails', 'planted/no-fence', 'planted/no-fence', /✗ no-stale-write —/],
  ['the bug is not caught', 'leader-crash', 'leader-crash', /^Failed: no checker caught the planted bug/m],
])('it exits with 1 if %s', (_, core, planted, text) => {
  const demo = { core: { names: [core], seeds: 1 }, planted: { names: [planted], seeds: 1 }, out: 'out' };
  const folder = newFolder();
  writeFileSync(
    join(folder, 'demo.mjs'),
    `const { runDemo } = await import('${pathToFileURL(join(start, '../demo.js'))}');
    process.exitCode = await runDemo(${JSON.stringify(demo)});`,
  );
  expect(runNode(folder, ['demo.mjs'])).toMatchObject({ code: 1, out: expect.stringMatching(text) });
});

test('it says if it cannot write its files', () => {
  const folder = newFolder();
  writeFileSync(join(folder, 'stormglass-out'), '');
  expect(runNode(folder, [start])).toMatchObject({
    code: 2,
    err: expect.stringContaining('OUT_NOT_WRITABLE'),
  });
});
