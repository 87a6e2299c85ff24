/** Gives the verdict on a workload the form that all verdicts of `check` have. */
import type { ParsedHistory } from '../../../../properties/history/formats/parse-history.ts';
import { anomalyLines } from '../../../../properties/history/isolation/explain.ts';
import type { CheckResult, NotLinearizable } from '../../../../properties/history/linearizability/check.ts';
import { counted, hanging } from '../../../../reports/words/figures.ts';
import { faultSentence, joinWarnings } from '../../hints.ts';
import type { CheckedHistory, HistoryCheckOptions } from '../check-operations.ts';
import type { OperationCounts } from '../operation-counts.ts';
import type { WorkloadVerdict } from './workload.ts';

/** The terminal indents the details of a violation by so much. */
const INDENT = '    ';

export interface WorkloadCheck {
  readonly file: string;
  readonly history: Pick<ParsedHistory, 'format' | 'layout' | 'faults' | 'initial' | 'modelFrom'>;
  readonly options: HistoryCheckOptions;
  readonly counts: OperationCounts;
  readonly readMs: number;
  /** As `performance.now()` gave it. */
  readonly startedMs: number;
}

/** @param result is replaced by a violation if the verdict has an anomaly */
export function checkedWorkload(
  { file, history, options, counts, readMs, startedMs }: WorkloadCheck,
  model: string,
  workload: WorkloadVerdict,
  result: CheckResult,
): CheckedHistory {
  const { faults = [] } = history;
  const violation = violationOf(workload, result.states);
  const { notChecked } = counts;
  const response =
    (workload.anomaly?.transactions.length ?? 0) > 1 ? 'The last of these responses' : undefined;
  const isAsked = options.workload !== undefined || options.named !== null;
  return {
    file,
    format: history.format,
    layout: history.layout,
    model,
    modelFile: null,
    modelFrom: isAsked ? 'option' : history.modelFrom === 'file' ? 'file' : 'guess',
    initial: options.initial ?? history.initial,
    counts,
    result:
      violation === null
        ? result
        : { ...violation, message: violation.message + faultSentence(faults, violation, response) },
    workload,
    howFar: null,
    shown: null,
    order: null,
    warning: joinWarnings([
      result.verdict === 'ok' && result.isUntested === true && violation === null
        ? 'No read has succeeded that could have been wrong, so any system would have passed.'
        : null,
      notChecked > 0 && violation === null
        ? `The check has left out ${counted(notChecked, 'operation')} that the workload ${model} does not have.`
        : null,
      history.layout?.hasNoInvocations === true
        ? 'The history has no invocations, so the order of its transactions in time cannot be checked.'
        : history.layout?.hasNoProcesses === true
          ? 'The history names no process, so all its transactions count as those of one client.'
          : null,
    ]),
    faults,
    strictCas: options.strictCas,
    streamed: null,
    cut: null,
    readMs,
    checkMs: performance.now() - startedMs,
  };
}

function violationOf({ anomaly, smaller }: WorkloadVerdict, states: number): NotLinearizable | null {
  if (anomaly === null) return null;
  const { headline, remarks, transactions } = anomaly;
  const all = transactions.map(({ operation }) => operation);
  const ended = all.filter(({ outcome }) => outcome === 'ok').sort((a, b) => a.completedAt - b.completedAt);
  const paragraphs = anomalyLines(anomaly).map((lines) =>
    lines.flatMap(([head, text]) => hanging(INDENT + head, text)).map((line) => line.slice(INDENT.length)),
  );
  return {
    verdict: 'violation',
    states,
    key: null,
    operation: ended.at(-1) ?? all[0]!,
    possible: [],
    prefix: null,
    history: smaller ?? all,
    reason: headline,
    headline,
    message: [`${headline}.`, ...remarks].join(' '),
    details: paragraphs.flatMap((lines, i) => (i === 0 ? lines : ['', ...lines])),
  };
}
