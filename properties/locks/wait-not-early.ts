/**
 * A request says how long it will wait for a lock. One that times out sooner loses a place in the queue that
 * it was promised. This is checked by what clients sent and received, because replicas count from when they
 * apply the request, which is later.
 *
 * A leader may end a wait sooner if it has not heard from the client for long (silences.ts).
 */
import type { ObservationOf } from '../../core/observe.ts';
import { evidence, side } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import { hostNamer, seconds } from '../words.ts';
import type { Property } from '../property.ts';
import { seen, type Seen } from '../seen.ts';
import { allowedSilenceUs, Silences } from './silences.ts';

interface Waiting extends Seen<ObservationOf<'invoked'>> {
  readonly waitUs: number;
}

/** Checks that a client waits for a lock as long as it asked to. */
export const waitNotEarly: Property = {
  id: 'wait-not-early',
  sentence:
    'A request for a lock says how long it is willing to wait, and it does not time out sooner unless its client has fallen silent.',
  family: 'locks',
  assumes: ['drift<=rho'],
  needs: 'virtual-time',
  hears: ['core-messages'],
  watch(context) {
    const checked = checkedCount(context, 'waits that timed out');
    const nameOf = hostNamer(context);
    const waiting = new Map<number, Waiting>();
    /** By session and number: how long the client may have been silent when the leader ended the wait. */
    const silentUs = new Map<string, number>();
    Silences.of(context).listen(({ end, silence }) => {
      if (end.o.kind === 'lockWaitEnded' && silence !== null)
        silentUs.set(`${end.o.session} ${end.o.number}`, silence.atMostUs);
    });
    return {
      on: {
        invoked(o, e) {
          const { f, waitUs } = o.op as { readonly f?: unknown; readonly waitUs?: unknown };
          if (f === 'acquire' && typeof waitUs === 'number' && waitUs > 0)
            waiting.set(o.id, { ...seen(o, e), waitUs });
        },
        completed(o, e) {
          const { id: operation, value } = o;
          const asked = waiting.get(operation);
          if (asked === undefined) return;
          waiting.delete(operation);
          if (typeof value !== 'object' || value === null || !('timeout' in value)) return;
          checked.count += 1;
          if (e.at - asked.at >= asked.waitUs) return;
          const { lock, ttlUs } = asked.o.op as { readonly lock?: unknown; readonly ttlUs?: number };
          if ((silentUs.get(`${o.session} ${o.number}`) ?? 0) >= allowedSilenceUs(ttlUs)) return;
          const client = nameOf(e.node);
          const length = seconds(asked.waitUs);
          const waited = seconds(e.at - asked.at);
          context.fail({
            rule: 'timed-out-early',
            message: `${client} asked to wait ${length} for lock ${String(lock)}, and its request timed out after ${waited}.`,
            about: { operation, lock: String(lock) },
            expected: side(`≥ ${length}`, `${client} asked to wait that long.`),
            observed: side(waited, 'The request timed out after that time.'),
            evidence: [
              { ...evidence(asked.o, asked, `asked to wait ${length} for lock ${String(lock)}`), operation },
              { ...evidence(o, e, `was told that its request had timed out`), operation },
            ],
          });
        },
      },
    };
  },
};
