/**
 * Checks a history while it arrives: from standard input, from a pipe, or from a file that is too large for
 * memory. It reports a violation as soon as it is certain. Memory holds the state of the checker
 * (`HistoryCheck`) and a bounded number of operations. With these a violation is explained as fully as for a
 * file. If the check event by event falls behind, the history *waits*: it is kept, and checked as a whole.
 */
import { onlyModel } from '../../../properties/history/formats/guess-model.ts';
import { missingOfAnswer, missingOfQuestion } from '../../../properties/history/formats/missing-fields.ts';
import type { FirstValue, HistoryEvent } from '../../../properties/history/formats/history-event.ts';
import { HistoryReader } from '../../../properties/history/formats/history-reader.ts';
import { historyLimits } from '../../../properties/history/formats/limits.ts';
import { OperationCollector } from '../../../properties/history/formats/operation-collector.ts';
import { historyOf } from '../../../properties/history/formats/parse-history.ts';
import { checkLinearizable, type CheckResult } from '../../../properties/history/linearizability/check.ts';
import { HistoryCheck } from '../../../properties/history/linearizability/history-check.ts';
import type {
  HistoryVerdict,
  StreamedViolation,
} from '../../../properties/history/linearizability/history-check.ts';
import { describeOperation, type AnyModel } from '../../../properties/history/linearizability/model.ts';
import { monitorOf } from '../../../properties/history/linearizability/monitors/monitor-of.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { historyOrder } from '../../engine/page/history-order.ts';
import { joinWarnings, uncheckedWarning, untestedWarning } from '../hints.ts';
import { assumedInitial } from './assumed-initial.ts';
import { EventClues } from './event-clues.ts';
import { strictCasWarning } from './failed-cas.ts';
import { shownName, unreadable } from './history-input.ts';
import { hasRoomToCheck, readMore } from './history-room.ts';
import { whichModel, withFirstValue } from './choose-model.ts';
import { guardingMemory } from './memory-guard.ts';
import { checkFit, refused, unsaid } from './model-fit.ts';
import { checkOnce, checkOperations } from './check-operations.ts';
import type { CheckedHistory, HistoryCheckOptions } from './check-operations.ts';
import { builtInModel } from './load-model.ts';
import { OperationTally } from './operation-tally.ts';
import { ArrivingAppends, isAppend } from './workloads/arriving-appends.ts';
import { asWorkload, workloadShownBy } from './workloads/workload.ts';

export interface GrowthBounds {
  readonly keepMax: number;
  /** The only model that fits the whole history, if all of it has been read before. */
  readonly guess?: string;
  /** Whether the history may be kept and checked as a whole, if it is too hard to check event by event. */
  readonly mayWait?: boolean;
}

/** A stream that is checked event by event is kept up to this many operations. */
export const streamKeptMax = 200_000;
/** The check event by event has fallen behind if it needs more states than these. */
const keepingUp = { states: 100_000, statesPerOperation: 100 };

/**
 * The number of operations after which a model is guessed. The guess is dropped if later operations
 * contradict it.
 */
const guessedFrom = 200;
/**
 * A model with a monitor, such as a queue, is checked much faster as a whole than event by event. So only the
 * beginning of its stream is searched, which ends the check early if the system is plainly broken.
 */
const beforeMonitor = { operations: 5_000, states: 50_000 };

export class GrowingHistory {
  readonly #file: string;
  readonly #options: HistoryCheckOptions;
  readonly #bounds: GrowthBounds;
  readonly #reader: HistoryReader;
  readonly #clues: EventClues;
  readonly #tally = new OperationTally();
  readonly #started = performance.now();
  /** `null` once there are too many operations to keep. */
  #kept: OperationCollector | null = new OperationCollector();
  /** Takes the place of `#kept` in a history of appends. */
  #appends: ArrivingAppends | null = null;
  /** Events that wait until the model is known. */
  #held: HistoryEvent[] = [];
  #model: AnyModel | null = null;
  #modelFrom: CheckedHistory['modelFrom'] = 'option';
  #check: HistoryCheck<unknown, unknown, unknown> | null = null;
  /** The same check with the strict reading of a failed cas, for the warning. */
  #strictCheck: HistoryCheck<unknown, unknown, unknown> | null = null;
  /** Operations of the model that have not returned yet. */
  readonly #questions = new Map<number, HistoryEvent & { readonly type: 'invoke' }>();
  /** The history can only be checked at its end. */
  #isWhole = false;
  #isWaiting = false;
  /** A look at the waiting history has found a violation. */
  #isRefutedAsWhole = false;

