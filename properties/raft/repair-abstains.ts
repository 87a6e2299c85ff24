/**
 * A replica that has lost part of its log may have helped to commit those entries. If it voted before it has
 * them again, it could elect a leader without them ("Protocol-Aware Recovery for Consensus-Based Storage",
 * FAST 2018, section 3.4). That loss needs much luck, so this property checks the rule itself.
 */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import { evidence, side, type Evidence } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import type { Property } from '../property.ts';
import { hostNamer } from '../words.ts';

interface Repair {
  readonly began: Evidence;
  /** The highest entry that was committed in the group by then. */
  readonly committed: number;
}

/** Checks that a replica with a damaged log takes no part in elections until it is repaired. */
export const repairAbstains: Property = {
  id: 'repair-abstains',
  sentence:
    'A server that has lost log entries neither votes nor starts an election until it again has all that was committed before the loss.',
  family: 'raft',
  assumes: ['damage<=f'],
  needs: 'global-order',
  watch(context) {
    const checked = checkedCount(context, 'repairs');
    const nameOf = hostNamer(context);
    const repairs = new Map<number, Repair>();
    let committed = 0;

    const tookPart = (o: ObservationOf<'voted'> | ObservationOf<'campaigned'>, e: Envelope): void => {
      const repair = repairs.get(e.node);
      if (repair === undefined) return;
      const name = nameOf(e.node);
      context.fail({
        rule: 'took-part',
        message: `${name} ${o.kind} in term ${o.term}, although it had lost entries and was not repaired yet.`,
        about: { term: o.term },
        expected: side('it abstains', `The log of ${name} no longer shows what it had acknowledged.`),
        observed: side(`it ${o.kind}`, `${name} took part in the election of term ${o.term}.`),
        evidence: [repair.began, evidence(o, e, `${o.kind} in term ${o.term}`)],
      });
    };

    return {
      on: {
        committed({ index }) {
          committed = Math.max(committed, index);
        },
        recovered(o, e) {
          repairs.delete(e.node);
          if (!o.repairing) return;
          checked.count += 1;
          repairs.set(e.node, { began: evidence(o, e, 'started with a damaged log'), committed });
        },
        voted: tookPart,
        campaigned: tookPart,
        rejoined(o, e) {
          const repair = repairs.get(e.node);
          repairs.delete(e.node);
          if (repair === undefined || o.index >= repair.committed) return;
          const name = nameOf(e.node);
          context.fail({
            rule: 'rejoined-early',
            message: `${name} ended its repair with a log up to entry ${o.index}, although entry ${repair.committed} was committed before the repair began.`,
            about: { entry: repair.committed },
            expected: side(`≥ ${repair.committed}`, `${name} may have helped to commit that entry.`),
            observed: side(String(o.index), `The durable log of ${name} ends there.`),
            evidence: [repair.began, evidence(o, e, `ended its repair at entry ${o.index}`)],
          });
        },
      },
    };
  },
};
