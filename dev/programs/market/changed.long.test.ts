/** `run --changed` must find each race that is put back into the mended market. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import type { RunDocument } from '../../../reports/result/result.ts';
import { folderWith } from '../../../sim/programs/harness.test-support.ts';
import {
  installPackage,
  program,
  runNode,
} from '../../../scenarios/cli/tests/installed-package.test-support.ts';
import { commit } from '../../../scenarios/backends/changed/repository.test-support.ts';

let folder: string;
const original = (name: string): string => readFileSync(join(import.meta.dirname, name), 'utf8');

/** Each route takes the lock of its feature, except those of one. */
function lockAllBut(racing: string): void {
  const routes = original('routes.mjs').replace(
    /^ {2}(\w+): \{$[^]*?^ {2}\},$/gm,
    (code, feature: string) => {
      const lock = `await q("SELECT pg_advisory_xact_lock(hashtext('${feature}'))");`;
      return feature === racing ? code : code.replace(/^ {4}async .*/gm, `$&\n      ${lock}`);
    },
  );
  writeFileSync(join(folder, 'routes.mjs'), routes);
}

beforeEach(() => {
  folder = folderWith({ '.gitignore': 'node_modules' });
  installPackage(folder, 'express', 'ioredis', 'pg', '@electric-sql');
  for (const name of ['client.mjs', 'scenarios.mjs', 'schema.sql'])
    cpSync(join(import.meta.dirname, name), join(folder, name));
  writeFileSync(join(folder, 'server.mjs'), original('server.mjs').replace(/.*pg_advisory.*\n/, ''));
  lockAllBut('');
  commit(folder);
});

test.each([
  ['seats', 'invite', 'dismiss'],
  ['cart', 'addItem', 'checkOut'],
])('it selects the two routes of %s, and finds their race', (feature, ...routes) => {
  lockAllBut(feature);
  const words = 'run mended --scenario scenarios.mjs --workers 1 --json --changed'.split(' ');
  const { code, out } = runNode(folder, [program, ...words]);
  const { changed, violations } = (JSON.parse(out) as RunDocument).scenarios[0]!;
  expect(code).toBe(1);
  expect(changed?.reasons.map(({ operations }) => operations)).toEqual(routes.map((one) => [`POST /${one}`]));
  expect(changed!.pairs!.selected).toBeLessThan(changed!.pairs!.all / 4);
  const race = violations.find(({ rule }) => rule === 'race');
  expect(race?.message).toMatch(new RegExp(`POST /(${routes.join('|')})`));
  if (feature !== 'seats') return;
  const replayed = runNode(folder, [program, 'replay', race!.repro!]);
  expect([replayed.code, replayed.out.slice(0, 9)]).toEqual([1, 'Same run:']);
});
