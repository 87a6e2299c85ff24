import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { projectWith } from '../../../dev/build/folders.ts';
import { digestOfBuild, digestsOfParts } from './build-identity.ts';

test('the identity changes with a service, its imports and its packages', () => {
  const folder = mkdtempSync(join(tmpdir(), 'identity-'));
  try {
    const scenario = join(folder, 'scenario.ts');
    const write = (name: string, text: string) => writeFileSync(join(folder, name), text);
    write('scenario.ts', "services({ shop: { run: './shop.ts' }, db: postgres({ schema: 'schema.sql' }) });");
    const digests = [digestOfBuild(scenario)];
    for (const [name, text] of [
      ['shop.ts', "import { price } from './price.js';"],
      ['price.ts', 'export const price = 1;'],
      ['price.ts', 'export const price = 2;'],
      ['schema.sql', 'CREATE TABLE orders ();'],
      ['package-lock.json', '{}'],
    ] as const) {
      write(name, text);
      digests.push(digestOfBuild(scenario));
    }
    expect(new Set(digests).size).toBe(digests.length);
    const parts = digestsOfParts(scenario);
    write('package-lock.json', '{ "stormglass": "newer" }');
    expect(digestsOfParts(scenario)).toEqual(parts);
    write('price.ts', 'export const price = 3;');
    expect(digestsOfParts(scenario).stormglass).toBe(parts.stormglass);
    expect(digestsOfParts(scenario).own).not.toBe(parts.own);
    digests.push(digestOfBuild(scenario));
    write('README.md', 'Nobody runs this.');
    expect(digestOfBuild(scenario)).toBe(digests.at(-1));
  } finally {
    rmSync(folder, { recursive: true });
  }
});

test('a checkout with CRLF has the identity of one with LF', () => {
  const [lf, crlf] = ['\n', '\r\n'].map((end) => {
    const files = {
      'package.json': '{}',
      'main.mjs': `import './b.cjs';${end}read('a.lua', 'a.bin');`,
      'a.lua': `return${end}1${end}`,
      'a.bin': '\0\r\n',
      'b.cjs': `module.exports = () => {${end}};`,
    };
    return digestOfBuild(join(projectWith(files), 'main.mjs'));
  });
  expect(crlf).toBe(lf);
});
