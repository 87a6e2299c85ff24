import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { callingLine, currentTest } from './current-test.ts';

const later = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

test('alone', () => {
  expect(currentTest()).toEqual({
    test: { file: 'scenarios/testing/current-test.test.ts', name: 'alone' },
    fullName: 'alone',
  });
});

describe('at once', () => {
  test.concurrent('the first to begin', async ({ expect }) => {
    const names = [currentTest()?.test.name];
    await later(20);
    names.push(currentTest()?.test.name);
    // By then the others have ended.
    await later(200);
    expect([...names, currentTest()?.fullName]).toEqual([
      'the first to begin',
      'the first to begin',
      'at once > the first to begin',
    ]);
  });

  test.concurrent('the last to begin', async ({ expect }) => {
    const helper = () => currentTest();
    expect(helper()).toMatchObject({ test: { name: 'the last to begin' } });
    await later(50);
  });

  test.concurrent.each([1, 2])('with %i', async () => {
    const reported = currentTest()!;
    await later(50);
    expect(reported.test.name).toBe('');
    expect(reported.fullName).toMatch(/#\d+$/);
  });
});

test('the outermost call from the file counts', () => {
  const file = fileURLToPath(import.meta.url);
  const stack = `Error: where
    at testAtWork (/app/node_modules/stormglass/x.js:3:1)
    at helper (${file}:12:15)
    at async ${file}:40:3
    at run (/app/node_modules/vitest/y.js:1:1)`;
  expect(callingLine(file, stack)).toBe(40);
  expect(callingLine('/elsewhere.ts', stack)).toBeNull();
});
