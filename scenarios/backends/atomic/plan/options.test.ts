import { expect, test } from 'vitest';
import { type AtomicCallsOptions, checkAtomicOptions, settingsOf } from './options.ts';

test.each([
  [{ except: 'orders' }, "except of atomicCalls() takes a list of texts; got 'orders'."],
  [{ bodies: 1 }, 'bodies of atomicCalls() takes true, false or a list of texts; got 1.'],
  [{ skip: ['crons'] }, 'skip of atomicCalls() takes a list of these kinds: race, half-done, own-work'],
  [{ effort: 0 }, 'effort of atomicCalls() takes a whole number from 1 to 8; got 0.'],
  [{ exept: [] }, 'exept'],
])('%j is refused', (options, message) =>
  expect(() => checkAtomicOptions(options as AtomicCallsOptions)).toThrow(message),
);

const request = (route: string, call: string) => [{ route, call }];

test('a pair is excepted in both orders, and its routes are still tried with others', () => {
  const { exceptsSubject } = settingsOf(
    { except: ['POST /likes + DELETE /posts/*', 'A + B, for a deadlock'] },
    [],
  );
  expect(exceptsSubject('DELETE /posts/* + POST /likes', [])).toBe(true);
  expect(exceptsSubject('B + A, for a deadlock', [])).toBe(true);
  expect(exceptsSubject('POST /likes + DELETE /posts/*/tags', [])).toBe(false);
  expect(exceptsSubject('POST /likes + POST /likes', request('POST /likes', 'like'))).toBe(false);
});

test('the text that a finding prints accepts only that finding, and its pair is still tried', () => {
  const { exceptsSubject, exceptsFinding } = settingsOf(
    { except: ['PUT /a + PUT /a: posts editor, views:*'] },
    [],
  );
  expect(exceptsSubject('PUT /a + PUT /a', request('PUT /a', 'edit'))).toBe(false);
  const accepted = [['posts editor'], ['posts editor', 'views:*'], ['posts editor', 'posts text'], []];
  expect(accepted.map((data) => exceptsFinding('PUT /a + PUT /a', data))).toEqual([true, true, false, false]);
});

test('the exceptions of halfDone hold for single requests, and not for races', () => {
  const { exceptsSubject, mayBeHalfDone } = settingsOf({ except: ['POST /pay alone'] }, [
    'signUp',
    'profiles',
  ]);
  expect(exceptsSubject('POST /pay alone', [])).toBe(true);
  expect(mayBeHalfDone('signUp', [])).toBe(true);
  expect(mayBeHalfDone('edit', ['db/profiles'])).toBe(true);
  expect(mayBeHalfDone('edit', ['db/users'])).toBe(false);
  expect(
    exceptsSubject('POST /pay + POST /users', [
      ...request('POST /users', 'signUp'),
      ...request('POST /pay', 'pay'),
    ]),
  ).toBe(false);
});
