/** Chooses a model for a history, and checks the history as a whole. */
import type { HowFar } from '../../../properties/history/consistency/how-far.ts';
import { onlyModel } from '../../../properties/history/formats/guess-model.ts';
import type { FirstValue } from '../../../properties/history/formats/history-event.ts';
import type { HistoryReadOptions } from '../../../properties/history/formats/history-reader.ts';
import type { ParsedHistory } from '../../../properties/history/formats/parse-history.ts';
import { checkLinearizable, type CheckResult } from '../../../properties/history/linearizability/check.ts';
import { defaultMaxStates } from '../../../properties/history/linearizability/search/decide.ts';
import type { HistoryFault } from '../../../properties/history/history-fault.ts';
import type { AnyModel } from '../../../properties/history/linearizability/model.ts';
import type { HistoryOrder, HistoryViolation } from '../../../reports/page/history/history-page.ts';
import { inputTooLarge } from '../../engine/input/heap-room.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { historyOrder } from '../../engine/page/history-order.ts';
import { historyViolation } from '../../engine/page/history-violation.ts';
import { assumedInitial, whichInitial } from './assumed-initial.ts';
import { modelsDisagree, whichModel, withFirstValue } from './choose-model.ts';
import { withDrainsAsDequeues } from './drains.ts';
import { failsIfStrict, strictCasWarning } from './failed-cas.ts';
import { shownName } from './history-input.ts';
import { hasRoomToCheck } from './history-room.ts';
import { builtInModel, type LoadedModel } from './load-model.ts';
import { guardingMemory } from './memory-guard.ts';
import { checkFields, checkFit, checkReads, refused, unsaid } from './model-fit.ts';
import { countOperations, operationNamesIn, type OperationCounts } from './operation-counts.ts';
import { nilReadsWarning, withNilAsEmpty } from './nil-reads.ts';
import { refuseIfKeysUnclear } from './unclear-keys.ts';
import { commonVerdict, isImplied, strictnessFor, verdictsInWords } from './several-models.ts';
import { requireLeaseTimes, whichPermits } from './unstated-facts.ts';
import { withWeakerLevels } from './weaker-levels.ts';
import { checkWorkload } from './workloads/check-workload.ts';
import type { WorkloadOptions, WorkloadVerdict } from './workloads/workload.ts';
import {
  faultSentence,
  hintSentence,
  joinWarnings,
  uncheckedSentence,
  uncheckedWarning,
  untestedWarning,
} from '../hints.ts';

export interface HistoryCheckOptions
  extends
    Pick<HistoryReadOptions, 'format' | 'keyed' | 'ignoreTimes' | 'strictCas' | 'hasToken'>,
    WorkloadOptions {
  /** `null`: use the model that the history names, or guess. */
  readonly named: LoadedModel | null;
  /** Initial value of each object; `null`: use that of the history or of the model. */
  readonly initial?: FirstValue | null;
  readonly maxStates: number | undefined;
  /** Whether weaker consistency levels can be checked, if the history is not linearizable. */
  readonly howFar: boolean;
  /** Whether to find an order for the page, if the history is linearizable. */
  readonly showsOrder?: boolean;
  /** Whether only the verdict is shown, as in the table of several histories. */
  readonly verdictOnly?: boolean;
  /** @param states those that a search has visited since the last call */
  readonly onProgress: (states?: number) => void;
}

/** Without `--max-states`, a history that stays undecided is searched again, within these limits. */
const longerSearch = { timesTheStates: 10, megabytes: 1024 };

interface RoundOptions extends HistoryCheckOptions {
  /** Whether this is that longer search. */
  readonly isLonger?: boolean;
}

export interface CheckedHistory {
  readonly file: string;
  readonly format: ParsedHistory['format'];
  readonly layout: ParsedHistory['layout'];
  readonly model: string;
  /** Where the choice of the model comes from. */
  readonly modelFrom: 'option' | 'file' | 'guess';
  /** The user's file that defines the model. */
  readonly modelFile: string | null;
  /** Initial value of each object, if one was given. */
  readonly initial: FirstValue | null;
  readonly counts: OperationCounts;
  readonly result: CheckResult;
  /** Set for a history of transactions that was checked without a model. */
  readonly workload?: WorkloadVerdict;
  /** Weaker consistency levels that hold; `null` if they were not checked. */
  readonly howFar: HowFar | null;
  /**
   * Set if they can be checked. That may take longer than the verdict, so it is left to the caller. A
   * violated level turns `undecided` into a violation.
   */
  readonly withWeakerLevels?: (checked: CheckedHistory) => CheckedHistory;
  readonly whyNoWeakerLevels?: string;
  /** The actions of the nemesis. */
  readonly faults: readonly HistoryFault[];
  /** The violation as a page shows it; `null` if there is none, or the history was not kept. */
  readonly shown: HistoryViolation | null;
  /** A linearizable history as a page shows it; `null` without `showsOrder`, or if it was not kept. */
  readonly order: HistoryOrder | null;
  /** An assumption on which the verdict rests. */
  readonly warning: string | null;
  readonly strictCas: HistoryCheckOptions['strictCas'];
  /**
   * Set if the history was checked while it arrived and not kept: the number of operations in the proved
   * prefixes of all keys.
   */
  readonly streamed: { readonly decided: number } | null;
  /** Why reading stopped early; `null`: it did not. */
  readonly cut: 'violation' | 'interrupted' | null;
  /** Wall milliseconds. For a streamed history, `checkMs` includes reading. */
  readonly readMs: number;
  readonly checkMs: number;
}

