/**
 * Combines the `expectHolds` calls of a test run into one campaign, with one entry for each call and its
 * seeds.
 */
import { passingRunOf } from '../../reports/result/sample-run.ts';
import { buildIdentity } from '../engine/project/build-identity.ts';
import { pagedOf, runPageName, runPagesFolder } from '../engine/page/page-names.ts';
import type { RunPages } from '../engine/page/run-pages.ts';
import type { CampaignTally, ScenarioTally, ViolationKind } from '../../reports/result/tally.ts';
import { emptyTally } from '../../reports/result/tally.ts';
import { verdictOf } from '../../reports/result/verdict.ts';
import { counted } from '../../reports/words/figures.ts';
import type { HandOver } from './vitest-hand-over.ts';

/** Most pages that are kept; with more failing calls, only the first ones get a page. */
export const pagesMax = 48;

/** A test, or a whole file, that Vitest has failed. */
export interface FailedTest {
  readonly file: string;
  /** A sentence. */
  readonly what: string;
}

interface TestRun {
  /** The run was stopped before all tests were done. */
  readonly interrupted: boolean;
  readonly wallMs: number;
  readonly failed?: readonly FailedTest[];
}

export function campaignOfTests(
  handOvers: readonly HandOver[],
  { interrupted, wallMs, failed = [] }: TestRun,
): CampaignTally {
  const campaigns = handOvers.map(({ campaign }) => campaign);
  const first = Math.min(...campaigns.map((one) => one.first));
  const last = Math.max(...campaigns.map((one) => one.first + one.seeds - 1));
  const names = campaignNamesOf(handOvers);
  const scenarios = handOvers.map(({ campaign, problem }, i) => {
    const tally = renamed(campaign.scenarios[0]!, names[i]!);
    // An interruption explains every call that has not ended.
    return problem === null || interrupted ? tally : withoutVerdict(tally, problem);
  });
  const all: CampaignTally = {
    ...buildIdentity(),
    workers: 1,
    first,
    seeds: last - first + 1,
    shard: { index: 1, of: 1 },
    scenarios,
    complete: !interrupted && campaigns.every((one) => one.complete),
    interrupted,
    nondeterminism: [],
    failures: [],
    reproLost: null,
    wallMs,
  };
  return verdictOf(all) === 'held' ? { ...all, scenarios: [...scenarios, ...entriesOf(failed, first)] } : all;
}

/** A test may have failed before it called `expectHolds`, for example because its scenario was refused. */
function entriesOf(failed: readonly FailedTest[], first: number): readonly ScenarioTally[] {
  return [...Map.groupBy(failed, ({ file }) => file)].map(([file, [one, ...others]]) => {
    const about = {
      name: file,
      file,
      line: null,
      minSeeds: 0,
      properties: [],
      faults: [],
      goals: [],
      assumptions: [],
      digest: null,
    };
    const more =
      others.length === 0
        ? ''
        : ` So ${others.length === 1 ? 'has' : 'have'} ${counted(others.length, 'more test')}.`;
    const message = `${one?.what}${more} A call of expectHolds there may be missing from this report. See the output of Vitest.`;
    return withoutVerdict(emptyTally(about, first, 0), message);
  });
}

function withoutVerdict(tally: ScenarioTally, message: string): ScenarioTally {
  const open = { seed: tally.firstSeed + tally.seeds, property: 'expectHolds', message };
  return { ...tally, undecided: [...tally.undecided, open] };
}

/**
 * Names of the entries: the scenario; with the test if several calls run the same scenario; with a number if
 * that is not unique either.
 */
export function campaignNamesOf(handOvers: readonly HandOver[]): readonly string[] {
  const plain = handOvers.map(({ campaign }) => campaign.scenarios[0]!.about.name);
  const tested = handOvers.map(({ test }, i) =>
    count(plain, plain[i]!) === 1 ? plain[i]! : `${plain[i]!} (${test.name || test.file})`,
  );
  const seen = new Map<string, number>();
  return tested.map((name) => {
    const nth = (seen.get(name) ?? 0) + 1;
    seen.set(name, nth);
    return nth === 1 ? name : `${name} #${nth}`;
  });
}

function count(names: readonly string[], name: string): number {
  return names.filter((one) => one === name).length;
}

function renamed(tally: ScenarioTally, name: string): ScenarioTally {
  const kinds = tally.kinds.map((kind): ViolationKind => ({
    ...kind,
    example: { ...kind.example, scenario: name },
    ...(kind.smallest !== undefined && { smallest: { ...kind.smallest, scenario: name } }),
  }));
  return { ...tally, about: { ...tally.about, name }, kinds };
}

/** Links the pages of the calls and keeps each with `write`; for calls without a page, says why. */
export function pagesOfTests(
  handOvers: readonly HandOver[],
  write: (folder: string, name: string, text: string) => void,
): RunPages {
  const names = campaignNamesOf(handOvers);
  const links: RunPages['links'][number][] = [];
  const missing: RunPages['missing'][number][] = [];
  for (const [i, { campaign, page, pageProblem }] of handOvers.entries()) {
    const tally = renamed(campaign.scenarios[0]!, names[i]!);
    const example = tally.kinds[0]?.example;
    const violation =
      example === undefined
        ? passingRunOf(tally)
        : pagedOf({ ...example.finding, scenario: example.scenario, seed: example.seed });
    if (violation === null || (example === undefined && page === null)) continue;
    const name = runPageName(violation);
    const problem = links.length >= pagesMax ? `only the first ${pagesMax} have a page` : pageProblem;
    try {
      if (page === null || problem !== null) throw new Error(problem ?? 'it was not made');
      write(runPagesFolder, name, page);
      links.push({ ...violation, href: `${runPagesFolder}/${name}` });
    } catch (error) {
      missing.push({ ...violation, problem: error instanceof Error ? error.message : String(error) });
    }
  }
  return { links, missing, interrupted: false };
}
