import { expect, test } from 'vitest';
import { valuesAt } from './paths.ts';
import { docOf } from './value.ts';

const doc = docOf({ n: 1, none: [], items: [docOf({ k: [1, [2]] }), docOf({})] });

test.each([
  ['n', [1], false, false],
  ['n.x', [], false, true],
  ['none', [[]], true, false],
  ['items.k', [1, [2]], true, true],
  ['items.0.k', [1, [2]], true, false],
])('the keys of an index on %s', (path, values, hasArray, isMissing) => {
  expect(valuesAt(doc, path)).toEqual({ values, hasArray, isMissing });
});
