import { expect, test } from 'vitest';
import { type AtomicCallsOptions, checkOptions, settingsOf } from './options.ts';

test.each([
  [{ except: 'orders' }, "except of atomicCalls() takes a list of texts; got 'orders'."],
  [{ bodies: 1 }, 'bodies of atomicCalls() takes true, false or a list of texts; got 1.'],
  [{ skip: ['crons'] }, 'skip of atomicCalls() takes a list of these kinds: race, half-done, own-work'],
  [{ exept: [] }, 'exept'],
])('%j is refused', (options, message) =>
  expect(() => checkOptions(options as AtomicCallsOptions)).toThrow(message),
);

test('a pair is excepted in both orders, and its routes are still tried with others', () => {
  const { exceptsPair, exceptsRoute } = settingsOf({ except: ['POST /likes + DELETE /posts/*'] }, []);
  expect(exceptsPair('DELETE /posts/*', 'POST /likes')).toBe(true);
  expect(exceptsPair('POST /likes', 'DELETE /posts/*/tags')).toBe(false);
  expect(exceptsPair('POST /likes', 'POST /likes')).toBe(false);
  expect(exceptsRoute('POST /likes', 'like')).toBe(false);
});

test('the exceptions of halfDone hold for single requests, and not for races', () => {
  const { exceptsSingle, exceptsRoute } = settingsOf({ except: ['POST /pay alone'] }, ['signUp', 'profiles']);
  expect(exceptsSingle('POST /pay', 'pay', [])).toBe(true);
  expect(exceptsSingle('POST /users', 'signUp', [])).toBe(true);
  expect(exceptsSingle('PUT /me', 'edit', ['db/profiles'])).toBe(true);
  expect(exceptsSingle('PUT /me', 'edit', ['db/users'])).toBe(false);
  expect([exceptsRoute('POST /users', 'signUp'), exceptsRoute('POST /pay', 'pay')]).toEqual([false, false]);
});
