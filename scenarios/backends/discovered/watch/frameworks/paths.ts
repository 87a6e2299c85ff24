/** Normalizes the route paths of all frameworks to one spelling: `/users/:id` becomes `/users/{id}`. */
import type { Listed } from '../adapter.ts';
import type { SeenRoute, SeenRouter } from '../observed.ts';

/** The method of a route that takes all. */
export const ALL = 'ALL';
export const usualMethods: readonly string[] = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE'];

export function routerFrom(
  routers: readonly { readonly framework: string; readonly listed: readonly Listed[] }[],
): SeenRouter {
  const routes = new Map<string, SeenRoute>();
  const mounts = new Set<string>();
  const leftOut = new Set<string>();
  const listed = routers.flatMap((router) => router.listed);
  const takesAll = (pattern: string): boolean =>
    listed.filter(({ path }) => path === pattern).length >= usualMethods.length;
  for (const { method: given, path: pattern, isPattern, ...rest } of listed) {
    const method = given?.toUpperCase();
    const methods = method === ALL ? ['GET', 'POST'] : usualMethods.filter((one) => one === method);
    const writes = methods.filter((one) => one !== 'GET');
    const add = (own: readonly string[], path: string): void => {
      for (const one of own) {
        const id = `${one} ${path.replace(/\{\w+\}/g, '{}')}`;
        if (!routes.has(id)) routes.set(id, { method: one, path, ...rest });
      }
    };
    if (isPattern === true) for (const one of writes) leftOut.add(`${one} ${pattern}`);
    for (const variant of isPattern === true ? [] : variantsOf(pattern)) {
      const wildcard = variant.search(/\/[^/]*\*/);
      const path = tidy(wildcard < 0 ? variant : variant.slice(0, wildcard));
      if (method === undefined ? path !== '/' : wildcard >= 0 && methods.length > 0) mounts.add(path);
      if (wildcard < 0) add(methods, path);
      // A wildcard at the root answers requests that no route has taken.
      else if (path === '/') continue;
      // A wildcard for all methods, such as `/auth/*`, hides the routes of a library.
      else if (method === ALL || takesAll(pattern)) leftOut.add(`POST ${path}/*`);
      else add(writes, withWildcardAsParameter(variant));
    }
  }
  const used = routers.filter(({ listed }) => listed.length > 0).map(({ framework }) => framework);
  return {
    frameworks: [...new Set(used)],
    routes: [...routes.values()],
    mounts: [...mounts],
    leftOut: [...leftOut],
  };
}

/** `/files/{path}` for `/files/*path`, and `/files/{rest}` for `/files/*`. */
function withWildcardAsParameter(path: string): string {
  return tidy(path.replace(/\/[^/]*\*[^/]*/g, (part) => `/:${/[a-z]\w*/i.exec(part)?.[0] ?? 'rest'}`));
}

export function joined(prefix: string, path: string): string {
  if (path === '' || (path === '/' && prefix !== '')) return prefix;
  return `${prefix.replace(/\/$/, '')}${/^\{?\//.test(path) ? '' : '/'}${path}`;
}

/** With and without each optional part: `/:id?` and `{/:id}`. */
function variantsOf(pattern: string): string[] {
  const plain = pattern.replace(/(:\w+)\((?:[^()]|\([^()]*\))*\)/g, '$1').replace(/(:\w+)\+/g, '$1');
  const optional = /\{([^{}]*)\}\??|([/.]:\w+)\?/.exec(plain);
  if (optional === null) return [plain];
  const before = plain.slice(0, optional.index);
  const rest = plain.slice(optional.index + optional[0].length);
  return ['', optional[1] ?? optional[2]!].flatMap((part) => variantsOf(before + part + rest));
}

function tidy(path: string): string {
  const named = path.replace(/(?<![\\:]):(\w+)/g, '{$1}').replace(/\\(.)|:(:)/g, '$1$2');
  return `/${named}`.replace(/\/+/g, '/').replace(/\/?[$?]$/, '') || '/';
}
