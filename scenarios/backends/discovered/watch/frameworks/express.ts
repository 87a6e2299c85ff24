/** Lets `discovered()` list the routes and observe the requests of Express 4 and 5, and so of NestJS. */
import type { Adapter, Boot, Listed } from '../adapter.ts';
import { after, type AnyFunction, wrap, wrapped } from '../patch.ts';
import { ALL, joined } from './paths.ts';

interface Layer {
  readonly name: string;
  readonly handle: Partial<Router & App>;
  readonly route?: { readonly path: unknown; readonly methods: { readonly [method: string]: boolean } };
}
interface Router {
  readonly stack: readonly Layer[];
}
interface App {
  readonly set: unknown;
  readonly lazyrouter?: unknown;
  readonly _router?: Router;
  readonly router?: Router;
}

/** A layer keeps neither its path as a text, nor the application that it leads to. */
function remembered(boot: Boot) {
  const apps = new Set<App>();
  const paths = new WeakMap<Layer, unknown>();
  const inner = new WeakMap<Layer, App>();
  const list = (): Listed[] => {
    const mounted = new Set<unknown>();
    const walk = (router: Router | undefined, prefix: string, outer: readonly unknown[]): Listed[] =>
      (router?.stack ?? []).flatMap((layer) =>
        [layer.route?.path ?? paths.get(layer) ?? '/'].flat(Infinity).flatMap((given): Listed[] => {
          const path = joined(prefix, String(given));
          const isPattern = typeof given !== 'string';
          if (layer.route !== undefined)
            return methodsOf(layer.route).map((method) => ({ method, path, isPattern }));
          const next = inner.get(layer) ?? layer.handle;
          const nested = routerOf(next);
          // Express 4 gives each application two layers of its own.
          if (nested === undefined)
            return /^(query|expressInit)$/.test(layer.name) ? [] : [{ method: null, path, isPattern }];
          mounted.add(next);
          const below = outer.includes(nested) ? [] : walk(nested, path, [...outer, nested]);
          return isPattern ? below.map((one) => ({ ...one, isPattern })) : below;
        }),
      );
    const all = [...apps].map((app) => ({ app, listed: walk(routerOf(app), '', []) }));
    return all.flatMap(({ app, listed }) => (mounted.has(app) ? [] : listed));
  };
  boot.routers.push({ framework: 'Express', list });
  return { apps, paths, inner };
}

function routerOf(handle: Partial<Router & App>): Router | undefined {
  if (Array.isArray(handle.stack)) return handle as Router;
  if (typeof handle.set !== 'function') return undefined;
  // In Express 4, the getter of `router` throws.
  return handle.lazyrouter === undefined ? handle.router : handle._router;
}

/** `app.all` adds each method of HTTP. `route.all` beside other methods is a middleware for these. */
function methodsOf({ methods }: NonNullable<Layer['route']>): string[] {
  const named = Object.keys(methods).filter((method) => method !== '_all');
  return named.length > 20 || (named.length === 0 && methods['_all']) ? [ALL] : named;
}

const router: Adapter<{ readonly use?: unknown; readonly prototype: object }> = {
  file: /^(express\/lib\/router|router)\/index\.js$/,
  patch(exports, boot) {
    const { paths } = boot.state(remembered);
    after(exports.use === undefined ? exports.prototype : exports, 'use', ({ stack }: Router, given) => {
      const hasPath = typeof given.flat(Infinity)[0] !== 'function';
      const added = given.slice(hasPath ? 1 : 0).flat(Infinity).length;
      for (const layer of stack.slice(-added)) paths.set(layer, hasPath ? given[0] : '/');
    });
  },
};

const application: Adapter<object> = {
  file: /^express\/lib\/application\.js$/,
  patch(exports, boot) {
    const { apps, inner } = boot.state(remembered);
    after(exports, 'init', (app: App) => apps.add(app));
    after(exports, 'use', (app: App, given) => {
      const handles = given.flat(Infinity).filter((one) => typeof one === 'function');
      for (const [i, layer] of routerOf(app)!.stack.slice(-handles.length).entries())
        if (layer.handle !== handles[i]) inner.set(layer, handles[i] as unknown as App);
    });
  },
};

/** Express 5 parses the query again for each read. */
const query: Adapter<object> = {
  file: /^express\/lib\/utils\.js$/,
  patch(exports, boot) {
    wrap(exports, 'compileQueryParser', (compile) => {
      const parse = compile();
      if (typeof parse !== 'function') return parse;
      return wrapped(parse as AnyFunction, (call) => boot.watched(call(), 'query'));
    });
  },
};

export const express = [router, application, query];
