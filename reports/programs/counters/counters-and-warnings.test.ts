/** Counters and warnings, from the outcomes of seeds to all reports. */
import { expect, test } from 'vitest';
import type { Warning } from '../../../properties/finding.ts';
import { formatAnnotations } from '../../ci/annotations.ts';
import { formatJunit } from '../../ci/junit.ts';
import { formatMarkdown } from '../../ci/markdown.ts';
import { fromRunDocument, toRunDocument } from '../../result/json.ts';
import { emptyMeasures } from '../../result/counts/measures.ts';
import { runDocument } from '../../result/result.ts';
import { addSeed, emptyTally, noCounts, type CampaignTally, type SeedOutcome } from '../../result/tally.ts';
import { verdictOf } from '../../result/verdict.ts';
import { style } from '../../words/style.ts';
import { formatCampaign } from '../../terminal/terminal.ts';

type Seed = Pick<SeedOutcome, 'seed' | 'counters' | 'warnings'>;

function campaignOf(seeds: readonly Seed[]): CampaignTally {
  const about = {
    name: 'shop',
    file: 'shop.ts',
    line: 3,
    digest: null,
    minSeeds: 50,
    properties: ['done-twice'],
  };
  const tally = emptyTally({ ...about, faults: [], goals: [], assumptions: [] }, 1, seeds.length);
  const nothing = {
    findings: [],
    undecided: [],
    switchedOff: [],
    inForce: [],
    lastEvents: [],
    faults: {},
    touched: {},
    goalHits: {},
  };
  const counts = { ...noCounts, activeRuns: 1 };
  const usual = {
    ...nothing,
    hash: null,
    events: 1,
    virtualUs: 1,
    elapsedMs: 1,
    counts,
    measures: emptyMeasures(),
  };
  for (const seed of seeds) addSeed(tally, { ...usual, ...seed }, { servers: 1, hostNames: ['shop'] }, null);
  const identity = { version: '1', commit: 'a', node: '22', workers: 1, wallMs: 1, reproLost: null };
  const range = {
    first: 1,
    seeds: seeds.length,
    shard: { index: 1, of: 1 },
    complete: true,
    interrupted: false,
  };
  return { ...identity, ...range, scenarios: [tally], nondeterminism: [], failures: [] };
}

const textOf = (campaign: CampaignTally): string =>
  formatCampaign(campaign, style(false)).join(' ').replaceAll(/ +/g, ' ');

function warning(subject: string, message: string): Warning {
  const finding = { property: 'done-twice', rule: 'row', message, at: 1, seq: 1, nodes: [0], evidence: [] };
  return {
    finding,
    subject,
    toRule: 'healthy({ twice: { rule: true } })',
    toSilence: 'healthy({ twice: false })',
  };
}

const seeds: readonly Seed[] = [
  { seed: 1, counters: { calls: { 'ok pay': 2, 'info order': 1 }, ignored: { 'is late': 0, gone: 0 } } },
  {
    seed: 2,
    counters: {
      calls: { 'open pay': 1, 'fail order': 3 },
      ignored: { gone: 2 },
      crashes: { 'shop died of Error': 1 },
    },
    warnings: [warning('orders', 'Order 2 has two rows.')],
  },
  {
    seed: 3,
    counters: JSON.parse('{ "own": { "__proto__": 1, "constructor": 0 } }') as Seed['counters'],
    warnings: [warning('mails', 'Mail 3 has two rows.'), warning('orders', 'Order 3 has two rows.')],
  },
];

test.each([
  'No failure so far: 3 runs',
  'See the 4 warnings.',
  'calls order() 0 succeeded, 3 failed, 1 with an unknown outcome pay() 2 succeeded, 0 failed, 0 with an unknown outcome',
  'warning order() never succeeded',
  'warning 1 call of pay() never ended',
  'warning shop died of Error (1 time), and a restart hid it',
  'ignored "gone" 2 times',
  'warning findings with the text "is late" are ignored, but no finding had that text',
  '? warning: done-twice — shop, seed 2 Order 2 has two rows. seen in 2 of 3 seeds',
  'Timeline: npx stormglass replay shop --scenario shop.ts --seed 2 --ignore gone --ignore "is late"',
  'To enforce: healthy({ twice: { rule: true } }) To silence: healthy({ twice: false })',
])('the terminal says: %s', (words) => {
  expect(textOf(campaignOf(seeds))).toContain(words);
});

test('the order of seeds changes nothing, and a document keeps all', () => {
  const stored = (campaign: CampaignTally): string => JSON.stringify(toRunDocument(campaign));
  const document = stored(campaignOf(seeds));
  expect(stored(campaignOf(seeds.toReversed()))).toBe(document);
  expect(document).toContain('"own":{"__proto__":1,"constructor":0}');
  expect(textOf(fromRunDocument(runDocument.parse(JSON.parse(document))))).toBe(textOf(campaignOf(seeds)));
});

test('warnings are in all reports, and fail none', () => {
  const campaign = campaignOf(seeds);
  expect(verdictOf(campaign)).toBe('held');
  expect(formatMarkdown(campaign)).toMatch(/### \? Warnings[^]*Order 2 has two rows[^]*Mail 3 has two rows/);
  expect(formatJunit(campaign)).toMatch(/failures="0" errors="0"[^]*<system-out>[^<]*Order 2 has two rows/);
  expect(formatAnnotations(campaign, (file) => file)).toEqual([
    expect.stringMatching(/^::warning .*Order 2 has two rows/),
    expect.stringMatching(/^::warning .*Mail 3 has two rows/),
  ]);
});

test('calls get no warning if a violation has ended each run before they could succeed', () => {
  const counters = { calls: { 'info order': 1 }, 'ended-early': { runs: 1 } };
  const run = { seed: 1, counts: { ...noCounts, activeRuns: 1, operationsInfo: 1 }, counters };
  expect(textOf(campaignOf([run]))).not.toContain('so what it does was not tested');
});

test('all reports show the most frequent error of calls that never succeeded', () => {
  const counts = { ...noCounts, activeRuns: 1, operationsInfo: 1 };
  const failing = Array.from({ length: 50 }, (_, i) => ({
    seed: i + 1,
    counts,
    counters: {
      calls: { 'info order': 1 },
      errors: { 'order\ndenied': 2, [`order\nno order ${'x'.repeat(i)}`]: 1 },
    },
  }));
  const campaign = campaignOf(failing);
  const warning = 'order() never succeeded, so what it does was not tested. It failed with denied';
  expect(textOf(campaign)).toContain(warning);
  expect(formatMarkdown(campaign).replaceAll(/\s+/g, ' ')).toContain(warning);
  for (const report of [formatJunit(campaign), formatAnnotations(campaign, (file) => file).join()])
    expect(report).toContain('order() failed with denied');
  expect(Object.keys(campaign.scenarios[0]!.counters!['errors']!)).toHaveLength(20);
  expect(toRunDocument(campaignOf(failing.toReversed()))).toEqual(toRunDocument(campaign));
});