interface Spent {
  readonly readMs: number;
  readonly checkMs?: number;
}

/**
 * Checks a history, first with a short search. The methods of the checker take turns, and each may use up
 * the budget before the next one gets its chance. So one large budget would delay many verdicts.
 * @param times time for reading it
 * @throws InputError WHICH_MODEL, UNFIT_MODEL, MODEL_THREW, UNKNOWN_MODEL, BAD_MODEL, BAD_OPERATION,
 *   BAD_INITIAL, INPUT_TOO_LARGE
 */
export function checkOperations(
  file: string,
  parsed: ParsedHistory,
  options: HistoryCheckOptions,
  times: Spent,
): CheckedHistory {
  const started = performance.now();
  const first = checkOnce(file, parsed, options, times);
  const isFinal = options.maxStates !== undefined || first.workload !== undefined;
  if (first.result.verdict !== 'undecided' || isFinal) return first;
  const { withWeakerLevels: weaken, ...verdict } = first;
  const weakened = weaken?.(verdict);
  if (weakened?.result.verdict === 'violation') return weakened;
  const checkMs = (times.checkMs ?? 0) + performance.now() - started;
  return checkOnce(file, parsed, { ...options, isLonger: true }, { ...times, checkMs });
}

/** As `checkOperations`, but without a second, longer search. */
export function checkOnce(
  file: string,
  parsed: ParsedHistory,
  options: RoundOptions,
  times: Spent,
): CheckedHistory {
  if (!hasRoomToCheck(parsed.operations.length)) throw inputTooLarge(shownName(file));
  const ofWorkload = checkWorkload(file, parsed, options, times.readMs);
  if (ofWorkload !== null) return ofWorkload;
  const history = withDrainsAsDequeues(parsed, options.named, (line, why) => unsaid(file, line, why));
  const withoutNil = options.named === null ? withNilAsEmpty(history) : null;
  if (withoutNil !== null) {
    const checked = checkOnce(file, withoutNil, options, times);
    return { ...checked, warning: joinWarnings([nilReadsWarning, checked.warning]) };
  }
  const checked = checkByFittingModel(file, history, options, times);
  if (checked.result.verdict === 'violation' && checked.modelFile === null && options.keyed === undefined)
    refuseIfKeysUnclear(file, history);
  if (!options.howFar || checked.result.verdict === 'ok') return checked;
  const model = withFirstValue(
    options.named?.model ?? builtInModel(checked.model),
    checked.initial,
    checked.modelFile,
  );
  return {
    ...checked,
    withWeakerLevels: (final) => withWeakerLevels(final, model, history.operations, options),
  };
}

function checkByFittingModel(
  file: string,
  history: ParsedHistory,
  options: RoundOptions,
  times: Spent,
): CheckedHistory {
  if (options.named !== null) return checkBy(options.named, 'option', file, history, options, times);
  const isReported = history.modelFrom === 'file';
  const given = options.workload ?? (isReported ? history.model : onlyModel(history.fitting));
  const name = given === 'rw-register' ? 'transactions' : given;
  if (name === null) return checkInDoubt(file, history, options, times);
  const named = { model: builtInModel(name), file: null };
  const checked = checkBy(named, isReported ? 'file' : 'guess', file, history, options, times);
  if (name === 'semaphore' && !isReported && isRefuted(checked)) throw whichPermits(file);
  return checked;
}

