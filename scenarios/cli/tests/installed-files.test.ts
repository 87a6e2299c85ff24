/** An installation lacks the source maps of a clone, and the packages that only developers have. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { installed } from '../../../dev/build/built-package.ts';
import { installPackage, runNode } from './installed-package.test-support.ts';

const dist = join(installed, 'dist');
const files = readdirSync(dist, { recursive: true, encoding: 'utf8' });
const code = files
  .filter((file) => /\.c?js$/.test(file))
  .map((file) => readFileSync(join(dist, file), 'utf8'));
const project = mkdtempSync(join(tmpdir(), 'stormglass-files-'));
afterAll(() => rmSync(project, { recursive: true }));

test('it has no source map, and no link to one', () => {
  expect(files.filter((file) => file.endsWith('.map'))).toEqual([]);
  expect(code.filter((text) => /^\/\/# sourceMappingURL=\S+\.map$/m.test(text))).toHaveLength(0);
});

test('it has no tool of developers, except the benchmarks of a command', () => {
  const sources = code.flatMap((text) => text.match(/(?<=^\/\/ )(dev|sim)\/\S+\.ts$/gm) ?? []);
  expect(sources).toContain('sim/world.ts');
  expect(sources.filter((source) => /^dev\/(?!bench\/)/.test(source))).toEqual([]);
  expect(files.filter((file) => /standard-chaos\.js|bench\/main|sections\/etcd/.test(file))).toEqual([]);
});

test('its code loads no package that only developers install', () => {
  const manifest = JSON.parse(readFileSync(join(dist, '../package.json'), 'utf8')) as Record<string, object>;
  const { devDependencies, peerDependencies } = manifest;
  // The bundler writes double quotes. The code in templates and comments has single ones.
  const loaded = code.flatMap(
    (text) => text.match(/(?<=(from |import\(|require\d*\()")(@[\w-]+\/)?[\w.-]+/g) ?? [],
  );
  expect(loaded).toContain('yargs');
  expect(loaded.filter((name) => name in devDependencies! && !(name in peerDependencies!))).toEqual([]);
});

test('it has the licence of each package that it has code of', () => {
  const licences = readFileSync(join(dist, 'licences.txt'), 'utf8').split(/^(?=\S+ \d+\.\d+\.\d+ \()/m);
  const copied = new Set(
    code.flatMap((text) => text.match(/(?<=^\/\/ node_modules\/)(@[\w-]+\/)?[\w.-]+/gm) ?? []),
  );
  expect([...copied]).toEqual(expect.arrayContaining(['luxon', 'moment-timezone', 'prom-client', 'zod']));
  for (const name of copied)
    expect(
      licences.find((text) => text.startsWith(`${name} `)),
      name,
    ).toMatch(/copyright/i);
});

test('a stack leaves out the frames of the world, and names the source of our other frames', () => {
  installPackage(project);
  writeFileSync(
    join(project, 'throws.mjs'),
    `import { property, runSeed, scenario } from 'stormglass';
    const properties = [property('quiet', { start: () => 0, on: { said: (state) => state } })];
    for (const start of [() => null.field, () => scenario({ name: 'inner', nodes: -1 })]) {
      const process = () => ({ start, receive() {}, wake() {} });
      const throwing = scenario({ name: 'throws', nodes: 1, durationMs: 100, process, properties });
      console.log(JSON.stringify(runSeed(throwing, 1).findings[0]));
    }`,
  );
  const { out, err } = runNode(project, ['throws.mjs']);
  expect(err).toBe('');
  const [inUsers, inOurs] = out
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as { details: string[]; evidence: { text: string }[] });
  expect(inUsers?.details).toEqual([expect.stringMatching(/throws\.mjs:3:\d+\)$/)]);
  expect(inOurs?.evidence[0]?.text).toMatch(/^threw \([a-z-]+\.ts\): /);
  expect(inOurs?.details[0]).toMatch(/\/stormglass\/scenarios\/[a-z/-]+\.ts\)$/);
});
