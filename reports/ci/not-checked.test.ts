/** A property that checked nothing has not passed, in any report. */
import { describe, expect, test } from 'vitest';
import { matrixHtml } from '../page/campaign/campaign-matrix-html.ts';
import { campaignPageOf } from '../page/campaign/campaign-page-of.ts';
import { campaign, lostEntry, outcome } from '../result/campaign.test-support.ts';
import type { Counts } from '../result/counts/counters.ts';
import { toRunDocument } from '../result/json.ts';
import type { CampaignTally, ScenarioAbout, ScenarioTally } from '../result/tally.ts';
import { exitCodes } from '../result/exit-codes.ts';
import { verdictOf } from '../result/verdict.ts';
import { formatSummary } from '../terminal/terminal.ts';
import { formatShortEnd } from '../terminal/short/short-summary.ts';
import { style } from '../words/style.ts';
import { formatAnnotations } from './annotations.ts';
import { asItIs } from './for-checkout.ts';
import { formatJunit } from './junit.ts';
import { formatMarkdown } from './markdown.ts';
import { formatSarif } from './sarif.ts';

/** Ordinary programs with properties of the family `raft`. @param seeds what each seed has checked */
function checking(seeds: readonly Counts[], more: Partial<ScenarioAbout> = {}): CampaignTally {
  const all = campaign(seeds.map((checked, i) => ({ ...outcome(i + 1), counters: { checked } })));
  const tally = all.scenarios[0]!;
  const properties = more.properties ?? Object.keys(seeds[0]!).map((key) => key.split(' ')[0]!);
  const families = properties.map((property) => ({ property, family: 'raft' }));
  return {
    ...all,
    scenarios: [
      {
        ...tally,
        about: {
          ...tally.about,
          properties,
          families,
          traits: { showsByNotes: true, hasConnections: true },
          ...more,
        },
      },
    ],
  };
}

const blind = { 'election-safety elections': 0, 'log-matching entries': 0, 'monotonic terms': 0 };
const elected = { ...blind, 'election-safety elections': 7 };
const summaryOf = (tally: CampaignTally): string => formatSummary(tally, style(false)).join('\n');

test.each([
  ['no checker of Raft has checked', checking([blind]), 4],
  ['only sessions were checked', checking([{ ...blind, 'exactly-once requests': 3 }]), 4],
  ['one checker has checked in one seed', checking([blind, elected]), 0],
  ['the hosts run a protocol', checking([blind], { traits: undefined }), 0],
  ['an own property has a built-in id', checking([blind], { families: [] }), 4],
  ['an own property has a built-in family', checking([{ 'one-leader terms': 0 }]), 0],
])('the exit code if %s', (_, tally, code) => expect(exitCodes[verdictOf(tally)]).toBe(code));

test('each report says "not checked", and shows the line to add', () => {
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

test('beside a checker that has checked, the others are only listed', () => {
  expect(summaryOf(checking([elected]))).toMatch(
    /^Passed: [^]*not checked +log-matching, 1 rule of the built-in Raft \(the runs had nothing\s+for them to check\)\n +hash/,
  );
  expect(summaryOf(checking([blind], { traits: undefined }))).toMatch(/^Not all was checked/);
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

test('the matrix shows what a property checked, also if one seed switched it off', () => {
  const tally = campaign([
    { ...outcome(1), switchedOff: ['committed-durable'] },
    { ...outcome(2), counters: { checked: { 'committed-durable entries': 7 } } },
  ]);
  expect(matrixHtml(campaignPageOf(tally).matrix).text).toMatch(/"amount">7<.*"box switched-off">1</);
});

describe('where verdicts are folded or summed', () => {
  const headline = ['election-safety', 'log-matching', 'fencing-monotonic', 'barrier-not-early'];
  const rules = Array.from({ length: 30 }, (_, i) => `rule-${i}`);
  const allChecked = Object.fromEntries([...headline, ...rules].map((id) => [`${id} things`, 4]));
  const oneUnchecked = { ...allChecked, 'rule-7 things': 0 };
  const [full, partial] = [checking([allChecked]), checking([oneUnchecked], { name: 'partial' })];
  const both = { ...full, scenarios: [...full.scenarios, ...partial.scenarios] };
  const foldedCell = (tally: CampaignTally) => campaignPageOf(tally).matrix.rows[0]!.cells.at(-1)!;
  const changed = (tally: CampaignTally, fields: Partial<ScenarioTally>): CampaignTally => ({
    ...tally,
    scenarios: [{ ...tally.scenarios[0]!, ...fields }],
  });
  const { kinds, violations } = campaign([outcome(1, [{ ...lostEntry, property: 'rule-3' }])]).scenarios[0]!;
  const skipped = changed(full, { switchedOff: [{ property: 'rule-2', seeds: 1 }] });

  test('the properties that readers look for keep their columns', () => {
    const { families } = campaignPageOf(both).matrix;
    expect(families[0]!.columns.map(({ name }) => name)).toEqual([...headline, 'raft, 30 more']);
    expect(formatMarkdown(both)).toContain(`| ${headline.map((id) => `\`${id}\``).join(' | ')} | others |`);
  });

  test('a folded cell says how many properties were checked, and names the others', () => {
    expect(foldedCell(partial)).toMatchObject({ state: 'unchecked', folded: { checked: 29, all: 30 } });
    expect(foldedCell(partial).tip).toContain(
      '29 of 30 properties checked in 1 run, 29 passed (not checked: rule-7)',
    );
    expect(foldedCell(skipped)).toMatchObject({ state: 'switched-off', folded: { checked: 29, all: 30 } });
    const page = matrixHtml(campaignPageOf(both).matrix).text;
    expect(page).toContain('<span class="amount share">30/30</span>');
    expect(page).toContain('<span class="box unchecked share">29/30</span>');
  });

  test('a violation in the same cell does not take the place of that mark', () => {
    const page = matrixHtml(campaignPageOf(changed(partial, { kinds, violations })).matrix).text;
    expect(page).toMatch(/unchecked share">29\/30<.*<a class="box violated" href="#violation-0">1</);
  });

  test('the sums admit that a scenario has not checked a property which another has', () => {
    const { verdict, checked } = campaignPageOf(both);
    expect(verdict.sentence).toBe('All 34 properties passed in 2 runs; 1 was checked in only some scenarios');
    expect(checked.find(({ property }) => property === 'rule-7')?.text).toBe(
      'things: 4; not checked in 1 scenario',
    );
  });

  test('Markdown counts it in the rows that it leaves out', () => {
    const many = { ...partial, scenarios: Array.from({ length: 52 }, () => partial.scenarios[0]!) };
    expect(formatMarkdown(many)).toContain('are not shown. In 2 of them, a property was not checked.');
  });

  test('SARIF names a property that was skipped or is undecided', () => {
    const open = changed(skipped, { undecided: [{ property: 'rule-5', seed: 1, message: 'No end.' }] });
    const sarif = formatSarif(open, {} as never);
    expect(sarif).toMatch(/rule-2 was not checked in .*It was skipped/);
    expect(sarif).toMatch(/rule-5 has no verdict in .*It is undecided in seed 1: No end/);
  });

  test('the short summary names it beside the violation of another scenario', () => {
    const scenarios = [...changed(full, { kinds, violations }).scenarios, ...partial.scenarios];
    const lines = formatShortEnd({ ...full, scenarios }, style(false), {
      traces: false,
      listsUntried: false,
    });
    expect(lines.join('\n')).toContain('not checked  partial: rule-7');
  });
});
