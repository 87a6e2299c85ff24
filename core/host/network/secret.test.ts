import { execFile } from 'node:child_process';
import { chmodSync, mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { readSecret, secretFile, secretFolder } from './secret.ts';

let home = '';
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'stormglass-home-'));
  vi.stubEnv('HOME', home);
  vi.stubEnv('STORMGLASS_SECRET_DIR', undefined);
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  rmSync(home, { recursive: true });
});

const becomeAnotherUser = () => vi.spyOn(process as { geteuid(): number }, 'geteuid').mockReturnValue(54_321);

test('processes that start together agree on one secret, which only its owner can read', async () => {
  const source = new URL('secret.ts', import.meta.url).href;
  const code = `import { readSecret } from '${source}'; console.log(readSecret());`;
  const read = () => promisify(execFile)(process.execPath, ['--input-type=module', '-e', code]);
  const printed = await Promise.all([read(), read(), read()]);
  expect(printed.map(({ stdout }) => stdout.trim())).toEqual(Array(3).fill(readSecret()));
  expect(readdirSync(join(home, '.stormglass'))).toEqual(['secret']);
  expect(statSync(secretFile()).mode & 0o777).toBe(0o600);
});

test("a user whose home is another one's gets a folder in /tmp", () => {
  becomeAnotherUser();
  expect(secretFolder()).toBe('/tmp/.stormglass-54321');
});

test("a secret that is too short, open to others, or another user's is refused", () => {
  readSecret();
  writeFileSync(secretFile(), '\n');
  expect(readSecret).toThrow(/BAD_SECRET: .*secret has fewer than 32/);
  chmodSync(secretFile(), 0o644);
  expect(readSecret).toThrow(/BAD_SECRET: .*secret is open to other users \(mode 644\)\. Run chmod/);
  vi.stubEnv('STORMGLASS_SECRET_DIR', secretFolder());
  becomeAnotherUser();
  expect(readSecret).toThrow(/BAD_SECRET: .* belongs to user \d+, and this process to user 54321/);
});
