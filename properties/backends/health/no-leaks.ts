/** Finds connections, timers, listeners and open transactions that grow over rounds of calls and rest. */
import { shownCall } from '../../../core/text/call-names.ts';
import type { OpenResources, ObservationOf } from '../../../core/observe.ts';
import { side, type Violation } from '../../finding.ts';
import type { Property, WatchContext } from '../../property.ts';
import { hostNamer } from '../../words.ts';
import { RequestIndex } from '../../programs/services/request-index.ts';
import { Calls, type StartedCall } from '../../programs/services/calls.ts';
import {
  exceptedBy,
  healthCheck,
  howToAllow,
  checkedBy,
  serviceOf,
  wholeSeconds,
  type Exceptions,
} from './check.ts';
import { growsSteadily, isLeft, resourceKey, seriesOf, type Series } from '../../programs/services/growth.ts';

type Rest = ObservationOf<'rested'> & { readonly at: number };

const id = 'no-leaks';

/** In order of precedence: a leak of an earlier kind often causes leaks of the later ones. */
const words: {
  readonly [R in OpenResources['resource']]: (what: string) => readonly [things: string, made: string];
} = {
  transactions: (peer) => [`open transactions on ${peer}`, 'begun'],
  connections: (peer) => [`connections to ${peer}`, 'opened'],
  accepted: (port) => [`connections on port ${port}`, 'accepted'],
  listeners: (event) => [`listeners of '${event}' on one emitter`, 'added'],
  timers: () => ['timers that repeat', 'set'],
};
const order = Object.keys(words);

/** Exceptions are services, lines (`shop.ts:14`, `undici/*`), or `timers`, `listeners` and the like. */
export function noLeaks(options: Exceptions): Property {
  const isExcepted = exceptedBy(options);
  return {
    ...healthCheck,
    id,
    sentence:
      'The numbers of connections, timers, event listeners and open transactions do not keep growing as calls are repeated.',
    settleMs: 0,
    watch(context) {
      const checked = checkedBy(
        context,
        id,
        'rounds of calls and rest with clients that disconnect; only some seeds have rounds, and --until-covered runs one',
      );
      const calls = Calls.of(context);
      const rests: Rest[] = [];
      const requests = RequestIndex.of(context);
      const callsOfRounds = new Map<number | null, StartedCall | undefined>();
      const callOf = (cause: string): StartedCall | undefined => callsOfRounds.get(requests.callOf(cause));
      const isClient = ({ host }: OpenResources): boolean => host >= context.servers.length;
      const check = (last: Rest): void => {
        const rounds = rests.filter((rest, i) => rest.calls !== rests[i - 1]?.calls);
        const leaks = seriesOf(rounds)
          .filter((one) => growsSteadily(one, rounds) && isLeft(one, last))
          .sort((a, b) => order.indexOf(a.held.resource) - order.indexOf(b.held.resource));
        // Clients that stay connected, such as subscribers, need more and more of the services.
        if (leaks.some(({ held }) => isClient(held) && held.resource === 'connections')) return;
        checked(1);
        const hasOpener = leaks.some(({ held }) => held.resource === 'connections');
        for (const leak of leaks) {
          const { host, resource, place, within } = leak.held;
          // Resources that the clients' own module keeps are part of the test.
          if ((isClient(leak.held) && within === '') || (resource === 'accepted' && hasOpener)) continue;
          const names = [
            serviceOf(context, host),
            resource === 'accepted' ? 'connections' : resource,
            place,
            within,
          ];
          if (!isExcepted(...names)) context.fail(reported(leak, rounds, last, callOf, context));
        }
      };
      return {
        on: {
          invoked: ({ id: call }) => {
            if (rests.length > 0) callsOfRounds.set(call, calls.open.get(call));
          },
          rested(o, { at }) {
            // A client that was restarted begins again.
            if (o.calls === 0) rests.length = 0;
            rests.push({ ...o, at });
            if (o.isLast) check(rests.at(-1)!);
          },
        },
        end: () => checked(0),
      };
    },
  };
}

/** The timeline shows the first round in which it grew, with one call that added to it. */
function reported(
  { held, counts }: Series,
  rounds: readonly Rest[],
  last: Rest,
  callOf: (cause: string) => StartedCall | undefined,
  context: WatchContext,
): Violation {
  const { host: node, resource, what, place, within } = held;
  const [things, made] = words[resource](what);
  const lines = [place, within].filter((line) => line !== '');
  const at = (rest: Rest): OpenResources => rest.held.find((one) => resourceKey(one) === resourceKey(held))!;
  const grown = counts.findIndex((count) => count > counts[0]!);
  const call = callOf(at(rounds[grown]!).cause);
  const where = lines.length === 0 ? '' : ` They are ${made} at ${lines.join(', through ')}.`;
  const by = call === undefined ? '' : ` Calls of ${shownCall(call.name)} add to them.`;
  return {
    rule: resource,
    topic: [serviceOf(context, node), ...lines.slice(0, 1)].join(' '),
    ...(place !== '' && { place }),
    message: `${hostNamer(context)(node)} leaks ${things}: ${counts.at(-1)! - counts[0]!} more after ${last.calls} calls of each function.${where}${by}`,
    expected: side('they level off', 'A pool stops at its size, and what is idle ends.'),
    observed: side(
      counts.join(', '),
      `So many were there at rest, after ${rounds.map(({ calls }) => calls).join(', ')} calls. After ${wholeSeconds(last.restUs)} without a call, ${at(last).count} were left.`,
    ),
    evidence: [
      ...(call === undefined
        ? []
        : [
            {
              at: call.fromUs,
              node: call.client,
              text: `called ${shownCall(call.name)}`,
              operation: call.id,
            },
          ]),
      {
        at: rounds[grown]!.at,
        node,
        text: `had ${counts[grown]!} ${things} at rest; before this round of calls, ${counts[grown - 1]!}`,
      },
    ],
    details: howToAllow('leaks', lines[0] ?? serviceOf(context, node)),
  };
}
