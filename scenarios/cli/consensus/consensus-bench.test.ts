/** `stormglass consensus-bench` with the built package. `npm test` builds first. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { InputError } from '../../engine/input/input-error.ts';
import { sectionsNamed } from '../../../dev/bench/run-sections.ts';
import { coreSections } from '../../../dev/bench/core-sections.ts';
import { runCommand } from '../tests/installed-package.test-support.ts';

/** The folder for temporary files. */
let folder = '';

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'stormglass-bench-test-'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const few = ['--only', 'elections', '--seeds', '5'];

describe('consensus-bench', () => {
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

  test('accepts sections in any order, and runs each once in the usual order', () => {
    expect(sectionsNamed(coreSections, 'locks, elections,locks').map(({ name }) => name)).toEqual([
      'elections',
      'locks',
    ]);
    expect(sectionsNamed(coreSections, undefined)).toHaveLength(7);
    expect(() => sectionsNamed(coreSections, 'Locks')).toThrow(InputError);
  });
});
