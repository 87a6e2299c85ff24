/** The findings of a campaign as SARIF 2.1.0, which code scanning shows in a pull request. */
import { causeOf, commandOf, findingsOf, fingerprintsOf, type ListedFinding } from '../result/findings.ts';
import type { CodePlace } from '../result/places.ts';
import { shownRun, type CampaignTally } from '../result/tally.ts';
import { rerunCommand } from '../words/commands.ts';
import { cut, plainJson, visible } from '../words/visible-text.ts';
import { asItIs, type InRepository } from './for-checkout.ts';

const messageMax = 1_000;
const levels = { new: 'error', warning: 'warning', known: 'note' } as const;

/** The file `findings.sarif`. */
export function formatSarif(campaign: CampaignTally, inRepository: InRepository = asItIs): string {
  const findings = findingsOf(campaign);
  const checks = [...new Set(findings.map(({ finding }) => finding.property))];
  const rules = checks.map((id) => ({
    id,
    shortDescription: { text: literal(`The check ${id} of Stormglass`) },
  }));
  const run = {
    tool: { driver: { name: 'Stormglass', version: campaign.version, rules } },
    invocations: [{ executionSuccessful: campaign.failures.length === 0 && !campaign.interrupted }],
    results: findings.map((one) => resultOf(one, campaign, inRepository)),
  };
  const $schema = 'https://json.schemastore.org/sarif-2.1.0.json';
  return `${plainJson({ $schema, version: '2.1.0', runs: [run] }, 1)}\n`;
}

function resultOf(listed: ListedFinding, campaign: CampaignTally, inRepository: InRepository): object {
  const { status, harm, scenario } = listed;
  const { file, line } = scenario.about;
  // Code scanning drops a result that has no location.
  const places = listed.places.length > 0 || file === null ? listed.places : [{ file, line }];
  const [first, ...related] = places.map((place) => locationOf(place, inRepository));
  const [fingerprint] = listed.status === 'warning' ? [] : fingerprintsOf(listed);
  return {
    ruleId: listed.finding.property,
    level: levels[status],
    message: { text: messageOf(listed, campaign) },
    locations: first === undefined ? [] : [first],
    relatedLocations: related.map((location, i) => ({ id: i + 1, ...location })),
    ...(fingerprint !== undefined && { partialFingerprints: { 'stormglass/v1': fingerprint } }),
    ...(status === 'known' && { suppressions: [{ kind: 'external', justification: 'A known finding.' }] }),
    properties: { harm, scenario: scenario.about.name, seed: listed.seed },
  };
}

/** A reader has the checkout, but not the repro files. */
function messageOf(listed: ListedFinding, { eventLimitMs }: CampaignTally): string {
  const run = listed.status === 'warning' ? null : shownRun(listed.kind);
  const command = run === null ? commandOf(listed) : rerunCommand(run, eventLimitMs);
  const cause = causeOf(listed);
  const parts = [
    (run ?? listed).finding.message,
    ...(cause === null ? [] : [cause]),
    `Run again: ${command}`,
  ];
  return parts.map(literal).join('\n');
}

/** SARIF reads `{0}` as a placeholder (3.11.5), and `[text](1)` as a link (3.11.6). */
function literal(text: string): string {
  return visible(cut(text, messageMax))
    .replaceAll(/[\\[\]]/g, '\\$&')
    .replaceAll(/[{}]/g, '$&$&');
}

function locationOf({ file, line }: CodePlace, inRepository: InRepository): object {
  const path = inRepository(file);
  // encodeURIComponent throws on half of a surrogate pair.
  const encoded = path
    .replaceAll(/\p{Surrogate}/gu, '\ufffd')
    .split('/')
    .map(encodeURIComponent)
    .join('/');
  const uri = /^(\/|[A-Za-z]:\/)/.test(path)
    ? `file:///${encoded.replace(/^\//, '').replace('%3A', ':')}`
    : encoded;
  return { physicalLocation: { artifactLocation: { uri }, region: { startLine: line ?? 1 } } };
}
