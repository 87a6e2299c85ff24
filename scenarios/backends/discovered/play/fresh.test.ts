import { expect, test } from 'vitest';
import type { Format, Shape } from '../watch/observed.ts';
import { valueOf, type Occasion } from './fresh.ts';
import type { Fresh } from './recipe.ts';

const DAY_MS = 86_400_000;
const nowMs = Date.UTC(2025, 0, 15, 12);

function made(shape: Shape, more: Partial<Fresh & Occasion> = {}) {
  return valueOf({ shape, ...more }, { serial: 7, request: 0, numbers: 'small', nowMs, ...more });
}

test.each<[Format | undefined, RegExp]>([
  [undefined, /^\w+$/],
  ['email', /^\w+@example\.com$/],
  ['url', /^https:\/\/example\.com\//],
  ['uuid', /^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-8[\da-f]{3}-[\da-f]{12}$/],
  ['objectId', /^[\da-f]{24}$/],
  ['cuid', /^c[\da-z]{24}$/],
  ['phone', /^\+1\d{10}$/],
  ['digits', /^\d+$/],
  ['letters', /^[a-z]+$/],
  ['color', /^#[\da-f]{6}$/],
])('texts of the format %s have its form, and differ', (format, form) => {
  const texts = [1, 2, 100_001 + 128].map((serial) => made({ ...(format && { format }) }, { serial }));
  for (const text of texts) expect(text).toMatch(form);
  expect(new Set(texts).size).toBe(3);
});

test('all accounts have one password, which passes the usual rules', () => {
  const password = made({ format: 'password' });
  expect(password).toMatch(/^(?=.*[a-z])(?=.*[A-Z])(?=.*\d)(?=.*\W).{12,}$/);
  expect(made({ format: 'password' }, { serial: 8 })).toBe(password);
});

test('a text fits its lengths, and a cut one keeps the part that differs', () => {
  expect(made({ minLength: 30 })).toHaveLength(30);
  expect(made({ format: 'digits', minLength: 12 })).toMatch(/^\d{12}$/);
  expect([7, 8].map((serial) => made({ maxLength: 3 }, { serial }))).toEqual(['007', '008']);
});

test.each([[['^[A-Z]{2}-\\d{3}$']], [['^\\p{L}+$']], [['[A-Z]', '\\d', '[!?]']]])(
  'a text matches the patterns %j, and is the same each time',
  (patterns) => {
    const text = made({ patterns });
    for (const pattern of patterns) expect(text).toMatch(new RegExp(pattern, 'u'));
    expect(made({ patterns })).toBe(text);
  },
);

test('a pattern of another language is ignored', () => {
  expect(made({ patterns: ['(?P<name>a)'] })).toBe(made({}));
});

test('numbers rise within a request, are all 1, or differ between requests', () => {
  const numbersOf = (numbers: Occasion['numbers']) =>
    [0, 1].map((offset) => made({ type: 'integer' }, { numbers, offset, serial: offset }));
  expect(numbersOf('small')).toEqual([2, 3]);
  expect(numbersOf('least')).toEqual([1, 1]);
  expect(new Set(numbersOf('distinct')).size).toBe(2);
});

test.each(['small', 'least', 'distinct'] as const)('%s numbers stay within their bounds', (numbers) => {
  const shape: Shape = { type: 'integer', minimum: 18, maximum: 19 };
  expect([18, 19]).toContain(made(shape, { numbers }));
  expect(made(shape, { numbers, style: 'large' })).toBe(19);
});

test('a date is a working day in the future, on each day of the week', () => {
  for (let day = 0; day < 7; day += 1)
    for (let request = 0; request < 20; request += 1) {
      const now = nowMs + day * DAY_MS;
      const date = new Date(String(made({ format: 'date-time' }, { nowMs: now, request })));
      expect(date.getTime()).toBeGreaterThan(now + DAY_MS);
      expect([1, 2, 3, 4, 5]).toContain(date.getUTCDay());
    }
});

test('an offset orders the dates of a request, and a style moves them', () => {
  const dateOf = (more: Partial<Fresh>) => made({ format: 'date' }, more);
  expect([0, 1].map((offset) => dateOf({ offset }))).toEqual(['2025-01-20', '2025-01-21']);
  expect([0, 1].map((offset) => made({ format: 'time' }, { offset }))).toEqual(['10:00', '11:00']);
  const styles = ['today', 'past', 'birth'] as const;
  expect(styles.map((style) => dateOf({ style }))).toEqual(['2025-01-15', '2024-12-16', '1994-12-04']);
});
