/** A client that gives every lock back unused breaks no rule of safety, and all its calls end in time. */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import { checkedCount } from '../checked-count.ts';
import { side, type Evidence, type Violation } from '../finding.ts';
import type { Property } from '../property.ts';
import { hostNamer, seconds } from '../words.ts';

/** An answer that has taken less than this share of its lease leaves time for work on any clock. */
const PROMPT_SHARE = 1 / 4;

interface Call {
  readonly f?: string;
  readonly lock?: string;
  readonly holder?: string;
}

/** One call of `withLock`. */
interface Turn {
  readonly node: number;
  readonly lock: string;
  readonly holder: string;
  /** The prompt answer with which the group has confirmed its lease. */
  confirmed: Evidence | null;
}

/** A client emits this when its caller cancels a turn. */
type WaitAborted = { kind: string; lock: string; holder: string };

/** Checks that a holder whose lease the group has promptly confirmed gets to work. */
export const workStarts: Property = {
  id: 'work-starts',
  sentence:
    'If the group confirms a lease within a quarter of its length, the client library does not give that lock back as if it had not been granted, unless its caller has cancelled.',
  family: 'locks',
  assumes: ['drift<=rho'],
  needs: 'virtual-time',
  watch(context) {
    const checked = checkedCount(context, 'promptly confirmed leases');
    /** Both by the id of the operation. */
    const turns = new Map<number, Turn>();
    const requests = new Map<number, { readonly turn: Turn; readonly at: number }>();
    // A turn puts its id before a holder's name that an earlier turn has not released.
    const turnOf = (node: number, { lock, holder }: Call): [number, Turn] | undefined =>
      [...turns].findLast(
        ([id, one]) =>
          one.node === node && one.lock === lock && [one.holder, `${id}-${one.holder}`].includes(holder!),
      );

    const answered = ({ id, value }: ObservationOf<'completed'>, { node, at }: Envelope): void => {
      const request = requests.get(id);
      const { ttlUs = 0, queued } = (value ?? {}) as { readonly ttlUs?: number; readonly queued?: boolean };
      // A grant from the queue counts only after its first renewal.
      if (request === undefined || queued === true || at - request.at >= PROMPT_SHARE * ttlUs) return;
      const text = `a lease of ${request.turn.lock} for ${seconds(ttlUs)}, ${seconds(at - request.at)} after its request`;
      request.turn.confirmed ??= { at, node, text, operation: id };
    };

    return {
      on: {
        invoked({ id, op }, { node, at }) {
          const call = (op ?? {}) as Call;
          const { f, lock = '', holder = '' } = call;
          if (f === 'withLock') turns.set(id, { node, lock, holder, confirmed: null });
          const turn = f === 'acquire' || f === 'renew' ? turnOf(node, call)?.[1] : undefined;
          if (turn !== undefined) requests.set(id, { turn, at });
        },
        waitAborted: (o: WaitAborted, { node }) => turns.delete(turnOf(node, o)?.[0] ?? -1),
        completed(o, e) {
          answered(o, e);
          const turn = turns.get(o.id);
          requests.delete(o.id);
          turns.delete(o.id);
          if (turn?.confirmed == null) return;
          checked.count += 1;
          if ((o.value as { readonly end?: string } | null)?.end === 'not-granted')
            context.fail(gaveBack(hostNamer(context)(e.node), turn.lock, turn.confirmed, o.id, e));
        },
      },
    };
  },
};

function gaveBack(
  client: string,
  lock: string,
  confirmed: Evidence,
  id: number,
  { at, node }: Envelope,
): Violation {
  return {
    rule: 'given-back-unused',
    message: `${client} got ${confirmed.text}. But it told its caller that the lock was not granted, and started no work.`,
    about: { lock, operation: id },
    expected: side('work starts', `${client} had a confirmed lease of ${lock}.`),
    observed: side('no work', `${client} gave ${lock} back.`),
    evidence: [confirmed, { at, node, text: `${lock} was not granted`, operation: id }],
  };
}
