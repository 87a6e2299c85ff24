/** `init app` and one seed find the races of small backends, whatever their things are called. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith, type Files } from '../../../sim/programs/harness.test-support.ts';
import * as backends from '../../backends/discovered/backends.test-support.ts';
import { seedWith, serverWith, tokenLogin } from '../../backends/discovered/programs.test-support.ts';
import { projectOf, RUN } from './discovered.test-support.ts';
import { installPackage, runCommand } from '../tests/installed-package.test-support.ts';

/** The routes, fields, tables and roles of the backends. */
const NONSENSE: { readonly [word: string]: string } = {
  register: 'blorp',
  login: 'quaz',
  boats: 'frims',
  users: 'snargs',
  members: 'wugs',
  hire: 'snib',
  api: 'trell',
  orders: 'glicks',
  checkout: 'marn',
  notes: 'yobs',
  item: 'pask',
  text: 'wim',
  id: 'ko',
  email: 'zib',
  password: 'vorn',
  token: 'plim',
  role: 'dax',
  weight: 'tulv',
  name: 'fep',
  guest: 'mib',
  warden: 'gorp',
};

function renamed(text: string): string {
  return text.replace(/\w+/g, (word) => (Object.hasOwn(NONSENSE, word) ? NONSENSE[word]! : word));
}

function withNonsense(files: Files): Files {
  // The type of a column must stay.
  const entries = Object.entries(files).map(([path, text]) =>
    path.endsWith('.sql')
      ? ([path, String(text).replace(/\btext\b/g, 'TEXT')] as const)
      : ([path, text] as const),
  );
  return Object.fromEntries(
    entries.map(([path, text]) => [
      renamed(path),
      /\.(m?js|sql)$|^openapi/.test(path) ? renamed(String(text)) : text,
    ]),
  );
}

function withMongoDb(files: Files): Files {
  const dependencies = { express: '^5.1.0', mongodb: '^7.0.0' };
  return {
    'package.json': JSON.stringify({ name: 'club', scripts: { start: 'node server.js' }, dependencies }),
    '.env.example': 'MONGODB_URI=mongodb://localhost/club',
    ...files,
  };
}

/** `text` has all output on one line. `findings` has the first sentence of each violation. */
async function campaignOf(files: Files) {
  const folder = folderWith(files);
  installPackage(folder, 'express', 'mongodb', 'pg', '@electric-sql');
  const init = await runCommand(folder, ['init', 'app']);
  expect(init.code, init.out + init.err).toBe(0);
  const { code, out, err } = await runCommand(folder, ['run', '--seeds', '1', '--workers', '1']);
  const findings = [...out.matchAll(/^✗ .*\n +(.*?\.)(?=\s)/gm)].map(([, sentence]) => sentence!);
  return { code, findings, text: (out + err).replace(/\s+/g, ' ') };
}

const raceOf = (path: string): string => `Two requests POST ${path} at once both get 201.`;

test.each([
  ['a prefix that another file adds', withMongoDb(backends.prefixIsLost), '/api/boats/hire', []],
  ['a role that no request gives', withMongoDb(backends.roleIsNeeded), '/boats', ['users.role = "warden"']],
  ['a sign-up that refuses a text', withMongoDb(backends.signUpValueIsRefused), '/boats', []],
])('the race is found with %s, and also with nonsense for its names', async (_, files, path, edits) => {
  const plain = await campaignOf(files);
  expect(plain).toMatchObject({ code: 1, findings: [raceOf(path)] });
  const odd = await campaignOf(withNonsense(files));
  expect(odd.findings, odd.text).toEqual(plain.findings.map(renamed));
  const editsIn = (text: string) => [...new Set(text.match(/\w+\.\w+ = "\w+"/g))];
  expect([editsIn(plain.text), editsIn(odd.text)]).toEqual([edits, edits.map(renamed)]);
});

test.each([
  ['plain', backends.routerName],
  ['nonsense', withNonsense(backends.routerName)],
])('the routes of a router with any name are called, with %s names', async (_, files) => {
  const manifest = { name: 'shop', scripts: { start: 'node server.mjs' }, dependencies: { express: '^5' } };
  const { code, text } = await campaignOf({
    ...files,
    'package.json': JSON.stringify(manifest),
  });
  expect(text).toContain('2 of 2 writes work');
  // It stores nothing, so it has no race.
  expect(code, text).toBe(0);
});

test("a seed script's account logs in. Its password is masked, and the repro still replays", async () => {
  const password = 'Tide7-table';
  const server = serverWith(`${tokenLogin}
    app.post('/boats', member, async (req, res) => {
      const { name } = req.body;
      if (await table('boats').findOne({ name })) return res.sendStatus(409);
      await table('boats').insertOne({ name });
      res.sendStatus(201);
    });`);
  const seed = seedWith(
    `await db.collection('users').insertOne({ email: 'ada@example.com', password: hashOf('${password}') });`,
  );
  const folder = projectOf(server, seed);
  const ran = await runCommand(folder, [...RUN, '--verbose']);
  expect(ran.out + ran.err).toContain(raceOf('/boats'));
  expect(ran.out + ran.err).not.toContain('in the simulated database');

  const out = join(folder, 'stormglass-out');
  const files = readdirSync(out, { recursive: true, withFileTypes: true }).filter((one) => one.isFile());
  const textOf = (one: (typeof files)[number]): string =>
    readFileSync(join(one.parentPath, one.name), 'utf8');
  const repro = files.find(({ name }) => /^club-1.*\.json$/.test(name))!;
  expect(textOf(repro)).toContain('ada@example.com');
  expect(files.filter((one) => textOf(one).includes(password)).map(({ name }) => name)).toEqual([]);

  const replayed = await runCommand(folder, ['replay', join(repro.parentPath, repro.name), '--trace']);
  expect(replayed.out + replayed.err).toContain(raceOf('/boats'));
  expect([ran.code, replayed.code]).toEqual([1, 1]);
  expect(ran.out + ran.err + replayed.out + replayed.err).not.toContain(password);
});
