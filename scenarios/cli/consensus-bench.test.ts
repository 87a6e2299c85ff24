/** `stormglass consensus-bench` with the built package. `npm test` builds first. */
import { spawn } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { InputError } from '../input/input-error.ts';
import { sectionsNamed } from '../bench/run-sections.ts';
import { coreSections } from '../bench/sections.ts';
import { program, runCommand, runNode } from './installed-package.test-support.ts';
import type { Ran } from './installed-package.test-support.ts';

/** The folder for temporary files. */
let folder = '';

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'stormglass-bench-test-'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const stormglass = (words: readonly string[], temporary = folder): Ran =>
  runNode(folder, [program, ...words], { ...process.env, TMPDIR: temporary });

const few = ['--only', 'elections', '--seeds', '5'];

describe('consensus-bench', () => {
  test('prints only one document with --json, the same under both names', () => {
    const first = stormglass(['consensus-bench', '--json', ...few]);
    expect(first).toMatchObject({ code: 0, err: '' });
    const document = JSON.parse(first.out) as { sections: { elections: { distributions: object[] } } };
    expect(document).toMatchObject({ schema: 1, seeds: 5, repeats: 5, held: true });
    expect(Object.keys(document.sections)).toEqual(['elections']);
    for (const one of document.sections.elections.distributions)
      expect(one).toMatchObject({ missed: 0, virtualMs: { samples: 5 } });
    expect(stormglass(['raft-bench', '--json', ...few]).out).toBe(first.out);
  });

  test('prints a table, and no progress without a terminal', async () => {
    const { code, out, err } = await runCommand(folder, ['raft-bench', ...few]);
    expect(out).toMatch(/^elections$/m);
    expect(out).toMatch(/^ {2}failover to leader, 5 servers( +\d+){7}$/m);
    expect({ code, err }).toEqual({ code: 0, err: '' });
  });

  test.each([
    [['--only', 'lokcs'], 'UNKNOWN_SECTION', 'nearest: locks'],
    [['--only', ''], 'UNKNOWN_SECTION', 'all: elections, replication, locks'],
    [['--only', 'locks,,barriers'], 'UNKNOWN_SECTION', 'all: elections'],
    [['--repeats', '0'], 'BAD_REPEATS', '--repeats takes a whole number from 1 to 100; got "0".'],
    [['--repeats', '101'], 'BAD_REPEATS', 'try: npx stormglass consensus-bench --repeats 5'],
    [['--seeds', '1e3'], 'BAD_SEEDS', 'from 1 to 100,000'],
    [['--nothing'], 'BAD_OPTION', 'try: npx stormglass raft-bench --help'],
  ])('refuses %j before it measures', async (words, code, next) => {
    const { err, ...ran } = await runCommand(folder, ['raft-bench', ...words]);
    expect(ran).toEqual({ code: 2, out: '' });
    expect(err).toContain(`error ${code}  `);
    expect(err).toContain(next);
  });

  test('needs a folder for temporary files only for some sections', () => {
    const nowhere = join(folder, 'nowhere');
    const refused = stormglass(['raft-bench'], nowhere);
    expect(refused).toMatchObject({ code: 2, out: '' });
    expect(refused.err).toContain('error TEMP_NOT_WRITABLE');
    expect(stormglass(['raft-bench', ...few], nowhere).code).toBe(0);
  });

  test('accepts sections in any order, and runs each once in the usual order', () => {
    expect(sectionsNamed(coreSections, 'locks, elections,locks').map(({ name }) => name)).toEqual([
      'elections',
      'locks',
    ]);
    expect(sectionsNamed(coreSections, undefined)).toHaveLength(7);
    expect(() => sectionsNamed(coreSections, 'Locks')).toThrow(InputError);
  });

  test('ends at SIGINT with 130, without a partial document or temporary files', async () => {
    const child = spawn(process.execPath, [program, 'raft-bench', '--json', '--only', 'replication'], {
      env: { ...process.env, TMPDIR: folder },
    });
    let out = '';
    child.stdout.setEncoding('utf8').on('data', (text: string) => (out += text));
    const ended = new Promise<number | null>((resolve) => child.on('close', resolve));
    const ours = (): string[] => readdirSync(folder).filter((name) => name.startsWith('stormglass-bench-'));
    await expect.poll(ours).toHaveLength(1);
    child.kill('SIGINT');
    expect(await ended).toBe(130);
    expect(out).toBe('');
    expect(ours()).toEqual([]);
  });
});
