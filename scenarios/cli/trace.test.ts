/** `replay --trace` and `--dump` of programs, as a user types them. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { installPackage, program, runNode } from './installed-package.test-support.ts';

const files = {
  'node_modules/later/index.js': 'exports.later = (work) =>\n  setTimeout(work, 300);',
  'shop.mjs': `import net from 'node:net';
    import { later } from 'later';
    const redis = net.connect(6379, 'redis').resume();
    setTimeout(() => redis.write('MSET jobs:1 a jobs:2 b other c\\r\\n'), 100);
    later(() => console.log('Order 7'));`,
  'client.mjs': 'export const ask = () => 7; export const check = () => {};',
  'shop.scenario.mjs': `import { atEnd, calls, exactly, redis, scenario, services } from 'stormglass';
    const process = services({ redis: redis(), shop: './shop.mjs' }, { client: './client.mjs' });
    const workload = calls({ ask: {} });
    export default exactly(scenario({ name: 'shop', durationMs: 1000, process, workload, properties: [atEnd('check')] }), {
      servers: 2,
      untilMs: 1000,
      operations: [{ atMs: 10, client: 'client-1', op: { f: 'ask' } }],
      faults: [{ fault: 'crash', hosts: ['shop'], atMs: 500 }],
    });`,
};

let folder = '';
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'stormglass-trace-'));
  installPackage(folder);
  mkdirSync(join(folder, 'node_modules/later'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
});
afterAll(() => rmSync(folder, { recursive: true }));

function stormglass(...args: string[]) {
  const { code, out, err } = runNode(folder, [
    program,
    ...args,
    '--scenario',
    'shop.scenario.mjs',
    '--seed',
    '1',
  ]);
  return { code, text: (out + err).replaceAll(/ +/g, ' ') };
}
const replay = (...args: string[]) => stormglass('replay', 'shop', ...args);

test('a trace has calls, the lines of timers and the host of a fault, and counts what it hides', () => {
  const { text } = replay('--trace', '--out', 'usual');
  expect(text).toContain('client-1 call-end ask returned 7');
  expect(text).toContain('shop timer after 100 ms, set in shop.mjs:4');
  expect(text).toContain('shop timer after 300 ms, set in later/index.js:2 for shop.mjs:5');
  expect(text).toMatch(/redis deliver shop>redis #\d+ MSET jobs:1 a jobs:2 b other c \[conn 1\]/);
  expect(text).toMatch(/ (\d+) 0.500 s shop fault crash 1 on shop starts\n \1 0.500 s shop down /);
  const minor = / (ack :\d+.*|wake-up)$/gm;
  expect(text).not.toMatch(minor);
  const hidden = replay('--all').text.match(minor)!;
  expect(text).toContain(`${hidden.length} acknowledgements and wake-ups are hidden`);
  // The file has each event once, for diff.
  const [, ...events] = readFileSync(join(folder, 'usual/shop-1.trace.jsonl'), 'utf8').trim().split('\n');
  expect(events.map((line) => (JSON.parse(line) as { seq: number }).seq)).toEqual(
    events.map((_, i) => i + 1),
  );
});

test('--focus has the faults of its hosts, and what they send to others; --from leaves out the beginning', () => {
  const { text } = replay('--focus', 'shop', '--from', '5');
  expect(text).toContain('shop fault crash 1 on shop starts');
  expect(text).toMatch(/shop sent shop>redis #\d+ MSET/);
  expect(text).not.toMatch(/ s (redis|client-1) |boot 1/);
});

test('--grep finds lines in any case, and --dump keys by pattern', () => {
  const { text } = replay('--grep', 'order 7', '--dump', 'redis:jobs:*,redis:none,shop:*');
  expect(text).toMatch(/^ \d+ 0.30\d s shop printed Order 7\n\n/);
  expect(text).toContain('redis jobs:*\n jobs:1 = a\n jobs:2 = b\n\n');
  expect(text).toContain('Nothing matches. It has, for example: jobs:1, jobs:2, other');
  expect(text).toContain('No database or stub runs here');
});

test.each([
  [['--from', '9999'], 'there is no event 9,999'],
  [['--from', '9', '--until', '3'], '--from 9 is after --until 3'],
  [['--dump', 'redis:'], '--dump takes a pattern after the colon'],
])('%s is refused', (args, message) => {
  expect(replay(...args)).toEqual({ code: 2, text: expect.stringContaining(message) as string });
});

test('a run whose final check was not called does not say that it held', () => {
  for (const { code, text } of [replay(), stormglass('run', '--workers', '1')]) {
    expect(code).toBe(0);
    expect(text.replaceAll('\n', ' ')).toMatch(/Not all was checked: .* check\(\) was not called/);
    expect(text).not.toMatch(/held/i);
  }
});
