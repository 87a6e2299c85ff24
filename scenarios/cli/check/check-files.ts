/**
 * Writes the files of `stormglass check --out`: for each history its document and its page, and for a
 * violation the operations that matter. For all histories together it writes `junit.xml`, and for more than
 * one also `report.html`, which links to their pages.
 */
import { rmSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { HistoryError } from '../../../properties/history/formats/history-error.ts';
import { writeHistory } from '../../../properties/history/formats/write-history.ts';
import { beginsWithZeros } from '../../../properties/history/linearizability/models/transaction-steps.ts';
import { counted } from '../../../reports/words/figures.ts';
import { formatHistoriesJunit, type ReportedHistory } from '../../../reports/ci/history-junit.ts';
import { historiesHtml } from '../../../reports/page/history/histories-html.ts';
import { historyHtml } from '../../../reports/page/history/history-html.ts';
import { style } from '../../../reports/words/style.ts';
import { buildIdentity } from '../../engine/project/build-identity.ts';
import { historyAnomaly } from '../../engine/page/history-anomaly.ts';
import { headingOf } from '../../engine/page/history-violation.ts';
import { reportName } from '../../engine/page/page-names.ts';
import { pageAssets } from '../../engine/page/write-page.ts';
import { writeWhole } from '../../engine/input/whole-file.ts';
import { documentOf } from './check-document.ts';
import { checkAgain, factsOf, formatHistory, verdictLabel } from './check-words.ts';
import type { WrittenFiles } from './check-words.ts';
import { isUntested, verdictOfFiles, type FileOutcome } from './history-verdict.ts';
import { shownName, standardInput } from './history-input.ts';
import type { CheckedHistory } from './check-operations.ts';

const plain = style(false);
const junitName = 'junit.xml';

export interface WrittenReports {
  /** In the order of the histories; `null` for a history that was not checked. */
  readonly each: readonly (WrittenFiles | null)[];
  readonly all: readonly string[];
}

/** Removes what `writeReports` will replace, so that a check which is killed leaves no earlier verdict. */
export function removeReports(folder: string, files: readonly string[]): void {
  const ofEach = fileNames(files).flatMap((name) => [`${name}.check.json`, `${name}.html`]);
  for (const name of [junitName, ...(files.length === 1 ? [] : [reportName]), ...ofEach]) {
    try {
      rmSync(join(folder, name), { force: true });
    } catch {
      // To write it will fail as well, and that error says why.
    }
  }
}

/**
 * Writes all files. Each file is written completely or not at all.
 * @param wallMs time for reading and checking
 * @throws InputError OUT_NOT_WRITABLE
 */
export function writeReports(
  folder: string,
  outcomes: readonly FileOutcome[],
  wallMs: number,
): WrittenReports {
  const names = fileNames(outcomes.map(({ file }) => file));
  const isOne = outcomes.length === 1;
  const each = outcomes.map((outcome, i) =>
    'problem' in outcome ? null : writeFiles(folder, names[i]!, outcome, isOne),
  );
  const shown = outcomes.map((outcome, i) => reported(outcome, each[i]!));
  const junit = writeWhole(folder, junitName, formatHistoriesJunit(shown, wallMs));
  const [only] = each;
  if (isOne)
    return { each: [only == null ? null : { ...only, files: [...only.files, junit] }], all: [junit] };
  const listed = outcomes.map((outcome, i) => ({
    ...shown[i]!,
    size: 'problem' in outcome ? '' : `${counted(outcome.counts.total, 'operation')} (${outcome.model})`,
    href: each[i]?.page == null ? null : encodeURIComponent(basename(each[i].page)),
  }));
  return { each, all: [writeWhole(folder, reportName, historiesHtml(listed, pageAssets('history'))), junit] };
}

function writeFiles(folder: string, name: string, checked: CheckedHistory, isOne: boolean): WrittenFiles {
  const report = writeWhole(
    folder,
    `${name}.check.json`,
    `${JSON.stringify(documentOf([checked]), null, 2)}\n`,
  );
  const page = writeWhole(folder, `${name}.html`, pageOf(checked, isOne ? null : reportName));
  const smaller = smallerOf(checked);
  const history = smaller === null ? null : writeWhole(folder, `${name}.smaller.jsonl`, smaller);
  return { page, history, files: [page, report, history].filter((path) => path !== null) };
}

/**
 * The operations that matter, as a separate history. `null` if a user's model has operations that no format
 * can express.
 */
function smallerOf({ result, model, modelFile, initial: given, workload }: CheckedHistory): string | null {
  if (result.verdict !== 'violation' || workload?.smaller === null) return null;
  // Fewer reads must not lead to another guess of the initial values.
  const initial =
    given ?? (model === 'transactions' && beginsWithZeros(result.history) ? { value: {} } : null);
  try {
    const named = modelFile === null ? { model, ...(initial !== null && { initial }) } : {};
    return writeHistory(result.history, 'json-lines', named);
  } catch (error) {
    if (error instanceof HistoryError) return null;
    throw error;
  }
}

function pageOf(checked: CheckedHistory, above: string | null): string {
  const { model, shown, workload, faults, order } = checked;
  const page = {
    name: shownName(checked.file),
    model,
    violation: shown,
    ...(checked.result.verdict === 'ok' && (workload === undefined || order !== null) && { order }),
    ...(workload !== undefined && { label: verdictLabel(checked) }),
    ...(workload?.anomaly && { anomaly: historyAnomaly(workload.anomaly, faults) }),
    build: buildIdentity(),
    command: checkAgain(checked),
    facts: factsOf(checked),
  };
  return historyHtml({ ...page, ...verdictOn(checked) }, pageAssets('history'), { above });
}

function verdictOn(checked: CheckedHistory) {
  const { result, warning, cut } = checked;
  switch (result.verdict) {
    case 'ok': {
      const message = warning === null ? '' : `Warning: ${warning}`;
      const fits = `${result.operations === 1 ? 'fits' : 'fit'} ${checked.workload?.promise ?? 'one order'}`;
      const all = `${counted(result.operations, 'operation')} ${fits}`;
      if (isUntested(checked))
        return { state: 'untested', sentence: 'No response could have been wrong', message } as const;
      if (cut === 'interrupted')
        return { state: 'undecided', sentence: `Up to the interruption, ${all}`, message } as const;
      return { state: 'linearizable', sentence: all, message } as const;
    }
    case 'undecided':
      return { state: 'undecided', sentence: result.message.replace(/\.$/, ''), message: '' } as const;
    case 'violation': {
      const { sentence, message } = headingOf(result);
      const remark = warning === null ? '' : ` Warning: ${warning}`;
      return { state: 'not-linearizable', sentence, message: (message + remark).trim() } as const;
    }
  }
}

/** The entry of a history in the list of all. */
function reported(outcome: FileOutcome, written: WrittenFiles | null): ReportedHistory {
  const name = shownName(outcome.file);
  const verdict = verdictOfFiles([outcome]);
  if ('problem' in outcome) {
    const { message, next } = outcome.problem;
    return { name, verdict, message, body: next };
  }
  const { result } = outcome;
  const cut = verdict === 'interrupted' ? 'The check was interrupted before the end of the history.' : null;
  const message = result.verdict === 'ok' ? (cut ?? outcome.warning ?? '') : result.message;
  return { name, verdict, message, body: formatHistory(outcome, written, plain) };
}

/**
 * Names the output files of each history after its input file, plus as many parent folders as are needed to
 * make names unique. Tools that record many runs often give all histories the same name.
 */
export function fileNames(files: readonly string[]): readonly string[] {
  const parts = files.map((file) =>
    file === standardInput ? ['standard-input'] : resolve(file).split(/[\\/]/).filter(Boolean),
  );
  const names = parts.map((one) => one.at(-1)!);
  const deepest = Math.max(0, ...parts.map((one) => one.length));
  for (let depth = 2; depth <= deepest; depth += 1) {
    const counts = new Map<string, number>();
    for (const name of names) counts.set(folded(name), (counts.get(folded(name)) ?? 0) + 1);
    if (counts.size === names.length) return names;
    for (const [i, name] of names.entries()) {
      if (counts.get(folded(name))! > 1) names[i] = parts[i]!.slice(-depth).join('-');
    }
  }
  // The same file was given twice.
  const taken = new Set<string>();
  return names.map((name) => {
    let free = name;
    for (let nth = 2; taken.has(folded(free)); nth += 1) free = `${name}-${nth}`;
    taken.add(folded(free));
    return free;
  });
}

/** Some file systems ignore case. */
const folded = (name: string): string => name.toLowerCase();
