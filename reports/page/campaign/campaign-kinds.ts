/**
 * Violations and open searches, each kind once: those of one rule of a property, in all scenarios. Of each
 * kind the page shows the one of the lowest seed.
 */
import { group, rollup } from 'd3-array';
import { kindOfViolation } from '../../../properties/finding.ts';
import { keptFaultsSentence } from '../../result/finding-faults.ts';
import { replayCommand, replayCommands, seedCommand, testCommand } from '../../words/commands.ts';
import { headingOf, isFailedAssertion } from '../../words/heading.ts';
import { shrunkSentence } from '../../words/shrunk-words.ts';
import { smallestOf, subjectOf } from '../../result/tally.ts';
import type { CampaignTally, ListedViolation, ScenarioTally } from '../../result/tally.ts';
import { oneLine } from '../../words/visible-text.ts';
import type { ShownKind } from './campaign-page.ts';
import { treatmentOf } from '../../layer.ts';

export const maxKinds = 40;
const sentenceMax = 600;

/** Pages of runs by `runKey`: addresses relative to the page of the campaign. */
export type RunPages = ReadonlyMap<string, string>;

export function runKey(scenario: string, seed: number, property: string, subject?: string): string {
  return JSON.stringify([scenario, seed, kindOfViolation({ property, subject })]);
}

/** The fields that make a violation or search a kind, and its texts. */
interface Seen extends ListedViolation {
  readonly tally: ScenarioTally;
}

/** All kinds; lowest seed first, of equal seeds in the order of scenarios. */
export interface CampaignKinds {
  readonly violations: readonly ShownKind[];
  readonly undecided: readonly ShownKind[];
  /** The place of the kind that a property in a scenario is first shown by, in its list. */
  readonly placeOf: (state: 'violated' | 'undecided', scenario: string, property: string) => number;
  readonly left: number;
}

export function kindsOf({ scenarios }: CampaignTally, pages: RunPages): CampaignKinds {
  const violated = grouped(
    scenarios.flatMap((tally) => tally.violations.map((one): Seen => ({ tally, ...one }))),
  );
  const open = grouped(
    scenarios.flatMap((tally) => tally.undecided.map((one): Seen => ({ tally, ...one, repro: null }))),
  );
  const placeOf = (state: 'violated' | 'undecided', scenario: string, property: string): number =>
    (state === 'violated' ? violated : open)
      .slice(0, maxKinds)
      .findIndex((seen) =>
        seen.some((one) => one.property === property && one.tally.about.name === scenario),
      );
  return {
    violations: violated.slice(0, maxKinds).map((seen) => shown(seen, pages, violationCommand)),
    undecided: open.slice(0, maxKinds).map((seen) => shown(seen, pages, searchCommand)),
    placeOf,
    left: Math.max(0, violated.length - maxKinds) + Math.max(0, open.length - maxKinds),
  };
}

function grouped(all: readonly Seen[]): Seen[][] {
  const groups = group(all, (one) =>
    JSON.stringify([one.property, one.rule, one.subject ?? one.id]),
  ).values();
  const lowest = [...groups].map((seen) =>
    seen.sort((a, b) => Number(leadsCause(b)) - Number(leadsCause(a)) || a.seed - b.seed),
  );
  return lowest.sort((a, b) => a[0]!.seed - b[0]!.seed);
}

/** The finding of a cause is shown by the run that explains it best. */
function leadsCause({ tally, seed, id }: Seen): boolean {
  return tally.kinds.some(
    ({ example }) =>
      treatmentOf(example.finding).row !== undefined && example.seed === seed && example.finding.id === id,
  );
}

function shown(seen: readonly Seen[], pages: RunPages, command: (one: Seen) => string): ShownKind {
  const first = seen[0]!;
  const counts = rollup(
    seen,
    ({ length }) => length,
    ({ tally }) => tally.about.name,
  );
  const { seed, property } = first;
  const subject = subjectOf(first.tally, first);
  const scenario = first.tally.about.name;
  const smallest = smallestOf(first.tally, first);
  const message = smallest?.finding.message ?? first.message;
  const finding =
    smallest?.finding ??
    first.tally.kinds.map(({ example }) => example.finding).find((one) => one.message === message);
  return {
    property,
    ...(subject !== undefined && { subject }),
    scenario,
    seed,
    count: seen.length,
    scenarios: [...counts]
      .map(([name, count]) => ({ scenario: name, count }))
      .sort((a, b) => b.count - a.count),
    message: oneLine(message, sentenceMax),
    ...(isFailedAssertion(first) && { heading: headingOf(finding ?? first) }),
    ...(smallest?.explanation !== undefined && {
      condition: oneLine(smallest.explanation.condition, sentenceMax),
    }),
    command: smallest === undefined ? command(first) : replayCommands(smallest)[0]![1],
    ...(smallest?.shrunkFrom !== undefined && {
      shrunk: `${shrunkSentence(smallest.shrunkFrom)} ${keptFaultsSentence(smallest) ?? ''}`.trimEnd(),
    }),
    href: relative(pages.get(runKey(scenario, seed, property, subject))),
  };
}

function violationCommand({ tally, seed, repro }: Seen): string {
  const { name: scenario, file, test } = tally.about;
  return replayCommand({ scenario, seed, repro, file, test });
}

function searchCommand({ tally, seed }: Seen): string {
  const { name, file, test } = tally.about;
  return test === undefined ? `${seedCommand('run', name, file)} --seed ${seed}` : testCommand(test, seed);
}

/** An address below or beside the page; nothing with a scheme, which might be a script. */
function relative(href: string | undefined): string | null {
  return href === undefined || /^\s*[a-z][a-z0-9+.-]*:/i.test(href) ? null : href;
}
