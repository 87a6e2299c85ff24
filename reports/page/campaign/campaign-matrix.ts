/**
 * The matrix of a campaign as data: scenario by property, families grouped, and folded where there are too
 * many columns.
 */
import { sum } from 'd3-array';
import { counted, exact } from '../../words/figures.ts';
import { cellsOf, type Cell } from '../../result/matrix.ts';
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
  held: 1,
  'not-judged': 0.5,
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
  return {
    families,
    rows: rows.map(({ tally, cells }): MatrixRow => ({
      scenario: tally.about.name,
      link: links.find(({ scenario }) => scenario === tally.about.name),
      cells: columns.map((column) => columnCell(column, cells)),
      runs: tally.seeds,
      violatingRuns: violatingSeeds(tally, null),
    })),
    violating,
    runs: sum(scenarios, (tally) => tally.seeds),
    violatingRuns: sum(scenarios, (tally) => violatingSeeds(tally, null)),
  };
}

/** Seeds that violated one of the properties, or any. */
export function violatingSeeds(tally: ScenarioTally, properties: readonly string[] | null): number {
  const seeds = tally.violations.filter((one) => properties === null || properties.includes(one.property));
  return new Set(seeds.map(({ seed }) => seed)).size;
}

/** As many families fold as must: those in which nothing stands out first, the biggest first. */
function folded(
  properties: readonly string[],
  worst: ReadonlyMap<string, number>,
  familyOf: ReadonlyMap<string, string>,
): MatrixFamily[] {
  const violated = (all: readonly string[]): boolean => all.some((one) => worst.get(one) === rank.violated);
  const families = inFamilies(properties, familyOf);
  const worstOf = (all: readonly string[]): number => Math.max(...all.map((one) => worst.get(one) ?? 0));
  const order = [...families].sort(
    (a, b) => worstOf(a.properties) - worstOf(b.properties) || b.properties.length - a.properties.length,
  );
  const fold = new Set<string>();
  let columns = properties.length;
  for (const { name, properties: own } of order) {
    if (columns <= maxColumns || own.length === 1) continue;
    fold.add(name);
    columns -= own.length - 1;
  }
  return families.map(({ name, properties: own }) => ({
    name,
    columns: (fold.has(name)
      ? [{ name: `${name}, ${counted(own.length, 'property', 'properties')}`, properties: own }]
      : own.map((one) => ({ name: one, properties: [one] }))
    ).map((column): MatrixColumn => ({ ...column, violated: violated(column.properties) })),
  }));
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
        kind: { told },
      } = cell;
      const said = oneLine(told.finding.message, messageMax);
      const tip = `violated in ${exact(seeds)} of ${runs}, first by seed ${told.seed}. ${said}`;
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
    case 'not-judged':
      return shown('not-judged', 0, `not checked. ${oneLine(cell.why, messageMax)}`);
    case 'switched-off':
      return shown('switched-off', tally.seeds, offTip(`all ${runs}`, cell.assumes));
    case 'held': {
      const { offIn, assumes, judged: checked } = cell;
      const amount =
        checked === undefined
          ? ''
          : `. Checked ${oneLine(checked.things, messageMax)}: ${exact(checked.count)}`;
      if (offIn === 0)
        return { ...shown('held', tally.seeds, `passed in ${runs}${amount}`), judged: checked?.count };
      const tip = `${offTip(`${exact(offIn)} of ${runs}`, assumes)}; passed in the others${amount}`;
      return { ...shown('switched-off', offIn, tip), judged: checked?.count };
    }
  }
}

function offTip(where: string, assumes: readonly string[]): string {
  const why = assumes.length === 0 ? 'an assumption' : oneLine(assumes.join(' or '), nameMax);
  return `skipped in ${where}, which break ${why}`;
}

const blank: MatrixCell = { state: 'not-checked', count: 0, tip: '', kind: -1 };

/** The cell of a column; of a folded one the worst, with the names of those that checked nothing. */
function columnCell({ properties }: MatrixColumn, cells: ReadonlyMap<string, MatrixCell>): MatrixCell {
  const shown = properties
    .map((one) => cells.get(one) ?? blank)
    .reduce((worst, cell) => (rank[cell.state] > rank[worst.state] ? cell : worst), blank);
  const unchecked = properties.filter((one) => cells.get(one)?.state === 'not-judged');
  if (properties.length === 1 || unchecked.length === 0) return shown;
  return { ...shown, tip: `${shown.tip} (not checked: ${oneLine(unchecked.join(', '), messageMax)})` };
}
