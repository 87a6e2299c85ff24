/**
 * Puts a report card into words, so that the terminal, Markdown and the page of a campaign show the same. A
 * card is a table with a row for each kind of fault, and a column for each promise of the user's lock. A row
 * consists either of *scripts*, which inject its fault at each step of the library, or of random *samples*.
 */
import {
  CARD_SECTION,
  REFUSED_WRITES,
  type CardColumn,
  type CardLayout,
} from '../../../properties/programs/data/card.ts';
import { counted, exact } from '../../words/figures.ts';
import { longestIn } from './time-counts.ts';
import type { ScenarioTally } from '../../result/tally.ts';
import {
  cellsLeft,
  cellsOfCard,
  hasTokens,
  longestUsIn,
  SCRIPTS_LEFT,
  type CardCell,
  cardOf,
} from './cells.ts';
import { detailsOf, FENCED_LEGEND } from './failures.ts';
import type { Library } from './limit-words.ts';
import { notesOf, type NoteDraft } from './notes.ts';
import { lengthWords, openingOf } from './opening.ts';
import {
  calmWaitOf,
  longestOfCard,
  replayOfSeed,
  seedsOfTimes,
  timesLegend,
  timesOf,
  timeTitles,
  timeWords,
} from './times.ts';

export interface ShownCell {
  /** It is `none` in the columns that show a time, such as "longest wait". */
  readonly answer: CardCell['answer'] | 'none';
  /**
   * The time or the answer. If not all scripts of the row have checked the cell, the word is `passed` for
   * those that have, or `not tried` if none has run.
   */
  readonly word: string;
  /** `6`, `2 of 6`, or `at 7 of 7 steps`. Empty if it has no run. */
  readonly runs: string;
  /** The same for narrow columns: `6`, or `2/6`. */
  readonly shortRuns: string;
  /** Says more of a failure: `fenced`, `crash`. */
  readonly details: readonly string[];
  /** The marks of the notes that explain it. */
  readonly marks: readonly string[];
}

/** Explains the cells that have its mark. */
export interface CardNote extends Omit<NoteDraft, 'cells' | 'finding'> {
  readonly mark: string;
}

export interface RowGroup<Cell> {
  /** Empty if the card has only samples. */
  readonly heading: string;
  readonly rows: readonly { readonly title: string; readonly cells: readonly Cell[] }[];
}

export interface ShownCard {
  readonly title: string;
  /** The verdict. */
  readonly opening: string;
  readonly columns: readonly string[];
  readonly groups: readonly RowGroup<ShownCell>[];
  readonly notes: readonly CardNote[];
  /** Sentences that say how to read it. */
  readonly legend: string;
  /** Says how to replay each wait and each overlap. It may be empty. */
  readonly seedsOfTimes: string;
}

type Row = CardLayout['rows'][number];

const columnTitles: { readonly [Column in CardColumn]: string } = {
  exclusion: 'exclusion',
  fencing: 'fencing',
  early: 'nobody early',
  generations: 'generations',
  progress: 'progress',
  errors: 'crashes, rejections',
};

const headings = {
  steps: 'Scripts, one for each step',
  outages: 'Scripts for faults of servers',
  samples: 'Random samples',
};

const BARE = { runs: '', shortRuns: '', details: [], marks: [] };

export function inBrackets(marks: readonly string[]): string {
  return `[${marks.join(',')}]`;
}

/** Null unless the scenario has a card. @param cite writes the marks of notes in a sentence */
export function shownCard(tally: ScenarioTally, cite = inBrackets): ShownCard | null {
  const { name } = tally.about;
  const card = cardOf(tally.about);
  if (card === undefined) return null;
  const cells = cellsOfCard(tally);
  const library = libraryOf(tally, card);
  const drafts = notesOf(cells, tally, card, library);
  const blind = card.blind.map(({ why }): NoteDraft => ({
    answer: 'not checked',
    text: why,
    replays: [],
    cells: [],
  }));
  const notes = [...drafts, ...blind].map((draft, i) => ({ ...draft, mark: markAt(i) }));
  const { counters } = tally;
  const times = timesOf(card);
  const timeCells = (row: string): readonly ShownCell[] =>
    times.map((time) => ({ ...BARE, answer: 'none', word: timeWords(longestIn(time, row, counters)?.us) }));
  const shownCell = (cell: CardCell, row: Row): ShownCell => ({
    answer: cell.answer,
    ...wordsOf(cell, row),
    details: detailsOf(cell, { card, cells, counters }),
    marks: notes.filter((note) => note.cells.includes(cell)).map(({ mark }) => mark),
  });
  const shownRow = (row: Row): RowGroup<ShownCell>['rows'][number] => {
    const longestUs = longestUsIn(row.id, counters);
    const checks = cells.filter((cell) => cell.row === row.id).map((cell) => shownCell(cell, row));
    return {
      title: longestUs === undefined ? row.title : `${row.title}, up to ${lengthWords(longestUs)}`,
      cells: [...checks, ...timeCells(row.id)],
    };
  };
  const blindRows = card.blind.map(({ title }, i) => {
    const marks = [markAt(drafts.length + i)];
    const cell: ShownCell = { ...BARE, answer: 'not checked', word: 'not checked', marks };
    return { title, cells: [...card.columns.map(() => cell), ...timeCells('')] };
  });
  const mistakes = notes.filter(({ answer }) => answer === 'mistake');
  const pauses = card.rows[0]?.scripts === 'steps' ? cells[0] : undefined;
  const calmWait = calmWaitOf(card, counters);
  return {
    title: `Report card of "${name}": ${card.promise}`,
    opening: openingOf({
      cells,
      library,
      mistakes: mistakes.map(({ mark, finding }) => ({ cited: cite([mark]), finding })),
      pauses: pauses && { cell: pauses, longestUs: longestUsIn(pauses.row, counters) },
      wait: longestOfCard('wait', card, counters),
      calmWait: calmWait && {
        ...calmWait,
        replay: calmWait.seed === undefined ? undefined : replayOfSeed(tally, calmWait.seed),
      },
      isPartial: cellsLeft(tally) > 0,
    }),
    columns: [...card.columns.map(({ id }) => columnTitles[id]), ...times.map((time) => timeTitles[time])],
    groups: [
      ...groupsOf(card.rows, shownRow),
      ...(blindRows.length === 0
        ? []
        : [{ heading: pauses === undefined ? '' : 'Out of reach', rows: blindRows }]),
    ],
    notes: notes.map(({ cells: _, finding: __, ...note }) => note),
    legend: legendOf(tally, card, cells),
    seedsOfTimes: seedsOfTimes(card, tally),
  };
}

