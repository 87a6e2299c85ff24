/** Follows the calls of one run, and asks the rules at each step. All state of a card's checkers is here. */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import { CARD_SECTION, REFUSED_WRITES, rowKey, type CardColumn } from '../data/card.ts';
import { violationOf } from '../finding.ts';
import { madeAt } from '../map-entries.ts';
import type { Handlers, OwnHandler, Watch, WatchContext } from '../property.ts';
import { barrierNotEarly } from '../raft/coordination/barrier-not-early.ts';
import { isInside, newCall, type Call, type Hold } from './calls.ts';
import { Cells, type CardRow, type Verdict } from './cells.ts';
import { earliestGrantUs } from './cover.ts';
import { crashOf, refusedNesting, rejectionOf } from './errors.ts';
import { overlapsOf } from './exclusion.ts';
import { isFenced, isRefused, tokenOutOfOrder } from './fencing.ts';
import { FirstWrites } from './first-writes.ts';
import { dueIn, earlyRelease, roundKey, stalledRound, timedOut } from './rounds.ts';
import { stallOf, type Waits } from './stalls.ts';
import type { Terms } from './terms.ts';
import { Troubles, type Trouble } from './troubles.ts';

export class CardWatch implements Watch, Waits {
  readonly on: Handlers;
  readonly cells: Cells;
  readonly terms: Terms;
  readonly troubles: Troubles;
  readonly writes = new FirstWrites();
  readonly holds: Hold[] = [];
  readonly open = new Set<Call>();
  readonly stepsUs = new Map<number, number>();
  changedUs = 0;
  deaths = 0;
  firstRefusalUs = Infinity;

  readonly #row: CardRow;
  readonly #context: WatchContext;
  readonly #calls = new Map<number, Call>();
  readonly #rounds = new Map<string, Call[]>();
  /** The columns for which the run has had something to check. */
  readonly #tried = new Set<CardColumn>();
  /** Whether the fault of the row has met a call. */
  #isHit: boolean;
  /** After a stall, the run need not go on. */
  #hasStalled = false;
  #lastError: string | null = null;

