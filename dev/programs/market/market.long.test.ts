/** `atomicCalls()` must find each mistake of the market with only its client and workload. */
import { mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { folderWith } from '../../../sim/programs/harness.test-support.ts';
import {
  program,
  programOfCheckout,
  runNode,
  withCache,
} from '../../../scenarios/cli/tests/installed-package.test-support.ts';

const scenario = ['--scenario', join(import.meta.dirname, 'scenarios.mjs')];
const routes = readFileSync(join(import.meta.dirname, 'routes.mjs'), 'utf8').split('\n');

interface Violation {
  readonly rule: string;
  readonly subject: string;
  readonly message: string;
  readonly repro: string;
}

interface Report {
  readonly violations: readonly Violation[];
  readonly counters: { readonly [section: string]: { readonly [name: string]: number } };
}

function run(folder: string, ...words: string[]): Report & { code: number | null } {
  const { code, out } = runNode(folder, [
    programOfCheckout,
    'run',
    ...words,
    ...scenario,
    '--until-covered',
    '--json',
  ]);
  return { code, ...(JSON.parse(out) as { scenarios: Report[] }).scenarios[0]! };
}

/** The feature whose route has the first line of a finding. */
function featureOf({ subject }: Violation): string {
  const before = routes.slice(0, Number(/routes\.mjs:(\d+)/.exec(subject)?.[1] ?? expect.fail(subject)));
  return /\w+/.exec(before.findLast((line) => /^ {2}\w+: \{/.test(line))!)![0];
}

function featuresOf({ violations }: Report, wanted: string): string {
  return [...new Set(violations.filter(({ rule }) => rule === wanted).map(featureOf))].sort().join(' ');
}

const listed = (...reports: Report[]): string[] =>
  reports
    .flatMap(({ violations }) => violations.map(({ subject, message }) => `${subject}: ${message}`))
    .sort();

describe('the market', () => {
  const folder = withCache(realpathSync(mkdtempSync(join(tmpdir(), 'market-'))));
  let whole: ReturnType<typeof run>;
  beforeAll(() => void (whole = run(folder, 'market', '--workers', '1')));
  afterAll(() => rmSync(folder, { recursive: true }));

  test('all ten races and both half-done requests are found', () => {
    expect(whole.code).toBe(1);
    expect(featuresOf(whole, 'race')).toBe('admins cart folder ledger parcel profile room seats stock tree');
    expect(featuresOf(whole, 'half-done')).toBe('cart stock');
  });

  test('two shards with two workers find the same', () => {
    const shards = ['1/2', '2/2'].map((shard) =>
      run(withCache(folderWith({})), 'market', '--shard', shard, '--workers', '2'),
    );
    expect(listed(...shards)).toEqual(listed(whole));
  });

  test('each repro replays alone', () => {
    for (const { repro } of whole.violations) {
      const { code, out } = runNode(folder, [programOfCheckout, 'replay', repro, ...scenario]);
      expect([code, out.slice(0, 9)], out).toEqual([1, 'Same run:']);
    }
  });
});

test('the mended market passes, with all pairs tried', () => {
  const { code, violations, counters } = run(withCache(folderWith({})), 'mended', '--workers', '1');
  expect([code, violations]).toEqual([0, []]);
  const tried = Object.values({ ...counters['atomic-pairs'], ...counters['atomic-singles'] });
  expect(new Set(tried)).toEqual(new Set([1]));
});

test('another installation refuses to run the trials', () => {
  const { code, out, err } = runNode(folderWith({}), [program, 'run', 'market', ...scenario, '--seeds', '1']);
  expect([code, out + err]).toEqual([2, expect.stringContaining('another installation')]);
});
