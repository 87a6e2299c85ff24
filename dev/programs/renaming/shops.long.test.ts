/** Services with many mistakes. Their own tests say which findings the original names must give. */
import { expect } from 'vitest';
import { testRenamings } from './cases.test-support.ts';

for (const given of [
  { folder: 'layers', program: 'races' },
  { folder: 'layers', program: 'halves' },
] as const)
  testRenamings(given, ({ mistaken, mended, left }) => {
    expect(mistaken).not.toEqual([]);
    expect({ mended, left }).toEqual({ mended: [], left: [] });
  });
