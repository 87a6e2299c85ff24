/**
 * The matrix of a campaign as data: scenario by property, families grouped, and folded where there are too
 * many columns.
 */
import { groups, sum } from 'd3-array';
import { counted, exact } from '../../words/figures.ts';
import { cellsOf, hasOwnColumn, type Cell } from '../../result/matrix.ts';
import { summaryOf } from '../../result/summary.ts';
import type { CampaignTally, ScenarioTally } from '../../result/tally.ts';
import { oneLine } from '../../words/visible-text.ts';
import type { CampaignKinds } from './campaign-kinds.ts';
import type {
  CampaignMatrix,
  MatrixCell,
  MatrixColumn,
  MatrixFamily,
  MatrixRow,
  RunLink,
} from './campaign-page.ts';
import { inFamilies } from './property-families.ts';

/** Columns from which on families are folded. */
export const maxColumns = 30;
const nameMax = 60;
const messageMax = 200;

const rank: { readonly [S in MatrixCell['state']]: number } = {
  violated: 5,
  undecided: 4,
  known: 3,
  'switched-off': 3,
  'not-run': 2,
  unchecked: 1,
  held: 0.5,
  'not-checked': 0,
};

/** The matrix; `kinds` are the page's, to which cells lead. */
export function matrixOf(
  { scenarios }: CampaignTally,
  kinds: CampaignKinds,
  links: readonly RunLink[] = [],
): CampaignMatrix {
  const rows = scenarios.map((tally) => ({ tally, cells: shownCells(tally, kinds) }));
  const properties = [...new Set(rows.flatMap(({ cells }) => [...cells.keys()]))];
  const worst = new Map(
    properties.map((one) => [
      one,
      Math.max(...rows.map(({ cells }) => rank[cells.get(one)?.state ?? 'not-checked'])),
    ]),
  );
  const named = scenarios.flatMap(({ about }) => about.families ?? []);
  const families = folded(properties, worst, new Map(named.map((one) => [one.property, one.family])));
  const columns = families.flatMap((family) => family.columns);
  const violating = columns.map((column) =>
    sum(scenarios, (tally) => violatingSeeds(tally, column.properties)),
  );
  const { runs, violatingRuns } = summaryOf(scenarios);
  return {
    families,
    rows: rows.map(({ tally, cells }): MatrixRow => ({
      scenario: tally.about.name,
      link: links.find(({ scenario }) => scenario === tally.about.name),
      cells: columns.map((column) => columnCell(column, tally, cells)),
      runs: tally.seeds,
      violatingRuns: violatingSeeds(tally, null),
    })),
    violating,
    runs,
    violatingRuns,
  };
}

/** Seeds that violated one of the properties, or any. */
export function violatingSeeds(tally: ScenarioTally, properties: readonly string[] | null): number {
  const seeds = tally.violations.filter((one) => properties === null || properties.includes(one.property));
  return new Set(seeds.map(({ seed }) => seed)).size;
}

/** As many families fold as must: the biggest first, but those with a violation or no verdict last. */
function folded(
  properties: readonly string[],
  worst: ReadonlyMap<string, number>,
  familyOf: ReadonlyMap<string, string>,
): MatrixFamily[] {
  const worstOf = (all: readonly string[]): number => Math.max(0, ...all.map((one) => worst.get(one) ?? 0));
  const trouble = (all: readonly string[]): number => Math.max(worstOf(all), rank.known);
  const families = inFamilies(properties, familyOf).map((family) => ({
    ...family,
    foldable: family.properties.filter((one) => !hasOwnColumn(one)),
  }));
  const order = [...families].sort(
    (a, b) => trouble(a.foldable) - trouble(b.foldable) || b.foldable.length - a.foldable.length,
  );
  const fold = new Set<string>();
  let columns = properties.length;
  for (const { name, foldable } of order) {
    if (columns <= maxColumns || foldable.length <= 1) continue;
    fold.add(name);
    columns -= foldable.length - 1;
  }
  const column = (name: string, own: readonly string[]): MatrixColumn => ({
    name,
    properties: own,
    violated: worstOf(own) === rank.violated,
  });
  return families.map(({ name, properties: own, foldable }) => {
    const single = (fold.has(name) ? own.filter(hasOwnColumn) : own).map((one) => column(one, [one]));
    const rest = `${name}, ${exact(foldable.length)} ${single.length > 0 ? 'more' : 'properties'}`;
    return { name, columns: fold.has(name) ? [...single, column(rest, foldable)] : single };
  });
}

function shownCells(tally: ScenarioTally, kinds: CampaignKinds): Map<string, MatrixCell> {
  return new Map(cellsOf(tally).map((cell) => [cell.property, shownCell(cell, tally, kinds)]));
}

