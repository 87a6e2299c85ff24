/**
 * A waiter that is forgotten breaks no rule of safety: its client gives up some time, and a history accepts
 * an unknown outcome. So this property checks in the log that the entry which ends the cause of a wait also
 * answers the waiter. `progress` checks that the answer then reaches the client.
 */
import type { Envelope, ObservationOf, OfBarrier } from '../../core/observe.ts';
import { checkedCount } from '../checked-count.ts';
import { evidence, side, type About, type Evidence, type Violation } from '../finding.ts';
import type { Handlers, Property, WatchContext } from '../property.ts';
import { LogOrder } from '../log-order.ts';
import { SessionClients } from '../sessions/session-clients.ts';
import type { Fail } from './obligation.ts';
import { awaitedBy, WaitBook, type Wait } from './wait-book.ts';

/** The transition that has ended the reason for a wait. */
interface Cause {
  /** A clause: `generation 3 of barrier b timed out`. */
  readonly what: string;
  readonly proof: Evidence;
}

const howBroken: Readonly<Record<ObservationOf<'barrierBroken'>['reason'], string>> = {
  timeout: 'timed out',
  destroyed: 'ended with its barrier',
  parent: 'broke with its parent',
  emptied: 'lost its last participant',
  reset: 'was reset',
};

const howLeft: Readonly<Record<ObservationOf<'lockWaitEnded'>['reason'], string>> = {
  timeout: 'timed out',
  cancelled: 'was cancelled',
  'session-ended': 'was taken out of the queue',
  evicted: 'was taken out of the queue',
};

/** Checks that a request which waits stands in a queue, and is answered when its reason to wait ends. */
export const waitsEnd: Property = {
  id: 'waits-end',
  sentence:
    'A request that is told to wait stands in the queue of its lock or barrier. The log entry that ends its reason to wait also answers it.',
  family: 'locks',
  assumes: ['damage<=f'],
  needs: 'global-order',
  watch: (context) => ({ on: followWaits(context, (violation) => context.fail(violation)) }),
};

/** `progress` also has this rule, because a user's scenario may list no other checker of liveness. */
export function waitersStandInQueues(context: WatchContext, fail: Fail): Handlers {
  const book = WaitBook.of(context);
  const clients = SessionClients.of(context);
  return { waitStranded: (o, e) => fail(stranded(o, e, book.openWaitOf(o), clients)) };
}

function followWaits(context: WatchContext, fail: Fail): Handlers {
  const checked = checkedCount(context, 'ends of waits');
  const book = WaitBook.of(context);
  const clients = SessionClients.of(context);
  const order = new LogOrder();
  /** By the name of a barrier. */
  const parents = new Map<string, string>();
  /** The waits that the present entry must answer. */
  const due = new Map<Wait, Cause>();

  const endsWait = (
    wait: Wait | undefined,
    what: string,
    o: Wait['start']['o'] | Ending,
    e: Envelope,
  ): void => {
    if (wait === undefined || due.has(wait)) return;
    due.set(wait, { what, proof: evidence(o, e, `applied entry ${o.index}, in which ${what}`) });
  };
  const endsArrivals = (
    o: Ending & OfBarrier,
    e: Envelope,
    what: string,
    concerns: (arrival: ObservationOf<'barrierArrived'>) => boolean,
  ): void => {
    for (const wait of book.open)
      if (wait.start.o.kind === 'barrierArrived' && concerns(wait.start.o)) endsWait(wait, what, o, e);
  };
  const isAtOrBelow = (barrier: string | undefined, top: string): boolean =>
    barrier !== undefined && (barrier === top || isAtOrBelow(parents.get(barrier), top));

  return {
    lockGranted: order.first((o, e) => {
      if (o.queuedAt > 0) endsWait(book.openWaitOf(o), `lock ${o.lock} was granted to it`, o, e);
    }),
    lockWaitEnded: order.first((o, e) => endsWait(book.openWaitOf(o), `its wait ${howLeft[o.reason]}`, o, e)),
    barrierCreated: order.first(({ barrier, parent }) => {
      if (parent === '') parents.delete(barrier);
      else parents.set(barrier, parent);
    }),
    barrierTripped: order.first((o, e) =>
      endsArrivals(o, e, `${generationIn(o)} tripped`, ({ creation }) => creation === o.creation),
    ),
    // A generation that breaks takes the same and the earlier generations of all descendants with it.
    barrierBroken: order.first((o, e) =>
      endsArrivals(
        o,
        e,
        `${generationIn(o)} ${howBroken[o.reason]}`,
        ({ barrier, generation }) => generation <= o.generation && isAtOrBelow(barrier, o.barrier),
      ),
    ),
    barrierMoved: order.first((o, e) =>
      endsArrivals(
        o,
        e,
        `barrier ${o.barrier} went on to generation ${o.generation}`,
        ({ creation, generation }) => creation === o.creation && generation < o.generation,
      ),
    ),
    barrierDestroyed: order.first((o, e) =>
      endsArrivals(o, e, `barrier ${o.barrier} was destroyed`, ({ creation }) => creation === o.creation),
    ),
    barrierLeft: order.first((o, e) =>
      endsArrivals(
        o,
        e,
        `participant ${o.participant} left barrier ${o.barrier}`,
        ({ creation, participant }) => creation === o.creation && participant === o.participant,
      ),
    ),
    ...waitersStandInQueues(context, fail),
    // `applied` comes after all transitions of an entry.
    applied(o) {
      if (due.size === 0) return;
      checked.count += due.size;
      for (const [wait, cause] of due) if (wait.end === null) fail(unanswered(wait, cause, o.index, clients));
      due.clear();
    },
  };
}

