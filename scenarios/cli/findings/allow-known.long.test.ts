/** `replay --allow-known`, with a service that can crash at two lines. `npm test` builds first. */
import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { installPackage, runCommand, type Ran } from '../tests/installed-package.test-support.ts';

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'stormglass-allow-known-')));
const known = join(folder, 'stormglass-known.yaml');
const write = (name: string, text: string): void => writeFileSync(join(folder, name), text);
const stormglass = (command: string): Promise<Ran> => runCommand(folder, command.split(' '));
const replay = (words: string): Promise<Ran> => stormglass(`replay ${words} --allow-known`);
const saying = (code: number, text: string): object => ({ code, out: expect.stringContaining(text) });

const desk = `import { createServer } from 'node:http';
const dice = Math.random();
const { BROKEN, SPARED } = process.env;
createServer((_, response) => {
  const broken = String(dice) === SPARED ? 'none' : (BROKEN ?? (dice < 0.5 ? 'door' : 'bell'));
  if (broken === 'door') throw new Error(\`door \${dice}\`);
  if (broken === 'bell') throw new Error(\`bell \${dice}\`);
  response.end();
}).listen(80);
`;

/** Each file stands for a version of one scenario. */
function writeVersion(name: string, env: object): void {
  write(
    `${name}.mjs`,
    `import { calls, scenario, services } from 'stormglass';
export default scenario({
  name: 'desk',
  clients: 1,
  durationMs: 2_000,
  process: services({ desk: { run: './desk.mjs', env: ${JSON.stringify(env)} } }, { client: './client.mjs' }),
  workload: calls({ visit: {} }),
  properties: [],
});`,
  );
}

/** @returns the entries that `accept` writes for the findings of a version */
async function entriesOf(version: string, more = ''): Promise<string> {
  rmSync(known, { force: true });
  await stormglass(
    `run --scenario ${version}.mjs --seed 1 --workers 1 --out ${version} --experiments 0${more}`,
  );
  await stormglass(`accept --out ${version}`);
  return readFileSync(known, 'utf8').split('findings:\n')[1]!;
}

const accept = (...entries: readonly string[]): void =>
  writeFileSync(known, `findings:\n${entries.join('')}`);
const [whole, shrunk] = ['door/desk-1.json', 'door/desk-1.shrunk.json'];
let [door, bell] = ['', ''];

beforeAll(async () => {
  installPackage(folder);
  write('desk.mjs', desk);
  write('client.mjs', "export const visit = () => fetch('http://desk').then(() => {});");
  writeVersion('door', { BROKEN: 'door' });
  writeVersion('bell', { BROKEN: 'bell' });
  door = await entriesOf('door');
  bell = await entriesOf('bell', ' --no-shrink');
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test.each([whole, shrunk, `${whole} --seed 2`, `${whole} --trace`, 'desk --scenario door.mjs --seed 1'])(
  'a known finding passes: %s',
  async (words) => {
    accept(door);
    const ran = await replay(words);
    expect(ran).toMatchObject(saying(0, 'Known: this replay'));
    expect(ran.out).not.toContain('other random choices');
  },
);

test('without the flag, it still fails', async () => {
  accept(door);
  expect((await stormglass(`replay ${whole}`)).code).toBe(1);
});

test('a finding is also known by its line alone', async () => {
  accept(door.replace(/\[ \w+, /, '[ '));
  expect(await replay(whole)).toMatchObject(saying(0, 'Known:'));
});

test('the repro of a known finding fails if it now has a new one', async () => {
  accept(door);
  expect(await replay(`${whole} --scenario bell.mjs`)).toMatchObject(saying(1, 'New:'));
});

test('if a known finding comes in place of that of the repro, other seeds are tried', async () => {
  accept(bell);
  const ran = await replay(`${whole} --scenario bell.mjs --other-seeds 2`);
  expect(ran).toMatchObject(saying(0, '2 runs with other random choices'));
});

test('other seeds fail for each new finding, whichever comes first', async () => {
  const [, dice] = /door (0\.\d+)/.exec(readFileSync(join(folder, whole), 'utf8'))!;
  writeVersion('hidden', { SPARED: dice });
  const words = `${whole} --scenario hidden.mjs --other-seeds 12`;
  for (const [accepted, other] of [
    [door, 'bell'],
    [bell, 'door'],
  ] as const) {
    accept(accepted);
    const { code, out } = await replay(words);
    expect(code).toBe(1);
    const [, command] = /See one: +npx stormglass (.*)/.exec(out)!;
    expect((await stormglass(command!)).out).toContain(`Error: ${other}`);
  }
  accept(door, bell);
  expect(await replay(words)).toMatchObject(saying(0, 'Known: these runs'));
});

test('without the file nothing is known, and a damaged one gives no verdict', async () => {
  rmSync(known, { force: true });
  expect(await replay(whole)).toMatchObject(saying(1, 'New:'));
  writeFileSync(known, 'findings:\n  - check: a\n');
  expect(await replay(whole)).toMatchObject({ code: 2, err: expect.stringContaining('BAD_KNOWN_FINDINGS') });
});

test('a finding of healthy() is known by a line that only its timeline has', async () => {
  write(
    'front.mjs',
    `import { createServer } from 'node:http';
let visits = 0;
createServer((_, response) => response.writeHead(++visits === 3 ? 500 : 200).end()).listen(80);`,
  );
  write(
    'visitor.mjs',
    "export async function visit() {\n  if (!(await fetch('http://desk')).ok) return new Promise(() => {});\n}",
  );
  write(
    'hang.mjs',
    `import { calls, healthy, scenario, services } from 'stormglass';
export default scenario({
  name: 'hang',
  clients: 1,
  durationMs: 2_000,
  process: services({ desk: './front.mjs' }, { client: './visitor.mjs' }),
  workload: calls({ visit: {} }),
  properties: healthy({ leaks: false }),
});`,
  );
  const entries = await entriesOf('hang', ' --no-shrink');
  // The first fingerprint needs no line.
  accept(entries.replaceAll(/\[ \w+, /g, '[ '));
  expect(await replay('hang/hang-1.json')).toMatchObject(saying(0, 'Known:'));
});