function shownCell(cell: Cell, tally: ScenarioTally, kinds: CampaignKinds): MatrixCell {
  const scenario = tally.about.name;
  const where = `${oneLine(cell.property, nameMax)} in ${oneLine(scenario, nameMax)}`;
  const runs = counted(tally.seeds, 'run');
  const shown = (state: MatrixCell['state'], count: number, tip: string, kind = -1): MatrixCell => ({
    state,
    count,
    tip: `${where}: ${tip}`,
    kind,
  });
  switch (cell.state) {
    case 'violated': {
      const {
        seeds,
        kind: { example },
      } = cell;
      const said = oneLine(example.finding.message, messageMax);
      const tip = `violated in ${exact(seeds)} of ${runs}, first by seed ${example.seed}. ${said}`;
      return shown('violated', seeds, tip, kinds.placeOf('violated', scenario, cell.property));
    }
    case 'undecided': {
      const { length } = cell.searches;
      if (length === 0) return shown('not-run', 0, 'nothing was run');
      const said = oneLine(cell.searches[0]!.message, messageMax);
      const tip = `${counted(length, 'search', 'searches')} in ${runs} undecided. ${said}`;
      return shown('undecided', length, tip, kinds.placeOf('undecided', scenario, cell.property));
    }
    case 'known':
      return shown('known', cell.seeds, `known findings in ${exact(cell.seeds)} of ${runs}`);
    case 'unchecked':
      return shown('unchecked', 0, `not checked. ${oneLine(cell.why, messageMax)}`);
    case 'switched-off':
      return shown('switched-off', tally.seeds, offTip(`all ${runs}`, cell.assumes));
    case 'held': {
      const { offIn, assumes, checked } = cell;
      const amount =
        checked === undefined
          ? ''
          : `. Checked ${oneLine(checked.things, messageMax)}: ${exact(checked.count)}`;
      if (offIn === 0)
        return { ...shown('held', tally.seeds, `passed in ${runs}${amount}`), checked: checked?.count };
      const tip = `${offTip(`${exact(offIn)} of ${runs}`, assumes)}; passed in the others${amount}`;
      return { ...shown('switched-off', offIn, tip), checked: checked?.count };
    }
  }
}

function offTip(where: string, assumes: readonly string[]): string {
  const why = assumes.length === 0 ? 'an assumption' : oneLine(assumes.join(' or '), nameMax);
  return `skipped in ${where}, which break ${why}`;
}

const blank: MatrixCell = { state: 'not-checked', count: 0, tip: '', kind: -1 };

/** A folded cell has the state of its worst property, and says how many of them were checked. */
function columnCell(
  { name, properties }: MatrixColumn,
  tally: ScenarioTally,
  cells: ReadonlyMap<string, MatrixCell>,
): MatrixCell {
  const worst = properties
    .map((one) => cells.get(one) ?? blank)
    .reduce((a, b) => (rank[b.state] > rank[a.state] ? b : a), blank);
  if (properties.length === 1 || worst === blank) return worst;
  const own = cellsOf(tally).filter(({ property }) => properties.includes(property));
  const counts = {
    all: own.length,
    checked: own.filter(({ state }) => ['held', 'violated', 'known'].includes(state)).length,
    unchecked: own.filter(({ state }) => state === 'unchecked').length,
  };
  const where = `${oneLine(name, nameMax)} in ${oneLine(tally.about.name, nameMax)}`;
  const checked = `${exact(counts.checked)} of ${counted(counts.all, 'property', 'properties')} checked`;
  const detail = worst.state === 'held' ? '' : `. ${worst.tip}`;
  const tip = `${where}: ${checked} in ${counted(tally.seeds, 'run')}, ${statesOf(own)}${detail}`;
  const count = worst.state === 'violated' ? violatingSeeds(tally, properties) : worst.count;
  return { state: worst.state, count, kind: worst.kind, folded: counts, tip };
}

const stateWords: { readonly [S in Cell['state']]: string } = {
  violated: 'violated',
  undecided: 'undecided',
  known: 'known findings',
  'switched-off': 'skipped',
  unchecked: 'not checked',
  held: 'skipped in some runs',
};

/** `11 passed (not checked: reads-confirmed) (violated: vote-once)` */
function statesOf(cells: readonly Cell[]): string {
  const passed = cells.filter(({ state }) => state === 'held').length;
  const notable = cells.filter((cell) => cell.state !== 'held' || cell.offIn > 0);
  const named = groups(notable, ({ state }) => state).map(
    ([state, own]) =>
      `(${stateWords[state]}: ${oneLine(own.map(({ property }) => property).join(', '), messageMax)})`,
  );
  return [`${exact(passed)} passed`, ...named].join(' ');
}
