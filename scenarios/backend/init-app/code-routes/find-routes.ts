/** Finds the routes of an application in the text of its sources. */
import { looksRandom } from '../../../engine/secrets/signs.ts';
import type { Variables } from '../env-files.ts';
import { joinedPath } from '../mounts.ts';
import type { Sources } from '../sources.ts';
import type { CodeRoute } from './code-route.ts';
import { Definitions } from './definitions.ts';
import { nestRoutes } from './nest.ts';
import { nextRoutes } from './next.ts';
import { routerRoutes } from './routers.ts';

/** Without those whose path has a wildcard, a secret, or a part that only a run could tell. */
export function findRoutes(sources: Sources, variables: Variables): CodeRoute[] {
  const definitions = new Definitions(sources);
  return [
    ...nestRoutes(sources, variables, definitions),
    ...nextRoutes(sources, definitions),
    ...routerRoutes(sources, definitions),
  ]
    .map((route) => ({ ...route, path: joinedPath([route.path]).replace(/\/:(\w+)\??/g, '/{$1}') }))
    .filter(({ path }) => /^(\/([\w.-]*|\{\w+\}))+$/.test(path) && !path.split('/').some(looksRandom));
}
