/** Links and mentions lead to pages that exist, and the index of the manual is complete. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../../scenarios/cli/tests/installed-package.test-support.ts';
import { readmeRules } from './readme-rules.test-support.ts';

const read = (path: string): string => readFileSync(join(root, path), 'utf8');

/** The files in a folder and below it, without what is installed or generated. */
function filesIn(folder: string): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true })
    .filter(({ name }) => !/^(\.git|node_modules|dist|dist-types|.*-out)$/.test(name))
    .flatMap((entry) => {
      const path = posix.join(folder, entry.name);
      return entry.isDirectory() ? filesIn(path) : [path];
    });
}

const files = filesIn('.');
const documents = files.filter((path) => path.endsWith('.md'));
const pages = documents.filter((path) => path.startsWith('docs/'));
const proseOf = (path: string): string => read(path).replaceAll(/^```[^]*?^```$/gm, '');

/** The relative links of a document. `file` starts at the root. */
function linksOf(from: string): { from: string; file: string; anchor: string | undefined }[] {
  const links = proseOf(from)
    .replaceAll(/`[^`\n]*`/g, '')
    .matchAll(/\]\((?!https?:)([^)#\s]*)(?:#([^)\s]+))?\)/g);
  return [...links].map(([, target, anchor]) => ({
    from,
    file: target === '' ? from : posix.join(posix.dirname(from), target!),
    anchor,
  }));
}

function anchorsOf(path: string): string[] {
  return [...proseOf(path).matchAll(/^#+ (.*)$/gm)].map(([, heading]) =>
    heading!
      .toLowerCase()
      .replaceAll(/[^\p{L}\d\s_-]/gu, '')
      .replaceAll(' ', '-'),
  );
}

function isBroken({ file, anchor }: { file: string; anchor: string | undefined }): boolean {
  return !existsSync(join(root, file)) || (anchor !== undefined && !anchorsOf(file).includes(anchor));
}

test('every relative link leads to a file, and to a heading of it', () => {
  const links = documents.flatMap(linksOf);
  expect(links.length).toBeGreaterThan(200);
  expect(links.filter(isBroken)).toEqual([]);
});

test('the README and the manual link only to files that the package has, apart from the checkers of its table', () => {
  const { files: shipped } = JSON.parse(read('package.json')) as { files: string[] };
  const links = ['README.md', 'CHANGELOG.md', ...pages].flatMap(linksOf);
  const notShipped = links.filter(({ file }) => !shipped.includes(file.split('/')[0]!));
  // The README's table links to sources, and says that the package does not include them.
  expect(notShipped).toEqual(readmeRules().map(({ file }) => ({ from: 'README.md', file })));
});

test('every page that a source, a script or a document names exists', () => {
  const mentions = files
    .filter((path) => /\.([cm]?[jt]s|ya?ml|md)$|^\.ci\//.test(path))
    .flatMap((from) =>
      [
        ...read(from)
          .replaceAll('${manual}/', 'docs/')
          .matchAll(/(?<=^|[^\w/-]|node_modules\/stormglass\/)(docs\/[\w/-]+\.md)(?:#([\w-]+))?/g),
      ].map(([, file, anchor]) => ({
        from,
        file: file!,
        anchor,
      })),
    );
  expect(mentions.length).toBeGreaterThan(5);
  expect(mentions.filter(isBroken)).toEqual([]);
});

test('the README links to the index, and the index to every page', () => {
  expect(linksOf('README.md').map(({ file }) => file)).toContain('docs/README.md');
  const listed = ['docs/README.md', 'docs/recipes/README.md'].flatMap(linksOf).map(({ file }) => file);
  const unlisted = pages.filter((page) => !listed.includes(page));
  expect(unlisted).toEqual(['docs/README.md']);
});

test('a recipe names the packages that its files import', () => {
  for (const manifest of files.filter((path) => /^docs\/recipes\/.*package\.json$/.test(path))) {
    const code = files.filter((path) => path.startsWith(`${posix.dirname(manifest)}/`)).map(read);
    const imported: string[] =
      code.join('\n').match(/(?<=^import .* from ')(?!\.|node:|stormglass)[^']+/gm) ?? [];
    if (/ postgres\(/.test(code.join())) imported.push('@electric-sql/pglite');
    const { devDependencies = {} } = JSON.parse(read(manifest)) as { devDependencies?: object };
    expect(new Set(Object.keys(devDependencies)), manifest).toEqual(new Set(imported));
  }
});

test('a page shows every picture, or links to it', () => {
  const linked = ['README.md', ...pages].flatMap(linksOf).map(({ file }) => file);
  expect(files.filter((path) => path.startsWith('docs/pictures/') && !linked.includes(path))).toEqual([]);
});

test('the commands that install the package name its version', () => {
  const { version } = JSON.parse(read('package.json')) as { version: string };
  const text = ['README.md', ...pages].map(read).join('\n');
  expect(new Set(text.match(/(?<=stormglass[-@])\d+\.\d+\.\d+/g))).toEqual(new Set([version]));
});

test('every code block is closed and formatted, and holds no paragraph of prose', () => {
  for (const path of ['README.md', ...pages]) {
    expect(read(path), path).not.toContain('prettier-ignore');
    const fences = read(path).match(/^```.*/gm) ?? [];
    expect(fences.map((fence) => (fence === '```' ? ')' : '(')).join(''), path).toMatch(/^(\(\))*$/);
    for (const [, block] of read(path).matchAll(/^```(?!text)\w+\n([^]*?)^```$/gm))
      expect(block, path).not.toMatch(/^[A-Z][a-z]* [a-z].*\.$/m);
  }
});
