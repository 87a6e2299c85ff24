/**
 * A campaign in Markdown, for the summary of a job and for a merge request: verdict, matrix, then each kind
 * of violation with its text and its sequence diagram. At most 60 kB: a comment of GitHub takes 65,536
 * characters.
 */
import { byHeadline } from '../../properties/finding.ts';
import { boundedKind, withoutMiddle } from './bounded-violation.ts';
import { counted, exact } from '../words/figures.ts';
import { asItIs, formatForCheckout, type InRepository } from './for-checkout.ts';
import { codeName, fenced } from './markdown-text.ts';
import { cellsOf, hasOwnColumn, coverageOf, type Cell } from '../result/matrix.ts';
import { sequenceDiagram } from './sequence-diagram.ts';
import { headingOf } from '../words/heading.ts';
import { style } from '../words/style.ts';
import { campaignHash, shownRun } from '../result/tally.ts';
import type { CampaignTally, ScenarioTally, ViolationKind } from '../result/tally.ts';
import { formatWarnings } from '../terminal/warnings.ts';
import { formatFigures, formatHeader, formatTroubles, verdictSentence } from '../terminal/terminal.ts';
import { verdictOf, type Verdict } from '../result/verdict.ts';
import { cut } from '../words/visible-text.ts';
import { noFailureTitle } from '../terminal/no-failure.ts';
import { sections } from '../layer.ts';

const plain = style(false);
export const maxBytes = 60_000;
/** Bytes kept for the sentence that names what is left out. */
const tailBytes = 6_000;
const maxRows = 50;
const maxColumns = 10;
const maxBlock = 6_000;
/** A violation has more room, because its timeline stands in the middle, where a long block is cut. */
const maxBlockOfViolation = 16_000;
const maxLine = 400;
const maxNamed = 10;

const titles: { readonly [V in Verdict]: string } = {
  held: '✓ Passed',
  'coverage-not-met': '? Coverage not met',
  undecided: '? Undecided',
  violated: '✗ Violated',
  'internal-error': '✗ Internal error',
  nondeterministic: '✗ Not deterministic',
  interrupted: '? Interrupted',
};

function titleOf(campaign: CampaignTally): string {
  const verdict = verdictOf(campaign);
  if (verdict !== 'held') return titles[verdict];
  const title = noFailureTitle(campaign);
  return `${['Passed', 'No mistake'].includes(title) ? '✓' : '?'} ${title}`;
}

interface Section {
  readonly kind: ViolationKind;
  readonly runs: number;
}

/** The file `summary.md`. Texts of any length and characters; what does not fit is left out, and said so. */
export function formatMarkdown(campaign: CampaignTally, inRepository: InRepository = asItIs): string {
  const { commit, scenarios } = campaign;
  const troubles = formatTroubles(campaign, plain);
  const warnings = scenarios.flatMap((tally) => formatWarnings(tally, plain));
  const parts = [
    `## ${titleOf(campaign)}`,
    verdictSentence(campaign),
    `${codeSpan(formatHeader(campaign))} · commit ${codeName(commit)} · hash ${codeName(campaignHash(campaign))}`,
    ...sections.flatMap((section) => section.markdown?.(scenarios) ?? []),
    ...(scenarios.every(({ about }) => about.traits?.hasOwnTable) ? [] : matrix(scenarios)),
    block(formatFigures(campaign)),
    ...(troubles.length === 0 ? [] : [block(troubles)]),
    ...(warnings.length === 0 ? [] : ['### ? Warnings', block(warnings.slice(0, -1))]),
  ];
  const kinds: Section[] = scenarios
    .flatMap((tally) => tally.kinds.map((kind) => ({ kind, runs: tally.seeds })))
    .sort(
      (a, b) =>
        a.kind.example.seed - b.kind.example.seed ||
        byHeadline(a.kind.example.finding, b.kind.example.finding),
    );
  return withinBounds(parts, kinds, (reported) => formatViolation(reported, campaign, inRepository));
}

/** The header holds nothing of unknown origin but the versions of Node. */
const codeSpan = (text: string): string => `\`${text.replaceAll('`', "'")}\``;

function block(lines: readonly string[], max = maxBlock): string {
  const short = lines.map((line) => cut(line, maxLine));
  return fenced('text', withoutMiddle(short, max));
}

/** As many violations as fit, lowest seed first, and the names of those that do not. */
function withinBounds(
  parts: readonly string[],
  kinds: readonly Section[],
  format: (reported: Section) => string,
): string {
  const size = (text: string): number => new TextEncoder().encode(text).length;
  let text = parts.join('\n\n');
  const left: Section[] = [];
  for (const one of kinds) {
    const output = `\n\n${format(one)}`;
    if (left.length === 0 && size(text) + size(output) <= maxBytes - tailBytes) text += output;
    else left.push(one);
  }
  return `${text}${leftOut(left)}\n`;
}

function leftOut(left: readonly Section[]): string {
  if (left.length === 0) return '';
  const names = left.slice(0, maxNamed).map(({ kind }) => nameOf(kind));
  const more = left.length > maxNamed ? `, and ${exact(left.length - maxNamed)} more` : '';
  return `\n\n${counted(left.length, 'further kind')} of violation did not fit into ${exact(maxBytes / 1000)} kB and ${left.length === 1 ? 'is' : 'are'} not shown: ${names.join(', ')}${more}. They are in \`junit.xml\` and \`result.json\`.`;
}

