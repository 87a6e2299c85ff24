/** Reads and checks a report of etcd's robustness tests, and says which parts of it were not checked. */
import { EtcdReportReader } from '../../../../properties/history/formats/etcd/report-reader.ts';
import type { ParsedHistory } from '../../../../properties/history/formats/parse-history.ts';
import { isReadOnly } from '../../../../properties/history/linearizability/models/etcd/requests.ts';
import type { EtcdOperation } from '../../../../properties/history/linearizability/models/etcd/requests.ts';
import { firstConflict } from '../../../../properties/history/linearizability/models/etcd/conflicts.ts';
import {
  firstJump,
  startOf,
} from '../../../../properties/history/linearizability/models/etcd/revision-order.ts';
import { visibleInLine } from '../../../../core/text/visible.ts';
import { counted } from '../../../../reports/words/figures.ts';
import { InputError } from '../../../engine/input/input-error.ts';
import { joinWarnings } from '../../hints.ts';
import { bytesOf, shownName, unreadable } from '../history-input.ts';
import { requireRoom } from '../history-room.ts';
import { isUntested } from '../history-verdict.ts';
import { checkOperations, type CheckedHistory, type HistoryCheckOptions } from '../check-operations.ts';
import type { EtcdReportFiles } from './find-reports.ts';

/** @throws InputError INCOMPLETE_REPORT, the codes of `HistoryError`, and those of `checkOperations` */
export function checkEtcdReport(
  name: string,
  files: EtcdReportFiles,
  options: HistoryCheckOptions,
): CheckedHistory {
  const started = performance.now();
  const reader = new EtcdReportReader();
  for (const file of files.operations) {
    unreadable(() => reader.read(shownName(file), textOf(file, reader)));
    options.onProgress();
  }
  const operations = reader.operations();
  if (files.operations.length === 1) refuseLoneClient(files.operations[0]!, operations);
  const history: ParsedHistory = {
    format: 'etcd-report',
    operations,
    model: 'etcd',
    modelFrom: 'file',
    fitting: { models: ['etcd'], isOpen: false },
    initial: null,
    lineOf: () => undefined,
  };
  // The search for weaker guarantees cannot use the revisions, and would run out of budget on a real report.
  const checking = { ...options, howFar: false };
  const checked = checkOperations(name, history, checking, { readMs: performance.now() - started });
  const unchecked = uncheckedParts(operations, files, reader.unknownFields);
  return unchecked.length === 0
    ? checked
    : {
        ...checked,
        warning: joinWarnings([
          isUntested(checked) ? checked.warning : null,
          `Not checked: ${unchecked.join('; ')}.`,
        ]),
      };
}

function* textOf(file: string, reader: EtcdReportReader): Iterable<string> {
  const decoder = new TextDecoder();
  let known = reader.size;
  let sinceOperation = 0;
  for (const chunk of bytesOf(file)) {
    sinceOperation = chunk.length + (reader.size === known ? sinceOperation : 0);
    known = reader.size;
    requireRoom(file, sinceOperation);
    yield decoder.decode(chunk, { stream: true });
  }
}

/**
 * One client sees the revisions that other clients create. Without their files, that would look like a bug.
 */
function refuseLoneClient(file: string, operations: readonly EtcdOperation[]): void {
  const jump = firstJump(operations);
  if (jump === null || firstConflict(operations) !== null) return;
  const returned = operations.filter(({ outcome }) => outcome === 'ok');
  const hasSeveralClients = returned.some((one, i) => i > 0 && one.invokedAt < returned[i - 1]!.completedAt);
  if (hasSeveralClients) return;
  throw new InputError(
    'INCOMPLETE_REPORT',
    `${shownName(file)} looks like one client's part of a report of etcd: its requests never overlap, and the revision rises from ${jump.from} to ${jump.to} without enough writes in this file.`,
    ['try: npx stormglass check REPORT, where REPORT is the folder that holds all folders client-N'],
  );
}

function uncheckedParts(
  operations: readonly EtcdOperation[],
  { hasWatches }: EtcdReportFiles,
  unknownFields: readonly string[],
): readonly string[] {
  const start = startOf(operations);
  const failedReads = operations.filter(({ op, outcome }) => outcome === 'info' && isReadOnly(op)).length;
  const hasMaintenance = operations.some(({ op }) => op.f === 'compact' || op.f === 'defragment');
  return [
    hasWatches && 'the watches in watch.json',
    start > 1 &&
      start < Infinity &&
      `what the store held up to revision ${start}, because no response shows it empty`,
    failedReads > 0 && `${counted(failedReads, 'read')} that ended with an error`,
    hasMaintenance && 'the revision in the response to a compaction or a defragmentation',
    unknownFields.length > 0 &&
      `the fields ${visibleInLine(unknownFields.join(', '))}, which the model does not know`,
  ].filter((part) => part !== false);
}
