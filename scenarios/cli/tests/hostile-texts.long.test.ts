/**
 * Texts of users cannot send codes to a terminal or commands to a CI runner, whatever prints them. `npm test`
 * builds first.
 */
import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { installPackage, runCommand } from './installed-package.test-support.ts';

/**
 * Commands of CI runners at several places of a line, terminal codes, and marks that change the direction of
 * text.
 */
const hostile =
  'saw\n::error file=a::one\r\n  ::stop-commands::two ##[error]three ##vso[task.complete]four \u001b[31mred\u001b]0;title\u0007 \u202Eturned\u202C \u0000\u0008\u0085 \u2028 </script><script>five()</script> ]]>';
const misleading = /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u2028-\u202e\ufdd0-\ufddf]/u;
const command = /^\s*::[\w-]|##\w*\[/m;

let folder = '';
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'hostile-'));
  installPackage(folder);
  writeFileSync(join(folder, 'package.json'), '{"name": "hostile", "private": true}');
  writeFileSync(
    join(folder, 'hostile.mjs'),
    `import { scenario, property } from 'stormglass';
const hostile = ${JSON.stringify(hostile)};
const tells = property('tells', { start: () => 0, on: { seen: (n, o, fail) => (n > 3 ? fail(hostile) : n + 1) } });
export default scenario({
  name: 'hostile', nodes: 2, durationMs: 2000, summary: hostile,
  process: (ports) => ({
    start() { ports.timers.set(0, ports.clock.monotonicUs() + 100_000); },
    receive() {},
    wake(key) {
      ports.timers.set(key, ports.clock.monotonicUs() + 100_000);
      ports.transport.send(1 - ports.node, { type: hostile, [hostile]: hostile });
      ports.emit({ kind: 'seen', [hostile]: hostile });
    },
    inspect: () => ({ [hostile]: hostile, list: [{ [hostile]: hostile }] }),
  }),
  properties: [tells],
});
`,
  );
  const asked = { process: 0, type: 'invoke', f: 'write', value: hostile, time: 1 };
  const heard = { process: 0, type: 'ok', f: 'read', value: hostile, time: 4 };
  const history = [
    asked,
    { ...asked, type: 'ok', time: 2 },
    { ...heard, type: 'invoke', value: null, time: 3 },
  ];
  const lines = [...history, { ...heard, value: `${hostile}!` }].map((one) => JSON.stringify(one));
  writeFileSync(join(folder, 'history.jsonl'), `${lines.join('\n')}\n`);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function printed(...words: readonly string[]): Promise<string> {
  const { code, out, err } = await runCommand(folder, words);
  expect(code, err).toBeLessThan(3);
  return out + err;
}

const own = ['--scenario', 'hostile.mjs'];
test.each([
  ['list', ['list', ...own], 'three'],
  ['list, for machines', ['list', '--json', ...own], 'three'],
  ['run', ['run', ...own, '--seeds', '2', '--out', 'a'], 'three'],
  ['run, for machines', ['run', ...own, '--seeds', '2', '--no-shrink', '--json', '--out', 'a'], 'three'],
  ['replay', ['replay', 'hostile', ...own, '--seed', '1'], 'three'],
  ['a trace', ['replay', 'hostile', ...own, '--seed', '1', '--trace'], 'three'],
  [
    'a host at an event',
    ['replay', 'hostile', ...own, '--seed', '1', '--until', '9', '--dump', 'n0'],
    'three',
  ],
  ['check', ['check', '--model', 'cas-register', 'history.jsonl'], 'three'],
  ['bad input', ['run', hostile.replaceAll('\u0000', '')], 'three'],
])('%s', async (_, words, held) => {
  const out = await printed(...words);
  expect(out).toContain(held);
  expect(misleading.exec(out)?.[0]).toBeUndefined();
  expect(command.exec(out)?.[0]).toBeUndefined();
});

test('annotations and files', async () => {
  const reporters = ['--reporter', 'github,junit,markdown,html', '--no-what-if'];
  const out = await printed('run', ...own, '--seeds', '2', '--no-shrink', '--out', 'files', ...reporters);
  expect(misleading.exec(out)?.[0]).toBeUndefined();
  expect(out.trimEnd().split('\n')).toEqual([
    expect.stringMatching(/^::error file=hostile.mjs,line=5,title=tells .*$/),
  ]);
  const names = readdirSync(join(folder, 'files'), { recursive: true, encoding: 'utf8' });
  const texts = names.filter((name) => /\.\w+$/.test(name));
  expect(texts.length).toBeGreaterThan(5);
  for (const name of texts) {
    const text = readFileSync(join(folder, 'files', name), 'utf8');
    expect(misleading.exec(text)?.[0], name).toBeUndefined();
    if (name.endsWith('.html')) expect(text).not.toContain('<script>five');
  }
});