  constructor(terms: Terms, row: CardRow, context: WatchContext) {
    this.terms = terms;
    this.#row = row;
    this.#context = context;
    this.#isHit = row.needs === 'nothing';
    this.cells = new Cells(row, context);
    this.cells.countOnce(rowKey(row.id));
    this.troubles = new Troubles(terms, context.programs?.episodes ?? [], (one) => this.#troubled(one));
    const step: OwnHandler = ({ worker }, { at }) => {
      this.stepsUs.set(Number(worker), at);
      this.#checkProgress(at);
    };
    this.on = {
      ...(terms.kind === 'barrier' && this.#earlyReleases()),
      ...this.troubles.on,
      ...(terms.tracesWrites && this.writes.on),
      cardAsked: (o, e) => this.#asked(o, e),
      cardEntered: (o, e) => this.#entered(o, e.at),
      cardTold: (o, e) => this.#told(o.call, e.at),
      cardNests: (o, e) => this.#nests(o.call, e.at),
      cardNested: (o, e) => this.#nested(o, e.at),
      cardLeft: (o, e) => this.#left(o, e.at),
      cardSettled: (o, e) => this.#settled(o, e.at),
      cardAbandoned: (o) => void this.open.delete(this.#callOf(o.call)),
      cardCrashed: (o, e) => this.#crashed(o, e),
      stepToTake: step,
      stepToWait: step,
      stepToKeep: step,
      stepToRelease: step,
    };
  }

  /** Whether a call must still end. A round of a barrier that lacks a participant never does. */
  isBusy(nowUs: number): boolean {
    this.#checkProgress(nowUs);
    if (this.#hasStalled) return false;
    if (this.terms.kind !== 'barrier') return this.open.size > 0;
    return [...this.#rounds.values()].some((round) => dueIn(round, this).length > 0);
  }

  end({ at }: Envelope): void {
    this.#checkProgress(at);
    if (this.#tried.size === 0 && !this.#hasStalled) this.#neverWorked();
    if (this.#isHit) for (const column of this.#tried) this.cells.checked(column);
  }

  hasTried(column: CardColumn): boolean {
    return this.#tried.has(column);
  }

  #earlyReleases(): Handlers {
    const fail: WatchContext['fail'] = (...given) =>
      this.cells.report(earlyRelease(violationOf(...given), this));
    return barrierNotEarly.watch({ ...this.#context, fail, judges: undefined }).on;
  }

  #callOf(id: number): Call {
    return this.#calls.get(id)!;
  }

  #troubled({ effect, isOfServer, workers, fromUs }: Trouble): void {
    this.#isHit ||= [...this.open].some(({ worker }) => workers.includes(worker));
    if (effect === 'kill' && !isOfServer) for (const worker of workers) this.#died(worker, fromUs);
  }

  #asked(asked: ObservationOf<'cardAsked'>, envelope: Envelope): void {
    const call = madeAt(this.#calls, asked.call, () => newCall(asked, envelope));
    call.askedUs = envelope.at;
    this.open.add(call);
    if (this.terms.kind === 'barrier') madeAt(this.#rounds, roundKey(call), () => []).push(call);
  }

  #entered({ call: id, token, signal }: ObservationOf<'cardEntered'>, nowUs: number): void {
    this.#checkProgress(nowUs);
    const call = this.#callOf(id);
    const hold: Hold = {
      call,
      enteredUs: nowUs,
      grantsUs: new Map(call.names.map((name) => [name, earliestGrantUs(call, name, nowUs, this)])),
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
    overlapsOf(hold, this).forEach(this.cells.report);
    if (!isFenced(hold, this)) return;
    if (this.holds.length > 1) this.#tried.add('fencing');
    this.cells.report(tokenOutOfOrder(hold, this));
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
    if (!hasEntered) this.cells.report(refusedNesting(call.hold!, error, nowUs, this));
  }

  #left({ call: id, threw }: ObservationOf<'cardLeft'>, nowUs: number): void {
    const call = this.#callOf(id);
    const hold = Object.assign(call.hold!, { leftUs: nowUs, threw });
    this.changedUs = nowUs;
    this.#isHit ||= this.#row.needs === 'long-work' && nowUs - hold.enteredUs >= this.terms.unitUs;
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
      this.firstRefusalUs = Math.min(this.firstRefusalUs, nowUs);
      return;
    }
    call.hasSettled = true;
    this.changedUs = nowUs;
    if (!isInside(hold)) this.open.delete(call);
    if (error === null || hold.threw) return;
    this.cells.report(rejectionOf(hold, error, nowUs, this));
    // A library without a signal tells of a loss in this way.
    this.#told(id, nowUs);
  }

  #passed(call: Call, error: string | null, nowUs: number): void {
    const round = this.#rounds.get(roundKey(call))!;
    if (error !== null) this.cells.report(timedOut(call, round, error, nowUs, this));
    this.open.delete(call);
    if (error !== null) return;
    this.#tried.add(call.generation === 0 ? 'early' : 'generations');
    this.#tried.add('progress').add('errors');
    const lateUs = round.at(-1)!.askedUs - round[0]!.askedUs;
    this.#isHit ||= this.#row.needs === 'long-work' && lateUs >= this.terms.unitUs;
  }

  #crashed(crash: ObservationOf<'cardCrashed'>, envelope: Envelope): void {
    const holds = [...this.open].flatMap(({ worker, hold }) => (worker === crash.worker ? (hold ?? []) : []));
    this.cells.report(crashOf(crash, envelope, holds, this));
    this.#died(crash.worker, envelope.at);
  }

  #died(worker: number, nowUs: number): void {
    this.deaths += 1;
    this.changedUs = nowUs;
    for (const call of this.open) {
      if (call.worker !== worker) continue;
      this.open.delete(call);
      if (call.hold !== null) call.hold.leftUs = Math.min(call.hold.leftUs, nowUs);
    }
  }

  #checkProgress(nowUs: number): void {
    if (this.#hasStalled) return;
    const stall = this.terms.kind === 'barrier' ? this.#stalledRound(nowUs) : stallOf(nowUs, this);
    if (stall === null) return;
    this.#hasStalled = true;
    // An adapter with a wrong address or a typing error looks the same as a lock that admits nobody.
    if (this.#tried.size === 0) this.#neverWorked();
    else this.cells.report(stall);
  }

  #stalledRound(nowUs: number): Verdict | null {
    const rounds = new Set([...this.open].map((call) => this.#rounds.get(roundKey(call))!));
    return [...rounds].map((round) => stalledRound(round, nowUs, this)).find(Boolean) ?? null;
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
