/** `replay --trace` and `--dump` of programs, as a user types them. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runWarm } from '../tests/installed-package.test-support.ts';
import { folder, replay } from './trace.test-support.ts';

test('a trace has calls, the lines of timers and the host of a fault, and counts what it hides', async () => {
  const { text } = await replay('--trace', '--out', 'usual');
  expect(text).toContain('client-1 call-end ask returned 7');
  expect(text).toContain('shop timer after 100 ms, set in shop.mjs:4');
  expect(text).toContain('shop timer after 300 ms, set in later/index.js:2 for shop.mjs:5');
  expect(text).toMatch(/redis deliver shop>redis #\d+ MSET jobs:1 a jobs:2 b other c \[conn 1\]/);
  expect(text).toMatch(/ (\d+) 0.500 s shop fault crash 1 on shop starts\n \1 0.500 s shop down /);
  const minor = / (ack :\d+.*|wake-up)$/gm;
  expect(text).not.toMatch(minor);
  const hidden = (await replay('--all')).text.match(minor)!;
  expect(text).toContain(`${hidden.length} acknowledgements and wake-ups are hidden`);
  // The file has each event once, for diff.
  const [, ...events] = readFileSync(join(folder, 'usual/shop-1.trace.jsonl'), 'utf8').trim().split('\n');
  expect(events.map((line) => (JSON.parse(line) as { seq: number }).seq)).toEqual(
    events.map((_, i) => i + 1),
  );
});

test('diff finds no difference between a repro and its own trace', async () => {
  await runWarm(folder, 'run --scenario failing.scenario.mjs --seed 1 --no-shrink --out failed'.split(' '));
  const repro = 'failed/failing-1.json';
  await runWarm(folder, ['replay', repro, '--trace', '--out', 'failed']);
  const compared = await runWarm(folder, ['diff', repro, 'failed/failing-1.trace.jsonl']);
  expect(compared).toMatchObject({ code: 0, out: expect.stringMatching(/^Same: \d+ events/) });
});

test('--grep finds lines in any case, and --dump keys by pattern', async () => {
  const { text } = await replay('--grep', 'order 7', '--dump', 'redis:jobs:*,redis:none,shop:*');
  expect(text).toMatch(/^ \d+ 0.30\d s shop printed Order 7\n\n/);
  expect(text).toContain('redis jobs:*\n jobs:1 = a\n jobs:2 = b\n\n');
  expect(text).toContain('Nothing matches. It has, for example: jobs:1, jobs:2, other');
  expect(text).toContain('No database or stub runs here');
});
