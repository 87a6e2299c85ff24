/** Lets `discovered()` list the routes and observe the requests of Hono 4. */
import type { Adapter, Listed } from '../adapter.ts';
import { after, type AnyFunction, changeable, settled, wrap } from '../patch.ts';
import { watchWebHeaders } from './http.ts';
import { ALL } from './paths.ts';

type Routes = readonly { readonly method: string; readonly path: string; readonly handler: AnyFunction }[];
type App = { readonly routes: Routes };
type Class = new () => App;

function listedOf(routes: Routes): Listed[] {
  return routes.map(({ method, path, handler }) => ({
    // Only the parameter `next` tells a middleware from a route.
    method: method === ALL && handler.length > 1 ? null : method,
    path: path.replace(/(:\w+)\{(?:[^{}]|\{[^{}]*\})*\}/g, '$1'),
  }));
}

const base: Adapter<{ readonly HonoBase: Class }> = {
  file: /^hono\/dist\/(cjs\/)?hono-base\.js$/,
  patch(given, boot) {
    const apps: App[] = [];
    /** An application shares its list with those that `basePath` has made of it. */
    const nested = new Set<Routes>();
    const list = (): Listed[] => apps.flatMap(({ routes }) => (nested.has(routes) ? [] : listedOf(routes)));
    boot.routers.push({ framework: 'Hono', list });
    boot.state(watchWebHeaders);
    after(given.HonoBase.prototype, 'route', (_, [, inner]: [string, App]) => nested.add(inner.routes));
    const value = new Proxy(given.HonoBase, {
      construct(real, options, target) {
        apps.push(Reflect.construct(real, options, target) as App);
        return apps.at(-1)!;
      },
    });
    return Object.defineProperty(changeable(given), 'HonoBase', { value });
  },
};

const request: Adapter<{ readonly HonoRequest: { readonly prototype: object } }> = {
  file: /^hono\/dist\/(cjs\/)?request\.js$/,
  patch({ HonoRequest: { prototype } }, boot) {
    const parts = { query: 'query', queries: 'query', header: 'headers', param: 'path' };
    for (const [method, part] of Object.entries(parts))
      wrap(prototype, method, (call, _, [name]) => {
        const value = call();
        if (name === undefined) return boot.watched(value, part);
        boot.note((notes) => notes.asked(part, name, value === undefined));
        return value;
      });
    wrap(prototype, 'parseBody', (call) =>
      settled(call, (_, form) => boot.note(({ sent }) => sent.know(form, sent.part('body')))),
    );
  },
};

const cookies: Adapter<object> = {
  file: /^hono\/dist\/(cjs\/)?helper\/cookie\/index\.js$/,
  patch(given, boot) {
    const exports = changeable(given);
    wrap(exports, 'getCookie', (call, _, [, name]) => {
      boot.note((notes) => notes.asked('cookies', name));
      return boot.watched(call(), 'cookies');
    });
    after(exports, 'getSignedCookie', (_, [, , name]) => boot.note((notes) => notes.asked('cookies', name)));
    return exports;
  },
};

export const hono = [base, request, cookies];
