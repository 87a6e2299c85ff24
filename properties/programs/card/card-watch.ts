/**
 * Follows one run of a report card, which tests a user's lock, election or barrier under faults. This class
 * holds the state of the run: its calls, its holders and its faults (`troubles`). At each observation, it
 * asks the rules in the neighbouring files for a `Verdict`, and passes that on to the card's cells.
 *
 * A verdict with an `excuse` is a *limit*, which even a correct lock has. One without is a *mistake*. A run
 * is either a random *sample*, or a *script*, which aims one fault at one step of the library (`aim`). A
 * *stall* is a time in which callers wait although nobody works.
 */
import type { Envelope, ObservationOf } from '../../../core/observe.ts';
import {
  CARD_SECTION,
  cardColumns,
  LONGEST_SECTION,
  longestKey,
  REFUSED_WRITES,
  TIME_ENDS_SECTION,
  timeKey,
  timeSections,
  type CardColumn,
} from '../data/card.ts';
import { withoutCheckedCount } from '../../checked-count.ts';
import { violationOf, type Violation } from '../../finding.ts';
import { inOrder } from '../../in-order.ts';
import type { Handlers, OwnHandler, Watch, WatchContext } from '../../property.ts';
import { barrierNotEarly } from '../../barriers/barrier-not-early.ts';
import { hostNamer } from '../../words.ts';
import { Attempts } from './attempts.ts';
import { Blockers } from './blockers.ts';
import { isInside, newCall, type Call, type Hold } from './calls.ts';
import { isLate, withCause } from './causes.ts';
import { Cells, isOfOtherRow, type Traces, type Verdict } from './cells.ts';
import { earliestGrantUs } from './cover.ts';
import { crashOf, nestedRejectionOf, refusedNesting, rejectionOf } from './errors.ts';
import { overlapsOf } from './exclusion.ts';
import { isFenced, isRefused, tokenOutOfOrder } from './fencing.ts';
import { FirstWrites } from './first-writes.ts';
import { Harms } from './harms.ts';
import { LongWaits } from './long-waits.ts';
import { Grants } from './minority.ts';
import { recordUses } from './record-uses.ts';
import { dueIn, earlyRelease, roundKey, stalledRound, timedOut, type Round } from './rounds.ts';
import { RowTrial } from './row-trial.ts';
import type { CardRun } from './run-facts.ts';
import { Signals } from './signals.ts';
import { lastingStall, type Waits } from './stalls.ts';
import { stuckOf } from './stuck.ts';
import type { Terms } from './terms.ts';
import { Troubles, type Trouble } from './troubles.ts';

export class CardWatch implements Watch, Waits {
  readonly on: Handlers;
  readonly cells: Cells;
  readonly terms: Terms;
  readonly troubles: Troubles;
  readonly writes = new FirstWrites();
  readonly attempts = new Attempts();
  readonly blockers = new Blockers();
  readonly holds: Hold[] = [];
  readonly open = new Set<Call>();
  readonly stepsUs = new Map<number, number>();
  changedUs = 0;
  deaths = 0;
  firstRefusalUs = Infinity;

  readonly #run: CardRun;
  readonly #context: WatchContext;
  readonly #calls = new Map<number, Call>();
  readonly #harms: Harms;
  readonly #grants = new Grants();
  readonly #longWaits = new LongWaits(this);
  readonly #signals = new Signals(this);
  readonly #rounds = new Map<string, Call[]>();
  /** The columns for which the run has had something to check. */
  readonly #tried = new Set<CardColumn>();
  readonly #trial: RowTrial;
  #isInScript = false;
  /** After a stall, the run need not go on. */
  #hasStalled = false;
  #lastError: string | null = null;

