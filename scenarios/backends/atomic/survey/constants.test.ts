import { expect, test } from 'vitest';
import { step } from '../../../../properties/backends/atomic/outcomes.test-support.ts';
import { constantsOf } from './constants.ts';

const read = (values: string[], rows: Record<string, string>[] = []) =>
  step(0, `SELECT ${'?'.repeat(values.length)}`, [], 0, { isLookup: true, values, rows });
const sent = (user: string, fields: Record<string, string>, ...steps: ReturnType<typeof read>[]) => ({
  fields: new Map(Object.entries({ ...fields, user: JSON.stringify([['authorization', user]]) })),
  steps,
});

test('a word of the program is a constant, also if the route has it; a word of the request is none', () => {
  const fields = { 'path 1': 'welcome', 'body plan': 'Gold', 'body id': 'c1x1' };
  expect(constantsOf('POST /welcome', [sent('k1', fields, read(['welcome', 'gold', 'c1x1']))])).toEqual([
    'welcome',
  ]);
});

test('a value that varies, or that an earlier row may have given, is none', () => {
  const of = (user: string, name: string) =>
    sent(user, {}, read([], [{ name, state: 'active', team: '1' }]), read([name, 'active', '1', '2']));
  expect(constantsOf('POST /a', [of('k1', 'ann'), of('k2', 'bob')])).toEqual(['active', '2']);
  expect(constantsOf('POST /a', [of('k1', 'ann')])).toEqual(['2']);
});

test('a constant may have digits and accents, but an id or a date is none', () => {
  const constants = ['welcome_2024', 'plan/basic', '10', 'bienvenüe'];
  const values = [...constants, '2023-11-14', '1300', '5e0c9b7d21f4a3b8c6d19e7f'];
  expect(constantsOf('POST /a', [sent('k1', {}, read(values))])).toEqual(constants);
});

test('a filter of MongoDB has its values in its text', () => {
  const text = 'points.findOne({"user":"c1x1","kind":"gift"})';
  expect(constantsOf('POST /a', [sent('k1', { 'body id': 'c1x1' }, { ...read([]), text })])).toEqual([
    'gift',
  ]);
});
