/** Tells what came of the search for a smaller run with a violation. */
import type { ExplainedViolation, ViolationKind } from '../result/tally.ts';
import { shellWord } from '../words/commands.ts';
import { columns, counted, hanging, label, wrap } from '../words/figures.ts';
import { isFailedAssertion } from '../words/heading.ts';
import { isWhole } from '../words/shrunk-words.ts';
import type { Style } from '../words/style.ts';
import { advice, formatViolation } from './why.ts';

export interface Search {
  /**
   * `complete`: nothing more can be removed. `work`, `time`: a limit was reached. `not-shown`: the violation
   * did not occur again. `lost`: a run did not end.
   */
  readonly ended: 'complete' | 'work' | 'time' | 'interrupted' | 'not-shown' | 'lost';
  /** How many runs were tried, if that is known. */
  readonly runs?: number;
}

/** Tells the smaller run of a violation, or why there is none. */
export function formatSearch({ smallest, example }: ViolationKind, search: Search, style: Style): string[] {
  const repro = smallest?.repro ?? example.repro;
  const isOver = search.ended === 'complete' || repro === null;
  const why = `${endOf(search)}.${isOver ? '' : ` To search longer: npx stormglass shrink ${shellWord(repro)}`}`;
  // With as many faults and operations, a run may still be shorter.
  if (
    smallest !== undefined &&
    (isSmaller(smallest) || smallest.finding.seq < example.finding.seq || smallest.explanation !== undefined)
  ) {
    const lines = formatViolation(smallest, style);
    return search.ended === 'complete' ? lines : [...lines, ...hanging(label('search'), why)];
  }
  const what = `${isFailedAssertion(example.finding) ? 'the failed assertion' : example.finding.property} in ${example.scenario}, seed ${example.seed}`;
  // The campaign has left it to this search.
  return [...wrap(`No smaller run shows ${what}: ${why}`, columns), ...advice(smallest ?? example)];
}

function isSmaller({ shrunkFrom }: ExplainedViolation): boolean {
  return shrunkFrom !== undefined && !isWhole(shrunkFrom);
}

/** Why a search has ended, as the rest of a sentence. */
export function endOf({ ended, runs }: Search): string {
  const tried =
    runs === undefined ? '' : runs === 0 ? ' before the first run' : ` after ${counted(runs, 'run')}`;
  switch (ended) {
    case 'complete':
      return `${counted(runs ?? 0, 'smaller run')} passed`;
    case 'work':
      return `shrinking reached its work limit${tried}`;
    case 'time':
      return `shrinking reached its time limit${tried}`;
    case 'interrupted':
      return 'shrinking was interrupted';
    case 'not-shown':
      return 'the violation did not occur when its run was repeated';
    case 'lost':
      return 'a run did not end';
  }
}
