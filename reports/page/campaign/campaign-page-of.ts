/** Makes the page of a campaign from its tally. */
import { sum } from 'd3-array';
import { notesToAdd } from '../../terminal/unchecked-lines.ts';
import { seedCommand, shellWord } from '../../words/commands.ts';
import { counted, duration, exact, short } from '../../words/figures.ts';
import { summaryOf } from '../../result/summary.ts';
import { campaignHash, slowestOf } from '../../result/tally.ts';
import { coverageChecked, missedNotes } from '../../result/untested.ts';
import type { CampaignTally, ScenarioTally, Trouble } from '../../result/tally.ts';
import { oneLine } from '../../words/visible-text.ts';
import { distributionsOf } from './campaign-distributions.ts';
import { checkedTotals } from './campaign-checked.ts';
import { kindsOf, type RunPages } from './campaign-kinds.ts';
import { matrixOf } from './campaign-matrix.ts';
import type {
  CampaignCount,
  CampaignPage,
  FaultTotal,
  GoalTotal,
  RunLink,
  ShownTrouble,
  SlowRun,
} from './campaign-page.ts';
import { haveOwnTables, campaignVerdict } from './campaign-verdict.ts';
import { sections } from '../../layer.ts';

const maxTroubles = 6;
const messageMax = 600;

export interface CampaignPageOptions {
  /** Pages of runs, by `runKey`. */
  readonly pages?: RunPages;
  /** Each scenario links the first of its own. */
  readonly links?: readonly RunLink[];
  /** The command that was typed; else one is made that names every scenario. */
  readonly command?: string;
  /** Warnings, in sentences: for instance about pages that could not be made. */
  readonly notes?: readonly string[];
}

export function campaignPageOf(
  tally: CampaignTally,
  { pages = new Map(), links = [], command, notes = [] }: CampaignPageOptions = {},
): CampaignPage {
  const { commit, version, node, scenarios } = tally;
  const kinds = kindsOf(tally, pages);
  const matrix = matrixOf(tally, kinds, links);
  const verdict = campaignVerdict(tally, matrix);
  const [faults, goals] = [haveOwnTables(scenarios) ? [] : faultsOf(scenarios), goalTotalsOf(scenarios)];
  const troubles = [
    ...tally.nondeterminism.map((one) => shownTrouble(one, 'is not deterministic', '--verify 1/1')),
    ...tally.failures.map((one) => shownTrouble(one, 'could not be run', '--debug')),
  ];
  return {
    about: { hash: campaignHash(tally), commit, version, node },
    verdict: { ...verdict, notes: [...verdict.notes, ...notes] },
    command: command ?? commandOf(tally),
    counts: countsOf(tally, faults, goals),
    totals: totalsOf(scenarios),
    troubles: troubles.slice(0, maxTroubles),
    troublesLeft: Math.max(0, troubles.length - maxTroubles),
    sections: sections.flatMap((section) => section.campaignPage?.(scenarios) ?? []),
    hasOwnTables: haveOwnTables(scenarios),
    matrix,
    checked: checkedTotals(
      scenarios,
      matrix.families.flatMap(({ columns }) => columns).flatMap(({ properties }) => properties),
    ),
    advice: scenarios
      .filter((one) => missedNotes(one).length > 0)
      .map((one) => [`${one.about.name}: ${missedNotes(one).join('; ')}.`, ...notesToAdd(one)].join('\n')),
    violations: kinds.violations,
    undecided: kinds.undecided,
    kindsLeft: kinds.left,
    distributions: distributionsOf(tally),
    faults,
    goals,
    slowest: slowestRuns(scenarios),
  };
}

function shownTrouble(trouble: Trouble, what: string, option: string): ShownTrouble {
  const { scenario, seed, file, message } = trouble;
  return {
    scenario,
    seed,
    what,
    message: oneLine(message, messageMax),
    command: `${seedCommand('run', scenario, file)} --seed ${seed} ${option}`,
  };
}

/**
 * Runs the same seeds of the same scenarios. A file is named where they all come from it: a command takes
 * one.
 */
function commandOf({ scenarios, first, seeds, shard }: CampaignTally): string {
  if (scenarios.length === 0) return 'npx stormglass run --seeds 100';
  const tests = scenarios.flatMap(({ about }) => about.test?.file ?? []);
  if (tests.length > 0) return ['npx vitest run', ...[...new Set(tests)].map(shellWord)].join(' ');
  const files = [...new Set(scenarios.map(({ about }) => about.file))];
  // Only without --seeds does such a scenario get as many as it needs.
  const hasOwnCounts =
    scenarios.some(({ about }) => about.traits?.hasOwnSeedCount) &&
    new Set(scenarios.map((one) => one.planned)).size > 1;
  const names = scenarios.map(({ about }) => shellWord(about.name));
  return [
    'npx stormglass run',
    ...names,
    ...(files.length === 1 && files[0] != null ? [`--scenario ${shellWord(files[0])}`] : []),
    ...(hasOwnCounts ? [] : [`--seeds ${seeds}`]),
    ...(first === 1 ? [] : [`--first ${first}`]),
    ...(shard.of === 1 ? [] : [`--shard ${shard.index}/${shard.of}`]),
  ].join(' ');
}