function nameOf(kind: ViolationKind): string {
  const { finding } = shownRun(kind);
  return `${codeName(headingOf({ ...finding, property: kind.property }))} in ${codeName(kind.example.scenario)}`;
}

function formatViolation(
  { kind, runs }: Section,
  campaign: CampaignTally,
  inRepository: InRepository,
): string {
  const { example } = kind;
  const bounded = boundedKind(kind);
  const lines = formatForCheckout(bounded, runs, campaign, inRepository).slice(2);
  return [
    `### ✗ ${nameOf(kind)}, seed ${example.seed}`,
    block(lines, maxBlockOfViolation),
    fenced('mermaid', [sequenceDiagram(shownRun(bounded))]),
  ].join('\n\n');
}

const rank: { readonly [S in Cell['state']]: number } = {
  violated: 0,
  undecided: 1,
  known: 2,
  'switched-off': 2,
  unchecked: 2,
  held: 3,
};
const isPlain = (cell: Cell): boolean => cell.state === 'held' && cell.offIn === 0;

/**
 * Scenario × property. A column for each property that did not simply hold everywhere, worst first, and for
 * those that always have one. The others share one. A row for each scenario; where there are too many,
 * those that held go first.
 */
function matrix(scenarios: readonly ScenarioTally[]): string[] {
  const rows = scenarios.map((tally) => ({ tally, cells: cellsOf(tally) }));
  const worst = new Map<string, number>();
  for (const { cells } of rows) {
    for (const cell of cells) {
      // There may be dozens of these. The lines below the table name them.
      if (cell.state === 'unchecked') continue;
      if (!isPlain(cell)) worst.set(cell.property, Math.min(worst.get(cell.property) ?? 3, rank[cell.state]));
    }
  }
  const notable = [...worst]
    .sort(([, a], [, b]) => a - b)
    .slice(0, maxColumns)
    .map(([property]) => property);
  const all = rows.flatMap(({ cells }) => cells.map(({ property }) => property));
  const named = [...new Set([...notable, ...all.filter(hasOwnColumn)])];
  const shown = new Set(
    rows.length <= maxRows
      ? rows
      : [...rows].sort((a, b) => worstOf(a.cells) - worstOf(b.cells)).slice(0, maxRows),
  );
  const left = rows.filter((row) => !shown.has(row)).map(({ cells }) => cells);
  const head = [
    'scenario',
    'seeds',
    ...named.map(codeName),
    named.length === 0 ? 'properties' : 'others',
    'coverage',
  ];
  const table = [
    tableRow(head),
    tableRow(head.map(() => '---')),
    ...rows.filter((row) => shown.has(row)).map(({ tally, cells }) => matrixRow(tally, cells, named)),
  ];
  return [
    table.join('\n'),
    '✓ passed · ✗ violated (seeds) · ? undecided (searches) · – skipped (seeds) · · not checked yet · blank: not in this scenario',
    ...(left.length === 0 ? [] : [formatLeftRows(left)]),
  ];
}

function formatLeftRows(rows: readonly (readonly Cell[])[]): string {
  const unchecked = rows.filter((cells) => cells.some(({ state }) => state === 'unchecked')).length;
  const left = `${counted(rows.length, 'further scenario')} with no worse result ${rows.length === 1 ? 'is' : 'are'} not shown.`;
  return unchecked === 0 ? left : `${left} In ${exact(unchecked)} of them, a property was not checked.`;
}

const tableRow = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
const worstOf = (cells: readonly Cell[]): number => Math.min(3, ...cells.map((cell) => rank[cell.state]));

function matrixRow(tally: ScenarioTally, cells: readonly Cell[], named: readonly string[]): string {
  const seeds =
    tally.seeds === tally.planned ? exact(tally.seeds) : `${exact(tally.seeds)} of ${exact(tally.planned)}`;
  const own = named.map((property) => {
    const cell = cells.find((one) => one.property === property);
    return cell === undefined ? '' : formatCell(cell);
  });
  const others = cells.filter((cell) => !named.includes(cell.property));
  return tableRow([codeName(tally.about.name), seeds, ...own, formatOthers(others), formatCoverage(tally)]);
}

function formatCell(cell: Cell): string {
  switch (cell.state) {
    case 'violated':
      return `✗ ${exact(cell.seeds)}`;
    case 'undecided':
      return cell.searches.length === 0 ? '?' : `? ${exact(cell.searches.length)}`;
    case 'known':
      return `known findings in ${counted(cell.seeds, 'seed')}`;
    case 'switched-off':
      return '–';
    case 'unchecked':
      return 'not checked';
    case 'held':
      return cell.offIn === 0 ? '✓' : `✓ (– ${exact(cell.offIn)})`;
  }
}

function formatOthers(cells: readonly Cell[]): string {
  const marks: { readonly [S in Cell['state']]: string } = {
    violated: '✗',
    undecided: '?',
    known: 'known findings:',
    'switched-off': '–',
    unchecked: 'not checked:',
    held: '✓',
  };
  return (Object.keys(marks) as Cell['state'][])
    .map((state) => ({ state, count: cells.filter((cell) => cell.state === state).length }))
    .filter(({ count }) => count > 0)
    .map(({ state, count }) => `${marks[state]} ${exact(count)}`)
    .join(', ');
}

function formatCoverage(tally: ScenarioTally): string {
  const coverage = coverageOf(tally);
  if (coverage === null) return '';
  if (coverage.state === 'met') return '✓';
  return coverage.state === 'unchecked' ? '·' : `? ${exact(coverage.untried.length)} not covered`;
}
