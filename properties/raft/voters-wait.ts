/**
 * A leader's lease rests on a promise of its followers (Ongaro's thesis, 4.2.3 and 6.4.1). A broken promise
 * leads to a stale read only with much luck, so this property checks the promise itself.
 */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import { side } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import type { Property } from '../property.ts';
import { hostNamer, seconds } from '../words.ts';
import { reportedAtEnd } from './reported-at-end.ts';
import { timingsOf } from './timings.ts';

/** Clocks round to microseconds whenever their rate changes. */
const ROUNDING_US = 100;

/** A server must wait from `at` on. */
interface Wait {
  readonly at: number;
  /** The leader that it confirmed then; null if it restarted. */
  readonly leader: number | null;
  readonly term: number;
}

/** Checks that a server supports no candidate right after it has confirmed its leader. */
export const votersWait: Property = {
  id: 'voters-wait',
  sentence:
    'A server that has confirmed its leader, or has restarted, grants no vote or pre-vote within the shortest election timeout, except in a leadership transfer.',
  family: 'raft',
  assumes: ['drift<=rho'],
  needs: 'virtual-time',
  hears: ['core-messages'],
  watch: (context) =>
    reportedAtEnd(context, (fail) => {
      const checked = checkedCount(context, 'votes after a heartbeat');
      const nameOf = hostNamer(context);
      const waitUs = timingsOf(context).electionMinUs / (1 + context.rhoPpm / 1_000_000);
      /** By server. */
      const waits: Wait[] = [];
      const termsOfTransfers = new Set<number>();

      const granted = (
        what: string,
        o: ObservationOf<'voted' | 'preVoteGranted'>,
        { node, at }: Envelope,
      ): void => {
        const last = waits[node];
        // While a vote waits for the disk, the winner of that election may already send heartbeats.
        if (last === undefined || last.term >= o.term) return;
        checked.count += 1;
        if (at - last.at >= waitUs - ROUNDING_US) return;
        const grant = `granted ${nameOf(o.candidate)} a ${what} for term ${o.term}`;
        const cause =
          last.leader === null
            ? 'restarted and forgotten when it last heard its leader'
            : `confirmed ${nameOf(last.leader)} as the leader of term ${last.term}`;
        const waited = seconds(at - last.at);
        fail({
          rule: 'granted-early',
          message: `${nameOf(node)} ${grant}, only ${waited} after it had ${cause}.`,
          about: { term: o.term },
          expected: side(
            `≥ ${seconds(waitUs)}`,
            'For so long, a leader may assume that no other is elected.',
          ),
          observed: side(waited, `${nameOf(node)} waited no longer.`),
          evidence: [
            { at: last.at, node, text: last.leader === null ? 'restarted' : cause },
            { at, node, text: grant },
          ],
        });
      };

      return {
        leaderConfirmed({ leader, term }, { node, at }) {
          waits[node] = { leader, term, at };
        },
        recovered(_o, { node, at }) {
          // Its disk tells neither when it last confirmed a leader, nor how long it was down.
          if (waits[node] !== undefined) waits[node] = { ...waits[node], leader: null, at };
        },
        campaigned({ term, byTransfer }) {
          if (byTransfer) termsOfTransfers.add(term);
        },
        preVoteGranted: (o, e) => granted('pre-vote', o, e),
        voted(o, e) {
          if (!termsOfTransfers.has(o.term)) granted('vote', o, e);
        },
      };
    }),
};