/** Checks a history by each model that fits. */
function checkInDoubt(
  file: string,
  history: ParsedHistory,
  options: RoundOptions,
  times: Spent,
): CheckedHistory {
  const { models, isOpen } = history.fitting;
  const isStricter = strictnessFor(history.operations);
  const checked: CheckedHistory[] = [];
  let refusal: unknown = null;
  for (const model of models) {
    if (isImplied(model, checked, isStricter)) continue;
    const named = { model: builtInModel(model), file: null };
    const showsOrder = options.showsOrder === true && checked.every(({ order }) => order === null);
    // Only the first violation is ever shown.
    const verdictOnly = options.verdictOnly === true || checked.some(isRefuted);
    try {
      checked.push(checkBy(named, 'guess', file, history, { ...options, showsOrder, verdictOnly }, times));
    } catch (error) {
      // A model that cannot check the history does not fit.
      if (!(error instanceof InputError) || error.problem.code === 'INPUT_TOO_LARGE') throw error;
      refusal ??= error;
    }
  }
  const names = operationNamesIn(history.operations);
  if (checked.length === 0) throw refusal ?? whichModel(file, names, history.fitting);
  const common = commonVerdict(checked, isStricter);
  if (isOpen && common?.result.verdict !== 'ok')
    throw whichModel(file, names, { models: checked.map(({ model }) => model), isOpen });
  if (common === null) throw modelsDisagree(file, names, checked);
  const { result } = common;
  if (result.verdict !== 'undecided' || checked.every((one) => one.result.verdict === 'undecided'))
    return common;
  const message = `${result.message} Several models fit the history: it is ${verdictsInWords(checked)}. Name the right one with --model.`;
  return { ...common, result: { ...result, message } };
}

const isRefuted = ({ result }: CheckedHistory): boolean => result.verdict === 'violation';

function checkBy(
  { model: asNamed, file: modelFile }: LoadedModel,
  modelFrom: CheckedHistory['modelFrom'],
  file: string,
  history: ParsedHistory,
  options: RoundOptions,
  { readMs, checkMs = 0 }: Spent,
): CheckedHistory {
  const started = performance.now();
  const given = options.initial ?? history.initial;
  const assumed = given === null ? assumedInitial(asNamed, history) : null;
  const initial = assumed === null ? given : { value: assumed.value };
  const model = withFirstValue(asNamed, initial, modelFile);
  const { maxStates, verdictOnly = false, isLonger = false } = options;
  const onProgress = guardingMemory(options.onProgress, isLonger ? longerSearch.megabytes : Infinity);
  const longer = longerSearch.timesTheStates * defaultMaxStates(history.operations.length);
  const limits = { ...(maxStates !== undefined && { maxStates }), onProgress, verdictOnly };
  let result: CheckResult;
  let shown: HistoryViolation | null = null;
  let counts: OperationCounts;
  let order: HistoryOrder | null = null;
  let warning: string | null = null;
  const { faults = [] } = history;
  try {
    if (modelFile === null) checkFields(file, model, history);
    if (asNamed === builtInModel('transactions')) checkReads(file, history);
    counts = countOperations(model, history.operations);
    checkFit(file, model, counts);
    result = checkLinearizable(model, history.operations, {
      ...limits,
      ...(isLonger && { maxStates: longer }),
      faults,
    });
    if (result.verdict === 'violation' && !verdictOnly) {
      const hint = given === null && modelFile === null ? hintSentence(model, history, result, limits) : '';
      const unchecked =
        counts.notChecked === 0 ? '' : uncheckedSentence(model, uncheckedNames(model, history));
      result = { ...result, message: result.message + faultSentence(faults, result) + hint + unchecked };
      shown = historyViolation(model, history.operations, result, faults);
    }
    if (result.verdict === 'ok') {
      if (assumed?.doubt !== undefined) throw whichInitial(file, assumed.doubt);
      requireLeaseTimes(file, model, history.operations, limits);
      if (options.showsOrder === true) order = historyOrder(model, history.operations, faults);
      const isWrongIfStrict = failsIfStrict(model, history, limits);
      warning = joinWarnings([
        result.isUntested === true ? untestedWarning(model, counts) : undefined,
        assumed?.warning,
        counts.notChecked === 0 ? undefined : uncheckedWarning(model, uncheckedNames(model, history)),
        isWrongIfStrict ? strictCasWarning : undefined,
      ]);
    }
  } catch (error) {
    throw refused(error, file, modelFile);
  }
  return {
    file,
    format: history.format,
    layout: history.layout,
    model: model.name,
    modelFile,
    counts,
    result,
    howFar: null,
    modelFrom,
    initial,
    shown,
    order,
    warning,
    faults,
    strictCas: options.strictCas,
    streamed: null,
    cut: null,
    readMs,
    checkMs: checkMs + performance.now() - started,
  };
}

function uncheckedNames(model: AnyModel, { operations }: ParsedHistory): readonly string[] {
  // The models of locks and barriers recognise an operation only after they have prepared it.
  const prepared = model.prepare?.(operations) ?? operations;
  const checked = new Set(prepared.filter(({ op }) => model.handles?.(op) !== false).map(({ id }) => id));
  return operationNamesIn(
    operations.filter(
      ({ id, op, outcome }) => outcome !== 'fail' && model.handles?.(op) === false && !checked.has(id),
    ),
  );
}
