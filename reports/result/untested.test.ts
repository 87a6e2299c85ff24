import { describe, expect, test } from 'vitest';
import { formatJunit } from '../ci/junit.ts';
import { verdictSentence } from '../terminal/terminal.ts';
import type { Counters } from './counts/counters.ts';
import { emptyMeasures } from './counts/measures.ts';
import { fromRunDocument, toRunDocument } from './json.ts';
import { mergeShards } from './merge.ts';
import { readResult, type RunDocument } from './result.ts';
import { addSeed, emptyTally, noCounts, type CampaignTally, type ScenarioTally } from './tally.ts';
import { verdictOf } from './verdict.ts';

const about = {
  name: 'shop',
  file: null,
  line: null,
  minSeeds: 50,
  properties: ['paid'],
  faults: [],
  goals: [],
  assumptions: [],
  families: [],
  digest: null,
};

interface Run {
  readonly ok?: number;
  readonly counters?: Counters;
}

function campaignOf(
  runs: readonly Run[],
  part?: ScenarioTally['part'],
  shard = { index: 1, of: 1 },
): CampaignTally {
  const tally = { ...emptyTally(about, shard.index, runs.length), part };
  for (const [i, { ok = 3, counters }] of runs.entries()) {
    const counts = { ...noCounts, activeRuns: 1, operationsOk: ok, operationsInfo: 3 - ok };
    const nothing = { findings: [], undecided: [], switchedOff: [], inForce: [], lastEvents: [] };
    const sizes = { events: 1, virtualUs: 1_000, elapsedMs: 1, measures: emptyMeasures() };
    const outcome = {
      ...nothing,
      ...sizes,
      faults: {},
      touched: {},
      goalHits: {},
      hash: null,
      counts,
      counters,
    };
    addSeed(tally, { ...outcome, seed: shard.index + i * shard.of }, { servers: 1 }, null);
  }
  return {
    version: '0.11.0',
    commit: 'unknown',
    node: '20',
    workers: 1,
    wallMs: 1,
    reproLost: null,
    first: 1,
    seeds: runs.length * shard.of,
    shard,
    complete: true,
    interrupted: false,
    scenarios: [tally],
    nondeterminism: [],
    failures: [],
  };
}

function stored(campaign: CampaignTally): RunDocument {
  const reading = readResult(Buffer.from(JSON.stringify(toRunDocument(campaign))));
  if ('document' in reading) return reading.document;
  throw new Error(reading.problem);
}

const idle = { ok: 0 };
const heard = (runs: number): Run => ({
  counters: {
    checked: { 'paid observations of charged': runs },
    handlers: { 'paid charged': runs },
    emitted: { charge: 0, started: 0 },
  },
});

describe('runs in which no operation succeeded', () => {
  test('keep a campaign from passing if they are the majority', () => {
    const campaign = campaignOf([idle, {}, idle]);
    expect(verdictSentence(campaign)).toMatch(/^Coverage not met: in 2 of 3 runs, no operation succeeded;/);
    expect(formatJunit(campaign)).toMatch(/errors="1"[^]*name="paid"[^>]*>\n<skipped>/);
  });

  test('are otherwise left out of the count, in JUnit too', () => {
    const campaign = campaignOf([idle, {}, idle, {}]);
    expect(verdictSentence(campaign)).toMatch(/^Passed: 2 runs, .* 2 runs were not checked, because no op/);
    expect(formatJunit(campaign)).toContain('name="checked runs" value="2"');
  });
});

describe('a property that never ran', () => {
  test('is named with its handler and with what was emitted', () => {
    expect(formatJunit(campaignOf([heard(0), heard(0)]))).toMatch(
      /<error[^>]*Its handler for charged never ran. The runs emitted these kinds: charge, started\./,
    );
  });

  test('needs only one run in which it did', () => {
    expect(verdictOf(campaignOf([heard(0), heard(1), heard(0)]))).toBe('held');
  });

  test('is only not checked in the few seeds that a schedule has fitted into a time limit', () => {
    const few = mergeShards([{ name: 'few', document: stored(campaignOf([heard(0)], 'cut-short')) }]);
    expect([verdictOf(few), verdictSentence(few).split(':')[0]]).toEqual(['held', 'Not all was checked']);
  });

  test('fails one seed only if that was not asked for by its number', () => {
    expect(verdictOf(campaignOf([heard(0)]))).toBe('coverage-not-met');
    const byNumber = mergeShards([{ name: 'one', document: stored(campaignOf([heard(0)], 'one-seed')) }]);
    expect([verdictOf(byNumber), verdictSentence(byNumber).split(':')[0]]).toEqual([
      'held',
      'Not all was checked',
    ]);
  });

  test.each([
    [0, 'coverage-not-met'],
    [1, 'held'],
  ])('fails no shard, and %i runs of the other shard make the campaign %s', (runs, verdict) => {
    const documents = [0, runs].map((own, i) =>
      stored(campaignOf([heard(own)], 'shard', { index: i + 1, of: 2 })),
    );
    expect(documents.map((one) => one.verdict)).toEqual(['held', 'held']);
    expect(verdictOf(mergeShards(documents.map((document) => ({ name: 'part', document }))))).toBe(verdict);
  });
});

test('a result that an earlier release passed opens, and gets the verdict of today', () => {
  const document = { ...stored(campaignOf([idle, {}, idle])), verdict: 'held' as const };
  expect(verdictOf(mergeShards([{ name: 'old', document }]))).toBe('coverage-not-met');
});

test('a fallback to the built-in Raft says so, also in a stored result and in JUnit', () => {
  const campaign = fromRunDocument(stored({ ...campaignOf([{}]), isFallback: true }));
  expect(verdictSentence(campaign)).toMatch(/^This project was not tested: .* the built-in Raft/);
  expect(formatJunit(campaign)).toMatch(/name="this project"[^>]*>\n<skipped>/);
});