  constructor(terms: Terms, run: CardRun, context: WatchContext) {
    this.terms = terms;
    this.#run = run;
    this.#context = context;
    this.#harms = new Harms(terms);
    this.#trial = new RowTrial(run, terms.kind);
    this.cells = new Cells(run, context, (violation, traces) => this.#explained(violation, traces));
    this.troubles = new Troubles(terms, context.programs?.episodes ?? [], this);
    const listeners = [this.#harms, this.#grants, this.attempts, this.blockers];
    this.on = {
      ...(terms.kind === 'barrier' && this.#earlyReleases()),
      ...inOrder([
        this.troubles.onNotes,
        this.#grants.on,
        this.writes.on,
        recordUses(this.#calls, Object.keys(run.lines ?? {}), listeners),
      ]),
      ...this.#timed({ ...this.troubles.on, ...this.#ofCalls() }),
    };
  }

  #ofCalls(): Handlers {
    const step: OwnHandler = ({ worker }, { at }) => {
      this.stepsUs.set(Number(worker), at);
      this.#checkProgress(at);
    };
    return {
      cardAsked: (o, e) => this.#asked(o, e),
      cardEntered: (o, e) => this.#entered(o, e.at),
      cardTold: (o, e) => this.#told(o.call, e.at),
      cardNests: (o, e) => this.#nests(o.call, e.at),
      cardNested: (o, e) => this.#nested(o, e.at),
      cardLeft: (o, e) => this.#left(o, e.at),
      cardSettled: (o, e) => this.#settled(o, e.at),
      cardAbandoned: (o) => void this.open.delete(this.#callOf(o.call)),
      cardCrashed: (o, e) => this.#crashed(o, e),
      cardNestRejected: (o, e) => this.#nestRejected(o, e.at),
      cardStuck: (o, e) => this.#stuck(o, e.at),
      cardScriptBegan: () => void (this.#isInScript = true),
      cardScriptEnded: () => void (this.#isInScript = false),
      stepToTake: step,
      stepToWait: step,
      stepToKeep: step,
      stepToRelease: step,
    };
  }

  /**
   * Wraps these handlers so that waits and overlaps are timed. `#look` checks the state that has lasted until
   * an observation, and `#update` notes the state that begins with it.
   */
  #timed(changes: Handlers): Handlers {
    const onEach = (handler: (nowUs: number) => void): Handlers =>
      Object.fromEntries(
        Object.keys(changes).map((kind): [string, OwnHandler] => [kind, (_, { at }) => handler(at)]),
      );
    return inOrder([onEach((at) => this.#look(at)), changes, onEach((at) => this.#update(at))]);
  }

  #look(nowUs: number): void {
    if (this.#hasStalled) return;
    this.#longWaits.look(nowUs);
    this.#report(this.#signals.look(nowUs));
  }

  #update(nowUs: number): void {
    this.#signals.update(nowUs);
    this.#report(this.#longWaits.update(nowUs));
  }

  openRounds(): readonly Round[] {
    return [...new Set([...this.open].map((call) => this.#rounds.get(roundKey(call)) ?? []))];
  }

  /** Whether a call must still end. A round of a barrier that lacks a participant never does. */
  isBusy(nowUs: number): boolean {
    this.#look(nowUs);
    this.#checkProgress(nowUs);
    if (this.#hasStalled) return false;
    if (this.#isInScript) return true;
    if (this.terms.kind !== 'barrier') return this.open.size > 0;
    return [...this.#rounds.values()].some((round) => dueIn(round, this).length > 0);
  }

  end({ at }: Envelope): void {
    this.#look(at);
    this.#checkProgress(at);
    this.#update(at);
    if (!this.hasWorked && !this.#hasStalled) this.#neverWorked();
    else this.#report(this.#longWaits.giveUp(at));
    const { row, aim } = this.#run;
    this.#context.count(timeSections.wait, timeKey(row.id, this.#longWaits.longestUs));
    this.#context.count(timeSections.overlap, timeKey(row.id, this.#signals.longestUs));
    this.#context.count(TIME_ENDS_SECTION, 'wait', this.#longWaits.endedUs);
    this.#context.count(TIME_ENDS_SECTION, 'overlap', this.#signals.endedUs);
    if (!this.#trial.counts) return;
    // A script counts for every column, even if no second caller got in: keeping the others out during the
    // fault is just what the lock should do.
    const columns = aim === undefined ? [...this.#tried] : cardColumns;
    // A semaphore can admit one holder too many only if the script's other callers can take all permits.
    const isNeverFull = this.terms.permits > 1 && aim?.step !== undefined && !aim.fills;
    for (const column of columns) if (column !== 'exclusion' || !isNeverFull) this.cells.checked(column);
    const longestUs = this.#trial.longestUs(this.holds, at);
    if (longestUs > 0) this.#context.count(LONGEST_SECTION, longestKey(row.id, longestUs));
  }

  readonly #report = (verdict: Verdict | null): void => {
    if (verdict === null) return;
    const { excuse } = verdict;
    const { seesWrites, mayEndWithConnection } = this.terms;
    const isInConnection = seesWrites && mayEndWithConnection && this.writes.isEmpty;
    if (excuse === null) this.cells.mistake(verdict);
    else this.cells.limit(verdict, excuse === 'server-forgot' && isInConnection ? 'connection-lock' : excuse);
  };

  #explained(violation: Violation, traces: Traces): Violation {
    const { holds = [] } = traces;
    return withCause(violation, {
      ...traces,
      run: this.#run,
      step: this.#trial.step,
      harm: this.#harms.to(holds),
      isLate: isLate(holds, this.terms),
      isCalm: this.troubles.all.length === 0,
      adapter: this.#context.programs?.services.at(-1)?.entry ?? '',
    });
  }

  get hasWorked(): boolean {
    return this.#tried.size > 0;
  }

  hasTried(column: CardColumn): boolean {
    return this.#tried.has(column);
  }

  #earlyReleases(): Handlers {
    const fail: WatchContext['fail'] = (...given) => this.#report(earlyRelease(violationOf(...given), this));
    return barrierNotEarly.watch({ ...withoutCheckedCount(this.#context), fail }).on;
  }

  #grantsOf(call: Call): readonly number[] {
    return this.#grants.of(call, this.#calls.size === 1, this);
  }

  #callOf(id: number): Call {
    return this.#calls.get(id)!;
  }

  troubled(trouble: Trouble): void {
    const { effect, isOfServer, workers, fromUs } = trouble;
    this.#trial.troubled(trouble, this.open);
    // A library may enter as soon as a majority has responded, so more grants may have come since.
    for (const hold of this.holds.filter(isInside)) hold.grantedBy = this.#grantsOf(hold.call);
    if (effect === 'kill' && !isOfServer) for (const worker of workers) this.#died(worker, fromUs);
  }

  #asked(asked: ObservationOf<'cardAsked'>, envelope: Envelope): void {
    const call = this.#calls.getOrInsertComputed(asked.call, () => newCall(asked, envelope));
    call.askedUs = envelope.at;
    this.open.add(call);
    this.#trial.asked(call, envelope.at);
    if (this.terms.kind === 'barrier') this.#rounds.getOrInsertComputed(roundKey(call), () => []).push(call);
  }

  #entered({ call: id, token, signal }: ObservationOf<'cardEntered'>, nowUs: number): void {
    this.#checkProgress(nowUs);
    const call = this.#callOf(id);
    const hold: Hold = {
      call,
      enteredUs: nowUs,
      grantsUs: new Map(call.names.map((name) => [name, earliestGrantUs(call, name, nowUs, this)])),
      grantedBy: this.#grantsOf(call),
      token: token === null ? null : BigInt(token),
      leftUs: Infinity,
      hasSignal: signal !== 'none',
      toldUs: signal === 'aborted' ? nowUs : Infinity,
      threw: false,
    };
    call.hold = hold;
    call.refusal = null;
    this.holds.push(hold);
    this.changedUs = nowUs;
    this.troubles.entered(call.worker, call.askedUs, nowUs);
    this.#tried.add('progress').add('errors');
    if (this.holds.length > 1) this.#tried.add('exclusion');
    for (const overlap of overlapsOf(hold, this)) {
      this.#report(overlap);
      const { holds = [] } = overlap.traces ?? {};
      this.#signals.overlapped(holds, nowUs);
      if (overlap.excuse === null) this.#signals.timeMistake(holds);
      if (isOfOtherRow(overlap.excuse, this.#run.row)) this.#signals.leaveUntimed(hold);
    }
    if (!isFenced(hold, this)) return;
    if (this.holds.length > 1) this.#tried.add('fencing');
    this.#report(tokenOutOfOrder(hold, this));
    this.#usesResource(hold);
  }

  #usesResource(hold: Hold): void {
    if (isFenced(hold, this))
      this.#context.count(CARD_SECTION, REFUSED_WRITES, isRefused(hold, this) ? 1 : 0);
  }

  #told(id: number, nowUs: number): void {
    const { hold } = this.#callOf(id);
    if (hold !== null && isInside(hold)) hold.toldUs = Math.min(hold.toldUs, nowUs);
  }

  #nests(id: number, nowUs: number): void {
    this.#callOf(id).nestedUs = nowUs;
    this.changedUs = nowUs;
  }

  #nested({ call: id, hasEntered, error }: ObservationOf<'cardNested'>, nowUs: number): void {
    this.#checkProgress(nowUs);
    const call = this.#callOf(id);
    call.nestedUs = null;
    this.changedUs = nowUs;
    if (!hasEntered) this.#report(refusedNesting(call.hold!, error, nowUs, this));
  }

  #nestRejected({ call: id, error }: ObservationOf<'cardNestRejected'>, nowUs: number): void {
    const { hold } = this.#callOf(id);
    if (hold !== null) this.#report(nestedRejectionOf(hold, error, nowUs, this));
  }

  #stuck(stuck: ObservationOf<'cardStuck'>, nowUs: number): void {
    // If the callers could not take all permits even without the fault, this shows no lost permit.
    if (stuck.goal === 'all-permits' && this.#run.aim?.fills !== true) return;
    if (!this.#hasStalled) this.#report(stuckOf(stuck, nowUs, this, hostNamer(this.#context)));
  }

  #left({ call: id, threw }: ObservationOf<'cardLeft'>, nowUs: number): void {
    const call = this.#callOf(id);
    const hold = Object.assign(call.hold!, { leftUs: nowUs, threw });
    this.changedUs = nowUs;
    if (nowUs - hold.enteredUs >= this.terms.unitUs) this.#trial.tookLong();
    this.#usesResource(hold);
    if (call.hasSettled) this.open.delete(call);
  }

  #settled({ call: id, error }: ObservationOf<'cardSettled'>, nowUs: number): void {
    this.#checkProgress(nowUs);
    const call = this.#callOf(id);
    const { hold } = call;
    this.#lastError = error ?? this.#lastError;
    if (this.terms.kind === 'barrier') return this.#passed(call, error, nowUs);
    if (hold === null) {
      call.refusal = error ?? '';
      call.refusedUs = nowUs;
      this.firstRefusalUs = Math.min(this.firstRefusalUs, nowUs);
      return;
    }
    call.hasSettled = true;
    this.changedUs = nowUs;
    if (!isInside(hold)) this.open.delete(call);
    if (error === null || hold.threw) return;
    this.#report(rejectionOf(hold, error, nowUs, this));
    // A library without an abort signal reports a lost lock by rejecting, so the holder now knows of it.
    this.#told(id, nowUs);
  }

  #passed(call: Call, error: string | null, nowUs: number): void {
    const round = this.#rounds.get(roundKey(call))!;
    if (error !== null) this.#report(timedOut(call, round, error, nowUs, this));
    this.open.delete(call);
    if (error !== null) return;
    this.#tried.add(call.generation === 0 ? 'early' : 'generations');
    this.#tried.add('progress').add('errors');
    const lateUs = round.at(-1)!.askedUs - round[0]!.askedUs;
    if (lateUs >= this.terms.unitUs) this.#trial.tookLong();
  }

  #crashed(crash: ObservationOf<'cardCrashed'>, envelope: Envelope): void {
    const holds = [...this.open].flatMap(({ worker, hold }) => (worker === crash.worker ? (hold ?? []) : []));
    this.#report(crashOf(crash, envelope, holds, this));
    this.#died(crash.worker, envelope.at);
  }

  #died(worker: number, nowUs: number): void {
    this.deaths += 1;
    this.changedUs = nowUs;
    for (const call of this.open) {
      if (call.worker !== worker) continue;
      this.open.delete(call);
      call.hasDied = true;
      if (call.hold !== null) call.hold.leftUs = Math.min(call.hold.leftUs, nowUs);
    }
  }

  #checkProgress(nowUs: number): void {
    if (this.#hasStalled) return;
    const stall = this.terms.kind === 'barrier' ? this.#stalledRound(nowUs) : lastingStall(nowUs, this);
    if (stall === null) return;
    this.#hasStalled = true;
    // An adapter with a wrong address or a typing error looks the same as a lock that admits nobody.
    // But if a script has a step to aim at, an earlier run has shown that the adapter works.
    const hasNeverWorked = !this.hasWorked && this.#trial.step === undefined;
    // If `#longWaits` has already found this wait too long, its verdict is the better one, because it looked
    // for the cause sooner. So the stall is not reported again.
    const isKnown = this.#longWaits.isBeyondBound;
    const overdue = this.#longWaits.giveUp(nowUs);
    if (hasNeverWorked) return this.#neverWorked();
    this.#report(overdue);
    if (!isKnown) this.#report(stall);
  }

  #stalledRound(nowUs: number): Verdict | null {
    const stalls = this.openRounds().map((round) => stalledRound(round, nowUs, this));
    return stalls.find(Boolean) ?? null;
  }

  #neverWorked(): void {
    if (this.troubles.all.length > 0) return;
    const goal = this.terms.kind === 'barrier' ? 'passed the barrier' : 'ran its work';
    const why =
      this.#calls.size === 0
        ? 'The adapter never finished loading.'
        : this.#lastError === null
          ? 'No call rejected, either.'
          : `The last error was ${this.#lastError}`;
    this.#context.undecided(`No call ${goal}, although there was no fault. ${why}`);
  }
}
