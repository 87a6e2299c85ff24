/** Each check of `healthy()` with a program that it catches, and its mended twin. The long test has more. */
import { describe, expect, test } from 'vitest';
import { deployments, healthy, lostUpdates, type HealthyOptions } from '../index.ts';
import { found, outage, run, shop, short, type Shop } from './healthy.test-support.ts';
import { sharingBaseline } from './baseline/shared-baseline.test-support.ts';

/** Until the bank is down, these shops all do the same. */
const beforeOutage = sharingBaseline();

test.each([
  ['hangs', 'slow', 'calls-end never-ends'],
  ['stuck', 'breaker', 'calls-recover never-works-again'],
])('after an outage, %s is found, and %s holds', async (way, mended, expected) => {
  expect(await found(beforeOutage(shop(way, outage)))).toBe(expected);
  expect(await found(beforeOutage(shop(mended, outage)))).toBe('');
});

test.each<[string, string, Shop, number, string]>([
  ['buggy', 'warming', {}, 2, 'no-errors server-error'],
  ['intervals', 'polls', short, 1, 'no-leaks timers'],
  ['listeners', 'unsubscribes', short, 1, 'no-leaks listeners'],
])('%s is found, and %s holds', async (way, mended, more, seed, expected) => {
  expect(await found(shop(way, more), seed)).toBe(expected);
  expect(await found(shop(mended, more), seed)).toBe('');
});

describe('programs that end', () => {
  const once = { options: { recovery: false } };

  test('a restart hides no crash, but a program may exit on purpose', async () => {
    const [crash] = (await run(shop('throws', once))).findings;
    expect(crash).toMatchObject({
      property: 'no-crashes',
      message: expect.stringContaining('shop died of an uncaught error: TypeError'),
    });
    expect(await found(shop('exits'))).toBe('');
    expect(await found(shop('throws', { options: { crashes: { except: ['TypeError: *'] } } }))).toBe('');
  });

  test('a program must end within its grace time', async () => {
    const faults = [deployments({ only: 'shop', everyMs: 2_000 })];
    const withBaseline = sharingBaseline();
    expect((await run(withBaseline(shop('plain', { faults })))).findings).toMatchObject([
      {
        rule: 'outlasts-grace',
        message: expect.stringMatching(/kept alive by an interval set at \S*shop.mjs:\d+\.$/),
      },
    ]);
    expect(await found(withBaseline(shop('plain', { faults, env: { CLEARS: 'yes' } })))).toBe('');
  });
});

test("a scenario's own lostUpdates() takes the place of the usual one", () => {
  const own = lostUpdates({ except: ['seen'] });
  const { properties } = shop('plain', { properties: [...healthy(), own] });
  expect(properties.filter(({ id }) => id === own.id)).toEqual([own]);
});

test.each([
  [{ leak: false }, 'leak'],
  [{ leaks: ['shop'] }, 'leaks of healthy() takes false, or exceptions'],
  [{ errors: { except: [503] } }, 'errors of healthy() takes false'],
  [{ replicas: { rule: 'api' } }, 'replicas takes false, or lists of texts'],
  [{ withinMs: 0 }, 'withinMs of healthy() takes a whole number'],
])('refuses %j', (options, words) => {
  expect(() => healthy(options as HealthyOptions)).toThrow(words);
});
