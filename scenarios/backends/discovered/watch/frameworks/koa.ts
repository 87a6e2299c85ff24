/** Lets `discovered()` list the routes and observe the requests of Koa, with its routers and koa-mount. */
import type { Adapter, Boot, Listed } from '../adapter.ts';
import { after, type AnyFunction, safely, wrapGetter, wrapped } from '../patch.ts';
import { ALL, joined } from './paths.ts';

type Class = { readonly prototype: object };
interface Router {
  readonly stack: readonly { readonly path: unknown; readonly methods: readonly string[] }[];
}
/** Or an application. */
interface Middleware {
  readonly router?: Router;
  readonly middleware?: readonly Middleware[];
}

/** Programs compose middleware, which hides it. So each router counts that no other one has taken in. */
function remembered(boot: Boot) {
  const prefixes = new Map<Router, string>();
  const nested = new Set<Router | undefined>();
  const mounts: Listed[] = [];
  const listedOf = ([router, prefix]: [Router, string]): Listed[] =>
    (nested.has(router) ? [] : router.stack).flatMap(({ path, methods }) => {
      // A router's own middleware has no methods, and so gives no route.
      const own = { path: joined(prefix, String(path)), isPattern: typeof path !== 'string' };
      return (methods.length > 7 ? [ALL] : methods).map((method) => ({ method, ...own }));
    });
  boot.routers.push({ framework: 'Koa', list: () => [...[...prefixes].flatMap(listedOf), ...mounts] });
  return { prefixes, nested, mounts };
}

const router: Adapter<Class & { readonly default?: Class }> = {
  file: /^(@koa\/|koa-)router\/(lib\/router\.js|dist\/index\.[cm]?js)$/,
  patch(exports, boot) {
    const { prefixes, nested } = boot.state(remembered);
    const { prototype } = exports.default ?? exports;
    for (const name of ['routes', 'middleware'])
      after(prototype, name, (self: Router) => prefixes.set(self, prefixes.get(self) ?? ''));
    after(prototype, 'use', (_, given: Middleware[]) => given.forEach((one) => nested.add(one.router)));
  },
};

const mount: Adapter<AnyFunction> = {
  file: /^koa-mount\/index\.js$/,
  patch(exports, boot) {
    const { prefixes, mounts } = boot.state(remembered);
    return wrapped(exports, (call, _, [path, inner]: [unknown, Middleware]) => {
      safely(() => {
        if (typeof path !== 'string') return;
        const routers = (inner.middleware ?? [inner]).flatMap((one) => one.router ?? []);
        for (const one of routers) prefixes.set(one, joined(path, prefixes.get(one) ?? ''));
        if (routers.length === 0) mounts.push({ method: null, path });
      });
      return call();
    });
  },
};

const application: Adapter<Class> = {
  file: /^koa\/lib\/application\.js$/,
  patch({ prototype }, boot) {
    after(prototype, 'createContext', (_self, _given, context: { readonly request: object }) =>
      boot.note(({ sent }) => [context, context.request].forEach((one) => sent.addHolder(one))),
    );
  },
};

const request: Adapter<object> = {
  file: /^koa\/lib\/request\.js$/,
  patch: (exports, boot) => wrapGetter(exports, 'query', (query) => boot.watched(query, 'query')),
};

export const koa = [router, mount, application, request];
