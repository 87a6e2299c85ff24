/**
 * The findings of a campaign as SARIF 2.1.0, with all that GitHub's code scanning requires
 * (https://docs.github.com/code-security/reference/code-scanning/sarif-files/sarif-support).
 */
import { causeOf, commandOf, findingsOf, fingerprintsOf, type ListedFinding } from '../result/findings.ts';
import { formatPlace, type CodePlace } from '../result/places.ts';
import { isPartial } from '../result/selection.ts';
import { shownRun, type CampaignTally, type ScenarioTally } from '../result/tally.ts';
import { cellsOf, type Cell } from '../result/matrix.ts';
import { rerunCommand } from '../words/commands.ts';
import { cut, plainJson, visible } from '../words/visible-text.ts';
import type { InRepository } from './for-checkout.ts';

/** What the report needs to know of the user's files. */
export interface Checkout {
  readonly inRepository: InRepository;
  /** Null: the file cannot be read. */
  textAt(file: string, line: number): string | null;
  /** A digest of the texts. It stays the same when a line moves that they name. */
  fingerprintOf(scenario: ScenarioTally, texts: readonly string[]): string;
}

const messageMax = 1_000;
/** Each of a million seeds may have failed, and code scanning limits the size of a file. */
const failuresMax = 20;
/** With its escapes, the name of a check must fit into a description of 1,024 characters. */
const nameMax = 200;

/** The file `findings.sarif`. */
export function formatSarif(campaign: CampaignTally, checkout: Checkout): string {
  // Code scanning ignores `suppressions`, and would open an alert for a known finding.
  const findings = findingsOf(campaign).filter(({ status }) => status !== 'known');
  const checks = [...new Set(findings.map(({ finding }) => finding.property))];
  const gaps = gapsOf(campaign);
  const notices = [...gaps, ...campaign.scenarios.flatMap(noticesOf)];
  const run = {
    tool: { driver: { name: 'Stormglass', version: campaign.version, rules: checks.map(ruleOf) } },
    // An upload closes the alerts of its category that it lacks, and --changed has not looked for most.
    ...(campaign.scenarios.some(isPartial) && { automationDetails: { id: 'stormglass-changed/' } }),
    invocations: [
      {
        // Code scanning rejects the whole file of a failed execution. That must not cost a finding, but
        // without findings it keeps a campaign that has no verdict from closing all alerts.
        executionSuccessful: findings.length > 0 || gaps.length === 0,
        ...(notices.length > 0 && { toolExecutionNotifications: notices }),
      },
    ],
    columnKind: 'utf16CodeUnits',
    results: findings.map((one) => resultOf(one, campaign, checkout)),
  };
  const $schema = 'https://json.schemastore.org/sarif-2.1.0.json';
  return `${plainJson({ $schema, version: '2.1.0', runs: [run] }, 1)}\n`;
}

/** Why the campaign may have missed findings. */
function gapsOf({ failures, interrupted }: CampaignTally): object[] {
  const texts = [
    ...failures
      .slice(0, failuresMax)
      .map(({ scenario, seed, message }) => `Seed ${seed} of ${scenario} has no verdict: ${message}`),
    ...(interrupted ? ['The campaign was interrupted.'] : []),
  ];
  return texts.map((text) => ({ level: 'warning', message: { text: literal(text) } }));
}

/** A file without results reads as a pass, so it names each property that has no verdict. */
function noticesOf(tally: ScenarioTally): object[] {
  return cellsOf(tally).flatMap((cell) => {
    const why = whyNoVerdict(cell);
    if (why === null) return [];
    const lack = cell.state === 'undecided' ? 'has no verdict' : 'was not checked';
    const text = `${cell.property} ${lack} in ${tally.about.name}. ${why}`;
    return { level: 'note', message: { text: literal(cut(visible(text), messageMax)) } };
  });
}

function whyNoVerdict(cell: Cell): string | null {
  if (cell.state === 'unchecked') return cell.why;
  if (cell.state === 'switched-off') return 'It was skipped, because every seed breaks what it assumes.';
  if (cell.state !== 'undecided') return null;
  const [first] = cell.searches;
  return first === undefined ? 'No seed was run.' : `It is undecided in seed ${first.seed}: ${first.message}`;
}

