/** Lets `discovered()` list the routes and observe the requests of Fastify 3 and later, through its hooks. */
import { isObject } from '../../../../../core/text/plain-data.ts';
import type { Adapter, Boot, Listed } from '../adapter.ts';
import { type AnyFunction, safely, wrap, wrapped } from '../patch.ts';
import { shapeOfParts } from '../validators/any-schema.ts';
import { type Fields } from '../values.ts';
import { ALL } from './paths.ts';

interface Route {
  readonly method: string | readonly string[];
  readonly url: string;
  readonly schema?: Fields;
}
interface Instance {
  addHook(name: 'onRoute', hook: (this: Instance, route: Route) => void): void;
  addHook(name: 'onRequest', hook: (request: object, reply: unknown, done: () => void) => void): void;
  getSchema(id: string): unknown;
}

function watch(app: Instance, boot: Boot): void {
  const routes: (() => Listed[])[] = [];
  boot.routers.push({ framework: 'Fastify', list: () => routes.flatMap((listed) => listed()) });
  app.addHook('onRoute', function (route) {
    // Fastify uses the same object again for the path with a slash. Later hooks may add a schema.
    const { url: path } = route;
    const methods = [route.method].flat();
    routes.push(() => {
      const { params, querystring, query, headers, body } = route.schema ?? {};
      const schemas = { path: params, query: querystring ?? query, headers, body: ofJson(body) };
      const shape = shapeOfParts(schemas, (id) => this.getSchema(id));
      return (methods.length > 6 ? [ALL] : methods).map((method) => ({ method, path, ...shape }));
    });
  });
  app.addHook('onRequest', (request, _, done) => {
    boot.note(({ sent }) => sent.addHolder(request));
    boot.watchProperty(request, 'query', 'query');
    if (Object.hasOwn(request, 'cookies')) boot.watchProperty(request, 'cookies', 'cookies');
    done();
  });
}

/** A body may have a schema for each type of content. */
function ofJson(body: unknown): unknown {
  const json = isObject(body) && isObject(body['content']) ? body['content']['application/json'] : undefined;
  return isObject(json) ? json['schema'] : body;
}

export const fastify: Adapter<AnyFunction> = {
  file: /^fastify\/fastify\.js$/,
  patch(exports, boot) {
    const around = (make: () => unknown): unknown => {
      const app = make();
      safely(() => watch(app as Instance, boot));
      return app;
    };
    for (const name of ['default', 'fastify']) wrap(exports, name, around);
    return wrapped(exports, around);
  },
};
