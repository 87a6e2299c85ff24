/** Reads a whole recorded history into operations that can be checked. */
import type { HistoryFault } from '../history-fault.ts';
import type { Operation } from '../history.ts';
import { fittingModels, type FittingModels } from './guess-model.ts';
import type { FirstValue, HistoryFormat, HistoryLayout } from './history-event.ts';
import { HistoryReader, type HistoryReadOptions } from './history-reader.ts';
import { OperationCollector } from './operation-collector.ts';

/** A history with its format and its model. */
export interface ParsedHistory {
  readonly format: HistoryFormat;
  /** The traits of the history that the reader has found besides the format. */
  readonly layout?: HistoryLayout;
  /** In order of invocation. Whole operations of JSON Lines keep the order of the file. */
  readonly operations: readonly Operation[];
  /** The name of the model: from the file, or the first of `fitting`; `null` if none fits. */
  readonly model: string | null;
  readonly modelFrom: 'file' | 'guess' | null;
  /** The models that have such operations. */
  readonly fitting: FittingModels;
  /** The initial value of each object, if the file contains it. */
  readonly initial: FirstValue | null;
  /** The ids of the operations whose end the option `strictCas` has decided. @internal */
  readonly failedCas?: ReadonlySet<number>;
  /** The actions of the nemesis, if there are any. @internal */
  readonly faults?: readonly HistoryFault[];
  /**
   * The line of an operation's invocation, or of its end, by its position in `operations`; `undefined` if it
   * was forgotten.
   */
  lineOf(place: number, ofEnd: boolean): number | undefined;
}

/** The number of characters or bytes that are read at once. */
const chunkSize = 65_536;

/**
 * Reads a history from a string, from bytes in UTF-8, or from chunks of either.
 *
 * @throws HistoryError with the position of the error
 */
export function parseHistory(
  source: string | Uint8Array | Iterable<string | Uint8Array>,
  options: HistoryReadOptions = {},
): ParsedHistory {
  const reader = new HistoryReader(options);
  const collected = new OperationCollector();
  const chunks = typeof source === 'string' || source instanceof Uint8Array ? chunksOf(source) : source;
  for (const chunk of chunks) collected.take(reader.push(chunk));
  collected.take(reader.end());
  return historyOf(reader, collected);
}

/** The history that a reader has read. */
export function historyOf(
  reader: HistoryReader,
  { operations, cameAsEvents, failedCas }: OperationCollector,
): ParsedHistory {
  const fitting = fittingModels(operations);
  const guess = reader.model ?? fitting.models[0] ?? null;
  return {
    format: reader.format!,
    layout: reader.layout,
    operations,
    fitting,
    initial: reader.initial,
    ...(failedCas.size > 0 && { failedCas }),
    ...(reader.faults.length > 0 && { faults: reader.faults }),
    lineOf(place, ofEnd) {
      const { invokedAt, completedAt } = operations[place]!;
      return reader.lineOf(!cameAsEvents ? place + 1 : ofEnd ? completedAt : invokedAt);
    },
    model: guess,
    modelFrom: guess === null ? null : reader.model === null ? 'guess' : 'file',
  };
}

function* chunksOf(source: string | Uint8Array): Iterable<string | Uint8Array> {
  for (let from = 0; from < source.length; from += chunkSize) yield source.slice(from, from + chunkSize);
}
