/**
 * The excuses for the built-in replica. Each rests on something that the run shows of this very operation,
 * and ends with it.
 *
 * | an operation may | because | until |
 * |---|---|---|
 * | fail | it began during the faults of its client | the bound has passed after the healing |
 * | wait, or be given up | the log has it in a queue | the bound has passed after the log has answered it |
 * | fail with `SESSION_NOT_OPEN` | its client has closed the session, or the faults have let it expire | its client has heard that |
 * | wait for a session, or fail for want of one | the log has refused it, and the limit of sessions is reached | those of dead clients must have expired |
 * | fail to make a server leader or voter | that server was away | the operation ends |
 * | miss a deadline that is shorter than the bound | any run loses some messages | the missed times of its client add up to the bound |
 */
import type { ObservationOf } from '../../core/observe.ts';
import type { Handlers, WatchContext } from '../property.ts';
import { GIVE_UP_US } from '../raft/timings.ts';
import { errorOf, type Excuses, type OpenOperation, type Verdict } from './excuses.ts';
import { FullSessions } from './full-sessions.ts';
import type { HealedGroup } from './healed-group.ts';
import { LostSessions } from './lost-sessions.ts';
import { inOrder, onSlowClocks } from './rule.ts';
import { WaitBook } from './wait-book.ts';

/** A missed deadline counts at least as this share of the bound, so four in a row are too many. */
const MISS_SHARE_MIN = 1 / 3;

/** A leader answers with these when it gives up a change of the members at its deadline. */
const changeGivenUp: ReadonlySet<string> = new Set(['LEARNER_BEHIND', 'NO_QUORUM']);

export class CoreExcuses implements Excuses {
  readonly on: Handlers;
  readonly #context: WatchContext;
  readonly #group: HealedGroup;
  readonly #boundUs: number;
  /** Infinity: that is not known. */
  readonly #givesUpWithinUs: number;
  readonly #waits: WaitBook;
  readonly #sessions: LostSessions;
  readonly #full: FullSessions;
  /** By client and kind of operation: the deadlines that it has missed since its last success, added up. */
  readonly #missedUs = new Map<string, number>();

  constructor(context: WatchContext, group: HealedGroup, boundUs: number) {
    this.#context = context;
    this.#group = group;
    this.#boundUs = boundUs;
    this.#givesUpWithinUs = context.timings?.hasOwnClients ? Infinity : onSlowClocks(GIVE_UP_US, context);
    this.#waits = WaitBook.of(context);
    this.#sessions = new LostSessions(context);
    this.#full = new FullSessions(context, group, boundUs);
    this.on = inOrder([this.#sessions.on, this.#full.on]);
  }

  dueAt(operation: OpenOperation): number {
    const { node, invokedAt, op, patienceUs, isTargetAway, waitsSince } = operation;
    const boundUs = this.#boundUs;
    const since = Math.max(invokedAt, this.#group.healedSince(node), this.#full.refusedAt(operation));
    if (op.f === 'acquire' || op.f === 'arrive') {
      // What asks to wait is at first like any other request: the group must tell it so.
      if (waitsSince === 0) return since + boundUs;
      const answeredAt = this.#waits.since(waitsSince)?.end?.at ?? Infinity;
      // The log ends each wait for a lock in time. At a barrier, the others may never come.
      const ownUs = op.f === 'arrive' ? patienceUs + this.#givesUpWithinUs : patienceUs;
      return Math.min(Math.max(answeredAt, since), since + ownUs) + boundUs;
    }
    if (typeof op.steps === 'number' && typeof op.stepUs === 'number') {
      // A turn under a lock acquires, works and releases.
      return since + patienceUs + onSlowClocks(op.steps * op.stepUs, this.#context) + 2 * boundUs;
    }
    // A client may try for as long as the bound before it gives up what cannot be done.
    return since + patienceUs + (isTargetAway ? 2 : 1) * boundUs;
  }

  verdictOn(operation: OpenOperation, ending: ObservationOf<'completed'>, at: number): Verdict {
    const { node, invokedAt, op, isTargetAway } = operation;
    const error = errorOf(ending.value);
    const isChange = op.f === 'changeMembers';
    if (ending.outcome === 'ok' && !(isChange && changeGivenUp.has(error))) {
      if (this.#missedUs.size > 0 && error === '') this.#missedUs.delete(callerOf(operation));
      return 'checked';
    }
    const healedAt = this.#group.healedSince(node);
    if (invokedAt < healedAt && at <= healedAt + this.#boundUs) return 'excused';
    if (isTargetAway || this.#isVoterAway(operation) || this.#stillWaited(operation, at)) return 'excused';
    if (this.#full.explains(operation, ending)) return 'excused';
    if (error === 'SESSION_NOT_OPEN')
      return this.#sessions.explains(operation, ending, healedAt + this.#boundUs) ? 'excused' : 'failed';
    if (ending.outcome === 'ok' && this.#wasVoterAway(operation)) return 'excused';
    // A holder gives up a renewal when its lease ends.
    const hadDeadline = ending.outcome === 'ok' || (op.f === 'renew' && at - invokedAt < 0.9 * GIVE_UP_US);
    return hadDeadline ? this.#addMiss(operation, at) : 'failed';
  }

  /** Whether its client has given up a wait for which it could not have had an answer yet. */
  #stillWaited({ node, invokedAt, op, waitsSince }: OpenOperation, at: number): boolean {
    const wait = this.#waits.since(waitsSince);
    if (wait === undefined || at > (wait.end?.at ?? Infinity) + this.#boundUs) return false;
    // A wait for a lock counts from its entry, and begins anew at a server that restarts.
    if (invokedAt < this.#group.healedSince(node)) return true;
    if (this.#givesUpWithinUs === Infinity) return op.f === 'arrive';
    const askedUs = typeof op.waitUs === 'number' ? op.waitUs : 0;
    return op.f === 'arrive' && at - invokedAt >= (askedUs + GIVE_UP_US) / this.#fastestClock;
  }

  get #fastestClock(): number {
    return 1 + this.#context.rhoPpm / 1_000_000 + 1e-6;
  }

  /** A change that began during the faults could not know which servers the healing would leave out. */
  #isVoterAway({ op: { voters } }: OpenOperation): boolean {
    return Array.isArray(voters) && voters.some((voter: number) => !this.#group.isHealed(voter));
  }

  #wasVoterAway({ invokedAt, op: { voters } }: OpenOperation): boolean {
    const group = this.#group;
    const wasAway = (voter: number): boolean =>
      Math.max(group.healedSince(voter), group.server(voter).runsSince) > invokedAt;
    return Array.isArray(voters) && voters.some(wasAway);
  }

  #addMiss(operation: OpenOperation, at: number): Verdict {
    const caller = callerOf(operation);
    const missedUs = Math.max(at - operation.invokedAt, MISS_SHARE_MIN * this.#boundUs);
    const inAllUs = (this.#missedUs.get(caller) ?? 0) + Math.floor(missedUs);
    this.#missedUs.set(caller, inAllUs);
    return inAllUs > this.#boundUs ? 'failed' : 'excused';
  }
}

function callerOf({ node, op }: OpenOperation): string {
  return `${node} ${String(op.f)}`;
}
