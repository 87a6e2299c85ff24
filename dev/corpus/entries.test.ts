/** These checks run no guard, so that `npm test` can tell at once when a change has outdated an entry. */
import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { entries, pathOfEntry, reproNames, root, undoneSources } from './entries.test-support.ts';

/** A shrunk repro has a few thousand bytes, and one that is not shrunk has hundreds of thousands. */
const reproBytesMax = 30_000;

test.each(entries.map((entry) => [entry.name, entry] as const))(
  'the fix of %s can be undone, and the file of its guard exists',
  (_, entry) => {
    expect(undoneSources(entry).size).toBeGreaterThan(0);
    const advice = `If the test has moved, change "guard" in ${pathOfEntry(entry.name)}`;
    expect(existsSync(join(root, entry.guard.file)), `${entry.guard.file} is gone. ${advice}`).toBe(true);
  },
);

test.each(reproNames)('the repro %s is small, and is the guard of an entry', (name) => {
  const { size } = statSync(join(import.meta.dirname, name));
  expect(size, `Shrink ${name} with "npx stormglass shrink"`).toBeLessThan(reproBytesMax);
  const guards = entries.map(({ guard }) => guard.test);
  expect(guards, `Write an entry for ${name}, as dev/corpus/README.md shows`).toContain(name);
});

describe('an outdated entry is refused', () => {
  test.each([
    ['its text is gone', 'core/ports.ts', 'no such text'],
    ['its text occurs several times', 'core/ports.ts', 'export'],
    ['its file is gone', 'core/no-such-file.ts', 'export'],
  ])('if %s', (_, file, replace) => {
    expect(() => undoneSources({ name: 'old', undo: [{ file, replace, with: '' }] })).toThrow(
      'change "undo" in dev/corpus/entries/old.yaml',
    );
  });
});
