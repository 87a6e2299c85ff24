/**
 * The limit of a session's unacknowledged numbers. A request acknowledges all requests of its session that
 * had ended when it was first sent. When that was is unknown, but it was not before the client invoked it,
 * and not after a replica executed it. Requests that wait for a lock or at a barrier leave their places to
 * others.
 */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import { evidence, side } from '../finding.ts';
import type { WatchContext } from '../property.ts';
import { decisionOf, refusedBelowLimit, type Answer, type Fields, type Limit } from './limits-answers.ts';
import { SessionClients } from '../sessions/session-clients.ts';

/** Operations that free resources may use the whole window, others all but an eighth. */
const freeing: ReadonlySet<unknown> = new Set([
  'release',
  'renew',
  'cancel',
  'deregister',
  'withdraw',
  'close',
]);

export class WindowLimit implements Limit {
  readonly codes = ['SESSION_WINDOW_FULL'];
  private readonly context: WatchContext;
  private readonly limit: number;
  /** By session: how many of its requests have ended. */
  private readonly ended = new Map<number, number>();
  /** By session: how many of those were acquires of unknown outcome, which stay open until withdrawn. */
  private readonly givenUp = new Map<number, number>();
  /** By host: the session of the last answer. */
  private readonly sessions: number[] = [];
  /** By host: the operations that wait. */
  private readonly waiting: Set<number>[] = [];
  private readonly clients: SessionClients;

  constructor(context: WatchContext, limit: number) {
    this.context = context;
    this.limit = limit;
    this.clients = SessionClients.of(context);
  }

  /** The session that a client is in, as far as known, and how many requests it has surely acknowledged. */
  now(host: number): { readonly session: number; readonly ended: number } {
    const session = this.sessions[host] ?? 0;
    return { session, ended: (this.ended.get(session) ?? 0) - (this.givenUp.get(session) ?? 0) };
  }

  queued({ id }: ObservationOf<'queued'>, { node }: Envelope): void {
    (this.waiting[node] ??= new Set()).add(id);
  }

  completed(
    { id, session, number, outcome }: ObservationOf<'completed'>,
    { node }: Envelope,
    op: Fields,
  ): void {
    // After a crash, the history does not say which number has ended. So that wait keeps its allowance.
    if (number === 0) return;
    this.waiting[node]?.delete(id);
    this.sessions[node] = session;
    this.ended.set(session, (this.ended.get(session) ?? 0) + 1);
    if (outcome === 'info' && op['f'] === 'acquire')
      this.givenUp.set(session, (this.givenUp.get(session) ?? 0) + 1);
  }

  refused(answer: Answer): void {
    const { session, number: request } = answer.o;
    const allowed = freeing.has(answer.op['f']) ? this.limit : this.limit - Math.ceil(this.limit / 8);
    const open = request - answer.endedBefore;
    if (open > allowed) return;
    const truth = `its session had at most ${open} unacknowledged requests, and ${allowed} are allowed`;
    refusedBelowLimit(this.context, decisionOf(answer), truth, { session, request });
  }

  /** A request was executed. */
  executed(o: ObservationOf<'applied'>, e: Envelope): void {
    const { session, number: request, index } = o;
    if (request <= this.limit) return;
    const waiting = this.waiting[this.clients.hostOf(session) ?? -1];
    const waits = waiting?.size ?? 0;
    const open = request - (this.ended.get(session) ?? 0) - waits;
    // Waits and withdrawn acquires let a client go beyond the window. The machine then relies on the client's
    // own count, and some seeds give the client too large a window.
    const mayBeBeyond = waiting !== undefined || this.givenUp.has(session);
    const excess = mayBeBeyond ? (this.context.timings?.limits?.excessWindow ?? 0) : 0;
    if (open <= this.limit + excess) return;
    this.context.fail({
      rule: 'beyond-limit',
      message: `Request ${request} of session ${session} was executed at index ${index} although ${open} requests or more were unacknowledged, and at most ${this.limit} are allowed.`,
      about: { session, request, entry: index },
      expected: side('refused', `At most ${this.limit} requests may be unacknowledged.`),
      observed: side('executed', `Entry ${index} executed it.`, index),
      evidence: [evidence(o, e, `executed request ${request} of session ${session} at index ${index}`)],
    });
  }
}
