/**
 * `replay --history FILE`: writes the operations of clients, for `stormglass check`, Porcupine and Jepsen's
 * checkers.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, extname } from 'node:path';
import { HistoryError } from '../../../properties/history/formats/history-error.ts';
import { formatTitles, historyFormats } from '../../../properties/history/formats/history-event.ts';
import type { HistoryFormat } from '../../../properties/history/formats/history-event.ts';
import { fittingModels, onlyModel } from '../../../properties/history/formats/guess-model.ts';
import type { NamedOp } from '../../../properties/history/formats/meaning.ts';
import { registersAsKeyValue } from '../../../properties/history/formats/register-as-kv.ts';
import { writeHistory } from '../../../properties/history/formats/write-history.ts';
import type { Operation } from '../../../properties/history/history.ts';
import { modelNames } from '../../../properties/history/linearizability/models-by-name.ts';
import { register, type RegisterOp } from '../../../properties/history/linearizability/models/register.ts';
import { counted } from '../../../reports/words/figures.ts';
import { InputError } from '../../engine/input/input-error.ts';
import type { Replayed } from '../../engine/campaign/replay-run.ts';
import type { RecordedHistory } from '../../engine/campaign/worker-messages.ts';
import type { Outlet } from '../../engine/output/outlet.ts';

export interface HistoryTarget {
  readonly file: string;
  readonly format: HistoryFormat;
}

const byEnding: { readonly [ending: string]: HistoryFormat } = {
  '.jsonl': 'json-lines',
  '.json': 'json-lines',
  '.edn': 'jepsen-edn',
  '.txt': 'porcupine',
};
const written: readonly HistoryFormat[] = historyFormats.filter((format) => format !== 'jepsen-log');

/** Reads `--history FILE` and `--history-format F`. @throws InputError BAD_HISTORY_FORMAT */
export function historyFile(file: string, named: string | undefined): HistoryTarget {
  const format = named ?? byEnding[extname(file)];
  if (format !== undefined && written.includes(format as HistoryFormat)) {
    return { file, format: format as HistoryFormat };
  }
  throw new InputError(
    'BAD_HISTORY_FORMAT',
    named === undefined
      ? `${file} has no known file ending: .jsonl, .edn or .txt (Porcupine).`
      : `--history-format takes ${written.join(', ')}; got "${named}".`,
    ['try: … --history run.jsonl'],
  );
}

/**
 * Writes the file and prints its name.
 * @throws InputError HISTORY_NOT_RECORDED, NOT_WRITABLE, OUT_NOT_WRITABLE
 */
export function writeHistoryFile(
  { file, format }: HistoryTarget,
  { history }: Replayed,
  outlet: Outlet,
): void {
  if (history === undefined || history.operations.length === 0) {
    throw new InputError('HISTORY_NOT_RECORDED', 'no client started an operation in this run.', [
      'try: another scenario, or leave --history out',
    ]);
  }
  const operations = inFormat(history, format);
  const model = modelToName(history, operations);
  try {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, writeHistory(operations, format, model === null ? {} : { model }));
  } catch (error) {
    if (error instanceof HistoryError) {
      throw new InputError(error.code, `${error.message}.`, [`try: ${error.next}`]);
    }
    throw new InputError('OUT_NOT_WRITABLE', `${file}: ${(error as Error).message}.`, [
      'try: … --history FILE',
    ]);
  }
  const said = `${counted(operations.length, 'operation')} as ${formatTitles[format]}`;
  outlet.say(['', `Written: ${file}, ${said}`, ...howToCheck(file, operations, model)]);
}

/**
 * The model to name in the file, so that `check` checks by the scenario's own model: another model could
 * report a violation in a run that held. A user's model is named too, and `check` then asks for its file. So
 * is a variant of a built-in model (`semaphoreOf(5)`), because `check` would guess the plain one. `null`
 * where `check` does not guess: for locks and barriers it asks for the model, and `howToCheck` prints it.
 */
function modelToName({ checkedBy }: RecordedHistory, operations: readonly Operation[]): string | null {
  const [only] = checkedBy;
  if (checkedBy.length === 1 && only!.builtIn) return only!.name;
  const fitting = fittingModels(operations);
  const fits = (name: string): boolean => fitting.models.some((one) => one === name);
  if (checkedBy.length === 0) return onlyModel(fitting);
  const check = checkedBy.find(({ name, builtIn }) => builtIn && fits(name));
  if (check !== undefined) return check.name;
  const own = checkedBy.find(
    ({ name, builtIn }) => !builtIn && (fitting.models.length > 0 || !isModelName(name)),
  );
  if (own === undefined) return null;
  // The header of EDN files can hold only these characters.
  const name = own.name.replace(/[^\w.-]+/g, '-');
  return isModelName(name) ? `own-${name}` : name;
}

const isModelName = (name: string): boolean => modelNames.some((known) => known === name);

function howToCheck(file: string, operations: readonly Operation[], model: string | null): readonly string[] {
  const command = `npx stormglass check ${file}`;
  if (model !== null) {
    const own = isModelName(model) ? '' : ` --model FILE, a file that exports your scenario's model`;
    return [`  Check it:  ${command}${own}`];
  }
  const has = (field: string): boolean =>
    operations.some(({ op }) => typeof op === 'object' && op !== null && field in op);
  const isRegister = operations.some(({ op }) => register.handles?.(op as RegisterOp) === true);
  const hints = [
    ...(isRegister ? [`  Registers: ${command} --model register`] : []),
    ...(has('lock') ? [`  Locks:     ${command} --model lock, if its sessions last 30 s`] : []),
    ...(has('barrier') ? [`  Barriers:  ${command} --model barrier, if its sessions last 30 s`] : []),
  ];
  return hints.length > 0
    ? hints
    : [`  Check it:  ${command} --model FILE, a file that exports a model of these operations`];
}

/** A versioned register has no `append`, and responds to a `get` with an object: `{ value, version }`. */
function isOfPlainStore({ op, outcome, value }: Operation): boolean {
  const f = (op as NamedOp | null)?.f;
  if (f === 'append') return true;
  if (f !== 'get' || outcome !== 'ok' || value === undefined || value === null) return false;
  return typeof value !== 'object' || !('version' in value || 'error' in value);
}

/** @forTests Porcupine's text has no versions, and only operations on keys and values. */
export function inFormat(
  { operations, sessionEnds }: RecordedHistory,
  format: HistoryFormat,
): readonly Operation[] {
  if (format !== 'porcupine') return [...operations, ...sessionEnds];
  // Converting these would drop their appends and responses, so a correct history could look wrong.
  if (operations.some(isOfPlainStore)) return operations;
  const known = registersAsKeyValue(operations);
  if (known.length > 0) return known;
  throw new InputError(
    'NOT_WRITABLE',
    "no operation of this run gets or puts the value of a key, which is all that Porcupine's text can hold.",
    ['try: … --history run.jsonl, or run.edn'],
  );
}
