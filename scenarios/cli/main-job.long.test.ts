/** A bare `stormglass`: the whole catalogue, and the commands in its last lines. */
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runCommand } from './tests/installed-package.test-support.ts';

test('it passes, and names commands that replay a planted bug and open its report', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'stormglass-start-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const { code, out } = await runCommand(folder, []);
  expect(out).toMatch(/^This project was not tested: \d+ runs/m);
  expect(code).toBe(0);

  const [replay, run, show] = out
    .split('\n\n')
    .at(-1)!
    .match(/(?<=npx stormglass ).*/g)!
    .map((command) => command.split(' '));
  const violated = { code: 1, out: expect.stringContaining('✗ linearizable-register') };
  expect(await runCommand(folder, replay!)).toMatchObject(violated);
  expect(await runCommand(folder, [...run!, '--shrink-time', '2s'])).toMatchObject(violated);
  expect(await runCommand(folder, show!)).toMatchObject({ code: 0 });
  expect(existsSync(join(folder, 'stormglass-out/finding-1.html'))).toBe(true);
});
