/**
 * The result of a campaign in one sentence: properties violated, held and undecided, each counted once over
 * all scenarios.
 */
import { groups, sum } from 'd3-array';
import { counted, exact } from '../../words/figures.ts';
import type { CampaignTally, ScenarioTally } from '../../result/tally.ts';
import { checkedRunsIn, inWords, missedIn } from '../../result/untested.ts';
import { verdictOf, type Verdict } from '../../result/verdict.ts';
import type { CampaignMatrix, CampaignVerdict, MatrixCell } from './campaign-page.ts';
import { cellsOf } from '../../result/matrix.ts';
import { noFailureTitle, NOT_THIS_PROJECT, whatIsLeft, whatWeakens } from '../../terminal/no-failure.ts';

const labels: { readonly [V in Verdict]: string } = {
  held: 'Passed',
  'coverage-not-met': 'Coverage not met',
  undecided: 'Undecided',
  violated: 'Violated',
  'internal-error': 'Internal error',
  nondeterministic: 'Not deterministic',
  interrupted: 'Interrupted',
};

const untestedListedMax = 3;

export function campaignVerdict(tally: CampaignTally, matrix: CampaignMatrix): CampaignVerdict {
  const state = verdictOf(tally);
  const planned = sum(tally.scenarios, (one) => one.planned);
  if (matrix.runs === 0) {
    return {
      state: state === 'interrupted' || tally.failures.length > 0 ? state : 'empty',
      label: state === 'interrupted' ? labels.interrupted : 'Nothing was run',
      sentence:
        tally.scenarios.length === 0 ? 'No scenario was run' : `None of ${counted(planned, 'run')} was done`,
      notes: notesOf(tally),
    };
  }
  const counts = properties(tally);
  const runs = { ...matrix, runs: state === 'held' ? sum(tally.scenarios, checkedRunsIn) : matrix.runs };
  const sentence = haveOwnTables(tally.scenarios)
    ? mistakesSentence(tally, runs)
    : propertiesSentence({ ...counts, all: sum(Object.values(counts)) }, runs) + partlyChecked(tally);
  if (state !== 'held')
    return { state, label: labels[state], sentence: leading(tally, sentence), notes: notesOf(tally) };
  const left = (whatWeakens(tally) + whatIsLeft(tally)).trim();
  return {
    state,
    label: noFailureTitle(tally),
    sentence,
    notes: [...(left === '' ? [] : [left]), ...notesOf(tally)],
  };
}

export function haveOwnTables(scenarios: readonly ScenarioTally[]): boolean {
  return scenarios.length > 0 && scenarios.every(({ about }) => about.traits?.hasOwnTable);
}

function mistakesSentence({ scenarios }: CampaignTally, { runs }: CampaignMatrix): string {
  const [found, known] = [
    sum(scenarios, ({ kinds }) => kinds.length),
    sum(scenarios, (one) => one.known?.length),
  ];
  const noun = known > 0 ? 'new mistake' : 'mistake';
  return `${found === 0 ? `No ${noun}` : counted(found, noun)} in ${counted(runs, 'run')}`;
}

interface Counts {
  readonly violated: number;
  readonly undecided: number;
  readonly known: number;
  readonly unchecked: number;
  readonly off: number;
  readonly passed: number;
  readonly all: number;
}

/**
 * Each property by the worst that came of it anywhere; one that was switched off everywhere never counts as
 * held.
 */
function properties({ scenarios }: CampaignTally): Omit<Counts, 'all'> {
  const states = new Map<string, MatrixCell['state']>();
  const rank = { 'switched-off': 0, unchecked: 1, held: 2, known: 3, undecided: 4, violated: 5 } as const;
  for (const tally of scenarios) {
    for (const { property, state } of cellsOf(tally)) {
      const worst = states.get(property) as keyof typeof rank | undefined;
      if (worst === undefined || rank[state] > rank[worst]) states.set(property, state);
    }
  }
  const count = (state: MatrixCell['state']): number =>
    [...states.values()].filter((one) => one === state).length;
  return {
    violated: count('violated'),
    undecided: count('undecided'),
    known: count('known'),
    unchecked: count('unchecked'),
    off: count('switched-off'),
    passed: count('held'),
  };
}

