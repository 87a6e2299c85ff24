/** Each row of the README's table links to the checker of its rule, and its command breaks only that rule. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../../scenarios/cli/tests/installed-package.test-support.ts';
import { readmeRules } from './readme-rules.test-support.ts';
import { projectOf } from './manual.test-support.ts';

/** By rule: the id of its property, and the export that defines it. */
const checkers: Record<string, { id: string; exported: string }> = {
  'Election safety': { id: 'election-safety', exported: 'electionSafety' },
  'Log matching': { id: 'log-matching', exported: 'logMatching' },
  'Fencing monotonicity': { id: 'fencing-monotonic', exported: 'fencingMonotonic' },
  'Barrier correctness': { id: 'barrier-not-early', exported: 'barrierNotEarly' },
  Linearizability: { id: 'linearizable-register', exported: 'linearizable' },
};
const project = projectOf([]);

test('the table has every rule', () => {
  expect(readmeRules().map(({ name }) => name)).toEqual(Object.keys(checkers));
});

test.each(readmeRules())('$name has its checker and its planted bug', async ({ name, file, command }) => {
  const { id, exported } = checkers[name]!;
  expect(readFileSync(join(root, file), 'utf8')).toMatch(new RegExp(`^export \\w+ ${exported}\\b`, 'm'));
  const { code, out } = await project.run(command);
  expect(out.match(/(?<=^✗ )[\w-]+/gm), out).toEqual([id]);
  expect(code).toBe(1);
});
