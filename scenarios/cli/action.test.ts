/** The action for GitHub is valid, and the component for GitLab checks its folder. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { root } from './installed-package.test-support.ts';
import { step, text } from './action.test-support.ts';

/** A CommonJS module without types. */
const { validateAction } = createRequire(import.meta.url)('@action-validator/core') as {
  validateAction(text: string): { readonly actionType: string; readonly errors: readonly unknown[] };
};

describe('action.yml', () => {
  test('is a valid action', () => {
    expect(validateAction(text)).toEqual({ actionType: 'action', errors: [] });
    expect(validateAction(text.replace('using: composite', 'using: nothing')).errors).not.toEqual([]);
    expect(validateAction(text.replace('shell: bash', 'shel: bash')).errors).not.toEqual([]);
  });

  test('has no inputs in the text of its script, where a shell would run them', () => {
    expect(step!.run).not.toContain('${{');
  });
});

test.each([
  ['./x', 0],
  [join(root, 'x'), 0],
  ['..x', 0],
  ['../x', 2],
  ['/x', 2],
])('the component for GitLab refuses a folder that GitLab would not keep: %s', (out, code) => {
  const [, jobs] = readFileSync(join(root, 'templates/stormglass.yml'), 'utf8').split('\n---\n');
  const [first] = (parse(jobs!) as { stormglass: { script: string[] } }).stormglass.script;
  const ran = spawnSync('bash', ['-c', first!.replace('$[[ inputs.out ]]', out)], {
    cwd: root,
    encoding: 'utf8',
  });
  expect(ran.status).toBe(code);
  expect(ran.stderr.includes(`The folder ${out} is outside the project`)).toBe(code === 2);
});
