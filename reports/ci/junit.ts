/**
 * A campaign as JUnit XML, as Jenkins, GitLab and others read it: a suite a scenario, a case a property. A
 * violation is a failure; a search that came to no answer, coverage that was not met and a run that cannot be
 * trusted are errors; a property that checked nothing, or was always switched off, is skipped. There
 * is a failure or an error exactly where the verdict is not "held".
 */
import { notesToAdd } from '../terminal/unchecked-lines.ts';
import { boundedKind } from './bounded-violation.ts';
import { asItIs, formatForCheckout, type InRepository } from './for-checkout.ts';
import { counted, exact } from '../words/figures.ts';
import { countsOf, junitFile, lines, maxMessage, seconds, testCase } from './junit-cases.ts';
import type { Case, Outcome } from './junit-cases.ts';
import { cellsByKind, coverageOf, type Cell } from '../result/matrix.ts';
import { isPartial } from '../result/selection.ts';
import { summaryOf } from '../result/summary.ts';
import { campaignHash, shownRun } from '../result/tally.ts';
import type { CampaignTally, ScenarioTally, Trouble } from '../result/tally.ts';
import { formatSelection } from '../terminal/selection-lines.ts';
import { formatWarningKind } from '../terminal/warnings.ts';
import { style } from '../words/style.ts';
import { cut } from '../words/visible-text.ts';
import { element } from './xml.ts';
import { checkedRunsIn, whyRunsWereIdle } from '../result/untested.ts';
import { NOT_THIS_PROJECT, caveatsOf } from '../terminal/no-failure.ts';

/** The first word in the name of a warning's test case. CI systems follow a test case by its name. */
const JUNIT_WARNING = 'suspicion';

/** Undecided searches, seeds that cannot be trusted, and things untried that are reported one by one. */
const listedMax = 5;

/**
 * The file `junit.xml`: one document, UTF-8. Names and texts of any length and characters; times are wall
 * time in seconds.
 */
export function formatJunit(campaign: CampaignTally, inRepository: InRepository = asItIs): string {
  const suites = campaign.scenarios.map((tally) => ({
    tally,
    cases: casesOf(campaign, tally, inRepository),
  }));
  return junitFile(
    suites.flatMap(({ cases }) => cases),
    campaign.wallMs,
    suites.map(({ tally, cases }) => suite(campaign, tally, cases)),
  );
}

function suite(campaign: CampaignTally, tally: ScenarioTally, cases: readonly Case[]): string {
  const name = cut(tally.about.name, maxMessage);
  const { events, operations, crashes, partitions, messagesLost } = summaryOf([tally]);
  const about = {
    stormglass: campaign.version,
    commit: campaign.commit,
    node: campaign.node,
    seeds: `${tally.seeds} of ${tally.planned}, from ${tally.firstSeed} on`,
    'checked runs': String(checkedRunsIn(tally)),
    events: String(events),
    operations: String(operations),
    crashes: String(crashes),
    partitions: String(partitions),
    'messages lost': String(messagesLost),
    hash: tally.hash,
    'campaign hash': campaignHash(campaign),
  };
  const properties = Object.entries(about).map(([key, value]) => element('property', { name: key, value }));
  return element('testsuite', { name, ...countsOf(cases), time: seconds(tally.elapsedMs) }, [
    element('properties', {}, properties),
    ...cases.map((one) => testCase(name, one)),
  ]);
}

function casesOf(campaign: CampaignTally, tally: ScenarioTally, inRepository: InRepository): Case[] {
  const mine = (troubles: readonly Trouble[]): readonly Trouble[] =>
    troubles.filter((trouble) => trouble.scenario === tally.about.name);
  const properties = cellsByKind(tally).map((cell) => ({
    name: nameOf(cell),
    outcome: propertyOutcome(cell, tally, campaign, inRepository),
  }));
  return [
    ...properties,
    ...unselectedCase(tally),
    ...knownCases(tally),
    ...warningCases(tally),
    ...coverageCase(tally),
    ...determinismCase(tally, mine(campaign.nondeterminism)),
    ...troubleCase('run', 'internal-error', mine(campaign.failures)),
    ...seedsCase(campaign, tally),
    ...weakeningCases(campaign, tally),
  ];
}

/** The first kind of a property has the property's name, unless it has a subject. */
function nameOf(cell: Cell): string {
  if (cell.state !== 'violated') return cell.property;
  const { finding } = cell.kind.example;
  const subject = finding.subject ?? (cell.kind === cell.kinds[0] ? undefined : (finding.id ?? finding.rule));
  return subject === undefined ? cell.property : `${cell.property}: ${subject}`;
}

function unselectedCase({ changed }: ScenarioTally): Case[] {
  if (changed?.isAll !== false) return [];
  const why = lines(['They were not tried.', ...formatSelection(changed)]);
  // CI systems track a case by its name, so this one keeps an older word for "tests".
  return [{ name: 'experiments that no change selects', outcome: { as: 'skipped', why } }];
}

/** What the headline of a pass admits. */
function weakeningCases(campaign: CampaignTally, tally: ScenarioTally): Case[] {
  const idle = whyRunsWereIdle(tally);
  const isFallback = campaign.isFallback === true && tally === campaign.scenarios[0];
  const skipped = (name: string, why: string): Case => ({ name, outcome: { as: 'skipped', why } });
  return [
    ...(idle === null ? [] : [skipped('runs that did no work', idle)]),
    ...caveatsOf([tally]).map(({ check, sentence }) => skipped(check, sentence)),
    ...(isFallback ? [skipped('this project', NOT_THIS_PROJECT)] : []),
  ];
}

