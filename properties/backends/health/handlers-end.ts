/** Finds handlers that still wait long after the faults are over. A client with a timeout never sees that. */
import { side, type Violation } from '../../finding.ts';
import { firstOfEach } from '../../map-entries.ts';
import type { Property, WatchContext } from '../../property.ts';
import { hostNamer, seconds } from '../../words.ts';
import { RequestIndex, type IndexedRequest } from '../../programs/services/request-index.ts';
import { Calls, functionOf, requestLine } from '../../programs/services/calls.ts';
import {
  exceptedBy,
  healthCheck,
  howToAllow,
  checkedBy,
  serviceOf,
  wholeSeconds,
  type Exceptions,
} from './check.ts';
import { collectSilences, type Silence } from '../../programs/services/silences.ts';

const id = 'handlers-end';

/** Exceptions are functions, routes (`GET /events`) or services. */
export function handlersEnd(options: Exceptions, withinUs: number): Property {
  const isExcepted = exceptedBy(options);
  return {
    ...healthCheck,
    id,
    sentence: `Once the faults are over, every request handler ends within ${wholeSeconds(withinUs)}.`,
    settleMs: 0,
    watch(context) {
      const index = RequestIndex.of(context);
      const calls = Calls.of(context);
      const checked = checkedBy(context, id, 'runs in which every function worked again');
      const functions = new Map<number, string>();
      const silences: Silence[] = [];
      const waiting: IndexedRequest[] = [];
      const isChecked = ({ root, server, facts }: IndexedRequest): boolean => {
        const call = root.kind === 'call' ? root.id : -1;
        // `calls-end` reports these calls, even if the client gives up later.
        return (
          !calls.open.has(call) &&
          !calls.hung.has(call) &&
          !isExcepted(functions.get(call) ?? '', facts.shape, serviceOf(context, server))
        );
      };
      /** By route: the services that its handlers ask. */
      const peers = new Map<string, Set<string>>();
      const routeOf = ({ server, facts }: IndexedRequest): string =>
        `${serviceOf(context, server)} ${facts.shape}`;
      /** No server sees a request on a silent connection, so other requests tell where it went. */
      const silenceOf = (request: IndexedRequest): Silence | undefined =>
        silences.findLast(
          ({ client, server }) =>
            client === request.server &&
            peers.get(routeOf(request))?.has(serviceOf(context, server)) === true,
        );
      return {
        on: {
          requestTaken({ request }) {
            const { parent, server } = index.get(request)!;
            if (parent !== null)
              peers.getOrInsertComputed(routeOf(parent), () => new Set()).add(serviceOf(context, server));
          },
          ...collectSilences(silences),
          invoked: ({ id: call, op }) => functions.set(call, functionOf(op)),
          handlerWaits: ({ request }) => waiting.push(index.get(request)!),
          restEnded(_, { at, node }) {
            checked(1);
            for (const request of firstCauses(context, waiting).filter(isChecked)) {
              const silence = silenceOf(request);
              context.fail(violationOf(context, request, silence, { at, node }));
            }
          },
        },
        end: () => checked(0),
      };
    },
  };
}

/**
 * A handler that waits for another one is a victim. So are most of those that hang in one service after the
 * first: they queue for its lock or its pool.
 */
function firstCauses(context: WatchContext, waiting: readonly IndexedRequest[]): readonly IndexedRequest[] {
  const innermost = waiting
    .filter((one) => !waiting.some(({ parent }) => parent === one))
    .sort((a, b) => a.at - b.at);
  return firstOfEach(innermost, ({ server }) => serviceOf(context, server));
}

function violationOf(
  context: WatchContext,
  { taken, facts, server, at: takenUs }: IndexedRequest,
  silence: Silence | undefined,
  now: { readonly at: number; readonly node: number },
): Violation {
  const hostName = hostNamer(context);
  const host = hostName(server);
  const line = requestLine(taken);
  const { request } = taken;
  const waited = `${host} has waited for ${wholeSeconds(now.at - takenUs)}, long after its client gave up and the faults were over.`;
  const hang =
    silence === undefined
      ? {
          rule: 'never-ends',
          topic: `${serviceOf(context, server)} ${facts.shape}`,
          message: `The handler of ${line} never ends. ${waited}`,
        }
      : {
          rule: 'no-time-limit',
          topic: `${serviceOf(context, server)} to ${serviceOf(context, silence.server)}`,
          message: `The handler of ${line} has no timeout. ${waited} A connection from ${host} to ${hostName(silence.server)} had gone silent.`,
        };
  return {
    ...hang,
    expected: side('it ends', 'A handler responds, or gives up after a timeout.'),
    observed: side('it hangs', `It began at ${seconds(takenUs)}, and keeps all that it holds.`),
    evidence: [
      { at: takenUs, node: server, text: `took ${line}`, observation: { kind: 'requestTaken', request } },
      { ...now, text: `saw ${host} still wait in ${line}`, observation: { kind: 'handlerWaits', request } },
    ],
    details: [
      'try: give each wait a timeout, also the wait for a lock or for a connection of a pool',
      ...howToAllow('hangs', facts.shape),
    ],
  };
}
