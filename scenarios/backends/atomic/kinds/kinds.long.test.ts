/** With the original names, the mistake of each program is its only finding, and its twin has none. */
import { expect } from 'vitest';
import { testRenamings } from '../../../../dev/programs/renaming/cases.test-support.ts';
import { expected } from './kinds.test-support.ts';

for (const [program, finding] of Object.entries(expected))
  testRenamings({ folder: 'parties', program }, ({ mistaken, mended, left }) =>
    expect({
      mended,
      left,
      mistaken: mistaken.map(({ status, place, message }) => `${status} ${place} ${message}`),
    }).toEqual({ mistaken: [expect.stringMatching(finding)], mended: [], left: [] }),
  );
