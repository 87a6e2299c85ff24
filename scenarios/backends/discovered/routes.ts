/** Lists the routes of a program: those of its router, and the operations of its GraphQL. */
import { firstOfEach } from '../../../properties/map-entries.ts';
import type { Script } from '../atomic/world/harness.ts';
import type { HttpCall } from '../../programs/services/clients/http-calls.ts';
import type { Stage } from './play/player.ts';
import type { Route } from './play/recipe.ts';
import { INTROSPECTION, routesOfSchema } from './watch/graphql.ts';
import type { SeenRoute, SeenRouter } from './watch/observed.ts';

/** A server of GraphQL has few routes of its own, so each of them is asked. */
const ASKED_MAX = 12;

export function* routesOf({ routes, mounts }: SeenRouter, { log, base }: Stage): Script<readonly Route[]> {
  const posts = routes
    .filter(({ method, path }) => method === 'POST' && !path.includes('{'))
    .map(({ path }) => path);
  const isLikely = (path: string): boolean => /graphql|gql/i.test(path);
  // Such a route mostly takes GET, too.
  const twins = posts.filter((path) => routes.some((one) => one.method === 'GET' && one.path === path));
  const all = [...mounts, ...(posts.length <= 2 ? posts : twins.length === 1 ? twins : [])];
  const paths = new Set([...[...mounts, ...posts].filter(isLikely), '/graphql', ...all]);
  const operations: SeenRoute[] = [];
  for (const path of [...paths].slice(0, ASKED_MAX)) {
    const call: HttpCall = { base, body: { query: INTROSPECTION }, returnsResponse: true, returnsAll: true };
    const sent = yield* log.send({ client: 0, op: { f: `POST ${path}`, ...call } });
    yield* log.undo(sent);
    if (sent.isSuccess) operations.push(...routesOfSchema(path, sent.result.body ?? null));
  }
  const plain = routes.filter((route) => operations.every(({ path }) => path !== route.path));
  const named = [...plain, ...operations].map((route) => ({
    ...route,
    name: [route.method, route.path, ...(route.operation === undefined ? [] : [route.operation])].join(' '),
  }));
  // A middleware answers at each path below its own.
  return firstOfEach(named, ({ name, operation }) => operation ?? name);
}
