/** A small service with two crashes: the list, its repros, and known findings. */
import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { RunDocument } from '../../../reports/result/result.ts';
import { installPackage, program, runNode, runWarm } from '../tests/installed-package.test-support.ts';

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'stormglass-findings-')));
const known = join(folder, 'stormglass-known.yaml');
const write = (name: string, text: string): void => writeFileSync(join(folder, name), text);
const stormglass = (command: string) => runWarm(folder, command.split(' '));
const quickly = 'run --scenario desk.scenario.mjs --workers 1 --no-shrink';

const desk = `import { createServer } from 'node:http';
import { EventEmitter } from 'node:events';
const bell = new EventEmitter();
createServer((request, response) => {
  if (request.url === '/open') throw new Error('* no key: "[x](1)" # here');
  if (request.url === '/ring') setTimeout(bell.emit.bind(bell), 9, 'error', rusty);
  response.end();
}).listen(80);
// As the errors of sockets, it has no line of the program.
const rusty = Object.assign(new Error('rusty'), { stack: 'Error: rusty' });
`;

beforeAll(() => {
  installPackage(folder);
  write('desk.mjs', desk);
  write(
    'client.mjs',
    'export const visit = ({ path }) => fetch(`http://desk${path}`).then(() => {}, () => {});',
  );
  write(
    'desk.scenario.mjs',
    `import { calls, healthy, scenario, services } from 'stormglass';
export default scenario({
  name: 'desk',
  clients: 1,
  durationMs: 12_000,
  process: services({ desk: './desk.mjs' }, { client: './client.mjs' }),
  workload: calls({ visit: ({ random }) => ({ path: ['/open', '/ring'][random.below(2)] }) }),
  properties: healthy({ leaks: false }),
});`,
  );
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test('one run lists both crashes, and each repro replays its own', async () => {
  const { code, out } = await stormglass(`${quickly} --seed 1 --json`);
  const { findings = [] } = JSON.parse(out) as RunDocument;
  expect(code).toBe(1);
  // An 'error' event without a listener stands at the line that made its emitter.
  expect(findings.map(({ places }) => places[0]!.line).sort()).toEqual([3, 5]);
  for (const { command, message } of findings) {
    const replayed = await stormglass(command.replace('npx stormglass ', ''));
    expect(replayed.out).toMatch(/^Same run: /);
    expect(replayed.out).toContain(message);
  }
});

test('show prints a finding in full, and refuses other numbers', async () => {
  expect((await stormglass('show 2')).out).toMatch(/^✗ process-alive[^]*timeline/);
  expect(await stormglass('show 3')).toMatchObject({
    code: 2,
    err: expect.stringContaining('findings 1 to 2'),
  });
});

test('with --fail-fast, a run ends at its first finding', async () =>
  expect((await stormglass(`${quickly} --seed 1 --fail-fast`)).out).toContain(
    'Failed: 1 finding in 1 of 1 run',
  ));

test('accepted findings stay known when lines move, and a mended one is gone', async () => {
  await stormglass(`${quickly} --seed 1`);
  expect((await stormglass('accept')).out).toContain('Added 2 findings');
  writeFileSync(
    known,
    readFileSync(known, 'utf8').replace('findings:\n', 'findings:\n  # Ask the porter.\n'),
  );
  // The process of the commands has loaded the old program.
  const runAnew = () => runNode(folder, [program, ...`${quickly} --seed 2`.split(' ')]);
  write(
    'desk.mjs',
    `\n\n${desk.replace('const bell = new EventEmitter();', "$&\nbell.on('error', () => {});")}`,
  );
  expect(runAnew()).toMatchObject({
    code: 0,
    out: expect.stringMatching(/known +desk.mjs:8 [^]*Gone[^]*✓ desk.mjs:3: .*rusty[^]*No new failure/),
  });
  expect((await stormglass('accept')).out).toContain('Removed 1 fixed finding');
  expect(readFileSync(known, 'utf8')).toMatch(/# Ask the porter[^]*\* no key: .*# here/);
  write('desk.mjs', desk);
  expect(runAnew()).toMatchObject({ code: 1, out: expect.stringContaining('1 new finding, 1 known') });
});

test.each([
  ['findings:\n  - check: a\n    scenario: b\n', ':2: fingerprints is missing'],
  [
    'findings:\n  - check: a\n    scenario: b\n    fingerprints: [../x]\n',
    ':4: fingerprints: must be 12 hex',
  ],
  ['findings:\n  - check: a\n<<<<<<< HEAD\n', ':3: the file has a merge conflict'],
  ['findings:\n  - check: a\n    check: b\n', ':3: this field is there twice'],
  ['findings:\n  - check: *a\n', ':2: a text that begins with * needs quotes'],
  ['\nfinding:\n  - check: a\n', ':3: finding: '],
])('a damaged file gets a message with its line: %#', async (text, message) => {
  writeFileSync(known, text);
  const { code, err } = await stormglass(`${quickly} --seed 1`);
  expect(code).toBe(2);
  expect(err).toContain(`stormglass-known.yaml${message}`);
});
