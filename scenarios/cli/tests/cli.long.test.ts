/** These tests take too long for `cli.test.ts`. */
import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { runDocument } from '../../../reports/result/result.ts';
import { installPackage, program, runCommand } from './installed-package.test-support.ts';
import type { Ran } from './installed-package.test-support.ts';
import { layOut } from './own-scenarios.test-support.ts';

let folder = '';

beforeAll(() => {
  folder = layOut();
  installPackage(folder);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const stormglass = (...words: readonly string[]): Promise<Ran> => runCommand(folder, words);

describe('run', () => {
  test('a scenario does not see what another scenario file does to a module that both import', async () => {
    for (const workers of ['1', '2']) {
      const words = ['run', 'sharing/first', '--seeds', '2', '--workers', workers];
      expect(await runCommand(join(folder, 'sharing'), words)).toMatchObject({ code: 0, err: '' });
    }
  });

  test('a system that answers no client, or whose model knows none of the operations, has not held', async () => {
    const silent = await stormglass('run', '--scenario', 'own/silent.mjs', '--seeds', '3');
    expect(silent.out).toContain('  not covered  own/silent: none of 3 operations succeeded');
    expect(silent.code).toBe(4);
    const unfit = await stormglass('run', '--scenario', 'own/unfit.mjs', '--seeds', '2');
    expect(unfit.out).toContain('own/unfit: no linearizability model handles the operations');
    expect(unfit.code).toBe(4);
    // One run is not checked by that, because others may get answers.
    const alone = await stormglass('run', '--scenario', 'own/silent.mjs', '--seed', '1');
    expect(alone.out).toContain('  not checked  own/silent: none of 1 operation succeeded');
    expect(alone.code).toBe(0);
    const one = await stormglass('replay', 'own/silent', '--scenario', 'own/silent.mjs', '--seed', '1');
    expect(one.out).toContain('  not checked  own/silent: none of 1 operation succeeded');
    expect(one).toMatchObject({ code: 0, err: '' });
  });

  test('a history names no model if its scenario has a model of its own', async () => {
    const words = ['replay', 'own/modelled', '--scenario', 'own/modelled.mjs', '--seed', '1'];
    const { code, out } = await stormglass(...words, '--history', 'modelled.jsonl');
    expect(out).toContain('check modelled.jsonl --model FILE');
    expect(code).toBe(0);
    // A guessed model could report a violation that is none.
    const checked = await stormglass('check', 'modelled.jsonl');
    expect(checked.err).toContain('"mine"');
    expect(checked.code).toBe(2);
    // The scenario may have changed a built-in model and kept its name.
    for (const [name, file] of [
      ['variant', 'variant.jsonl'],
      ['spaced', 'spaced.edn'],
    ] as const) {
      const replay = ['replay', `own/${name}`, '--scenario', `own/${name}.mjs`, '--seed', '1'];
      expect((await stormglass(...replay, '--history', file)).out).toContain('--model FILE');
      expect(await stormglass('check', file)).toMatchObject({ code: 2 });
      expect(await stormglass('check', file, '--model', 'cas-register')).toMatchObject({ code: 1 });
    }
  });

  test('a command whose output cannot be written ends with one line and exit code 2', () => {
    const words = [program, 'list'].map((word) => `"${word}"`).join(' ');
    const ran = spawnSync('sh', ['-c', `"${process.execPath}" ${words} >/dev/full`], { encoding: 'utf8' });
    expect(ran.stderr).toMatch(/^error OUTPUT_LOST {2}ENOSPC.*\n$/);
    expect(ran.status).toBe(2);
    // With --json, the text on standard error may be lost.
    const run = `"${program}" run steady-state --seed 1 --json 2>/dev/full`;
    const reported = spawnSync('sh', ['-c', `"${process.execPath}" ${run}`], { encoding: 'utf8' });
    expect(runDocument.parse(JSON.parse(reported.stdout)).scenarios).toHaveLength(1);
    expect(reported.status).toBe(0);
  });

  test('takes several names, and the last value of an option that is given twice', async () => {
    const { out } = await stormglass(
      'run',
      'steady-state',
      'bridge',
      '--seeds',
      '7',
      '--seeds',
      '1',
      '--json',
    );
    const { scenarios } = JSON.parse(out) as { scenarios: { name: string; seeds: number }[] };
    expect(scenarios.map(({ name, seeds }) => [name, seeds])).toEqual([
      ['steady-state', 1],
      ['bridge', 1],
    ]);
  });
});
