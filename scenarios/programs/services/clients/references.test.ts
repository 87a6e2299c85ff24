import { expect, test } from 'vitest';
import { lacksValue, referencesIn, withNeeded, withValues } from './references.ts';

test('a reference at any depth becomes the value of its response', () => {
  const planned = { f: 'order', body: { items: [{ id: { $from: 1, at: ['boat', 'id'] }, count: 2 }] } };
  const responses = [{ boat: { id: 4 } }, { boat: { id: 7 } }];
  expect(withValues(planned, responses)).toEqual({ f: 'order', body: { items: [{ id: 7, count: 2 }] } });
});

test('`as` changes the type', () => {
  const planned = [
    { $from: 0, at: ['number'], as: 'string' },
    { $from: 0, at: ['text'], as: 'number' },
  ];
  expect(withValues(planned, [{ number: 7, text: '8' }])).toEqual(['7', 8]);
});

test('a missing response or field gives null, also with `as`', () => {
  const planned = [
    { $from: 0, at: ['boat', 'id'], as: 'number' },
    { $from: 1, at: ['id'], as: 'string' },
  ];
  expect(withValues(planned, [{ boat: null }])).toEqual([null, null]);
});

const ofList = { $from: 1, at: ['rows', '0', 'id'], item: { depth: 1, has: { $from: 0, at: ['name'] } } };
const rows = [
  { id: 1, name: 'Gull II' },
  { id: 2, name: 'Gull' },
];

test('an item of a list is found by its value, wherever it stands', () => {
  expect(withValues(ofList, [{ name: 'Gull' }, { rows }])).toBe(2);
});

test('if no item has the value, the planned position counts', () => {
  expect(withValues(ofList, [{ name: 'Tern' }, { rows }])).toBe(1);
});

test('a call lacks a value if its field or its item is missing', () => {
  expect(lacksValue(ofList, [{ name: 'Gull' }, { rows }])).toBe(false);
  expect(lacksValue(ofList, [{ name: 'Tern' }, { rows }])).toBe(true);
  expect(lacksValue({ id: { $from: 0, at: ['id'] } }, [{}])).toBe(true);
});

test('a call refers to the list and to the value of its item, but not to a text like a reference', () => {
  expect(referencesIn({ id: ofList, text: '{"$from":9}' })).toEqual([1, 0]);
});

test('calls come with all that they need, each once and in order', () => {
  const ops: Record<number, unknown> = { 2: {}, 3: {}, 9: [{ $from: 2 }], 10: [{ $from: 9 }, { $from: 2 }] };
  expect(withNeeded([10], (place) => ops[place])).toEqual([2, 9, 10]);
});
