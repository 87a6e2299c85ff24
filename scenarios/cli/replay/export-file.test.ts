/** `replay --export` writes a run in the formats of other tools. `npm test` builds first. */
import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { ChromeTrace } from '../../../reports/trace/chrome-trace.ts';
import { readByEngine } from '../../../reports/trace/chrome-trace.test-support.ts';
import { runWarm } from '../tests/installed-package.test-support.ts';
import type { Ran } from '../tests/installed-package.test-support.ts';
import { exportTargets } from './export-file.ts';

let folder = '';

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'stormglass-export-'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const stormglass = (...words: readonly string[]): Promise<Ran> => runWarm(folder, words);

const read = (file: string): string => readFileSync(join(folder, file), 'utf8');

describe('replay --export', () => {
  test('writes several files of one run, and prints the same as without them', async () => {
    const plain = await stormglass('replay', 'lock-storm', '--seed', '3');
    const { code, out } = await stormglass(
      ...[
        'replay',
        'lock-storm',
        '--seed',
        '3',
        '--export',
        'chrome=new/run.json',
        '--export',
        'shiviz=run.log',
      ],
    );
    expect(out.startsWith(plain.out.trimEnd())).toBe(true);
    expect(out).toMatch(/Written: new\/run\.json, a Chrome trace: [^]*Written: run\.log, a ShiViz log: /);
    expect(code).toBe(0);
    expect(readdirSync(folder).sort()).toEqual(['new', 'run.log']);
  });

  test("the engine of Chrome's DevTools reads all of a Chrome trace", async () => {
    const trace = JSON.parse(read('new/run.json')) as ChromeTrace;
    const reading = await readByEngine(trace);
    const spans = trace.traceEvents.filter((event) => event.ph === 'X');
    expect(reading.spans).toHaveLength(spans.length);
    expect(spans.length).toBeGreaterThan(5_000);
    // The engine counts two messages that arrive at one host at the same instant as one flow.
    const flows = trace.traceEvents.filter((event) => event.ph === 'f').length;
    expect(flows).toBeGreaterThan(5_000);
    expect(reading.flows.length / flows).toBeGreaterThan(0.98);
    expect([...reading.processes.values()]).toEqual(
      expect.arrayContaining(['n0', 'n1', 'n2', 'c0', 'faults']),
    );
    const tracks = new Set(reading.threads.values());
    expect([...tracks].sort()).toEqual([
      'active',
      'down, paused, stopped',
      'messages',
      'operations',
      'role and term',
    ]);
  });

  test('with --until, writes the run up to that event', async () => {
    const { code, out } = await stormglass(
      ...['replay', 'leader-crash', '--seed', '3', '--until', '2000', '--export', 'shiviz=part.log'],
    );
    expect(out).toContain('Written: part.log');
    expect(code).toBe(0);
    const numbers = [...read('part.log').matchAll(/^\S+ s #(\d+) /gm)].map(([, seq]) => Number(seq));
    expect(Math.max(...numbers)).toBe(2_000);
    expect(numbers.length).toBeGreaterThan(1_900);
  });

  test('names a file that cannot be written, and leaves what is there', async () => {
    writeFileSync(join(folder, 'file'), 'old');
    const { code, err } = await stormglass(
      ...['replay', 'leader-crash', '--seed', '3', '--until', '100', '--export', 'chrome=file/run.json'],
    );
    expect(err).toMatch(/^error OUT_NOT_WRITABLE {2}file\/run\.json: .*\n {2}try: /);
    expect(code).toBe(2);
    expect(read('file')).toBe('old');
  });

  test.each(['perfetto=run.json', 'run.json', 'chrome=', '=run.json', ''])(
    'refuses "%s" before it runs',
    (given) => {
      expect(() => exportTargets([given])).toThrow(
        `--export takes a format and a file, chrome=FILE or shiviz=FILE; got "${given}".`,
      );
    },
  );
});