/** `3 of 26 properties were violated, in 20 of 12,000 runs; 22 held, 1 is undecided` */
function propertiesSentence(counts: Counts, { runs, violatingRuns }: CampaignMatrix): string {
  const { violated, undecided, known, unchecked, off, passed, all } = counts;
  const were = (count: number): string => (count === 1 ? 'was' : 'were');
  const are = (count: number): string => (count === 1 ? 'is' : 'are');
  const of = (count: number): string => `${exact(count)} of ${counted(all, 'property', 'properties')}`;
  const rest = [
    ...(passed > 0 && violated + undecided > 0 ? [`${exact(passed)} passed`] : []),
    ...(undecided > 0 && violated > 0 ? [`${exact(undecided)} ${are(undecided)} undecided`] : []),
    ...(known > 0 ? [`${exact(known)} ${known === 1 ? 'has' : 'have'} known findings`] : []),
    ...(unchecked > 0 ? [`${exact(unchecked)} ${were(unchecked)} not checked`] : []),
    ...(off > 0 ? [`${exact(off)} ${were(off)} skipped`] : []),
  ].join(', ');
  const more = rest === '' ? '' : `; ${rest}`;
  if (violated > 0) {
    return `${of(violated)} ${were(violated)} violated, in ${exact(violatingRuns)} of ${counted(runs, 'run')}${more}`;
  }
  if (undecided > 0)
    return `${of(undecided)} ${are(undecided)} undecided after ${counted(runs, 'run')}${more}`;
  if (passed === all) {
    const which = all === 1 ? 'The one property' : `All ${exact(all)} properties`;
    return `${which} passed in ${counted(runs, 'run')}`;
  }
  return `${of(passed)} passed in ${counted(runs, 'run')}${more}`;
}

/** A property counts as passed if one scenario has checked it, so the sentence must admit the others. */
function partlyChecked({ scenarios }: CampaignTally): string {
  const count = groups(scenarios.flatMap(cellsOf), ({ property }) => property)
    .map(([, cells]) => cells.map(({ state }) => state))
    .filter((states) => states.includes('held') && states.includes('unchecked')).length;
  return count === 0
    ? ''
    : `; ${exact(count)} ${count === 1 ? 'was' : 'were'} checked in only some scenarios`;
}

/** Problems that outweigh the properties come first. */
function leading(tally: CampaignTally, sentence: string): string {
  const { nondeterminism, failures } = tally;
  if (nondeterminism.length > 0) {
    return `${counted(nondeterminism.length, 'seed')} did not repeat exactly, so no result here can be trusted`;
  }
  if (failures.length > 0) {
    return `Stormglass could not finish ${counted(failures.length, 'run')}`;
  }
  return sentence;
}

/** The first few reasons for which too little was tested. */
function untestedNotes(scenarios: readonly ScenarioTally[]): readonly string[] {
  return scenarios
    .flatMap((one) => missedIn(one).map((reason) => `Of ${one.about.name.slice(0, 80)}: ${inWords(reason)}.`))
    .slice(0, untestedListedMax);
}

function notesOf(tally: CampaignTally): readonly string[] {
  const { scenarios, complete, interrupted, reproLost } = tally;
  const runs = sum(scenarios, (one) => one.seeds);
  const planned = sum(scenarios, (one) => one.planned);
  const idle = scenarios.filter((one) => one.seeds === 0).length;
  const state = verdictOf(tally);
  const untrusted = tally.nondeterminism.length + tally.failures.length > 0;
  return [
    ...(tally.isFallback === true ? [NOT_THIS_PROJECT] : []),
    ...(untrusted && runs > 0 ? ['The figures below were counted nevertheless.'] : []),
    ...(complete
      ? []
      : [
          `${interrupted ? 'It was interrupted' : 'It was cut short'}: ${exact(runs)} of ${counted(planned, 'run')} done.`,
        ]),
    ...(idle > 0 && runs > 0 ? [`Of ${counted(idle, 'scenario')} no seed was run.`] : []),
    ...(state === 'coverage-not-met'
      ? [
          'Nothing was violated, but the runs missed something that a scenario requires.',
          ...untestedNotes(scenarios),
        ]
      : []),
    ...(reproLost === null
      ? []
      : [
          `Repro files are missing: ${reproLost.slice(0, 400)} To replay a failure, give replay its scenario and --seed.`,
        ]),
  ];
}
