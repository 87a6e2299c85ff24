/** These tests take too long for `consensus-bench.test.ts`. */
import { spawn } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { program, runNode } from '../tests/installed-package.test-support.ts';
import type { Ran } from '../tests/installed-package.test-support.ts';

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

  test('needs a folder for temporary files only for some sections', () => {
    const nowhere = join(folder, 'nowhere');
    const refused = stormglass(['raft-bench'], nowhere);
    expect(refused).toMatchObject({ code: 2, out: '' });
    expect(refused.err).toContain('error TEMP_NOT_WRITABLE');
    expect(stormglass(['raft-bench', ...few], nowhere).code).toBe(0);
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
