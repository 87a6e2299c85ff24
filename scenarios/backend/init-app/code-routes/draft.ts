/** Drafts an OpenAPI document from the routes of the code, for an application that has none. */
import { stringify } from 'yaml';
import { objectOf, type CodeRoute } from './code-route.ts';

export const draftFile = 'openapi.yaml';

/** After such a call, the other calls of the client would only get a 401. */
const endsSession = /(log|sign)[-_]?out|sessions?\/revoke|(change|update)[-_]?password/i;

/** None, unless the code shows what at least one write needs. */
export function routesToDraft(routes: readonly CodeRoute[]): CodeRoute[] {
  // Beside an API, the other routes serve pages, which need the build of a frontend.
  const hasApi = 2 * routes.filter(isOfApi).length > routes.length;
  const wanted = routes
    .filter((route) => !hasApi || isOfApi(route) || route.method !== 'get')
    .filter(({ path }) => !endsSession.test(path));
  const distinct = new Map(wanted.map((route) => [`${route.method} ${route.path}`, route]));
  return wanted.some(({ method, fields }) => method !== 'get' && fields.length > 0)
    ? [...distinct.values()]
    : [];
}

function isOfApi({ path }: CodeRoute): boolean {
  return path.startsWith('/api/');
}

export function draftText(routes: readonly CodeRoute[]): string {
  const paths: { [path: string]: object } = {};
  for (const route of routes)
    paths[route.path] = { ...paths[route.path], [route.method]: operationOf(route) };
  return `# Drafted from the text of your sources, so routes and fields may be missing or wrong.
# The clients make their calls from it. Correct it where a call never succeeds.
${stringify({ openapi: '3.0.3', paths }, { aliasDuplicateObjects: false })}`;
}

function operationOf({ method, fields }: CodeRoute): object {
  if (fields.length === 0 && (method === 'get' || method === 'delete')) return {};
  if (method !== 'get')
    return { requestBody: { content: { 'application/json': { schema: objectOf(fields) } } } };
  return {
    parameters: fields.map(({ name, schema, isRequired }) => ({
      name,
      in: 'query',
      required: isRequired,
      schema,
    })),
  };
}