  constructor(file: string, options: HistoryCheckOptions, bounds: GrowthBounds) {
    this.#file = file;
    this.#options = options;
    this.#bounds = bounds;
    this.#clues = new EventClues(options.named);
    // A stream may never end, so reading has no limit; what is kept has one.
    const limits = { operations: Number.MAX_SAFE_INTEGER };
    this.#reader = new HistoryReader({ ...options, name: shownName(file), limits });
  }

  get operations(): number {
    return this.#tally.total;
  }

  /** The operation that cannot be placed, once it is certain that the history is not linearizable. */
  get violation(): StreamedViolation | null {
    return this.#check?.isRefuted === true ? this.#check.soFar().violation : null;
  }

  /** Whether the history is certainly not linearizable, whatever follows. */
  get isRefuted(): boolean {
    return this.#isRefutedAsWhole || this.violation !== null;
  }

  /** Whether it is kept only because the check event by event has fallen behind. */
  get isWaiting(): boolean {
    return this.#isWaiting;
  }

  /** Whether it is waiting, or may still come to that. */
  get mayWait(): boolean {
    return this.#isWaiting || (this.#bounds.mayWait === true && this.#kept !== null && !this.#isWhole);
  }

  /** Checks a waiting history as far as it has arrived. Open operations count as those of unknown outcome. */
  lookForViolation(): void {
    const { maxStates } = this.#options;
    const onProgress = guardingMemory(this.#options.onProgress);
    const limits = { verdictOnly: true, onProgress, ...(maxStates !== undefined && { maxStates }) };
    const { verdict } = this.#asked(() => checkLinearizable(this.#model!, this.#kept!.operations, limits));
    this.#isRefutedAsWhole = verdict === 'violation' && !this.#mayBeginOtherwise();
  }

  /** `null` until the model is known. */
  get model(): AnyModel | null {
    return this.#model;
  }

  /**
   * Takes the next bytes. Ignores everything after a certain violation.
   * @throws InputError the codes of `HistoryError`, WHICH_MODEL, UNKNOWN_MODEL, and those of models
   */
  push(bytes: Uint8Array): void {
    this.#take(readMore(this.#file, this.#reader, bytes));
    // A few operations with large values fill the memory, too.
    if (this.#needsNoOperations && !hasRoomToCheck(this.#tally.total)) this.#kept = null;
  }

  /**
   * Ends the history.
   * @param isInterrupted reading stopped before the end, so the last event may be incomplete
   * @throws InputError as `push`; UNFIT_MODEL
   */
  end(isInterrupted = false): CheckedHistory {
    const isOver = this.isRefuted;
    if (!isOver)
      this.#take(unreadable(() => (isInterrupted ? this.#reader.interrupt() : this.#reader.end())));
    if (this.#tally.total === 0) throw nothingYet(this.#file);
    if (this.#model === null && !this.#isWhole) this.#decide(true);
    this.#isWhole ||= this.violation !== null && this.#mayBeginOtherwise();
    const cut = isOver ? 'violation' : isInterrupted ? 'interrupted' : null;
    if (this.#appends !== null)
      return { ...this.#appends.end(this.#reader, performance.now() - this.#started), cut };
    const kept = this.#kept;
    // Who has pressed Ctrl-C does not want to wait for a longer search.
    const checkWhole = isInterrupted ? checkOnce : checkOperations;
    if (this.#isWhole || this.#check === null) {
      return { ...checkWhole(this.#file, this.#whole(), this.#options, this.#times()), cut };
    }
    for (const { at, op } of this.#questions.values()) this.#checkQuestion(at, op);
    const counts = this.#tally.counts();
    checkFit(this.#file, this.#model!, counts);
    const streamed = this.#asked(() => this.#check!.end());
    if (streamed.verdict !== 'ok' && kept !== null) {
      const check = streamed.verdict === 'violation' ? checkOnce : checkWhole;
      const checked = check(this.#file, this.#whole(), this.#options, this.#times());
      if (streamed.verdict === 'violation' && checked.result.verdict === 'ok') {
        throw new Error(`invariant broken: ${streamed.message} The whole history is linearizable.`);
      }
      const isDecided = checked.result.verdict !== 'undecided' || streamed.verdict === 'undecided';
      if (isDecided) return { ...checked, cut };
    }
    const isOk = streamed.verdict === 'ok';
    const showsOrder = isOk && kept !== null && this.#options.showsOrder === true;
    const failsIfStrict = isOk && this.#asked(() => this.#strictCheck?.end())?.verdict === 'violation';
    return {
      file: this.#file,
      format: this.#reader.format!,
      layout: this.#reader.layout,
      counts,
      cut,
      howFar: null,
      shown: null,
      order: showsOrder
        ? this.#asked(() => historyOrder(this.#model!, kept.operations, this.#reader.faults))
        : null,
      faults: this.#reader.faults,
      warning: joinWarnings([
        streamed.isUntested === true ? untestedWarning(this.#model!, counts) : null,
        isOk && counts.notChecked > 0 ? uncheckedWarning(this.#model!, this.#tally.uncheckedNames()) : null,
        failsIfStrict ? strictCasWarning : null,
      ]),
      strictCas: this.#options.strictCas,
      initial: this.#initial,
      model: this.#model!.name,
      modelFrom: this.#modelFrom,
      modelFile: this.#options.named?.file ?? null,
      result: resultOf(this.#model!, streamed),
      streamed: { decided: streamed.decided },
      ...this.#times(),
    };
  }

  get #initial(): FirstValue | null {
    return this.#options.initial ?? this.#reader.initial;
  }

  get #hasMonitor(): boolean {
    return this.#model !== null && monitorOf(this.#model) !== undefined;
  }

  #times(): { readMs: number; checkMs: number } {
    return { readMs: 0, checkMs: performance.now() - this.#started };
  }

  #whole(): ReturnType<typeof historyOf> {
    return historyOf(this.#reader, this.#kept!);
  }

  #take(events: readonly HistoryEvent[]): void {
    for (const event of events) {
      if (this.#check?.isRefuted === true) return;
      this.#one(event);
      if (this.violation !== null && this.#mayBeginOtherwise()) {
        this.#isWhole = true;
        this.#check = null;
      }
    }
  }

  /** Whether the events so far suggest an initial value. Only the whole history can confirm that. */
  #mayBeginOtherwise(): boolean {
    if (this.#initial !== null || this.#kept === null) return false;
    return assumedInitial(this.#model!, this.#whole()) !== null;
  }

  #one(event: HistoryEvent): void {
    if (this.#appends === null && this.#kept !== null) this.#noticeWorkload(event, this.#kept);
    this.#tally.take(event, this.#model);
    if (this.#appends !== null) return this.#appends.take(event);
    this.#kept?.take([event]);
    if (!this.#isWhole || this.#isWaiting) this.#reconsider(event);
    if (this.#isWhole) {
      if (this.#tally.total <= historyLimits.operations) return;
      throw new InputError(
        'TOO_MANY_OPERATIONS',
        `${shownName(this.#file)} can only be checked as a whole, and has more than ${historyLimits.operations} operations.`,
        ['try: check a part of the history'],
      );
    }
    if (this.#check === null) {
      this.#held.push(event);
      this.#decide(false);
    } else this.#feed(event);
    if (this.mayWait && !this.#hasMonitor && this.#isBehind()) {
      this.#isWaiting = true;
      this.#isWhole = true;
      this.#check = null;
      this.#strictCheck = null;
    }
    if (this.#needsNoOperations && this.#tally.total > this.#bounds.keepMax) this.#kept = null;
  }

  /** The workloads of transactions are checked at their end. */
  #noticeWorkload(event: HistoryEvent, kept: OperationCollector): void {
    const [file, options] = [this.#file, this.#options];
    const { workload = asWorkload(this.#reader.model), level, bank } = options;
    const shown = event.type === 'invoke' ? workloadShownBy(file, event.op, options) : undefined;
    if ((workload ?? level ?? bank ?? shown) === undefined) return;
    this.#isWhole = true;
    this.#isWaiting = false;
    this.#check = null;
    if (isAppend(file, event, options)) this.#appends = new ArrivingAppends(file, options, kept.operations);
  }

  /** Whether operations are kept, although the verdict does not need them. */
  get #needsNoOperations(): boolean {
    return this.#kept !== null && this.#check !== null && !this.#hasMonitor;
  }

  #isBehind(): boolean {
    if (this.#check === null || this.#check.isRefuted) return false;
    const allowed = keepingUp.states + keepingUp.statesPerOperation * this.#tally.total;
    return [this.#check, this.#strictCheck].some((check) => {
      const sofar = check?.soFar();
      return sofar !== undefined && (sofar.verdict === 'undecided' || sofar.states > allowed);
    });
  }

  /** Gives up checking event by event if this event rules that out, or shows that the guess was wrong. */
  #reconsider(event: HistoryEvent): void {
    const { models } = this.#clues;
    const isGuess = this.#modelFrom === 'guess' && this.#bounds.guess === undefined;
    const cluesBefore = isGuess ? models.size : 0;
    this.#clues.take(event);
    if (this.#clues.needsWhole) {
      if (this.#kept === null && event.type !== 'operation')
        this.#checkSaid(event.at, 'this stream is too long for a drain; save it, and check the file');
      this.#isWhole = true;
      this.#isWaiting = false;
    } else if (isGuess && models.size > cluesBefore) {
      const fitting = models.fitting();
      if (onlyModel(fitting) === this.#model!.name) return;
      if (this.#kept === null || models.isHopeless())
        throw whichModel(this.#file, this.#tally.counts().names, fitting);
      this.#isWhole = true;
      this.#isWaiting = false;
    }
    this.#isWhole ||= this.#hasMonitor && this.#tally.total > beforeMonitor.operations;
    if (this.#isWhole) this.#check = null;
  }

  /** Chooses the model once there is enough to tell. */
  #decide(isEnd: boolean): void {
    const { named } = this.#options;
    const text = this.#reader.model;
    if (named !== null) this.#model = named.model;
    else if (text !== null) [this.#model, this.#modelFrom] = [builtInModel(text), 'file'];
    else if (isEnd || this.#tally.total > guessedFrom || this.#bounds.guess !== undefined) {
      const { models } = this.#clues;
      if (models.isHopeless()) throw whichModel(this.#file, this.#tally.counts().names, models.fitting());
      const guess = this.#bounds.guess ?? onlyModel(models.fitting());
      // If several models fit, each of them has to check the whole history.
      this.#isWhole = guess === null;
      if (guess === null) return;
      [this.#model, this.#modelFrom] = [builtInModel(guess), 'guess'];
    } else return;
    this.#model = withFirstValue(this.#model, this.#initial, named?.file ?? null);
    const held = this.#held;
    this.#held = [];
    this.#tally.recount(held, this.#model);
    if (this.#model.needsWhole === true) {
      this.#isWhole = true;
      return;
    }
    const model = this.#model;
    const maxStates = this.#hasMonitor ? beforeMonitor.states : this.#options.maxStates;
    const limits = maxStates === undefined ? {} : { maxStates };
    this.#check = this.#asked(() => new HistoryCheck(model, limits));
    const mayHaveCas = named?.file != null || model.handles?.({ f: 'cas' }) !== false;
    if (mayHaveCas && !this.#reader.isCasStrict) this.#strictCheck = new HistoryCheck(model, limits);
    for (const event of held) if (!this.#check.isRefuted) this.#feed(event);
  }

  #feed(event: HistoryEvent): void {
    if (event.type === 'operation') return;
    if (event.type !== 'invoke') {
      const { id, type, value } = event;
      const invoked = this.#questions.get(id);
      this.#questions.delete(id);
      // Only now is the request certain, because the end may complete it.
      const op = event.op ?? invoked?.op;
      if (invoked !== undefined) this.#checkQuestion(invoked.at, op);
      if (invoked !== undefined && this.#options.named?.file == null)
        this.#checkSaid(event.at, missingOfAnswer(this.#model!.name, op, type, value));
      this.#asked(() => this.#check!.complete(id, type, value, event.op));
      const strict = event.isFailedCas === true ? ({ type: 'ok', value: false } as const) : event;
      this.#asked(() => this.#strictCheck?.complete(id, strict.type, strict.value, event.op));
      return;
    }
    if (this.#model!.handles?.(event.op) !== false) this.#questions.set(event.id, event);
    this.#asked(() => this.#check!.invoke(event.id, event.op, event.process));
    this.#asked(() => this.#strictCheck?.invoke(event.id, event.op, event.process));
  }

  #checkQuestion(at: number, op: unknown): void {
    if (this.#options.named?.file == null) this.#checkSaid(at, missingOfQuestion(this.#model!.name, op));
  }

  #checkSaid(at: number, missing: string | null): void {
    if (missing !== null) throw unsaid(this.#file, this.#reader.lineOf(at), missing);
  }

  #asked<T>(ask: () => T): T {
    try {
      return ask();
    } catch (error) {
      throw refused(error, this.#file, this.#options.named?.file ?? null);
    }
  }
}

function nothingYet(file: string): InputError {
  return new InputError('EMPTY_HISTORY', `${shownName(file)}: it contains no operation of a client.`, [
    'try: check whether anything was recorded',
  ]);
}

/** Converts the result of a streamed check to that of a whole history. */
export function resultOf(model: AnyModel, streamed: HistoryVerdict): CheckResult {
  const { verdict, operations, keys, states, message, violation, isUntested } = streamed;
  if (verdict === 'ok')
    return { verdict, operations, searched: keys, states, ...(isUntested && { isUntested }) };
  if (verdict === 'undecided' || violation === null) return { verdict: 'undecided', states, message };
  const { operation, key, possible } = violation;
  const text = describeOperation(model, operation.op, operation.value);
  const among = possible.length === 0 ? '' : `; among what was possible: ${possible.join(', ')}`;
  return {
    verdict,
    states,
    message,
    key,
    operation,
    possible,
    prefix: null,
    history: [operation],
    details: [],
    reason: `${text} by process ${operation.process} cannot be linearized${among}`,
  };
}
