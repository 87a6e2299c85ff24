/**
 * The calls of a client that have not ended. A program may start 30,000 at once, so no step of a call looks
 * at all the others: the list counts them, and finds them by their state, their deadline and their attempts.
 */
import { DeadlineQueue } from '../deadline-queue.ts';
import { broken } from '../invariants.ts';
import { never } from '../never.ts';
import type { Attempt, CallState, Peer, PendingCall } from './calls.ts';

export class CallList {
  size = 0;
  /** Operations, which need a session. */
  operations = 0;
  /** Operations that withdraw an acquire. */
  withdrawals = 0;
  /** Calls outside the log that were started, and take a place. */
  outsideLog = 0;
  /** Operations that were started, and that the group has not told to wait. */
  running = 0;
  /** Operations that the group has told to wait, and those of them that are asking again just now. */
  waits = 0;
  repeating = 0;
  readonly #notStarted = new Set<PendingCall>();
  readonly #started = new Set<PendingCall>();
  /** The calls in two states that end with another call's answer. */
  readonly #awaiting = { hello: new Set<PendingCall>(), inLine: new Set<PendingCall>() };
  /** The caller's operations, by its ids. */
  readonly #byId = new Map<number, PendingCall>();
  readonly #wakeUps = new DeadlineQueue<PendingCall>();
  #lastAge = 0;

  add(call: PendingCall): void {
    this.moveToEnd(call);
    this.size += 1;
    if (call.kind === 'operation') this.operations += 1;
    if (call.withdraws !== null) this.withdrawals += 1;
    else if (call.kind === 'operation') this.#byId.set(call.id, call);
    this.#notStarted.add(call);
    this.#schedule(call);
  }

  remove(call: PendingCall): void {
    this.#count(call, -1);
    if (!this.#started.delete(call)) this.#notStarted.delete(call);
    this.size -= 1;
    if (call.kind === 'operation') this.operations -= 1;
    if (call.withdraws !== null) this.withdrawals -= 1;
    else if (call.kind === 'operation') this.#byId.delete(call.id);
    for (const { peer, attempt } of call.open) peer.open.delete(attempt);
    call.state = 'ended';
    call.wakeUp.atUs = never;
  }

  /** @param dueUs when the new state times out */
  enter(call: PendingCall, state: Exclude<CallState, 'ended'>, dueUs: number): void {
    if (call.state === 'waiting') this.#move(call, this.#notStarted, this.#started);
    if (state === 'waiting') this.#move(call, this.#started, this.#notStarted);
    this.#count(call, -1);
    call.state = state;
    call.dueUs = dueUs;
    call.reportedWaiting ||= state === 'parked';
    this.#count(call, 1);
    this.#schedule(call);
  }

  postpone(call: PendingCall, giveUpAtUs: number): void {
    call.giveUpAtUs = giveUpAtUs;
    this.#schedule(call);
  }

  /** The call counts as the newest one from now on. */
  moveToEnd(call: PendingCall): void {
    this.#lastAge += 1;
    call.age = this.#lastAge;
  }

  /** An attempt may still be answered. */
  expect(attempt: Attempt): void {
    attempt.call.open.push(attempt);
    attempt.peer.open.set(attempt.attempt, attempt);
  }

  /** A replica answered an attempt: removes it from its call. `null` if it is not open. */
  answered(peer: Peer, counter: number): Attempt | null {
    const attempt = peer.open.get(counter);
    if (attempt === undefined) return null;
    peer.open.delete(counter);
    const { open } = attempt.call;
    // The order does not matter, and `splice` would allocate a list.
    open[open.lastIndexOf(attempt)] = open[open.length - 1] as Attempt;
    open.pop();
    return attempt;
  }

  operationWith(id: number): PendingCall | undefined {
    return this.#byId.get(id);
  }

  nextWakeUs(): number {
    return this.#wakeUps.nextAtUs();
  }

  /** The calls whose deadline has come, oldest first. Each must then get a new state or time, or end. */
  takeDue(nowUs: number): readonly PendingCall[] {
    const due: PendingCall[] = [];
    for (let next = this.#wakeUps.takeDue(nowUs); next !== null; next = this.#wakeUps.takeDue(nowUs))
      due.push(next.owner);
    return due.sort(byAge);
  }

  oldestInLine(): PendingCall | undefined {
    let oldest: PendingCall | undefined;
    for (const call of this.#awaiting.inLine)
      if (oldest === undefined || call.age < oldest.age) oldest = call;
    return oldest;
  }

  /** The calls that wait for the answer to a `hello`. They are oldest first, as in the next two lists. */
  greeting(): readonly PendingCall[] {
    const { hello } = this.#awaiting;
    return hello.size === 0 ? none : [...hello].sort(byAge);
  }

  /** The calls that may have been sent. */
  started(): readonly PendingCall[] {
    return [...this.#started].sort(byAge);
  }

  all(): readonly PendingCall[] {
    return [...this.#started, ...this.#notStarted].sort(byAge);
  }

  /** A place that is never given back would show only after thousands of calls, as a client that hangs. */
  check(): void {
    const again = new CallList();
    const all = this.all();
    for (const call of all) again.#count(call, 1);
    again.size = all.length;
    again.operations = all.filter(({ kind }) => kind === 'operation').length;
    again.withdrawals = all.filter(({ withdraws }) => withdraws !== null).length;
    for (const name of counts) {
      if (this[name] !== again[name])
        throw broken('the counts of a client agree with its calls', {
          [name]: this[name],
          calls: again[name],
        });
    }
  }

  #move(call: PendingCall, from: Set<PendingCall>, to: Set<PendingCall>): void {
    from.delete(call);
    to.add(call);
  }

  #count(call: PendingCall, by: 1 | -1): void {
    const { state, traits } = call;
    if (state === 'waiting') return;
    if (state === 'hello' || state === 'inLine') {
      if (by > 0) this.#awaiting[state].add(call);
      else this.#awaiting[state].delete(call);
    }
    if (traits.isOutsideLog && traits.takesPlace) this.outsideLog += by;
    if (call.kind !== 'operation') return;
    if (!call.reportedWaiting) this.running += by;
    else this.waits += by;
    if (call.reportedWaiting && state !== 'parked') this.repeating += by;
  }

  #schedule(call: PendingCall): void {
    const atUs = Math.min(call.dueUs, call.giveUpAtUs);
    if (atUs === never) call.wakeUp.atUs = never;
    else this.#wakeUps.set(call.wakeUp, atUs);
  }
}

const counts = ['size', 'operations', 'withdrawals', 'outsideLog', 'running', 'waits', 'repeating'] as const;
const none: readonly PendingCall[] = [];

function byAge(a: PendingCall, b: PendingCall): number {
  return a.age - b.age;
}
