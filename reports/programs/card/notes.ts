/**
 * The footnotes of a report card, to which its cells refer by marks such as `[a]`. There is one for each
 * *mistake* of the user's lock, one for each kind of *limit* that its design has, and one for each reason why
 * a cell is not checked. A *script* is a run that injects one fault at one step of the library.
 */
import { groups } from 'd3-array';
import {
  calmRows,
  cardProperties,
  limitCauses,
  type CardLayout,
} from '../../../properties/programs/data/card.ts';
import { kindOfViolation, type Finding, detailOf } from '../../../properties/finding.ts';
import { reproCommand } from '../../words/commands.ts';
import { exact } from '../../words/figures.ts';
import { newFindingsOf } from '../../result/findings.ts';
import type { ListedViolation, ScenarioTally } from '../../result/tally.ts';
import { SCRIPTS_LEFT, type CardCell } from './cells.ts';
import { limitText, type Library } from './limit-words.ts';

/** A note before it has its mark. */
export interface NoteDraft {
  readonly answer: Exclude<CardCell['answer'], 'passed'>;
  readonly text: string;
  /** Set for a mistake that is not known or ignored. */
  readonly finding?: Finding;
  /** For each row of its cells, a command that replays a run of that row. */
  readonly replays: readonly { readonly row: string; readonly command: string }[];
  readonly cells: readonly CardCell[];
}

/** A note names at most this many scripts of a row. `result.json` has all of them. */
const NAMES_MAX = 3;

export function notesOf(
  cells: readonly CardCell[],
  tally: ScenarioTally,
  card: CardLayout,
  library: Library,
): readonly NoteDraft[] {
  return [
    ...mistakes(cells, tally, card),
    ...limits(cells, tally, card, library),
    ...scriptsLeft(cells, card),
    ...unchecked(cells),
  ];
}

function titleOf(row: string, { rows }: CardLayout): string {
  return rows.find(({ id }) => id === row)?.title ?? row;
}

function replayOf(row: string, repro: string | null | undefined, card: CardLayout): NoteDraft['replays'] {
  return repro == null ? [] : [{ row: titleOf(row, card), command: reproCommand(repro) }];
}

function mistakes(all: readonly CardCell[], tally: ScenarioTally, card: CardLayout): readonly NoteDraft[] {
  const failed = all.filter(({ answer }) => answer === 'mistake');
  const isIn = (one: ListedViolation, { row, column }: CardCell): boolean =>
    one.property === cardProperties[column] && one.row === row;
  const found = newFindingsOf({ scenarios: [tally] }).flatMap(({ kind: { example }, kinds }): NoteDraft[] => {
    const own = tally.violations
      .filter((one) => kinds.some((kind) => kindOfViolation(one) === kindOfViolation(kind.example.finding)))
      .sort((a, b) => Number(b.seed === example.seed) - Number(a.seed === example.seed) || a.seed - b.seed);
    const cells = failed.filter((cell) => own.some((one) => isIn(one, cell)));
    const replays = cells.flatMap((cell) =>
      replayOf(cell.row, own.find((one) => isIn(one, cell))?.repro, card),
    );
    const isCalm = cells.some(({ row }) => calmRows.includes(row));
    const also =
      isCalm && detailOf(example.finding, 'card')?.card?.steps !== undefined
        ? ' This mistake also shows without any fault.'
        : '';
    return cells.length === 0
      ? []
      : [
          {
            answer: 'mistake',
            text: example.finding.message + also,
            finding: example.finding,
            replays,
            cells,
          },
        ];
  });
  const rest = failed.filter((cell) => !found.some(({ cells }) => cells.includes(cell)));
  const known = {
    answer: 'mistake',
    text: 'It is a known or an ignored finding.',
    replays: [],
    cells: rest,
  } as const;
  return rest.length === 0 ? found : [...found, known];
}

function limits(
  all: readonly CardCell[],
  { limits: seen = [] }: ScenarioTally,
  card: CardLayout,
  library: Library,
): readonly NoteDraft[] {
  return card.columns.flatMap(({ id: column }) =>
    limitCauses.flatMap((cause): NoteDraft[] => {
      const cells = all.filter(
        (one) => one.column === column && one.answer === 'limit' && one.causes.includes(cause),
      );
      const reproIn = (row: string): string | null | undefined =>
        seen.find((one) => one.row === row && one.column === column && one.cause === cause)?.repro;
      const replays = cells.flatMap(({ row }) => replayOf(row, reproIn(row), card));
      return cells.length === 0
        ? []
        : [{ answer: 'limit', text: limitText(column, cause, library), replays, cells }];
    }),
  );
}

function scriptsLeft(all: readonly CardCell[], card: CardLayout): readonly NoteDraft[] {
  const noteOn = (field: 'notTried' | 'missed', opening: string): NoteDraft[] => {
    const cells = all.filter((cell) => cell[field] !== undefined);
    const lists = groups(cells, ({ row }) => row).map(([row, own]) => {
      const names = [...new Set(own.flatMap((cell) => cell[field] ?? []))];
      const more = names.length > NAMES_MAX ? `; and ${exact(names.length - NAMES_MAX)} more` : '';
      const isAll = names.length > 1 && names.length === own[0]?.of;
      return `In "${titleOf(row, card)}": ${isAll ? `all ${exact(names.length)}` : names.slice(0, NAMES_MAX).join('; ') + more}.`;
    });
    return cells.length === 0
      ? []
      : [{ answer: 'not checked', text: [opening, ...lists].join(' '), replays: [], cells }];
  };
  const idle = card.permits === undefined ? 'nobody competed' : 'the rivals did not take all permits';
  return [
    ...noteOn('notTried', 'These scripts were not tried. A run without --seeds and --time-limit tries all.'),
    ...noteOn(
      'missed',
      `These scripts ran, but did not check this column, because the fault missed its step, ${idle}, or another failure came first.`,
    ),
  ];
}

function unchecked(all: readonly CardCell[]): readonly NoteDraft[] {
  const reasons = new Set(all.flatMap(({ why }) => (why === undefined || why === SCRIPTS_LEFT ? [] : why)));
  return [...reasons].map((text) => ({
    answer: 'not checked',
    text,
    replays: [],
    cells: all.filter(({ why }) => why === text),
  }));
}
