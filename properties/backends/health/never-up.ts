/** Finds a program that exits at every start. Its restarts would hide that. */
import type { Envelope, ObservationOf } from '../../../core/observe.ts';
import { evidence, side } from '../../finding.ts';
import { entryOf } from '../../process-alive.ts';
import type { Watch, WatchContext } from '../../property.ts';
import { hostNamer } from '../../words.ts';
import { howToAllow, serviceOf } from './check.ts';
import { FaultsInForce } from './faults-in-force.ts';

interface Exits {
  readonly count: number;
  /** The longest time from one exit to the next, or from the start of the run to the first. */
  readonly periodUs: number;
  readonly last: readonly [ObservationOf<'exited'>, Envelope];
  /** Whether a fault was active between the last two. */
  readonly isExcused: boolean;
}

export function neverUp(
  context: WatchContext,
  isExcepted: (service: string) => boolean,
): Required<Pick<Watch, 'on' | 'end'>> {
  const exits = new Map<number, Exits>();
  const served = new Set<number>();
  const faults = new FaultsInForce();
  return {
    on: {
      ...faults.on,
      requestTaken: (_, { node }) => served.add(node),
      exited(o, e) {
        if (o.restarts !== true || o.afterSigterm === true || o.how !== 'exit' || o.code === 0) return;
        const before = exits.get(e.node);
        const sinceUs = before?.last[1].at ?? 0;
        exits.set(e.node, {
          count: (before?.count ?? 0) + 1,
          periodUs: Math.max(before?.periodUs ?? 0, e.at - sinceUs),
          // The world uses its envelope again.
          last: [o, { ...e }],
          isExcused: faults.faultFreeSinceUs > sinceUs,
        });
      },
    },
    end({ at }) {
      for (const [node, { count, periodUs, last, isExcused }] of exits) {
        const [o, e] = last;
        const hasStayedUp = at - e.at > periodUs;
        const service = serviceOf(context, node);
        if (count < 2 || isExcused || hasStayedUp || served.has(node) || isExcepted(service)) continue;
        const host = hostNamer(context)(node);
        context.fail({
          rule: 'never-up',
          topic: service,
          ...entryOf(context, node),
          message: `${host} never came up: it ended itself again and again, at last with ${o.message}.`,
          expected: side('it stays up', 'No fault was active during its last start.'),
          observed: side(`${count} exits`, 'It was started again each time, and took no request.'),
          evidence: [evidence(o, e, `ended itself with ${o.message}`)],
          details: [...(o.details ?? []), ...howToAllow('crashes', service)],
        });
        return;
      }
    },
  };
}
