import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { found } from './emit-finding.test-support.ts';
import { expected } from '../../backends/atomic/kinds/kinds.test-support.ts';

test.each([
  ['callback', true],
  ['report', false],
  ['users', true],
] as const)(
  '%s: the test fails before the fix, and passes after it; there is no script',
  (program, hasRequest) => {
    const { folder, stormglass, resultsOf } = found(program);
    const { code, out } = stormglass(
      'show',
      '1',
      '--emit',
      'vitest=found.test.ts',
      '--emit',
      'script=race.mjs',
    );
    expect([code, out.replace(/\s+/g, ' ')]).toEqual([
      2,
      expect.stringMatching(/fails until .* No script was written: .* kind/),
    ]);
    expect(existsSync(join(folder, 'race.mjs'))).toBe(false);
    const [mistaken, mended, broken] = resultsOf('found.test.ts');
    const message = new RegExp(expected[program].source.replace(/^\S+ \S+ /, ''));
    expect([mistaken, mended]).toEqual([expect.stringMatching(message), 'passed']);
    if (hasRequest) expect(broken).toMatch(/^No verdict/);
  },
);
