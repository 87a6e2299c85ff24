/** The findings of the shop whose places need a second run with stack traces. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { transformSync } from 'esbuild';
import { expect, test } from 'vitest';
import type { RunDocument } from '../../../reports/result/result.ts';
import { projectWith } from '../../../dev/build/folders.ts';
import { installPackage, program, runNode, withCache } from '../tests/installed-package.test-support.ts';
import { listed, shop, stormglass } from './places.test-support.ts';

test('a 500 is placed at its throw or its failed statement, and each caller of a helper has an entry', () => {
  const folder = withCache(projectWith({}));
  const places = listed(folder, 'errors --seeds 1').sort();
  expect(places).toEqual(['new price', 'new rename', 'new required', 'new required']);
  expect(new Set(stormglass(folder, 'show').out.match(/called at \S+/g)).size).toBe(2);
  const shown = [1, 2, 3, 4].map((number) => stormglass(folder, `show ${number}`).out).join();
  expect(shown).toMatch(/> \d+ \| .*required\(owner\)/);
  expect(shown).toMatch(/> \d+ \| .*required\(seller\)/);
});

test('two mistakes in one route are two entries, and the accepted one does not hide the other', () => {
  const folder = withCache(projectWith({}));
  const [first, second] = listed(folder, 'labels --seeds 1');
  expect([first, second].sort()).toEqual(['new title', 'new unit']);
  expect(stormglass(folder, 'accept 1').out).not.toContain('may hide');
  expect(listed(folder, 'labels --seed 2')).toEqual([second, first!.replace('new', 'known')]);
});

test('without stacks in the log, 500s have their lines, and accept says that they may hide others', () => {
  const folder = withCache(projectWith({}));
  expect(listed(folder, 'silent --seeds 1').sort()).toEqual(['new price', 'new stock', 'new tax']);
  expect(stormglass(folder, 'accept').out.match(/may hide other errors of its route/g)).toHaveLength(3);
  expect(stormglass(folder, 'replay stormglass-out/silent-1.json').out).toMatch(
    /\n {2}place +\S*services\.mjs:\d+\n/,
  );
});

test('a repeated charge is placed at the line that sent it', () =>
  expect(listed(withCache(projectWith({})), 'charges --seeds 4')).toEqual([
    expect.stringMatching(/^warning .*(fetch|charge)/),
  ]));

test('a lost update is the race that was accepted, also through another route', () => {
  const folder = withCache(projectWith({}));
  listed(folder, 'races --until-covered');
  stormglass(folder, 'accept 1');
  expect(listed(folder, 'updates --seeds 2')).toEqual(['known count']);
});

test('the page of a race has its requests, its code and its fields, and nothing internal', () => {
  const folder = withCache(projectWith({}));
  listed(folder, 'races --seeds 1');
  const { findings = [] } = JSON.parse(
    readFileSync(join(folder, 'stormglass-out/.last-run.json'), 'utf8'),
  ) as RunDocument;
  stormglass(folder, `${findings[0]!.command.replace('npx stormglass ', '')} --report race.html`);
  const page = readFileSync(join(folder, 'race.html'), 'utf8').replaceAll(/<script[^]*?<\/script>/g, '');
  expect(page).toMatch(/Request A[^]*Request B[^]*<mark class="line">[^]*visits \+ 1[^]*What differs/);
  expect(page).not.toContain('$resend');
});

test('compiled files lead to their sources, also if the compiler has replaced await', () => {
  const folder = projectWith({});
  cpSync(shop, folder, { recursive: true });
  installPackage(folder, 'express', 'ioredis');
  const source = readFileSync(join(folder, 'services.mjs'), 'utf8');
  writeFileSync(join(folder, 'services.ts'), source);
  const options = { sourcefile: 'services.ts', sourcemap: 'inline', target: 'es2016' } as const;
  writeFileSync(join(folder, 'services.mjs'), transformSync(source, options).code);
  const { out } = runNode(folder, [program, 'run', 'races', '--scenario', 'scenarios.mjs', '--seeds', '1']);
  expect(out).toContain('between services.ts:16 and services.ts:17');
  expect(out).not.toContain('services.mjs');
});
