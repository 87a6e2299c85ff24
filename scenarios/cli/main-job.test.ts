/** `stormglass` without a command. `npm test` builds first. */
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runCommand } from './tests/installed-package.test-support.ts';
import { ticketsFolder } from './tests/tickets.test-support.ts';

test('in a project, it says that it runs the scenarios of the project', async () => {
  const folder = ticketsFolder();
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  writeFileSync(join(folder, 'stormglass.config.mjs'), "export default { scenarios: 'mended.mjs' };");
  const { code, out } = await runCommand(folder, []);
  expect(out).toMatch(/^Stormglass simulates each scenario of this project with 10 seeds\./);
  expect(out).toContain('✓ tickets');
  expect(out).not.toContain('planted');
  expect(code).toBe(0);
});
