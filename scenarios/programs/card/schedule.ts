/**
 * Decides what each seed of a report card tries: a *script*, which injects one fault at one step of the
 * user's lock, or a random *sample* for one row of the card. The seeds go through one list in a circle, so
 * any stretch of seeds that is as long as the list tries everything once.
 */
import { CARD_RUNS_MIN } from '../../../properties/programs/data/card.ts';
import type { SampleRow } from './rows.ts';
import type { ListedScript } from './scripts/list.ts';

export interface Sample {
  readonly row: SampleRow;
  /** As in `SampleRow.draw`. */
  readonly round: number;
}

/**
 * One sample without faults shows whether the adapter works at all. The scripts that pause a caller follow,
 * because they find the most. Then comes the first sample of each other row, so that a short campaign reaches
 * those, too. The scripts in which a rival comes and goes are last, because they find only one mistake.
 */
export function listOf(
  rows: readonly SampleRow[],
  scripts: readonly ListedScript[],
): readonly (Sample | ListedScript)[] {
  const samples = Array.from({ length: CARD_RUNS_MIN }, (_, round) =>
    rows.map((row) => ({ row, round })),
  ).flat();
  const {
    pause = [],
    vacated = [],
    other = [],
  } = Object.groupBy(scripts, ({ script: { fault } }) =>
    fault === 'pause' || fault === 'vacated' ? fault : 'other',
  );
  return [
    ...samples.slice(0, 1),
    ...pause,
    ...samples.slice(1, rows.length),
    ...other,
    ...samples.slice(rows.length),
    ...vacated,
  ];
}

/** @returns the index in a list of this length, and how often the seeds have gone through it before */
export function placeOf(seed: number, length: number): { readonly index: number; readonly pass: number } {
  const pass = Math.floor((seed - 1) / length);
  return { index: seed - 1 - pass * length, pass };
}
