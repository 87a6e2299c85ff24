/** What the command line makes of `discovered()`. The tests of the search stand beside it. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import {
  seedWith,
  serverWith,
  signUp,
  storing,
  tokenLogin,
} from '../../backends/discovered/programs.test-support.ts';
import { projectOf, RUN } from './discovered.test-support.ts';
import { runCommand } from '../tests/installed-package.test-support.ts';

test('an unknown framework is refused, and the next step names `record`', async () => {
  const folder = projectOf("require('node:http').createServer((_, res) => res.end()).listen(3000);");
  const { code, out, err } = await runCommand(folder, RUN);
  expect(out + err).toContain('discovered() does not know the framework of http://api:3000');
  expect(out + err).toContain('npx stormglass record');
  expect(code).toBe(2);
});

test('the exit code is 4 if only the sign-up and the login work', async () => {
  const closed = "app.post('/boats', member, (req, res) => refuse(res, 409, 'Closed for the winter'));";
  const { code, out, err } = await runCommand(projectOf(serverWith(tokenLogin + signUp + closed)), RUN);
  const text = (out + err).replace(/\s+/g, ' ');
  expect(text).toContain('POST /boats: 409 Closed for the winter');
  expect(text).toContain('its only write does not work, apart from sign-up and login');
  expect(text).not.toMatch(/not called|No failure so far/);
  expect(code).toBe(4);
});

test('a seed has one hash with and without the cache, and a 500 from a guess fails no run', async () => {
  // All tests share the cache. This name shows which entry is ours.
  const path = `/notes-${crypto.randomUUID()}`;
  const fragile = "(req, res, next) => (Array.isArray(req.body.tags) ? next() : refuse(res, 500, 'Oops'))";
  const folder = projectOf(serverWith(tokenLogin + signUp + storing(path, 'member', fragile)));
  const cache = join(folder, 'node_modules/.cache/stormglass');
  const campaign = async () => {
    const { code, out, err } = await runCommand(folder, [...RUN, '--verbose']);
    expect(out + err).toContain('3 of 3 writes work');
    expect(out + err).toContain('answered a guess with a 5xx');
    const entries = readdirSync(cache)
      .map((name) => join(cache, name))
      .filter((file) => /^run-[\w-]+$/.test(basename(file)) && gunzipSync(readFileSync(file)).includes(path));
    const writtenMs = entries.map((file) => statSync(file).mtimeMs);
    return { code, hash: /hash\s+(\w+)/.exec(out)![1], writtenMs };
  };
  const first = await campaign();
  expect(first).toMatchObject({ code: 0, writtenMs: [expect.any(Number)] });
  expect(await campaign()).toEqual(first);
});

test('secrets in `accounts` and `values` are masked, and a repro with masks replays the same run', async () => {
  const [password, key] = ['Harbour-4711!', 'k81f3a9c2d7e6b5a4'];
  const racing = `app.post('/berths', member, async (req, res) => {
    if (req.get('x-api-key') !== '${key}') return refuse(res, 400, 'No key');
    if (await table('berths').findOne({ name: req.body.name })) return refuse(res, 409, 'Taken');
    res.json(await table('berths').insertOne({ name: req.body.name }));
  });
  app.post('/closed', (req, res) => refuse(res, 409, 'Closed'));`;
  const seed = seedWith(
    `await db.collection('users').insertOne({ email: 'ann@example.com', password: hashOf(['Harbour', '4711!'].join('-')) });`,
  );
  const options = {
    accounts: [{ email: 'ann@example.com', password }],
    values: { 'POST /berths': { headers: { 'x-api-key': key } }, 'POST /closed': { body: { apiKey: key } } },
  };
  const folder = projectOf(serverWith(tokenLogin + racing), seed, JSON.stringify(options));
  const { code, out, err } = await runCommand(folder, [...RUN, '--no-shrink', '--json']);
  expect(out + err).toContain('{"apiKey":"${VALUES_');
  expect(code).toBe(1);
  const [repro = ''] = /stormglass-out\S+\.json/.exec(out) ?? [];
  const replayed = await runCommand(folder, ['replay', repro]);
  expect(replayed.out).toContain('Two requests POST /berths at once');
  expect(replayed.code).toBe(1);
  const stored = [repro].map((file) => readFileSync(join(folder, file), 'utf8'));
  for (const text of [out, err, replayed.out, ...stored])
    expect(text).not.toMatch(new RegExp(`${password}|${key}`));
});
