import { expect, test } from 'vitest';
import { table } from './table.ts';

test('columns fit their widest cell, a short row ends early, and no line ends with a space', () => {
  const rows = [['name', 'runs', 'note'], ['leader-crash', '7', ''], ['all']];
  expect(table(rows, { right: [1] })).toEqual(['name          runs  note', 'leader-crash     7', 'all']);
  expect(table([])).toEqual([]);
});
