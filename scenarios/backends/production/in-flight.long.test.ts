/** These tests take too long for `in-flight.test.ts`. */
import { expect, test } from 'vitest';
import { production } from '../index.ts';
import { run } from './in-flight.test-support.ts';

test('the sweep lets callers hang up, and finds a slot that only a finished answer frees', async () => {
  expect((await run({ FREES: 'finish' }, production())).findings).toMatchObject([
    { property: 'calls-recover' },
  ]);
  const { findings, touched } = await run({}, production());
  expect(findings).toEqual([]);
  expect(touched['caller-leaves']).toBeGreaterThan(4);
});
