/** `stormglass check` on the reports of etcd's robustness tests. `npm test` builds first. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, test } from 'vitest';
import {
  clientFile,
  putInput,
  putOutput,
} from '../../../properties/history/formats/etcd/report.test-support.ts';
import { installPackage, runCommand } from '../tests/installed-package.test-support.ts';

const first = clientFile(1, [
  [putInput('a', '1'), 10, putOutput(2)],
  [putInput('a', '3'), 50, putOutput(4)],
]);
const second = (revision: number): string =>
  clientFile(2, [
    [putInput('b', '2'), 30, putOutput(3)],
    [putInput('c', '4'), 900, putOutput(revision)],
  ]);

const files = {
  'right/client-1/operations.json': first,
  'right/client-2/operations.json': second(5),
  'right/client-3/watch.json': '{"Request":{"Key":"a"}}\n',
  'right/history.html': '',
  'wrong/client-1/operations.json': first,
  'wrong/client-2/operations.json': second(3),
  'late/client-1/operations.json': clientFile(1, [[putInput('a', '1'), 10, putOutput(70)]]),
  'new/client-1/operations.json': clientFile(1, [[{ Type: 'leaseKeepAlive' }, 10, {}]]),
  'packed/client-1/operations.json.gz': gzipSync(first),
  'packed/client-2/operations.json.gz': gzipSync(second(3)),
  'joined.json': first + second(5),
  'joined.json.gz': gzipSync(first + second(5)),
  'alone.json': first,
};

let folder = '';

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'stormglass-etcd-'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  installPackage(folder);
});
afterAll(() => {
  rmSync(folder, { recursive: true, force: true });
});

/** The exit code, and all output on one line. */
async function check(...words: readonly string[]): Promise<readonly [number | null, string]> {
  const { code, out, err } = await runCommand(folder, ['check', ...words]);
  return [code, (out + err).replace(/\s+/g, ' ')];
}

const saying = (words: string): unknown => expect.stringContaining(words);

test('a revision that goes back on another key is a violation, with a page and a smaller history', async () => {
  const named = ['wrong/client-1/operations.json', 'wrong/client-2/operations.json'];
  const wentBack = [1, saying('the revision went back from 4 to 3')];
  expect(await check(...named, '--out', 'out')).toEqual(wentBack);
  expect(readFileSync(join(folder, 'out/wrong.html'), 'utf8')).toContain(
    'the revision went back from 4 to 3',
  );
  expect(await check('out/wrong.smaller.jsonl')).toEqual(wentBack);
});

test.each([
  ['right'],
  ['right/client-1/operations.json'],
  ['right/client-1/operations.json', 'right/client-2/operations.json', 'right/client-3/watch.json'],
  ['right/client-1', 'right/client-2', 'right/client-3', 'right/history.html'],
])('any part of a report stands for all of it: %s', async (...paths) => {
  const [code, text] = await check(...paths, '--out', 'out');
  expect([code, text]).toEqual([0, saying('Linearizable — right, 4 operations (etcd)')]);
  expect(text).toContain('Not checked: the watches in watch.json.');
});

test('the files of two reports are two histories', async () => {
  const named = ['right/client-1/operations.json', 'wrong/client-1', 'right/client-2/operations.json'];
  const { out } = await runCommand(folder, ['check', ...named, '--json']);
  expect(JSON.parse(out)).toMatchObject({
    histories: [
      { file: 'right', verdict: 'linearizable', format: 'etcd-report', model: { name: 'etcd' } },
      { file: 'wrong', verdict: 'not-linearizable', operations: { total: 4 } },
    ],
  });
});

test("one file may hold all clients, but one client's file alone is no evidence of a bug", async () => {
  expect(await check('joined.json')).toEqual([0, saying('Linearizable')]);
  expect(await check('alone.json')).toEqual([2, saying("alone.json looks like one client's part")]);
});

test('a report may start with a store that is not empty', async () => {
  expect(await check('late')).toEqual([0, saying('what the store held up to revision 69')]);
});

test('a request that the model does not know is refused by name', async () => {
  expect(await check('new')).toEqual([2, saying('does not know a request of the type "leaseKeepAlive"')]);
});

test('reads a report whose files are gzipped', async () => {
  expect((await runCommand(folder, ['check', 'packed'])).code).toBe(1);
  expect((await runCommand(folder, ['check', 'joined.json.gz'])).code).toBe(0);
});