function ruleOf(id: string): object {
  const name = literal(cut(visible(id), nameMax));
  return {
    id,
    shortDescription: { text: `The check ${name} of Stormglass` },
    fullDescription: {
      text: `Stormglass ran the code in a simulation, and its check ${name} reported this. The same seed gives the same run.`,
    },
    help: {
      text: [
        'To see the finding on your machine, run the command after "Run again".',
        'To accept an error, run "npx stormglass accept" afterwards, and commit the files that it writes.',
        'A warning fails no run. To silence it, put the line after "To silence" into the scenario.',
      ].join('\n'),
    },
  };
}

function resultOf(listed: ListedFinding, campaign: CampaignTally, checkout: Checkout): object {
  const { status, harm, scenario } = listed;
  const [first = placeOfScenario(scenario), ...related] = listed.places;
  const [fingerprint] = listed.status === 'warning' ? [] : fingerprintsOf(listed);
  return {
    ruleId: listed.finding.property,
    level: status === 'warning' ? 'warning' : 'error',
    message: { text: messageOf(listed, related, campaign) },
    locations: [locationOf(first, checkout)],
    relatedLocations: related.map((place, i) => ({ id: i + 1, ...locationOf(place, checkout) })),
    partialFingerprints: {
      primaryLocationLineHash: alertIdOf(listed, checkout),
      ...(fingerprint !== undefined && { 'stormglass/v1': fingerprint }),
    },
    properties: { harm, scenario: scenario.about.name, seed: listed.seed },
  };
}

/** One result without a location makes code scanning refuse the whole file. The catalogue has no file. */
function placeOfScenario({ about: { file, line } }: ScenarioTally): CodePlace {
  return { file: file ?? 'package.json', line };
}

/**
 * Code scanning tells the alerts of a rule and a file apart by this alone. If it is missing, `upload-sarif`
 * hashes the text from the line on, and two findings at one line become one alert.
 */
function alertIdOf(listed: ListedFinding, checkout: Checkout): string {
  const { property, rule = '', id } = listed.finding;
  const fingerprints = listed.status === 'warning' ? [] : fingerprintsOf(listed);
  const { subject = '' } = listed.status === 'warning' ? listed.warning : listed.finding;
  // The id may depend on the route that reached the mistake first. The other fingerprints name its lines.
  return (
    fingerprints.find((one) => one !== id) ??
    fingerprints[0] ??
    checkout.fingerprintOf(listed.scenario, [property, rule, subject])
  );
}

/** A reader has the checkout, but not the repro files. */
function messageOf(
  listed: ListedFinding,
  related: readonly CodePlace[],
  { eventLimitMs }: CampaignTally,
): string {
  const run = listed.status === 'warning' ? null : shownRun(listed.kind);
  const command = run === null ? commandOf(listed) : rerunCommand(run, eventLimitMs);
  const cause = causeOf(listed);
  // Code scanning shows a related location only where the message links to it.
  const links = related.map((place, i) => `[${literal(formatPlace(place))}](${i + 1})`);
  return [
    literal((run ?? listed).finding.message),
    ...(cause === null ? [] : [literal(cause)]),
    ...(links.length === 0 ? [] : [`See also ${links.join(', ')}.`]),
    ...(listed.status === 'warning' ? [literal(`To silence: ${listed.warning.toSilence}`)] : []),
    literal(`Run again: ${command}`),
  ].join('\n');
}

/** SARIF reads `{0}` as a placeholder (3.11.5), and `[text](1)` as a link (3.11.6). */
function literal(text: string): string {
  return visible(cut(text, messageMax))
    .replaceAll(/[\\[\]]/g, '\\$&')
    .replaceAll(/[{}]/g, '$&$&');
}

function locationOf({ file, line }: CodePlace, checkout: Checkout): object {
  const startLine = line ?? 1;
  const text = checkout.textAt(file, startLine)?.trimEnd() ?? '';
  // A pull request shows an alert only if it changes all lines of the region, so that stays on one line.
  const region = {
    startLine,
    startColumn: text.length - text.trimStart().length + 1,
    endLine: startLine,
    endColumn: text.length + 1,
  };
  return { physicalLocation: { artifactLocation: { uri: uriOf(checkout.inRepository(file)) }, region } };
}

function uriOf(path: string): string {
  // encodeURIComponent throws on half of a surrogate pair.
  const encoded = path
    .replaceAll(/\p{Surrogate}/gu, '\ufffd')
    .split('/')
    .map(encodeURIComponent)
    .join('/');
  const isAbsolute = /^(\/|[A-Za-z]:\/)/.test(path);
  return isAbsolute ? `file:///${encoded.replace(/^\//, '').replace('%3A', ':')}` : encoded;
}
