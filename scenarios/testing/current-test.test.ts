import { fileURLToPath } from 'node:url';
import { describe, expect, test, vi } from 'vitest';
import { callingLine, currentTest, testDeadline } from './current-test.ts';

test('alone', () => {
  expect(currentTest()).toEqual({
    test: { file: 'scenarios/testing/current-test.test.ts', name: 'alone' },
    fullName: 'alone',
    attempt: { testId: expect.any(String), retry: 0 },
  });
});

test('the deadline is the timeout of the test', { timeout: 36_000_000 }, () => {
  expect(Math.round((testDeadline()! - performance.now()) / 3_600_000)).toBe(10);
});

test('a test without a timeout has no deadline, and one of Jest has its own', { timeout: 0 }, () => {
  expect(testDeadline()).toBeNull();
  const state = { testTimeout: 5_000, currentlyRunningTest: { startedAt: performance.timeOrigin } };
  vi.stubGlobal(Symbol.for('stormglass.global'), { [Symbol('JEST_STATE_SYMBOL')]: state });
  expect(testDeadline()).toBeCloseTo(5_000);
  vi.unstubAllGlobals();
});

describe('at once', () => {
  let begun = 0;
  let letOthersEnd = () => {};
  const mayEnd = new Promise<void>((resolve) => (letOthersEnd = resolve));
  const stayRunning = () => {
    begun += 1;
    return mayEnd;
  };

  test.concurrent('the first to begin', async ({ expect, task }) => {
    const names = [currentTest()?.test.name];
    await expect.poll(() => begun).toBe(3);
    names.push(currentTest()?.test.name);
    letOthersEnd();
    await expect
      .poll(() => task.suite!.tasks.filter(({ result }) => result?.state === 'run'))
      .toHaveLength(1);
    expect([...names, currentTest()?.fullName]).toEqual([
      'the first to begin',
      'the first to begin',
      'at once > the first to begin',
    ]);
  });

  test.concurrent('the last to begin', async ({ expect }) => {
    const helper = () => currentTest();
    expect(helper()).toMatchObject({ test: { name: 'the last to begin' } });
    await stayRunning();
  });

  test.concurrent.each([1, 2])('with %i', async () => {
    const reported = currentTest()!;
    await stayRunning();
    expect(reported.test.name).toBe('');
    expect(reported.fullName).toMatch(/#\d+$/);
  });
});

test('the outermost call from the file counts', () => {
  const file = fileURLToPath(import.meta.url);
  const stack = `Error: where
    at currentTest (/app/node_modules/stormglass/x.js:3:1)
    at helper (${file}:12:15)
    at async ${file}:40:3
    at run (/app/node_modules/vitest/y.js:1:1)`;
  expect(callingLine(file, stack)).toBe(40);
  expect(callingLine('/elsewhere.ts', stack)).toBeNull();
});
