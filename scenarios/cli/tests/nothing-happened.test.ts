/** Systems in which nothing happens, or in which work goes on behind a run. `npm test` builds first. */
import { expect, test } from 'vitest';
import { run } from './nothing-happened.test-support.ts';

test('processes that do nothing have not held, and the report names faults that touched nothing', async () => {
  const { code, out } = await run('() => ({ receive() {}, wake() {} })');
  const text = out.replaceAll(/\s+/g, ' ');
  expect(text).toContain('Coverage not met: no process did anything');
  expect(text).toMatch(/isolated occurred \d+ times but had no effect/);
  expect(code).toBe(4);
});
