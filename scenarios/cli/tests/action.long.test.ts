/** The script of the action for GitHub works as a runner starts it. */
import { spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { action, step, upload } from './action.test-support.ts';
import { installPackage, root } from './installed-package.test-support.ts';
import { layOut } from './own-scenarios.test-support.ts';

describe('the script of the action', () => {
  let folder = '';
  beforeAll(() => {
    folder = layOut();
    installPackage(folder);
    mkdirSync(join(folder, 'node_modules/.bin'));
    symlinkSync('../stormglass/dist/scenarios/cli/main.js', join(folder, 'node_modules/.bin/stormglass'));
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
  beforeEach(() => {
    for (const name of ['summary', 'output']) writeFileSync(join(folder, name), '');
  });

  /** Runs the script with inputs over their defaults, and with the options that a runner gives `bash`. */
  function runStep(inputs: { readonly [name: string]: string }, cwd = folder) {
    const value = (expression: string): string => {
      const name = /^\$\{\{ inputs\.([\w-]+) \}\}$/.exec(expression)![1]!;
      return inputs[name] ?? action.inputs[name]!.default;
    };
    const given = Object.fromEntries(Object.entries(step!.env!).map(([name, from]) => [name, value(from)]));
    const ran = spawnSync('bash', ['--noprofile', '--norc', '-e', '-o', 'pipefail', '-c', step!.run!], {
      cwd,
      encoding: 'utf8',
      env: {
        ...process.env,
        ...given,
        GITHUB_ACTION_PATH: root,
        GITHUB_WORKSPACE: folder,
        GITHUB_STEP_SUMMARY: join(folder, 'summary'),
        GITHUB_OUTPUT: join(folder, 'output'),
      },
    });
    const read = (name: string): string => readFileSync(join(folder, name), 'utf8');
    return { code: ran.status, out: ran.stdout, summary: read('summary'), output: read('output') };
  }

  test('runs the stormglass of the project, and writes annotations, the summary of the job, JUnit and the exit code', () => {
    const { code, out, summary, output } = runStep({
      arguments: '--scenario own/violates.mjs --seeds 2 --no-what-if --no-shrink --reporter sarif',
      out: 'of the job',
    });
    expect(out).toContain('✗ seen — own/violates, seed 1');
    expect(out).toMatch(/^::error file=own\/violates\.mjs,line=\d+,title=seen violated in own\/violates/m);
    expect(summary).toMatch(/^## ✗ Violated\n[\s\S]*```mermaid\nsequenceDiagram\n/);
    expect(existsSync(join(folder, 'of the job/junit.xml'))).toBe(true);
    expect(existsSync(join(folder, 'of the job/findings.sarif'))).toBe(true);
    expect(code).toBe(1);
    expect(output).toMatch(/^exit-code=1$/m);
  });

  test.each([
    ['./x', '.', 'x'],
    ['x/', 'own', 'own/x'],
    ['../x', 'own', 'x'],
    ['FOLDER/y/../x', 'own', 'x'],
    ['x[1]*?', '.', 'x[[]1][*][?]'],
  ])('keeps the folder %s, from the working directory %s', (out, directory, kept) => {
    const inputs = { arguments: '--no-such-option', out: out.replace('FOLDER', realpathSync(folder)) };
    const { output } = runStep(inputs, join(folder, directory));
    const [, name] = /^\$\{\{ steps\.stormglass\.outputs\.(\w+) \}\}$/m.exec(upload!.with!.path)!;
    expect(output.split('\n')).toContain(`${name}=${join(realpathSync(folder), kept)}`);
  });

  test('reads all lines of its arguments, adds up shards, and writes no summary if a shard is missing', () => {
    const first = runStep({
      arguments: '--scenario own/holds.mjs\n--seeds 2\n\n  --shard 1/2\n',
      out: 'shards',
    });
    expect(first.out).toContain('No failure in this shard: 1 run,');
    expect(runStep({ command: 'report', arguments: 'shards', out: 'shards' })).toMatchObject({ code: 2 });
    expect(existsSync(join(folder, 'shards/summary.md'))).toBe(false);
    runStep({ arguments: '--scenario own/holds.mjs --seeds 2 --shard 2/2', out: 'shards' });
    const { code, out } = runStep({ command: 'report', arguments: 'shards', out: 'shards' });
    expect(out).toContain('Passed: 2 runs');
    expect(code).toBe(0);
  });

  test('does not run commands in its inputs', () => {
    const { code } = runStep({ arguments: '$(touch ran) `touch ran` ; touch ran', out: 'x' });
    expect(code).toBe(2);
    expect(existsSync(join(folder, 'ran'))).toBe(false);
  });

  test('runs the stormglass of the action if the project has none', () => {
    const elsewhere = layOut();
    try {
      const { code, out } = runStep({ arguments: 'steady-state --seeds 1' }, elsewhere);
      expect(out).toContain('✓ steady-state');
      expect(code).toBe(0);
    } finally {
      rmSync(elsewhere, { recursive: true, force: true });
    }
  });
});
