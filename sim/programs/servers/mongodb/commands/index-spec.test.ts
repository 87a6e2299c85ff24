import { expect, test } from 'vitest';
import { Fields } from '../fields.ts';
import { sent } from '../language/answers.test-support.ts';
import { toJson } from '../values/text.ts';
import { specOf } from './index-spec.ts';

function listed(given: object): unknown {
  return JSON.parse(toJson(specOf(new Fields(sent({ name: 'i', ...given }), 'index'), undefined)));
}

test.each([
  [{ key: { a: 1 }, partialFilterExpression: { a: { $ne: null } } }, 67],
  [{ key: { a: 1 }, partialFilterExpression: { a: { $exists: false } } }, 67],
  [{ key: { a: 1, b: 1 }, expireAfterSeconds: 1 }, 67],
  [{ key: { a: 1 }, expireAfterSeconds: '1h' }, 67],
  [{ key: { _id: 1 }, unique: true }, 197],
])('%j gets the error of the real server', (given, code) => {
  expect(() => listed(given)).toThrow(expect.objectContaining({ code }));
});

test('an index is listed with its defaults', () => {
  expect(listed({ key: { s: 'text' } })).toMatchObject({
    key: { _fts: 'text', _ftsx: 1 },
    weights: { s: 1 },
  });
  expect(listed({ key: { s: 1 }, collation: { locale: 'en' } })).toMatchObject({
    collation: { locale: 'en', strength: 3, caseLevel: false },
  });
});