type Ending = ObservationOf<
  | 'lockGranted'
  | 'lockWaitEnded'
  | 'barrierTripped'
  | 'barrierBroken'
  | 'barrierMoved'
  | 'barrierDestroyed'
  | 'barrierLeft'
>;

function generationIn({ generation, barrier }: OfBarrier & { readonly generation: number }): string {
  return `generation ${generation} of barrier ${barrier}`;
}

function aboutWait({ start: { o } }: Wait): About {
  const request = { session: o.session, request: o.number };
  return o.kind === 'lockQueued'
    ? { lock: o.lock, ...request }
    : { barrier: o.barrier, generation: o.generation, ...request };
}

function startEvidence(wait: Wait, clients: SessionClients): Evidence {
  const { start } = wait;
  return evidence(start.o, start, `let ${clients.requestOf(start.o)} wait ${awaitedBy(wait)}`);
}

function unanswered(wait: Wait, cause: Cause, entry: number, clients: SessionClients): Violation {
  const { o } = wait.start;
  const request = clients.requestOf(o);
  return {
    rule: 'not-answered',
    message: `${clients.nameOf(o.session)} got no answer to request ${o.number} when ${cause.what} at index ${entry}. That request had waited ${awaitedBy(wait)} since index ${o.index}.`,
    about: { ...aboutWait(wait), entry },
    expected: side('an answer', `Entry ${entry} ended the reason why ${request} waited.`, o.index),
    observed: side('no answer', `After entry ${entry}, ${request} still waited.`, entry),
    evidence: [startEvidence(wait, clients), cause.proof],
  };
}

function stranded(
  o: ObservationOf<'waitStranded'>,
  e: Envelope,
  wait: Wait | undefined,
  clients: SessionClients,
): Violation {
  const request = clients.requestOf(o);
  const awaited = wait === undefined ? '' : ` ${awaitedBy(wait)}`;
  return {
    rule: 'in-no-queue',
    message: `Entry ${o.index} told ${request} to wait${awaited}, but that request stands in no queue, so nothing will ever answer it.`,
    about: { ...(wait && aboutWait(wait)), session: o.session, request: o.number, entry: o.index },
    expected: side('in a queue', 'Only a request that stands in a queue is told to wait.'),
    observed: side('in no queue', `Entry ${o.index} told ${request} to wait.`, o.index),
    evidence: [
      ...(wait === undefined ? [] : [startEvidence(wait, clients)]),
      evidence(o, e, `told ${request} to wait, although it stood in no queue`),
    ],
  };
}
