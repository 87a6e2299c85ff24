import { expect, test } from 'vitest';
import { unexpectedlyUnchecked, uncheckedIn } from './unchecked.ts';

test('a checker that checked nothing names only the notes that it needs', () => {
  const runs = {
    counters: { checked: { 'lock-exclusion grants': 0 } },
    about: { traits: { showsByNotes: true, hasConnections: true } },
  } as const;
  expect(uncheckedIn(runs)[0]?.why).toBe(
    'There were no grants. It needs lock.acquired(name, { ttlMs, askedAt }) and lock.releasing(name) of stormglass/notes.',
  );
});

test('a property gets no warning if it says that it may check nothing', () => {
  const checked = { 'one observations of voted': 0, 'other observations of voted': 0 };
  const counters = { checked, 'may-check-nothing': { one: 0 } };
  expect(unexpectedlyUnchecked({ counters })).toMatchObject([{ property: 'other' }]);
});