function countsOf(
  tally: CampaignTally,
  faults: readonly FaultTotal[],
  goals: readonly GoalTotal[],
): readonly CampaignCount[] {
  const { scenarios, complete, wallMs } = tally;
  const { runs, violatingRuns, virtualUs, events } = summaryOf(scenarios);
  const troubled = tally.nondeterminism.length + tally.failures.length;
  const searches = sum(scenarios, (one) => one.undecided.length);
  const unmet = goals.filter(({ missedIn }) => missedIn.length > 0).length;
  const silent = faults.filter(({ missed }) => missed).length;
  const off = sum(scenarios, (one) => sum(one.switchedOff, ({ seeds }) => seeds));
  const noun = (count: number, one: string): string => (count === 1 ? one : `${one}s`);
  const done = complete
    ? `${noun(runs, 'run')}, complete`
    : `of ${exact(sum(scenarios, (one) => one.planned))} runs`;
  const always = (value: string, words: string, tone: CampaignCount['tone'] = 'plain'): CampaignCount[] => [
    { value, words, tone },
  ];
  const ifAny = (count: number, words: string, tone: CampaignCount['tone']): CampaignCount[] =>
    count === 0 ? [] : always(exact(count), words, tone);
  return [
    ...always(exact(scenarios.length), noun(scenarios.length, 'scenario')),
    ...always(exact(runs), done, complete ? 'plain' : 'undecided'),
    ...ifAny(troubled, 'not to be trusted', 'violation'),
    ...ifAny(violatingRuns, 'violating', 'violation'),
    ...ifAny(searches, 'undecided', 'undecided'),
    ...ifAny(unmet, `of ${counted(goals.length, 'coverage goal')} unmet`, 'undecided'),
    ...ifAny(
      silent,
      `of ${counted(faults.length, 'kind of fault', 'kinds of fault')} never occurred`,
      'undecided',
    ),
    ...ifAny(off, `${noun(off, 'check')} skipped because of a broken assumption`, 'plain'),
    ...always(duration(virtualUs), `virtual in ${duration(wallMs * 1000)}`),
    ...always(short(events), 'events'),
  ];
}

/** What the runs did, in the words of the terminal. */
function totalsOf(scenarios: readonly ScenarioTally[]): readonly CampaignCount[] {
  if (scenarios.length === 0) return [];
  const { operations, operationsChecked, crashes, partitions, messagesLost } = summaryOf(scenarios);
  const total = (count: number, one: string, many: string): CampaignCount => ({
    value: exact(count),
    words: count === 1 ? one : many,
    tone: 'plain',
  });
  const checked = 'of them checked for linearizability';
  const ofOperations = [
    total(operations, 'operation', 'operations'),
    ...(operationsChecked === 0 ? [] : [total(operationsChecked, checked, checked)]),
  ];
  // For programs, the terminal lists the episodes of each fault instead, as the table of faults does.
  if (scenarios.every(({ about }) => about.traits?.showsByNotes === true)) return ofOperations;
  return [
    ...ofOperations,
    total(crashes, 'crash', 'crashes'),
    total(partitions, 'partition', 'partitions'),
    total(messagesLost, 'message lost', 'messages lost'),
  ];
}

/** The classes that fired most first; those that never did before them. */
function faultsOf(scenarios: readonly ScenarioTally[]): readonly FaultTotal[] {
  const totals = new Map<string, { fired: number; missed: boolean }>();
  for (const tally of scenarios) {
    for (const [name, fired] of Object.entries(tally.faults)) {
      const total = totals.get(name) ?? { fired: 0, missed: false };
      totals.set(name, {
        fired: total.fired + fired,
        missed: total.missed || (fired === 0 && coverageChecked(tally)),
      });
    }
  }
  const most = Math.max(1, ...[...totals.values()].map(({ fired }) => fired));
  return [...totals]
    .map(([name, total]) => ({ name, ...total, length: Math.log1p(total.fired) / Math.log1p(most) }))
    .sort((a, b) => Number(b.missed) - Number(a.missed) || b.fired - a.fired);
}

/** Unmet ones first, then those that came most often. */
function goalTotalsOf(scenarios: readonly ScenarioTally[]): readonly GoalTotal[] {
  const sentences = new Map(
    scenarios.flatMap(({ about }) =>
      (about.goalSentences ?? []).map((one) => [one.name, one.sentence] as const),
    ),
  );
  const totals = new Map<string, { hits: number; missedIn: string[] }>();
  for (const tally of scenarios) {
    for (const [name, hits] of Object.entries(tally.goalHits)) {
      const total = totals.get(name) ?? { hits: 0, missedIn: [] };
      if (hits === 0 && coverageChecked(tally)) total.missedIn.push(tally.about.name);
      totals.set(name, { ...total, hits: total.hits + hits });
    }
  }
  return [...totals]
    .map(([name, total]) => ({ name, sentence: sentences.get(name) ?? null, ...total }))
    .sort((a, b) => Number(b.missedIn.length > 0) - Number(a.missedIn.length > 0) || b.hits - a.hits);
}

function slowestRuns(scenarios: readonly ScenarioTally[]): readonly SlowRun[] {
  return scenarios.reduce<readonly SlowRun[]>(
    (slowest, { about, slowest: own }) =>
      slowestOf(
        slowest,
        own.map((one) => ({ scenario: about.name, ...one })),
      ),
    [],
  );
}
