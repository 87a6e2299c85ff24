/** The action for GitHub is valid, and the component for GitLab checks its folder. */
import { spawnSync } from 'node:child_process';
import { chmodSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { packageWith } from '../../../dev/build/folders.ts';
import { root } from './installed-package.test-support.ts';
import { step, text } from './action.test-support.ts';

/** A CommonJS module without types. */
const { validateAction } = createRequire(import.meta.url)('@action-validator/core') as {
  validateAction(text: string): { readonly actionType: string; readonly errors: readonly unknown[] };
};

const jobs = parse(readFileSync(join(root, 'templates/stormglass.yml'), 'utf8').split('\n---\n')[1]!) as {
  readonly [job: string]: { readonly script: readonly string[]; readonly variables: object };
};

describe('action.yml', () => {
  test('is a valid action', () => {
    expect(validateAction(text)).toEqual({ actionType: 'action', errors: [] });
    expect(validateAction(text.replace('using: composite', 'using: nothing')).errors).not.toEqual([]);
    expect(validateAction(text.replace('shell: bash', 'shel: bash')).errors).not.toEqual([]);
  });

  test('uploads a hidden folder, but no hidden file in it', () => {
    const { runs } = parse(text) as { runs: { steps: { with?: object }[] } };
    expect(runs.steps.at(-1)?.with).toMatchObject({
      'include-hidden-files': true,
      path: expect.stringMatching(/^(.+)\n!\1\/\*\*\/\.\*\n$/),
    });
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
  const [first] = jobs['stormglass']!.script;
  const ran = spawnSync('bash', ['-c', first!.replace('$[[ inputs.out ]]', out)], {
    cwd: root,
    encoding: 'utf8',
  });
  expect(ran.status).toBe(code);
  expect(ran.stderr.includes(`The folder ${out} is outside the project`)).toBe(code === 2);
});

/** Runs the action and both jobs of the component, with a Stormglass that prints its arguments. */
function outputsWith(given: string): string[] {
  const printing = '#!/bin/sh\necho "$@"';
  const cwd = packageWith({ 'node_modules/.bin/stormglass': printing, 'node_modules/.bin/npx': printing });
  const bin = join(cwd, 'node_modules/.bin');
  for (const name of ['stormglass', 'npx']) chmodSync(join(bin, name), 0o755);
  const run = (shell: string, script: string, variables: object): string => {
    const env = { ...process.env, PATH: `${bin}:${process.env['PATH']}`, ...variables };
    const { stdout, stderr } = spawnSync(shell, ['-ec', script], { cwd, env, encoding: 'utf8' });
    return stdout + stderr;
  };
  return [
    run('bash', step!.run!, { COMMAND: 'run', ARGUMENTS: given, OUT: 'out', GITHUB_OUTPUT: 'output' }),
    // An image may have no bash.
    ...Object.values(jobs).map(({ script, variables }) =>
      run(
        'sh',
        script.join('\n').replaceAll(/\$\[\[ inputs\.\w+ \]\]/g, 'true'),
        Object.fromEntries(Object.keys(variables).map((name) => [name, given])),
      ),
    ),
  ];
}

test.each([
  ['', ''],
  ['--seeds 1\n--reporter terminal,sarif\n--verbose', ',terminal,sarif'],
  ['--reporter junit --reporter="sarif"', ',sarif'],
])('the reporters in the arguments %j join those of the action and the component', (given, more) =>
  expect(outputsWith(given).map((output) => /.* --reporter (\S+)/.exec(output)?.[1])).toEqual([
    `terminal,github,junit,markdown,html${more}`,
    `terminal,html${more}`,
    `terminal,junit,markdown,html${more}`,
  ]),
);

test('the action and the component say that they do not use an --out in the arguments', () =>
  expect(outputsWith('--out x').map((output) => output.includes('has no effect'))).toEqual([
    true,
    true,
    false,
  ]));
