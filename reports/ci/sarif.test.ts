import { createRequire } from 'node:module';
import ajvDraft4 from 'ajv-draft-04';
import ajvFormats from 'ajv-formats';
import { expect, test } from 'vitest';
import { campaignWith } from '../result/findings.test-support.ts';
import type { CampaignTally } from '../result/tally.ts';
import { formatSarif, type Checkout } from './sarif.ts';

const schema = createRequire(import.meta.url)(
  '@microsoft/jest-sarif/lib/schemas/sarif-2.1.0-rtm.5.json',
) as object;
// One pattern of the schema is not valid with the flag `u`.
const ajv = new ajvDraft4.default({ strict: false, unicodeRegExp: false });
ajvFormats.default(ajv);
const validate = ajv.compile(schema);

const checkout: Checkout = {
  inRepository: (file) => `my app/${file}`,
  textAt: (_, line) => (line === 14 ? '  await pay(); ' : null),
  fingerprintOf: (_, texts) => texts.join(),
};

interface Run {
  readonly tool: { readonly driver: { readonly rules: readonly Record<string, { text: string }>[] } };
  readonly results: readonly { readonly partialFingerprints: { readonly primaryLocationLineHash: string } }[];
}

function runOf(campaign: CampaignTally): Run {
  const log = JSON.parse(formatSarif(campaign, checkout)) as { runs: Run[] };
  void validate(log);
  expect(validate.errors).toBeNull();
  return log.runs[0]!;
}

const alertsOf = (campaign: CampaignTally): string[] =>
  runOf(campaign).results.map(({ partialFingerprints }) => partialFingerprints.primaryLocationLineHash);

const at = (uri: string, startLine: number, startColumn: number, endColumn: number) => ({
  physicalLocation: {
    artifactLocation: { uri },
    region: { startLine, startColumn, endLine: startLine, endColumn },
  },
});

test('a finding stands at the code of its line, with a fingerprint and a command', () =>
  expect(runOf(campaignWith({ topic: '14' })).results).toMatchObject([
    {
      ruleId: 'committed-durable',
      level: 'error',
      message: { text: expect.stringMatching(/\nRun again: npx stormglass run .* --seed 1$/) },
      locations: [at('my%20app/shop.ts', 14, 3, 15)],
      partialFingerprints: { 'stormglass/v1': 'id0' },
    },
  ]));

test('the message links to the other lines of a finding', () => {
  const campaign = campaignWith({});
  const kind = campaign.scenarios[0]!.kinds[0]!;
  kind.identity = { ...kind.identity!, places: [...kind.identity!.places, { file: '[id].ts', line: 9 }] };
  expect(runOf(campaign).results).toMatchObject([
    {
      message: { text: expect.stringContaining(String.raw`See also [\[id\].ts:9](1).`) },
      relatedLocations: [{ id: 1, ...at('my%20app/%5Bid%5D.ts', 9, 1, 1) }],
    },
  ]);
});

test('a finding of the catalogue has a location and an identity, too', () => {
  const campaign = campaignWith({});
  delete campaign.scenarios[0]!.kinds[0]!.identity;
  expect(runOf(campaign).results).toMatchObject([{ locations: [at('my%20app/package.json', 1, 1, 1)] }]);
  expect(alertsOf(campaign)).toEqual([expect.stringContaining('committed-durable')]);
});

test('a rule has the texts that GitHub requires, within its limits', () => {
  const [rule] = runOf(campaignWith({ property: '{\u001b'.repeat(2_000) })).tool.driver.rules;
  for (const field of ['shortDescription', 'fullDescription', 'help'])
    expect(rule![field]!.text).toMatch(/^[^]{1,1024}$/);
});

test('two findings at one line are two alerts', () => {
  const campaign = campaignWith({ topic: '1' }, { topic: '2' });
  for (const kind of campaign.scenarios[0]!.kinds)
    kind.identity = { ...kind.identity!, places: [{ file: 'shop.ts', line: 14 }] };
  expect(new Set(alertsOf(campaign)).size).toBe(2);
});

test('one mistake is the same alert, whichever route reaches it first', () => {
  const alerts = alertsOf(campaignWith({ id: 'pay' }, { id: 'refund' }));
  expect(alerts).toHaveLength(1);
  expect(alertsOf(campaignWith({ id: 'refund' }))).toEqual(alerts);
});

test('a known finding is no result', () => {
  const campaign = campaignWith({ topic: '1' }, { topic: '14' });
  const scenario = campaign.scenarios[0]!;
  scenario.known = scenario.kinds.slice(0, 1);
  scenario.kinds = scenario.kinds.slice(1);
  expect(runOf(campaign).results).toMatchObject([{ locations: [at('my%20app/shop.ts', 14, 3, 15)] }]);
});

test('warnings with other subjects are other alerts', () => {
  const campaign = campaignWith({});
  const scenario = campaign.scenarios[0]!;
  const warning = { ...scenario.kinds[0]!.example, seeds: 1, toRule: 'rule', toSilence: 'except' };
  scenario.warnings = ['pay', 'refund'].map((subject) => ({ ...warning, subject }));
  expect(new Set(alertsOf(campaign)).size).toBe(3);
  expect(runOf(campaign).results[1]).toMatchObject({
    level: 'warning',
    message: { text: expect.stringContaining('\nTo silence: except\n') },
  });
});

test('a campaign without findings has no results', () => expect(runOf(campaignWith()).results).toEqual([]));

test('the text of a user is no link, no placeholder and no code for a terminal', () => {
  const campaign = campaignWith({ message: '[click](1) {0} \u001b[31m' });
  expect(formatSarif(campaign, checkout)).not.toContain('\u001b');
  expect(runOf(campaign).results).toMatchObject([
    { message: { text: expect.stringContaining(String.raw`\[click\](1) {{0}}`) } },
  ]);
});

test('a run without a verdict does not make code scanning reject the findings of the others', () => {
  const failures = [{ scenario: 'shop', seed: 7, message: 'Its property threw.', file: null, trace: null }];
  const text = 'Seed 7 of shop has no verdict: Its property threw.';
  expect(runOf({ ...campaignWith({ topic: '14' }), failures })).toMatchObject({
    invocations: [
      {
        executionSuccessful: true,
        toolExecutionNotifications: expect.arrayContaining([{ level: 'warning', message: { text } }]),
      },
    ],
    results: [{ ruleId: 'committed-durable' }],
  });
  expect(runOf({ ...campaignWith(), failures })).toMatchObject({
    invocations: [{ executionSuccessful: false }],
  });
});

test('a campaign of --changed has a category of its own, so that it closes no other alerts', () => {
  const whole = campaignWith({ topic: '14' });
  const changed = { since: 'main', isAll: false, reasons: [], unreached: [], skippedSeeds: 0 };
  const scenarios = whole.scenarios.map((one) => ({ ...one, changed }));
  expect(runOf({ ...whole, scenarios })).toHaveProperty('automationDetails.id', 'stormglass-changed/');
  expect(runOf(whole)).not.toHaveProperty('automationDetails');
});
