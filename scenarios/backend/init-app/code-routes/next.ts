/** The route handlers of Next.js. Their folders are their paths. */
import type { Sources } from '../sources.ts';
import { sections } from './brackets.ts';
import type { CodeRoute } from './code-route.ts';
import type { Definitions } from './definitions.ts';
import { handlerFields } from './handler-fields.ts';

const handler = /^export (?:async )?(?:function|const) (GET|POST|PUT|PATCH|DELETE)\b/gm;

export function nextRoutes(sources: Sources, definitions: Definitions): CodeRoute[] {
  return [...sources.texts].flatMap(([file, whole]) => {
    const folder = /^(?:src\/)?app(\/.*)\/route\.[jt]sx?$/.exec(file)?.[1];
    if (folder === undefined) return [];
    const path = folder.replace(/\/\([^/]*\)/g, '').replace(/\[(\w+)\]/g, ':$1');
    return sections(whole, handler).map(({ groups: [method], text }) => ({
      method: method!.toLowerCase(),
      path,
      fields: handlerFields([{ file, text }], method === 'GET' ? 'query' : 'body', definitions),
    }));
  });
}
