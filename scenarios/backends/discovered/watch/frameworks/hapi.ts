/** Lets `discovered()` list the routes and observe the requests of hapi 17 and later. */
import type { Adapter, Listed } from '../adapter.ts';
import { after, wrap } from '../patch.ts';
import { shapeOfParts } from '../validators/any-schema.ts';
import type { Fields } from '../values.ts';
import { ALL } from './paths.ts';

type Class = { readonly prototype: object };
interface Route {
  readonly method: string;
  readonly path: string;
  readonly settings: { readonly validate?: Fields };
}

function listedOf({ method, path, settings: { validate = {} } }: Route): Listed {
  const { params, query, headers, payload } = validate;
  return {
    method: method === '*' ? ALL : method,
    path: path.replace(/\{\w+\*\d*\}/, '*').replace(/\{(\w+\??)\}/g, ':$1'),
    ...shapeOfParts({ path: params, query, headers, body: payload }),
  };
}

const route: Adapter<Class> = {
  file: /^(@hapi\/)?hapi\/lib\/route\.js$/,
  patch({ prototype }, boot) {
    const routes = new Set<Route>();
    boot.routers.push({ framework: 'hapi', list: () => [...routes].map(listedOf) });
    // The constructor calls it.
    after(prototype, 'rebuild', (self: Route) => routes.add(self));
  },
};

const request: Adapter<Class> = {
  file: /^(@hapi\/)?hapi\/lib\/request\.js$/,
  patch({ prototype }, boot) {
    wrap(prototype, '_execute', (call, self: object) => {
      boot.note(({ sent }) => sent.addHolder(self));
      boot.watchProperty(self, 'query', 'query');
      boot.watchProperty(self, 'state', 'cookies');
      return call();
    });
  },
};

export const hapi = [route, request];
