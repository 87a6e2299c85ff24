/** The JSON document of `stormglass check`, and the exit code of each verdict. */
import { exitCodes } from '../../../reports/result/exit-codes.ts';
import { buildIdentity } from '../../engine/project/build-identity.ts';
import { verdictOfFile, type FileOutcome, type HistoryVerdict } from './check-words.ts';

/** Bad input is no verdict of a campaign, so `reports/result/verdict.ts` has no code for it. */
const badInput = 2;
/** Exit codes, the most important first: a history that could not be checked outweighs a violation. */
export const codes: readonly (readonly [HistoryVerdict, number])[] = [
  ['bad-input', badInput],
  ['not-linearizable', exitCodes.violated],
  ['undecided', exitCodes.undecided],
];
/** The document of `--json`. `null` marks an operation that never returned. */
export function documentOf(outcomes: readonly FileOutcome[]): object {
  const verdicts = outcomes.map(verdictOfFile);
  const worst = codes.find(([verdict]) => verdicts.includes(verdict))?.[0] ?? 'linearizable';
  return { schema: 1, ...buildIdentity(), verdict: worst, histories: outcomes.map(entryOf) };
}

function entryOf(outcome: FileOutcome): object {
  const verdict = verdictOfFile(outcome);
  if ('problem' in outcome) {
    const { code, message, next } = outcome.problem;
    return { file: outcome.file, verdict, error: { code, message, next } };
  }
  const { file, format, model, modelFrom, modelFile, counts, result, howFar, readMs, checkMs } = outcome;
  const { layout, streamed, cut, initial, warning, isUntested, faults } = outcome;
  const { total, ok, failed, unknown, processes, notChecked } = counts;
  return {
    file,
    verdict,
    format,
    layout,
    model: { name: model, from: modelFrom, file: modelFile },
    operations: {
      total,
      ok,
      failed,
      unknown,
      processes,
      notJudged: notChecked, // released name
    },
    ...(initial !== null && { initial: initial.value }),
    ...(streamed !== null && { streamed }),
    ...(cut !== null && { cut }),
    ...(warning !== null && { warning }),
    ...(isUntested && { untested: true }),
    ...(faults.length > 0 && { faults }),
    states: result.states,
    readMs: Math.round(readMs * 1000) / 1000,
    checkMs: Math.round(checkMs * 1000) / 1000,
    ...(result.verdict === 'undecided' && { message: result.message }),
    ...(result.verdict === 'violation' && {
      violation: {
        message: result.message,
        reason: result.reason,
        key: result.key,
        possible: result.possible,
        operation: result.operation,
        history: result.history,
        details: result.details,
        prefix: result.prefix,
      },
    }),
    ...(howFar !== null && {
      howFar: {
        summary: howFar.summary,
        sequential: howFar.sequential,
        sessionGuarantees: howFar.sessionGuarantees,
      },
    }),
  };
}
