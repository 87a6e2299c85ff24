/**
 * Checks one recorded history. A file is read once, and then checked as a whole. A file that does not fit
 * into memory is checked while it is read. If it has a violation, the part that matters is read again to
 * explain it.
 */
import { HistoryReader } from '../../../properties/history/formats/history-reader.ts';
import { OperationCollector } from '../../../properties/history/formats/operation-collector.ts';
import { fittingModels, onlyModel } from '../../../properties/history/formats/guess-model.ts';
import { historyOf, type ParsedHistory } from '../../../properties/history/formats/parse-history.ts';
import { keyOfOperation } from '../../../properties/history/linearizability/bad-model.ts';
import { checkLinearizable } from '../../../properties/history/linearizability/check.ts';
import type { StreamedViolation } from '../../../properties/history/linearizability/history-check.ts';
import type { AnyModel } from '../../../properties/history/linearizability/model.ts';
import { modelNamed, modelNames } from '../../../properties/history/linearizability/models-by-name.ts';
import { monitorOf } from '../../../properties/history/linearizability/monitors/monitor-of.ts';
import { historyViolation } from '../../engine/page/history-violation.ts';
import { faultSentence } from '../hints.ts';
import { assumedInitial } from './assumed-initial.ts';
import { isDrain } from './drains.ts';
import { EventClues } from './event-clues.ts';
import { GrowingHistory } from './growing-history.ts';
import { bytesOf, shownName, unreadable } from './history-input.ts';
import { hasRoomToCheck, isMemoryFull, readMore } from './history-room.ts';
import { checkOperations, type CheckedHistory, type HistoryCheckOptions } from './check-operations.ts';
import { guardingMemory } from './memory-guard.ts';
import { refused } from './model-fit.ts';
import { ArrivingAppends, isAppend } from './workloads/arriving-appends.ts';

/**
 * Reads and checks a file.
 * @param isFull whether no more than this many operations can be kept
 * @throws InputError HISTORY_NOT_FOUND, HISTORY_NOT_READABLE, the codes of `HistoryError`, and those of
 *   `checkOperations`
 */
export function checkHistoryFile(
  file: string,
  options: HistoryCheckOptions,
  isFull = isMemoryFull,
): CheckedHistory {
  const started = performance.now();
  let history = read(file, options, isFull);
  if (history !== null && 'appends' in history)
    return history.appends.end(history.reader, performance.now() - started);
  if (history === null) {
    const model = modelForEvents(file, options);
    if (model !== null) return checkLarge(file, options, model);
    history = read(file, options, () => false) as ParsedHistory;
  }
  return checkOperations(file, history, options, { readMs: performance.now() - started });
}

/** `null`: the history is too large to keep, and its beginning can be checked while it is read. */
function read(
  file: string,
  options: HistoryCheckOptions,
  isFull: (operations: number) => boolean,
): ParsedHistory | { readonly appends: ArrivingAppends; readonly reader: HistoryReader } | null {
  const reader = new HistoryReader({ ...options, name: shownName(file) });
  const collected = new OperationCollector();
  let isAsked = false;
  let appends: ArrivingAppends | null = null;
  for (const chunk of bytesOf(file)) {
    const events = readMore(file, reader, chunk);
    options.onProgress();
    // Appends come early, if at all. A history with later ones is recognised as a whole.
    if (
      appends === null &&
      collected.operations.length < 1_000 &&
      events.some((one) => isAppend(file, one, options))
    )
      appends = new ArrivingAppends(file, options, collected.operations);
    if (appends !== null) {
      for (const event of events) appends.take(event);
      continue;
    }
    collected.take(events);
    if (isAsked || !isFull(collected.operations.length)) continue;
    isAsked = true;
    if (startsInOrder(reader, collected, options)) return null;
  }
  const last = unreadable(() => reader.end());
  if (appends !== null) {
    for (const event of last) appends.take(event);
    return { appends, reader };
  }
  collected.take(last);
  return historyOf(reader, collected);
}

