/** The JSON document of `stormglass check`. */
import { buildIdentity } from '../../engine/project/build-identity.ts';
import { isUntested, verdictOfFiles, type FileOutcome } from './history-verdict.ts';

/** The document of `--json`. `null` marks an operation that never returned. */
export function documentOf(outcomes: readonly FileOutcome[]): object {
  return {
    schema: 1,
    ...buildIdentity(),
    verdict: verdictOfFiles(outcomes),
    histories: outcomes.map(entryOf),
  };
}

function entryOf(outcome: FileOutcome): object {
  const verdict = verdictOfFiles([outcome]);
  if ('problem' in outcome) {
    const { code, message, next } = outcome.problem;
    return { file: outcome.file, verdict, error: { code, message, next } };
  }
  const { file, format, model, modelFrom, modelFile, counts, result, howFar, readMs, checkMs } = outcome;
  const { layout, streamed, cut, initial, warning, faults, workload } = outcome;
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
      notJudged: notChecked,
    },
    ...(initial !== null && { initial: initial.value }),
    ...(streamed !== null && { streamed }),
    ...(cut !== null && { cut }),
    ...(warning !== null && { warning }),
    ...(isUntested(outcome) && { untested: true }),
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
    ...(workload?.levels !== undefined && { isolation: workload.levels }),
    ...(workload?.anomaly && { anomaly: workload.anomaly }),
    ...(howFar !== null && {
      howFar: {
        summary: howFar.summary,
        sequential: howFar.sequential,
        sessionGuarantees: howFar.sessionGuarantees,
      },
    }),
  };
}
