/** A property that checked nothing has not passed, in any report. */
import { expect, test } from 'vitest';
import { matrixHtml } from '../page/campaign/campaign-matrix-html.ts';
import { campaignPageOf } from '../page/campaign/campaign-page-of.ts';
import { campaign, outcome } from '../result/campaign.test-support.ts';
import type { Counts } from '../result/counters.ts';
import { toRunDocument } from '../result/json.ts';
import type { CampaignTally, ScenarioAbout } from '../result/tally.ts';
import { exitCodes } from '../result/exit-codes.ts';
import { verdictOf } from '../result/verdict.ts';
import { formatSummary } from '../terminal/terminal.ts';
import { style } from '../words/style.ts';
import { formatAnnotations } from './annotations.ts';
import { asItIs } from './for-checkout.ts';
import { formatJunit } from './junit.ts';
import { formatMarkdown } from './markdown.ts';

/** Ordinary programs with properties of the family `raft`. @param seeds what each seed has checked */
function checking(seeds: readonly Counts[], more: Partial<ScenarioAbout> = {}): CampaignTally {
  const all = campaign(seeds.map((checked, i) => ({ ...outcome(i + 1), counters: { judged: checked } })));
  const tally = all.scenarios[0]!;
  const properties = more.properties ?? Object.keys(seeds[0]!).map((key) => key.split(' ')[0]!);
  const families = properties.map((property) => ({ property, family: 'raft' }));
  return {
    ...all,
    scenarios: [{ ...tally, about: { ...tally.about, properties, families, ofPrograms: true, ...more } }],
  };
}

const blind = { 'election-safety elections': 0, 'log-matching entries': 0, 'monotonic terms': 0 };
const elected = { ...blind, 'election-safety elections': 7 };
const summaryOf = (tally: CampaignTally): string => formatSummary(tally, style(false)).join('\n');

test.each([
  ['no checker of Raft has judged', checking([blind]), 4],
  ['only sessions were judged', checking([{ ...blind, 'exactly-once requests': 3 }]), 4],
  ['one checker has judged in one seed', checking([blind, elected]), 0],
  ['the hosts run a protocol', checking([blind], { ofPrograms: undefined }), 0],
  ['an own property has a built-in id', checking([blind], { families: [] }), 0],
  ['an own property has a built-in family', checking([{ 'one-leader terms': 0 }]), 0],
])('the exit code if %s', (_, tally, code) => expect(exitCodes[verdictOf(tally)]).toBe(code));

test('each report says "not judged", and shows the line to add', () => {
  const tally = checking([blind]);
  const page = campaignPageOf(tally);
  const annotations = formatAnnotations(tally, asItIs).join('\n');
  for (const text of [
    summaryOf(tally),
    formatJunit(tally),
    formatMarkdown(tally),
    annotations,
    page.verdict.sentence + page.advice.join(),
  ]) {
    expect(text).toContain('not checked');
    expect(text).toContain('raft.leads(term);');
  }
  expect(formatJunit(tally)).toContain('errors="1" skipped="3"');
  expect(toRunDocument(tally).scenarios[0]!.notJudged).toHaveLength(3);
});

test('the line to add is that of a checker which the scenario lists', () =>
  expect(summaryOf(checking([{ 'log-matching entries': 0 }]))).toContain('raft.appended('));

test('beside a checker that has judged, the others are only listed', () => {
  expect(summaryOf(checking([elected]))).toMatch(
    /^Passed: [^]*not checked +log-matching, 1 rule of the built-in Raft \(the runs had nothing\s+for them to check\)\n +hash/,
  );
  expect(summaryOf(checking([blind], { ofPrograms: undefined }))).toMatch(/^Not all was checked/);
});

test('a fault that aims at a role needs its note', () => {
  const tally = checking([elected]);
  const codeWith = (notes: Counts): number => {
    tally.scenarios[0]!.counters = { 'aimed-at': { 'lock-holder': 1 }, notes };
    return exitCodes[verdictOf(tally)];
  };
  expect(codeWith({ 'lock.acquired': 1 })).toBe(0);
  expect(codeWith({ 'raft.leads': 1 })).toBe(4);
  expect(summaryOf(tally)).toContain('lock.acquired(name, { ttlMs, askedAt });');
});

test('many scenarios share one line', () => {
  const one = checking([elected]);
  const scenarios = Array.from({ length: 5 }, () => one.scenarios[0]!);
  expect(summaryOf({ ...one, scenarios }).match(/not checked.*\n.*/g)).toEqual([
    'not checked  in each of 5 scenarios, some of these properties had nothing to\n               check: log-matching, monotonic',
  ]);
});

test('a result without counts still passes', () =>
  expect(campaignPageOf(checking([{}], { properties: ['election-safety'] })).verdict).toMatchObject({
    label: 'Passed',
    sentence: 'The one property passed in 1 run',
  }));

test('the matrix has the counts, and its row of violations does not count seeds', () => {
  const [body, foot] = matrixHtml(campaignPageOf(checking([elected, elected])).matrix).text.split('<tfoot>');
  expect(body).toContain('>14<');
  expect(foot).not.toMatch(/[1-9]/);
});

test('a scenario shows the lowest seed that has faults, in any order of seeds', () => {
  const seeds = [{ ...outcome(1), touched: {} }, outcome(2), outcome(3)];
  for (const order of [seeds, seeds.toReversed()]) expect(campaign(order).scenarios[0]!.sample?.seed).toBe(2);
});

test('the matrix shows what a property judged, also if one seed switched it off', () => {
  const tally = campaign([
    { ...outcome(1), switchedOff: ['committed-durable'] },
    { ...outcome(2), counters: { judged: { 'committed-durable entries': 7 } } },
  ]);
  expect(matrixHtml(campaignPageOf(tally).matrix).text).toMatch(/"amount">7<.*"box switched-off">1</);
});