/** If operations carry their places in a log, checking the whole history is faster. */
function startsInOrder(
  reader: HistoryReader,
  collected: OperationCollector,
  { named, initial }: HistoryCheckOptions,
): boolean {
  const { operations, cameAsEvents } = collected;
  if (!cameAsEvents || operations.some((o) => o.place > 0 || isDrain(o.op, named))) return false;
  const model = named?.model ?? builtIn(reader.model ?? onlyModel(fittingModels(operations)));
  if (model === null || !checksEvents(model)) return false;
  // Only the whole history confirms an initial value that its beginning suggests.
  return (initial ?? reader.initial) !== null || assumedInitial(model, historyOf(reader, collected)) === null;
}

/**
 * Reads a large file to its end without keeping it, because its last line may still change the model.
 * @returns the model that can check it event by event; `null` if it has to be checked as a whole
 */
function modelForEvents(file: string, options: HistoryCheckOptions): AnyModel | null {
  const { named } = options;
  if (named !== null && !isDrain({ f: 'drain' }, named)) return named.model;
  const limits = { operations: Number.MAX_SAFE_INTEGER };
  const reader = new HistoryReader({ ...options, name: shownName(file), limits });
  const clues = new EventClues(named);
  for (const chunk of bytesOf(file)) {
    for (const event of readMore(file, reader, chunk)) clues.take(event);
    options.onProgress();
  }
  for (const event of unreadable(() => reader.end())) clues.take(event);
  const model = named?.model ?? builtIn(reader.model ?? onlyModel(clues.models.fitting()));
  return !clues.needsWhole && checksEvents(model) ? model : null;
}

function builtIn(name: string | null): AnyModel | null {
  return name !== null && modelNames.some((known) => known === name) ? modelNamed(name) : null;
}

function checksEvents(model: AnyModel | null): boolean {
  return model !== null && model.needsWhole !== true && monitorOf(model) === undefined;
}

function checkLarge(file: string, options: HistoryCheckOptions, { name }: AnyModel): CheckedHistory {
  const growing = new GrowingHistory(file, options, { keepMax: 0, guess: name });
  for (const chunk of bytesOf(file)) {
    growing.push(chunk);
    options.onProgress();
    if (growing.violation !== null) break;
  }
  const { violation, model } = growing;
  const checked = growing.end();
  if (violation === null) return checked;
  const started = performance.now();
  const reason = reasonOf(file, options, model!, violation);
  const checkMs = checked.checkMs + performance.now() - started;
  return reason === null ? checked : { ...checked, ...reason, checkMs };
}

/**
 * Checks the key of the violation again, up to the return that cannot be placed. `null`: not decided within
 * the budget, or too large for memory.
 */
function reasonOf(
  file: string,
  options: HistoryCheckOptions,
  model: AnyModel,
  { key, operation }: StreamedViolation,
): Pick<CheckedHistory, 'result' | 'shown'> | null {
  const reader = new HistoryReader({ ...options, name: shownName(file) });
  const collected = new OperationCollector();
  const taken = new Set<number>();
  let isRead = false;
  for (const chunk of bytesOf(file)) {
    for (const event of readMore(file, reader, chunk)) {
      if (isRead || event.type === 'operation') continue;
      isRead = event.at >= operation.completedAt;
      if (event.type === 'invoke') {
        if (model.handles?.(event.op) === false || keyOfOperation(model, event.op) !== key) continue;
        taken.add(event.id);
      } else if (!taken.delete(event.id)) continue;
      collected.take([event]);
    }
    options.onProgress();
    if (!hasRoomToCheck(collected.operations.length)) return null;
    if (isRead) break;
  }
  const { maxStates, onProgress, named } = options;
  try {
    const result = checkLinearizable(model, collected.operations, {
      ...(maxStates !== undefined && { maxStates }),
      onProgress: guardingMemory(onProgress),
      faults: reader.faults,
    });
    if (result.verdict === 'ok') {
      throw new Error(`invariant broken: operation ${operation.id} could not be placed, and can.`);
    }
    if (result.verdict !== 'violation') return null;
    return {
      result: { ...result, message: result.message + faultSentence(reader.faults, result) },
      shown: historyViolation(model, collected.operations, result, reader.faults),
    };
  } catch (error) {
    throw refused(error, file, named?.file ?? null);
  }
}
