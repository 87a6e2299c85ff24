/** The verdict on recorded histories, by the rule that campaigns have, too. */
import { exitCodes } from '../../../reports/result/exit-codes.ts';
import type { HistoryVerdict } from '../../../reports/result/history-verdict.ts';
import { decide, type Verdict } from '../../../reports/result/verdict.ts';
import type { InputProblem } from '../../engine/input/input-error.ts';
import type { CheckedHistory } from './check-operations.ts';

export type FileOutcome = CheckedHistory | { readonly file: string; readonly problem: InputProblem };

/** Bad input is no verdict of a campaign, so `exitCodes` has no code for it. */
const badInputCode = 2;

const names: { readonly [V in Verdict]?: HistoryVerdict } = {
  held: 'linearizable',
  violated: 'not-linearizable',
  'coverage-not-met': 'untested',
  interrupted: 'interrupted',
};

/** A history without operations is well formed. It has only tested nothing. */
export const isBadInput = ({ code }: InputProblem): boolean => code !== 'EMPTY_HISTORY';

/** `null`: some history could not be checked, which outweighs the verdicts on the others. */
function decided(outcomes: readonly FileOutcome[]): Verdict | null {
  if (outcomes.some((one) => 'problem' in one && isBadInput(one.problem))) return null;
  const checked = outcomes.filter((one) => 'result' in one);
  const violated = checked.some(({ result }) => result.verdict === 'violation');
  return decide({
    // The rest of a stream could not have undone a violation.
    interrupted: !violated && checked.some(({ cut }) => cut === 'interrupted'),
    violated,
    undecided: checked.some(({ result }) => result.verdict === 'undecided'),
    untested: outcomes.filter((one) => 'problem' in one || isUntested(one)),
  });
}

export function isUntested({ result }: Pick<CheckedHistory, 'result'>): boolean {
  return result.verdict === 'ok' && result.isUntested === true;
}

export function verdictOfFiles(outcomes: readonly FileOutcome[]): HistoryVerdict {
  const verdict = decided(outcomes);
  if (verdict === null) return 'bad-input';
  const checked = outcomes.filter((one) => 'result' in one);
  const isLess = ({ workload }: CheckedHistory): boolean => workload?.isLinearizability === false;
  if (verdict === 'held' && checked.some(isLess)) return 'valid';
  if (verdict === 'violated' && checked.every((one) => one.result.verdict !== 'violation' || isLess(one)))
    return 'invalid';
  return names[verdict] ?? 'undecided';
}

export function exitCodeOfFiles(outcomes: readonly FileOutcome[]): number {
  const verdict = decided(outcomes);
  return verdict === null ? badInputCode : exitCodes[verdict];
}
