/** The mistake of each program is its only finding, and its twin has none. `kinds.test.ts` renames some. */
import { expect, test } from 'vitest';
import { tried } from '../../../../dev/programs/renaming/cases.test-support.ts';
import { expected } from './kinds.test-support.ts';

test.each(Object.entries(expected))('%s', (program, finding) => {
  const { mistaken, mended, left } = tried({ folder: 'parties', program }, 'original');
  expect({
    mended,
    left,
    mistaken: mistaken.map(({ status, place, message }) => `${status} ${place} ${message}`),
  }).toEqual({ mistaken: [expect.stringMatching(finding)], mended: [], left: [] });
});
