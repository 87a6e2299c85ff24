/** Reads back what calls hand over to the reporter. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { emptyTally } from '../../reports/result/tally.ts';
import type { CampaignTally } from '../../reports/result/tally.ts';
import { verdictOf } from '../../reports/result/verdict.ts';
import { campaignOfTests } from './vitest-campaign.ts';
import { HandingOver } from './vitest-hand-over.ts';
import { readHandOvers } from './vitest-handed-over.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'hand-over-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

const about = {
  name: 'calm',
  file: 'a.test.ts',
  minSeeds: 1,
  properties: [],
  faults: [],
  goals: [],
  line: null,
  assumptions: [],
  digest: null,
};
const campaign: CampaignTally = {
  version: '0',
  commit: '',
  node: '',
  workers: 1,
  first: 1,
  seeds: 5,
  shard: { index: 1, of: 1 },
  scenarios: [emptyTally(about, 1, 5)],
  complete: false,
  interrupted: false,
  nondeterminism: [],
  failures: [],
  reproLost: null,
  wallMs: 0,
};

function handOver(testId: string, retry: number, failure: string | null): void {
  const current = {
    test: { file: 'a.test.ts', name: 'holds' },
    fullName: 'holds',
    attempt: { testId, retry },
  };
  new HandingOver(folder, current).report(campaign, { failure, hash: null, page: null, pageProblem: null });
}

const failures = () => readHandOvers(folder).map(({ failure }) => failure);

test('every call counts, also of two tests with one name, and two of one test', () => {
  handOver('1', 0, 'Property failed');
  handOver('1', 0, null);
  handOver('2', 0, null);
  expect(failures()).toEqual(['Property failed', null, null]);
});

test('of a test that was tried again, the calls of the last try count', () => {
  handOver('1', 0, 'Property failed');
  handOver('1', 1, null);
  handOver('1', 1, 'Another failed');
  expect(failures()).toEqual([null, 'Another failed']);
});

test('a call that has not ended, or that was refused, leaves the campaign without a verdict', () => {
  const current = { test: { file: 'a.test.ts', name: 'holds' }, fullName: 'holds' };
  new HandingOver(folder, current).report(campaign);
  const refused = new HandingOver(folder, current);
  refused.report(campaign);
  refused.rejects('No verdict for seed 3.');
  const all = campaignOfTests(readHandOvers(folder), { interrupted: false, wallMs: 0 });
  expect(verdictOf(all)).toBe('undecided');
  expect(all.scenarios.flatMap(({ undecided }) => undecided.map(({ message }) => message))).toEqual([
    expect.stringContaining('has ended before its call'),
    'No verdict for seed 3.',
  ]);
});

test('calls that have all passed give no verdict if Vitest has failed a test', () => {
  const scenarios = [{ ...campaign.scenarios[0]!, seeds: 5, part: 'one-seed' as const }];
  const current = { test: { file: 'a.test.ts', name: 'holds' }, fullName: 'holds' };
  const end = { failure: null, hash: null, page: null, pageProblem: null };
  new HandingOver(folder, current).report({ ...campaign, scenarios, complete: true }, end);
  const verdictWith = (...failed: { file: string; what: string }[]) =>
    verdictOf(campaignOfTests(readHandOvers(folder), { interrupted: false, wallMs: 0, failed }));
  expect([verdictWith(), verdictWith({ file: 'b.test.ts', what: 'It did not load.' })]).toEqual([
    'held',
    'undecided',
  ]);
});
