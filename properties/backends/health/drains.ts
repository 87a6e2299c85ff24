/** Suspects a program that drops or fails the requests that it is working on when SIGTERM comes. */
import type { Envelope } from '../../../core/observe.ts';
import { entryOf } from '../../process-alive.ts';
import { factsOfRequest } from '../../programs/requests/facts.ts';
import { side } from '../../finding.ts';
import { checkedCount } from '../../checked-count.ts';
import type { Property } from '../../property.ts';
import { reporter, type WarningRules } from './warning-rules.ts';
import { hostNamer } from '../../words.ts';
import { requestLine } from '../../programs/services/calls.ts';
import { healthCheck, serviceOf } from './check.ts';
import { FaultExcuses } from './fault-excuses.ts';

/** A slower route may be a long poll, which a shutdown is right to end. */
const QUICK_US = 1_000_000;
/** A program that ends later may have waited up to a limit of its own. */
const GIVES_UP_US = 2_000_000;
/** After the deployment of another service, its callers have this long to connect again. */
const RECOVERS_US = 2_000_000;
/** So many requests of a route must have gone well before. */
const SERVED_LEAST = 3;

interface Open {
  readonly node: number;
  readonly line: string;
  readonly shape: string;
  /** The service and the shape of the request. */
  readonly route: string;
  readonly fromUs: number;
  /** Infinity: it has met none. */
  sigtermUs: number;
}

/** The texts of the rules name services, or routes such as `POST /orders/*`. */
export function drains(rules: WarningRules): Property {
  return {
    ...healthCheck,
    id: 'drains',
    sentence: 'After SIGTERM, a program finishes the requests that it has already accepted.',
    watch(context) {
      const checked = checkedCount(context, 'requests under way at a SIGTERM');
      const excuses = FaultExcuses.of(context);
      const suspect = reporter(context, 'drops', rules);
      const open = new Map<string, Open>();
      /**
       * Counts the requests that went well, by route. A route that was once slow or failed counts no more.
       */
      const served = new Map<string, number>();
      const check = (
        { node, line, shape, route, fromUs, sigtermUs }: Open,
        { at }: Envelope,
        did: string,
      ): void => {
        const service = serviceOf(context, node);
        const hosts = context.programs?.services.find(({ name }) => name === service)?.hosts ?? [];
        const isUsual = (served.get(route) ?? 0) >= SERVED_LEAST && sigtermUs - fromUs < QUICK_US;
        if (
          !isUsual ||
          at - sigtermUs >= GIVES_UP_US ||
          !excuses.hasOnlyDeployed(hosts, fromUs - RECOVERS_US)
        )
          return;
        suspect({
          subject: service,
          names: [shape],
          violation: {
            rule: 'dropped',
            ...entryOf(context, node),
            message: `${hostNamer(context)(node)} was working on ${line} when SIGTERM came, and ${did}.`,
            expected: side('it is served', 'Such requests had always been served within a second.'),
            observed: side(
              'it failed',
              'No other service was being deployed, and no other fault had struck.',
            ),
            evidence: [
              { at: fromUs, node, text: `took ${line}` },
              { at: sigtermUs, node, text: 'got SIGTERM' },
              { at, node, text: did },
            ],
          },
        });
      };
      const takeAllOf = (node: number): readonly Open[] => {
        const own = [...open].filter(([, one]) => one.node === node);
        for (const [id] of own) open.delete(id);
        return own.map(([, one]) => one);
      };
      return {
        on: {
          requestTaken(taken, { node, at: fromUs }) {
            const { kind, shape } = factsOfRequest(taken);
            if (kind !== 'http') return;
            const route = `${serviceOf(context, node)} ${shape}`;
            open.set(taken.request, {
              node,
              line: requestLine(taken),
              shape,
              route,
              fromUs,
              sigtermUs: Infinity,
            });
          },
          requestAnswered({ request, status = 0 }, e) {
            const one = open.get(request);
            if (one === undefined) return;
            open.delete(request);
            if (one.sigtermUs === Infinity) {
              const wentWell = status < 500 && e.at - one.fromUs < QUICK_US;
              served.set(one.route, wentWell ? (served.get(one.route) ?? 0) + 1 : -Infinity);
            } else if (status >= 500) check(one, e, `answered it with ${status}`);
          },
          sigterm(_, { node, at }) {
            for (const one of open.values()) {
              if (one.node !== node) continue;
              one.sigtermUs = at;
              checked.count += 1;
            }
          },
          exited(_, e) {
            for (const one of takeAllOf(e.node)) check(one, e, 'ended without a response');
          },
          crashed: (_, { node }) => takeAllOf(node),
        },
      };
    },
  };
}
