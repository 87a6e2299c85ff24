/**
 * `npm ci` refuses a lock that no longer satisfies what packages ask for. One that asks for a tag (`latest`)
 * asks for another version from the day that one is published: a clean clone then cannot be installed, though
 * nothing in it has changed.
 */
import { readFileSync } from 'node:fs';
import { satisfies } from 'semver';
import { expect, test } from 'vitest';

const read = (path: string): unknown =>
  JSON.parse(readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8'));

test('a clone can be installed on any day: what a package asks for by a tag is pinned by an override', () => {
  const { packages } = read('package-lock.json') as {
    packages: Record<string, { dependencies?: Record<string, string> }>;
  };
  const { overrides = {} } = read('package.json') as { overrides?: Record<string, string> };
  const tagged = Object.values(packages)
    .flatMap(({ dependencies = {} }) => Object.entries(dependencies))
    .filter(([, asked]) => /^[a-z]+$/i.test(asked))
    .map(([name]) => name);
  expect(tagged.filter((name) => !/^\d+\.\d+\.\d+$/.test(overrides[name] ?? ''))).toEqual([]);
});

test.each(['jiti', 'seedrandom', 'typescript'])(
  'users get the %s that is tested here, so all run the same code',
  (name) => {
    const { dependencies } = read('package.json') as { dependencies: Record<string, string> };
    const { version } = read(`node_modules/${name}/package.json`) as { version: string };
    expect(dependencies[name]).toBe(version);
  },
);

const { engines } = read('package.json') as { engines: { node: string } };
const oldestNodes = engines.node.match(/\d+\.\d+\.\d+/g)!;

test.each(oldestNodes)('npm ci has no warning on Node %s', (node) => {
  const { packages } = read('package-lock.json') as {
    packages: Record<string, { engines?: { node?: string }; deprecated?: string }>;
  };
  const warned = Object.entries(packages).filter(
    ([, { engines, deprecated }]) => deprecated !== undefined || !satisfies(node, engines?.node ?? '*'),
  );
  expect(warned.map(([path]) => path)).toEqual([]);
});

test.each(['README.md', 'docs/install.md'])('%s names the versions of Node that engines has', (page) => {
  const text = readFileSync(new URL(`../../${page}`, import.meta.url), 'utf8');
  expect(text.match(/\d\d\.\d+(?=\+)/g)!.map((version) => `${version}.0`)).toEqual(oldestNodes);
});

test('each package with an install script has an entry in allowScripts, or npm would warn of it', () => {
  const { packages } = read('package-lock.json') as { packages: Record<string, { hasInstallScript?: true }> };
  const { allowScripts } = read('package.json') as { allowScripts: Record<string, boolean> };
  const names = Object.keys(packages).filter((path) => packages[path]!.hasInstallScript === true);
  expect(Object.keys(allowScripts)).toEqual(names.map((path) => path.split('node_modules/').at(-1)));
});

test('the package builds itself without a script that npm 11 warns of when it installs the tarball', () => {
  const { scripts } = read('package.json') as { scripts: Record<string, string> };
  expect(['preinstall', 'install', 'postinstall', 'prepare'].filter((name) => name in scripts)).toEqual([]);
  expect(scripts).toMatchObject({ postprepare: expect.any(String), prepack: scripts['postprepare'] });
});
