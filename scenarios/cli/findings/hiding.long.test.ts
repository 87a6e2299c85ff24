/** No finding may hide another one, also if it is a known one. */
import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { RunDocument } from '../../../reports/result/result.ts';
import { installPackage, program, runNode } from '../tests/installed-package.test-support.ts';

let folder: string;
const write = (name: string, text: string): void => writeFileSync(join(folder, name), text);
const stormglass = (command: string) => runNode(folder, [program, ...command.split(' ')]);

beforeEach(() => {
  folder = realpathSync(mkdtempSync(join(tmpdir(), 'stormglass-hiding-')));
  installPackage(folder);
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

function run(options = '--seed 1') {
  const { code, out } = stormglass(`run --scenario s.mjs --workers 1 --no-shrink --json ${options}`);
  const { findings = [], unseen = [] } = JSON.parse(out) as RunDocument;
  const fresh = findings.filter(({ status }) => status === 'new');
  return { code, fresh, messages: fresh.map(({ message }) => message), unseen };
}

function desk(handler: string, checks = ''): void {
  write(
    'desk.mjs',
    `import { createServer } from 'node:http';
createServer(({ url }, response) => {
  ${handler}
  response.end();
}).listen(80);`,
  );
  write(
    'client.mjs',
    `const get = (path) => () => fetch('http://desk' + path).then(() => {});
export const [b, c, audit] = ['/b', '/c', '/audit'].map(get);
let times = 0;
export const a = () => get(times++ === 0 ? '/a' : '/c')();`,
  );
  write(
    's.mjs',
    `import { atEnd, calls, healthy, scenario, services } from 'stormglass';
export default scenario({
  name: 'desk',
  clients: 6,
  durationMs: 4_000,
  process: services({ desk: { run: './desk.mjs', restartMs: 100 } }, { client: './client.mjs' }),
  workload: calls({ a: () => ({}), b: () => ({}), c: () => ({}) }),
  properties: [...healthy({ leaks: false }), ${checks}],
});`,
  );
}

test('hangs of two functions are two findings, and a crash does not make them gone', () => {
  desk("if (url !== '/c') return;");
  expect(
    run()
      .messages.map((text) => /\w\(\)/.exec(text)![0])
      .sort(),
  ).toEqual(['a()', 'b()']);
  stormglass('accept');
  desk("throw new Error('all is broken');");
  expect(run().unseen.map(({ state }) => state)).toEqual(['not-seen', 'not-seen']);
});

test('a known crash does not hide a final check that hangs, also with --fail-fast', async () => {
  const crash = "if (url === '/a') throw new Error('early');";
  desk(crash, "atEnd('audit')");
  expect(run().messages).toHaveLength(1);
  stormglass('accept');
  expect(run('--seed 1 --fail-fast --reporter terminal,markdown').code).toBe(0);
  expect(await readFile(join(folder, 'stormglass-out/summary.md'), 'utf8')).toContain(
    'known findings in 1 seed',
  );
  desk(`${crash}\n  if (url === '/audit') return;`, "atEnd('audit')");
  expect(run('--seed 1 --fail-fast').messages).toEqual([expect.stringMatching(/^audit\(\) /)]);
});

test('an endless loop does not erase an earlier crash, and its repro replays it', () => {
  desk("if (url === '/a') throw new Error('early');\n  if (url === '/audit') for (;;);", "atEnd('audit')");
  const { fresh } = run('--seed 1 --event-limit 1s');
  expect(fresh.map(({ harm }) => harm)).toEqual(['crash', 'hang']);
  for (const { command } of fresh)
    expect(stormglass(`${command.replace('npx stormglass ', '')} --event-limit 1s`).out).toMatch(/^Same run/);
});

test('in a protocol, a known rule excuses no other rule of its property', () => {
  const protocol = (rules: string[]): void =>
    write(
      's.mjs',
      `import { property, scenario } from 'stormglass';
const process = (ports) => ({ start: () => ports.emit({ kind: 'drew', n: ports.random.below(2) }), receive() {} });
const drew = (state, { n }, fail) => {
  const rule = ${JSON.stringify(rules)}[n];
  if (rule !== undefined) fail({ rule, message: rule });
  return state;
};
const rules = property('rules', { scope: 'world', start: () => 0, on: { drew } });
export default scenario({ name: 'p', nodes: 1, durationMs: 1_000, process, properties: [rules] });`,
    );
  protocol(['old']);
  expect(run('--seeds 8').messages).toEqual(['old']);
  stormglass('accept');
  expect(run('--seeds 8 --fail-fast').code).toBe(0);
  protocol(['old', 'new']);
  for (const first of [1, 2, 3]) expect(run(`--first ${first} --seeds 8`).messages).toEqual(['new']);
});
