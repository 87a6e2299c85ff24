/** Writes histories so that this package, and the tools that own the formats, read back the same. */
import type { Operation } from '../history.ts';
import { ednLines } from './edn/write-edn.ts';
import { HistoryError } from './history-error.ts';
import type { HistoryFormat, HistoryWriteOptions } from './history-event.ts';
import { checkPlain } from './plain-data.ts';
import { porcupineLines } from './write-porcupine.ts';

export type { HistoryWriteOptions } from './history-event.ts';

/**
 * A history as text.
 *
 * `json-lines` keeps every field of an operation. The other formats contain events, so ids and times are
 * counted anew in the same order when they are read (see `eventsInOrder` for processes). `jepsen-edn` keeps
 * microseconds and the other fields of `Operation`. `porcupine` contains get, put and append of strings. It
 * leaves out failed operations, and the responses of put and append.
 *
 * @throws HistoryError NOT_WRITABLE if the format cannot express an operation, and for `jepsen-log` and
 *   `etcd-report`, which can only be read
 */
export function writeHistory(
  operations: readonly Operation[],
  format: HistoryFormat,
  options: HistoryWriteOptions = {},
): string {
  let text = '';
  for (const line of historyLines(operations, format, options)) text += `${line}\n`;
  return text;
}

/** The same line by line, without line ends, for histories that are too long for one string. */
export function historyLines(
  operations: readonly Operation[],
  format: HistoryFormat,
  options: HistoryWriteOptions = {},
): Iterable<string> {
  switch (format) {
    case 'jepsen-edn':
      return ednLines(operations, options);
    case 'porcupine':
      return porcupineLines(operations);
    case 'json-lines':
      return jsonLines(operations, options);
    case 'jepsen-log':
      throw new HistoryError(
        'NOT_WRITABLE',
        null,
        "Jepsen's log lines are read, not written",
        'write jepsen-edn',
      );
    case 'etcd-report':
      throw new HistoryError(
        'NOT_WRITABLE',
        null,
        "etcd's reports are read, not written",
        'write json-lines',
      );
  }
}

function* jsonLines(
  operations: readonly Operation[],
  { model, initial }: HistoryWriteOptions,
): Iterable<string> {
  yield JSON.stringify({
    history: 1,
    ...(model !== undefined && { model }),
    ...(initial !== undefined && { initial: initial.value }),
  });
  for (const operation of operations) {
    const { id, process, op, invokedAt, completedAt, outcome, value, ...rest } = operation;
    if (op === undefined) {
      throw new HistoryError('NOT_WRITABLE', null, `operation ${id} has no "op"`, 'add the request as op');
    }
    const finite = Object.entries(rest).filter(([, field]) => field !== Infinity);
    const fields = {
      id,
      process,
      op,
      invokedAt,
      // JSON has no Infinity.
      ...(completedAt !== Infinity && { completedAt }),
      outcome,
      ...(value !== undefined && { value }),
      ...Object.fromEntries(finite),
    };
    checkPlain(fields);
    yield JSON.stringify(fields);
  }
}
