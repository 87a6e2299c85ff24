/** Checks which files npm would publish. */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';

const root = join(import.meta.dirname, '../..');
let files: string[];

beforeAll(() => {
  const listing = execFileSync('npm', ['pack', '--dry-run', '--ignore-scripts', '--json'], { cwd: root, encoding: 'utf8', shell: process.platform === 'win32' });
  const [packed] = Object.values(JSON.parse(listing) as { files: { path: string }[] }[]);
  files = packed!.files.map(({ path }) => path);
});

test('its source maps lead to no tool of developers, except the benchmarks of a command', () => {
  const sources = files
    .filter((file) => /\.c?js\.map$/.test(file))
    .flatMap((file) => (JSON.parse(readFileSync(join(root, file), 'utf8')) as { sources: string[] }).sources.map((source) => join(root, dirname(file), source)));
  expect(sources).toContain(join(root, 'sim/world.ts'));
  expect(sources.filter((source) => !existsSync(source))).toEqual([]);
  const dev = join(root, 'dev');
  expect(sources.filter((source) => source.startsWith(dev) && !source.startsWith(join(dev, 'bench')))).toEqual([]);
  expect(files.filter((file) => /standard-chaos\.js|bench\/main|sections\/etcd/.test(file))).toEqual([]);
});
