/** These tests take too long for `trace.test.ts`. */
import { expect, test } from 'vitest';
import { stormglass, replay } from './trace.test-support.ts';

test('--focus has the faults of its hosts, and what they send to others; --from leaves out the beginning', async () => {
  const { text } = await replay('--focus', 'shop', '--from', '5');
  expect(text).toContain('shop fault crash 1 on shop starts');
  expect(text).toMatch(/shop sent shop>redis #\d+ MSET/);
  expect(text).not.toMatch(/ s (redis|client-1) |boot 1/);
});

test.each([
  [['--from', '9999'], 'there is no event 9,999'],
  [['--from', '9', '--until', '3'], '--from 9 is after --until 3'],
  [['--dump', 'redis:'], '--dump takes a pattern after the colon'],
])('%s is refused', async (args, message) => {
  expect(await replay(...args)).toEqual({ code: 2, text: expect.stringContaining(message) as string });
});

test('a run whose final check was not called does not say that it held', async () => {
  for (const { code, text } of [await replay(), await stormglass('run', '--workers', '1')]) {
    expect(code).toBe(0);
    expect(text).toContain('Not all was checked: ');
    expect(text.replaceAll('\n', ' ')).toMatch(/check\(\) was (not|never) called/);
    expect(text).not.toMatch(/passed/i);
  }
});