function knownCases({ known = [] }: ScenarioTally): Case[] {
  return known.map(({ property, identity, example }) => ({
    name: `known: ${property}: ${identity?.fingerprints[0] ?? ''}`,
    outcome: { as: 'skipped', why: `A known finding: ${cut(example.finding.message, maxMessage)}` },
  }));
}

function propertyOutcome(
  cell: Cell,
  tally: ScenarioTally,
  campaign: CampaignTally,
  inRepository: InRepository,
): Outcome {
  switch (cell.state) {
    case 'violated': {
      const kind = boundedKind(cell.kind);
      const { finding, explanation } = shownRun(kind);
      // Many readers show only the message.
      const message =
        explanation === undefined
          ? finding.message
          : `${cut(finding.message, maxMessage / 3).replace(/[^.!?]$/, '$&.')} ${explanation.condition}`;
      const body = lines(formatForCheckout(kind, tally.seeds, campaign, inRepository));
      return { as: 'failure', type: cell.property, message, body };
    }
    case 'undecided': {
      const said = cell.searches.map(({ seed, message }) => `seed ${seed}: ${message}`);
      const message =
        said.length === 0
          ? 'No seed was run.'
          : counted(said.length, 'undecided search', 'undecided searches');
      return { as: 'error', type: 'undecided', message, body: lines(first(said)) };
    }
    case 'unchecked':
      return { as: 'skipped', why: `It was not checked. ${cell.why}` };
    case 'switched-off':
      return {
        as: 'skipped',
        why: `Skipped, because every seed breaks what it assumes${named(cell.assumes)}.`,
      };
    case 'known':
      return { as: 'skipped', why: 'It has only known findings.' };
    case 'held': {
      const { offIn, assumes, checked } = cell;
      const amount = checked === undefined ? '' : `Checked ${checked.things}: ${exact(checked.count)}. `;
      const note =
        offIn === 0
          ? ''
          : `Skipped in ${exact(offIn)} of ${counted(tally.seeds, 'seed')}, which break what it assumes${named(assumes)}; passed in the others.`;
      const scope = isPartial(tally) ? 'Only the selected tests were run. ' : '';
      return { as: 'passed', note: (scope + amount + note).trim() };
    }
  }
}

const named = (assumes: readonly string[]): string =>
  assumes.length === 0 ? '' : ` (${assumes.join(', ')})`;
const first = (all: readonly string[]): string[] =>
  all.length <= listedMax
    ? [...all]
    : [...all.slice(0, listedMax), `… and ${exact(all.length - listedMax)} more`];

/** A warning fails nothing, so it is the output of a case that passed. */
function warningCases(tally: ScenarioTally): Case[] {
  return (tally.warnings ?? []).map((kind) => ({
    name: [JUNIT_WARNING, kind.finding.property, kind.finding.rule, kind.subject].filter(Boolean).join(': '),
    outcome: { as: 'passed', note: lines(formatWarningKind(kind, tally, style(false))) },
  }));
}

function coverageCase(tally: ScenarioTally): Case[] {
  const coverage = coverageOf(tally);
  if (coverage === null) return [];
  const name = 'coverage';
  if (coverage.state === 'met') return [{ name, outcome: { as: 'passed', note: '' } }];
  const { untried } = coverage;
  if (coverage.state === 'missed') {
    const message = `Not covered in ${counted(tally.seeds, 'seed')}: ${first(untried).join(', ')}.`;
    return [
      {
        name,
        outcome: {
          as: 'error',
          type: 'coverage-not-met',
          message,
          body: lines([...untried, ...notesToAdd(tally)]),
        },
      },
    ];
  }
  if (isPartial(tally)) return [{ name, outcome: { as: 'skipped', why: 'Not checked with --changed.' } }];
  if (tally.part === 'shard')
    return [{ name, outcome: { as: 'skipped', why: 'It is checked when the shards are merged.' } }];
  const why = `Coverage is checked only with ${counted(tally.about.minSeeds, 'seed')} or more; ${exact(tally.seeds)} were run.`;
  return [{ name, outcome: { as: 'skipped', why } }];
}

function determinismCase(tally: ScenarioTally, troubles: readonly Trouble[]): Case[] {
  if (troubles.length > 0) return troubleCase('determinism', 'nondeterministic', troubles);
  if (tally.verified === 0) return [];
  const note = `${counted(tally.verified, 'run')} repeated twice, and compared event by event.`;
  return [{ name: 'determinism', outcome: { as: 'passed', note } }];
}

function troubleCase(name: string, type: string, troubles: readonly Trouble[]): Case[] {
  const [one] = troubles;
  if (one === undefined) return [];
  const body = lines(first(troubles.map(({ seed, message }) => `seed ${seed}: ${message}`)));
  return [{ name, outcome: { as: 'error', type, message: `Seed ${one.seed}: ${one.message}`, body } }];
}

/**
 * Seeds that were asked for and not run: an error after an interruption; a time limit is the user's own wish.
 */
function seedsCase(campaign: CampaignTally, tally: ScenarioTally): Case[] {
  const failed = (one: ScenarioTally): number =>
    campaign.failures.filter(({ scenario }) => scenario === one.about.name).length;
  const short = (one: ScenarioTally): boolean => one.seeds + failed(one) < one.planned;
  const why = `${exact(tally.seeds)} of ${counted(tally.planned, 'seed')} were run.`;
  if (campaign.interrupted && (short(tally) || !campaign.scenarios.some(short))) {
    const message = `Interrupted: ${why}`;
    return [{ name: 'seeds', outcome: { as: 'error', type: 'interrupted', message, body: '' } }];
  }
  return short(tally) ? [{ name: 'seeds', outcome: { as: 'skipped', why } }] : [];
}
