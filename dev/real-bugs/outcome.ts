/** The results of a bug's two versions, and whether the list expects them. */
import type { Verdict } from '../../reports/result/verdict.ts';
import type { RealBug } from './list.ts';
import type { NamedLine } from './named-line.ts';

/** The result of one version. */
export interface Outcome {
  readonly verdict: Verdict;
  readonly violation?: { readonly seed: number; readonly message: string } | undefined;
  /** The whole process, with its start. */
  readonly cpuSeconds: number;
  /** The file with the command's output. */
  readonly log: string;
}

export interface Row {
  readonly bug: RealBug;
  readonly seeds: number;
  readonly bad: Outcome;
  /** Undefined: it has no release, or was not run. */
  readonly mended?: Outcome | undefined;
  /** The line near the fix that the timeline of the shrunk run names. */
  readonly named?: NamedLine | undefined;
}

/** The seed that found this bug, and no other one. */
export function foundAt({ bug, bad: { verdict, violation } }: Row): number | undefined {
  return verdict === 'violated' && bug.symptom.test(violation?.message ?? '') ? violation?.seed : undefined;
}

/** One sentence for each result that the list does not expect. */
export function surprises(row: Row): string[] {
  const { bug, seeds, bad, mended } = row;
  const format = (version: string | undefined, { log }: Outcome, text: string): string =>
    `${bug.name} ${version}: ${text} (${log})`;
  const failure = ({ verdict, violation }: Outcome): string =>
    violation === undefined
      ? `the verdict is ${verdict}`
      : `seed ${violation.seed} fails: ${violation.message}`;
  const lines: string[] = [];
  if (foundAt(row) !== undefined) {
    if (bug.isOutOfReach)
      lines.push(format(bug.bad, bad, 'found, but the list says that it is out of reach'));
  } else if (bad.verdict !== 'held') lines.push(format(bug.bad, bad, `this is not the bug: ${failure(bad)}`));
  else if (!bug.isOutOfReach) lines.push(format(bug.bad, bad, `not found up to seed ${seeds}`));
  if (mended !== undefined && mended.verdict !== 'held')
    lines.push(format(bug.mended, mended, failure(mended)));
  return lines;
}
