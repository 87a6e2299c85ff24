import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { isEnvFile, readEnvText } from '../../../../sim/platform/env-files.ts';
import { runSeed } from '../../../engine/run/run-seed.ts';
import { inMacrotask, scenario, services } from '../../../backends/index.ts';

function folderWith(files: Record<string, string>) {
  const from = mkdtempSync(join(tmpdir(), 'env-files-'));
  onTestFinished(() => rmSync(from, { recursive: true }));
  for (const [name, text] of Object.entries({ 'package.json': '{}', ...files })) {
    mkdirSync(dirname(join(from, name)), { recursive: true });
    writeFileSync(join(from, name), text);
  }
  return from;
}

test.each([
  ...['.env', '.env.local', 'a/.env.production.local', 'prod.env', '.envrc'].map((name) => [name, true]),
  ...['.env.example', '.example.env', 'app.env.ts', 'add-env.sql', 'env'].map((name) => [name, false]),
  ['/app/node_modules/a/.env', false],
])('%s is an env file: %s', (name, is) => {
  expect(isEnvFile(String(name))).toBe(is);
});

test('an env file that is a pipe is not read', () => {
  const pipe = join(folderWith({}), '.env');
  execFileSync('mkfifo', [pipe]);
  expect(readEnvText(pipe)).toBeNull();
});

test('hideEnvFiles hides them from programs and their children, and the hash does not depend on them', async () => {
  const files = {
    '.env.example': 'KEY=example',
    'config/a.txt': '',
    'child.mjs': `import fs from 'node:fs'; process.exit(fs.readFileSync('.env').length);`,
    'app.mjs': `import fs from 'node:fs'; import { fork } from 'node:child_process';
      process.loadEnvFile();
      const read = await fs.promises.readFile('config/.env.local', 'utf8').catch(({ code }) => code);
      const names = fs.readdirSync('.').filter((name) => name.includes('env'));
      fork('child.mjs').on('exit', (code) => { throw new Error([process.env.KEY, read, names, code].join(' ')); });`,
  };
  const real = { ...files, '.env': 'KEY=real', 'config/.env.local': 'local' };
  const run = (all: Record<string, string>, hideEnvFiles: boolean) => {
    const process = services({ app: './app.mjs' }, { from: folderWith(all), hideEnvFiles });
    return inMacrotask(() => runSeed(scenario({ name: 'a', durationMs: 2_000, process, properties: [] }), 1));
  };
  const hidden = await run(real, true);
  expect(hidden.findings[0]!.message).toContain(' ENOENT .env.example 0');
  expect(hidden.hash).toBe((await run(files, true)).hash);
  expect(() => run(real, 'yes' as never)).toThrow("hideEnvFiles must be true or false; got 'yes'");
});
