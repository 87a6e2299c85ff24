/** The routes of Express, and of the frameworks that write them alike: Fastify, Koa, Hono. */
import { Mounts } from '../mounts.ts';
import type { Sources } from '../sources.ts';
import { itemsAt, outline, withoutComments } from './brackets.ts';
import type { CodeRoute } from './code-route.ts';
import type { Definitions } from './definitions.ts';
import { handlerFields } from './handler-fields.ts';

/** The names of clients, such as `axios` and `api`, are not among these. */
const call =
  /\b(app|server|fastify|\w{0,40}[rR]oute[rs]?)\s*\.(get|post|put|patch|delete|route)\((?=\s*['"`](\/[^'"`]*))/g;
const maxChain = 10_000;

export function routerRoutes(sources: Sources, definitions: Definitions): CodeRoute[] {
  const mounts = new Mounts(sources);
  const texts = [...sources.texts].map(([file, text]) => [file, withoutComments(text)] as const);
  return texts.flatMap(([file, text]) =>
    [...text.matchAll(call)].flatMap((match) => {
      const [whole, router, verb, path] = match;
      const open = match.index + whole.length - 1;
      const calls =
        verb === 'route'
          ? chained(text.slice(open, open + maxChain))
          : [{ method: verb!, handlers: itemsAt(text, open).slice(1) }];
      return calls
        .filter(({ handlers }) => handlers.length > 0)
        .map(({ method, handlers }) => {
          const named = handlers
            .filter((handler) => !/=>|\bfunction\b/.test(handler))
            .flatMap((handler) => handler.match(/[\w.]+/g) ?? [])
            .flatMap((name) => definitions.of(name, file) ?? []);
          const codes = [{ file, text: handlers.join() }, ...named];
          const fields = handlerFields(codes, method === 'get' ? 'query' : 'body', definitions);
          return { method, path: `${mounts.of(file, router)}/${path}`, fields };
        });
    }),
  );
}

/** `('/users').get(list).post(create)` */
function chained(text: string): { method: string; handlers: string[] }[] {
  const [chain = ''] = /^\( *\)(\s*\.\w+\( *\))*/.exec(outline(text)) ?? [];
  return [...chain.matchAll(/\.(get|post|put|patch|delete)\(/g)].map((match) => ({
    method: match[1]!,
    handlers: itemsAt(text, match.index + match[0].length - 1),
  }));
}
