/** The commands in the last lines of a bare `stormglass`. `.ci/long soak` runs the catalogue before them. */
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runCommand } from './tests/installed-package.test-support.ts';
import { tour } from './tour.ts';

test('they replay a planted bug and open its report', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'stormglass-start-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const [replay, run, show] = tour
    .join('\n')
    .match(/(?<=npx stormglass ).*/g)!
    .map((command) => command.split(' '));
  const violated = { code: 1, out: expect.stringContaining('✗ linearizable-register') };
  expect(await runCommand(folder, replay!)).toMatchObject(violated);
  expect(await runCommand(folder, [...run!, '--shrink-time', '2s'])).toMatchObject(violated);
  expect(await runCommand(folder, show!)).toMatchObject({ code: 0 });
  expect(existsSync(join(folder, 'stormglass-out/finding-1.html'))).toBe(true);
});
