/**
 * Combines the `expectHolds` calls of a test run into one campaign, with one entry for each call and its
 * seeds.
 */
import { passingRunOf } from '../../reports/result/sample-run.ts';
import { buildIdentity } from '../engine/project/build-identity.ts';
import { pagedOf, runPageName, runPagesFolder } from '../engine/page/page-names.ts';
import type { RunPages } from '../engine/page/run-pages.ts';
import type { CampaignTally, ScenarioTally, ViolationKind } from '../../reports/result/tally.ts';
import type { HandOver } from './vitest-hand-over.ts';

/** Most pages that are kept; with more failing calls, only the first ones get a page. */
export const pagesMax = 48;

/** @param interrupted the run was stopped before all tests were done */
export function campaignOfTests(
  handOvers: readonly HandOver[],
  { interrupted, wallMs }: { readonly interrupted: boolean; readonly wallMs: number },
): CampaignTally {
  const campaigns = handOvers.map(({ campaign }) => campaign);
  const first = Math.min(...campaigns.map((one) => one.first));
  const last = Math.max(...campaigns.map((one) => one.first + one.seeds - 1));
  const names = campaignNamesOf(handOvers);
  return {
    ...buildIdentity(),
    workers: 1,
    first,
    seeds: last - first + 1,
    shard: { index: 1, of: 1 },
    scenarios: campaigns.map((one, i) => renamed(one.scenarios[0]!, names[i]!)),
    complete: !interrupted && campaigns.every((one) => one.complete),
    interrupted,
    nondeterminism: [],
    // An interruption explains every call that has not ended.
    failures: handOvers.flatMap(({ problem: message, campaign: { first: seed }, test: { file } }, i) =>
      message === null || interrupted ? [] : [{ scenario: names[i]!, seed, message, file, trace: null }],
    ),
    reproLost: null,
    wallMs,
  };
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
    told: { ...kind.told, scenario: name },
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
    const told = tally.kinds[0]?.told;
    const violation =
      told === undefined
        ? passingRunOf(tally)
        : pagedOf({ ...told.finding, scenario: told.scenario, seed: told.seed });
    if (violation === null || (told === undefined && page === null)) continue;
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
