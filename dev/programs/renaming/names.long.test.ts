/** With the original names, each mistake is one finding, at a line that ends in `// found`. */
import { expect } from 'vitest';
import { isViolation, testRenamings } from './cases.test-support.ts';
import type { Found, Unplaced } from './cases.test-support.ts';
import { filesOf } from './rename.test-support.ts';

interface Expected {
  readonly status: 'new' | 'warning';
  readonly message: RegExp;
  /** The default is the file with the name of the program. */
  readonly file?: string;
  /** A harmless difference remains, also in the twin. It may give warnings. */
  readonly mayWarn?: true;
}

const expected: { readonly [program: string]: Expected } = {
  charge: { status: 'new', message: /POST \/add/ },
  'plain-charge': { status: 'new', message: /POST \/add/, file: 'charge.mjs' },
  webhook: { status: 'new', message: /POST \/deliver/ },
  handle: { status: 'new', message: /^(?=.*POST \/add)(?=.*POST \/change)/ },
  profile: { status: 'new', message: /users/ },
  voucher: { status: 'new', message: /POST \/add/ },
  'single-flight': { status: 'new', message: /GET \/look/, mayWarn: true },
  editor: { status: 'new', message: /POST \/change/ },
  'clean-error': { status: 'warning', message: /500/ },
  leftover: { status: 'new', message: /POST \/add/ },
  'two-inserts': { status: 'new', message: /POST \/add/ },
  marked: { status: 'new', message: /POST \/add/ },
  gap: { status: 'new', message: /at once/, mayWarn: true },
  retry: { status: 'new', message: /POST \/add/ },
  fallback: { status: 'new', message: /POST \/add/ },
  'second-connection': { status: 'new', message: /pool/ },
  service: { status: 'new', message: /pool/ },
};

/** `handle.mjs // found`. A line without a comment keeps its number. */
function markerOf({ place }: Found): string {
  const [file = '', line] = place.split(':');
  const comment = filesOf('names')
    [file]?.split('\n')
    [Number(line) - 1]?.match(/ \/\/ .*/)?.[0];
  return comment === undefined ? place : file + comment;
}

for (const [program, { status, message, file = `${program}.mjs`, mayWarn }] of Object.entries(expected))
  testRenamings({ folder: 'names', program }, ({ mistaken, mended, left }) => {
    const counts = (found: Unplaced): boolean => isViolation(found) || mayWarn !== true;
    expect({
      mistaken: mistaken
        .filter(counts)
        .map((found) => [found.status, markerOf(found), found.message])
        .filter(([, marker]) => marker !== `${file} // may be found`),
      mended: mended.filter(counts),
      left,
    }).toEqual({
      mistaken: [[status, `${file} // found`, expect.stringMatching(message)]],
      mended: [],
      left: [],
    });
  });