export function groupsOf<Cell>(
  rows: readonly Row[],
  shown: (row: Row) => RowGroup<Cell>['rows'][number],
): readonly RowGroup<Cell>[] {
  const hasScripts = rows.some(({ scripts }) => scripts !== undefined);
  return Object.entries(headings)
    .map(([kind, heading]) => ({
      heading: hasScripts ? heading : '',
      rows: rows.filter(({ scripts = 'samples' }) => scripts === kind).map(shown),
    }))
    .filter((group) => group.rows.length > 0);
}

function libraryOf({ counters }: ScenarioTally, { kind, permits, columns }: CardLayout): Library {
  const isUnchecked = columns.find(({ id }) => id === 'fencing')?.unchecked !== undefined;
  return { kind, permits, tokens: isUnchecked ? 'unchecked' : hasTokens(counters) ? 'passed' : 'absent' };
}

/** `a` to `z`, and then `a2`. */
function markAt(index: number): string {
  const letter = String.fromCharCode('a'.charCodeAt(0) + (index % 26));
  return index < 26 ? letter : `${letter}${Math.floor(index / 26) + 1}`;
}

function wordsOf(cell: CardCell, { scripts }: Row): Pick<ShownCell, 'word' | 'runs' | 'shortRuns'> {
  const { answer, runs, of, why, notTried = [] } = cell;
  const isUntried = why === SCRIPTS_LEFT && notTried.length === of;
  if (runs === 0) return { word: isUntried ? 'not tried' : answer, runs: '', shortRuns: '' };
  if (scripts === undefined && answer !== 'mistake' && answer !== 'limit')
    return { word: answer, runs: exact(runs), shortRuns: exact(runs) };
  const long = {
    steps: `at ${exact(runs)} of ${counted(of, 'step')}`,
    outages: `in ${exact(runs)} of ${counted(of, 'script')}`,
    samples: `${exact(runs)} of ${exact(of)}`,
  };
  return {
    word: why === SCRIPTS_LEFT ? 'passed' : answer,
    runs: long[scripts ?? 'samples'],
    shortRuns: `${exact(runs)}/${exact(of)}`,
  };
}

function legendOf({ counters }: ScenarioTally, card: CardLayout, cells: readonly CardCell[]): string {
  const { kind, rows, waitBound } = card;
  const hasLongWork = cells.some(({ answer, causes }) => answer === 'limit' && causes.includes('long-work'));
  const refused = counters?.[CARD_SECTION]?.[REFUSED_WRITES] ?? 0;
  const numbers = rows.some(({ scripts }) => scripts !== undefined)
    ? 'For scripts, the numbers count steps, as in "passed at 7 of 7 steps". For samples, they count runs.'
    : 'The numbers count runs.';
  return [
    `Each row is a kind of fault, and each column is a check. ${numbers} A mistake breaks a promise that the scenario states for this ${kind}. A limit is a failure that these promises allow, so it fails no run.`,
    ...(waitBound === undefined ? [] : [timesLegend(card), waitBound]),
    ...(hasTokens(counters) ? [FENCED_LEGEND] : []),
    ...(hasLongWork
      ? [
          'Work that outlasts the lease also occurs in other samples, but is counted only in the row "long work".',
        ]
      : []),
    ...(refused === 0
      ? []
      : [
          `The simulated resource behind the lock refused ${counted(refused, 'write')} with an old fencing token.`,
        ]),
  ].join(' ');
}
