/**
 * A campaign as workflow commands of GitHub: lines that its runner turns into annotations, at the line of the
 * deciding step, or else at the check that failed, or else where the scenario is defined
 * (https://docs.github.com/actions/reference/workflow-commands-for-github-actions).
 */
import { keptFaultsSentence } from '../result/finding-faults.ts';
import { uncheckedIn } from '../result/unchecked.ts';
import { notesToAdd } from '../terminal/unchecked-lines.ts';
import { replayCommand } from '../words/commands.ts';
import { counted, exact } from '../words/figures.ts';
import { headingOf, isFailedAssertion } from '../words/heading.ts';
import { commandsForCheckout, decidingStep, placeOfViolation, type InRepository } from './for-checkout.ts';
import { shrunkSentence } from '../words/shrunk-words.ts';
import { ignoredFor } from '../result/warnings.ts';
import { cellsByKind, coverageOf } from '../result/matrix.ts';
import { isSkipped } from '../result/selection.ts';
import { shownRun, type CampaignTally, type ScenarioTally, type Trouble } from '../result/tally.ts';
import { cut, oneLine, visible } from '../words/visible-text.ts';

/** GitHub shows so many errors, and so many warnings, of a step. */
export const maxAnnotations = 10;
const maxMessage = 1_000;
const maxTitle = 120;
const maxUntried = 5;

interface Annotation {
  readonly level: 'error' | 'warning' | 'notice';
  readonly place: { readonly file: string | null; readonly line: number | null } | undefined;
  readonly title: string;
  readonly message: string;
}

/**
 * One line a command: an error for each kind of violation and each seed that cannot be trusted, a warning for
 * what is suspected, undecided, was never tried, or was not run, and a notice for properties that checked
 * nothing. At most ten of each: the last one says how many more there are.
 */
export function formatAnnotations(campaign: CampaignTally, inRepository: InRepository): string[] {
  const all = [
    ...campaign.nondeterminism.map((trouble) => ofTrouble(campaign, trouble, 'is not deterministic')),
    ...campaign.failures.map((trouble) => ofTrouble(campaign, trouble, 'could not be run')),
    ...campaign.scenarios.flatMap((tally) => ofScenario(tally, campaign.eventLimitMs)),
  ];
  return (['error', 'warning', 'notice'] as const).flatMap((level) =>
    bounded(
      level,
      all.filter((one) => one.level === level),
    ).map((one) => command(one, inRepository)),
  );
}

function bounded(level: Annotation['level'], all: readonly Annotation[]): readonly Annotation[] {
  if (all.length <= maxAnnotations) return all;
  const more = all.length - (maxAnnotations - 1);
  const title = `Stormglass: ${exact(more)} more`;
  const message = `${counted(more, `further ${level}`)} of this campaign: see the report.`;
  return [...all.slice(0, maxAnnotations - 1), { level, place: undefined, title, message }];
}

function ofTrouble(campaign: CampaignTally, { scenario, seed, message }: Trouble, what: string): Annotation {
  const tally = campaign.scenarios.find(({ about }) => about.name === scenario);
  return {
    level: 'error',
    place: tally?.about,
    title: `${name(scenario)}, seed ${seed}, ${what}`,
    message,
  };
}

function ofScenario(tally: ScenarioTally, eventLimitMs: number | undefined): Annotation[] {
  const own = name(tally.about.name);
  const annotations: Annotation[] = [];
  const add = (
    level: Annotation['level'],
    title: string,
    message: string,
    place: Annotation['place'] = tally.about,
  ): void => {
    annotations.push({ level, place, title, message });
  };
  for (const cell of cellsByKind(tally)) {
    if (cell.state === 'violated') {
      const { example, seeds } = cell.kind;
      const shown = shownRun(cell.kind);
      const { finding, explanation, shrunkFrom } = shown;
      const what = isFailedAssertion(finding)
        ? `${headingOf(finding)} —`
        : `${name(cell.property)} violated in`;
      const step = decidingStep(shown);
      const keptFaults = keptFaultsSentence(shown);
      const seen = `Seen in ${exact(seeds.length)} of ${counted(tally.seeds, 'seed')}.`;
      add(
        'error',
        `${what} ${own}, seed ${example.seed}`,
        [
          cut(finding.message, maxMessage),
          ...(finding.subject === undefined ? [] : (finding.details ?? [])),
          ...(explanation === undefined ? [] : [cut(explanation.condition, maxMessage)]),
          ...(shrunkFrom === undefined ? [] : [shrunkSentence(shrunkFrom)]),
          ...(keptFaults === null ? [] : [keptFaults]),
          ...(step === null ? [] : [step]),
          seen,
          ...commandsForCheckout(shown, eventLimitMs).map((named) => named.join(': ')),
        ].join('\n'),
        placeOfViolation(shown) ?? cell.kind.identity?.places[0],
      );
    } else if (cell.state === 'undecided' && cell.searches.length > 0) {
      const { seed, message } = cell.searches[0]!;
      add('warning', `${name(cell.property)} undecided in ${own}, seed ${seed}`, message);
    }
  }
  for (const kind of tally.warnings ?? []) {
    const { finding, seed, seeds, toRule, toSilence } = kind;
    const { name: scenario, file, test } = tally.about;
    const said = [
      cut(finding.message, maxMessage),
      `Seen in ${exact(seeds)} of ${counted(tally.seeds, 'seed')}.`,
      `Timeline: ${replayCommand({ scenario, file, test, seed, repro: null, ignore: ignoredFor(kind, tally.counters) })}`,
      `To enforce: ${toRule}`,
      `To silence: ${toSilence}`,
    ];
    add('warning', `Warning: ${name(finding.property)} in ${own}, seed ${seed}`, said.join('\n'));
  }
  if (tally.seeds === 0 && !isSkipped(tally)) add('warning', `${own} was not run`, 'No seed was run.');
  const coverage = coverageOf(tally);
  if (coverage?.state === 'missed') {
    const { untried } = coverage;
    const rest = untried.length > maxUntried ? ', …' : '';
    const named = untried.slice(0, maxUntried).map(name).join(', ');
    add(
      'warning',
      `Coverage of ${own} not met`,
      [`In ${counted(tally.seeds, 'seed')}: ${named}${rest}.`, ...notesToAdd(tally)].join('\n'),
    );
  }
  const unchecked = uncheckedIn(tally).map(({ property, why }) => `${name(property)}: ${why}`);
  if (unchecked.length > 0 && tally.kinds.length === 0)
    add(
      'notice',
      `${counted(unchecked.length, 'property', 'properties')} not checked in ${own}`,
      unchecked.join('\n'),
    );
  return annotations;
}

const name = (text: string): string => oneLine(text, maxTitle / 2);

function command({ level, place, title, message }: Annotation, inRepository: InRepository): string {
  const { file = null, line = null } = place ?? {};
  const where =
    file === null ? [] : [['file', inRepository(file)], ...(line === null ? [] : [['line', String(line)]])];
  const properties = [...where, ['title', oneLine(title, maxTitle * 2)]]
    .map(([key, value]) => `${key}=${escapeProperty(cut(value!, maxMessage))}`)
    .join(',');
  return `::${level} ${properties}::${escapeData(cut(message, 4 * maxMessage))}`;
}

/**
 * As `@actions/core` escapes what stands behind `::`. A line feed would end the command, and begin another.
 */
function escapeData(text: string): string {
  return visible(text).replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');
}

/** … and what stands before it. */
function escapeProperty(text: string): string {
  return escapeData(text).replaceAll(':', '%3A').replaceAll(',', '%2C');
}
