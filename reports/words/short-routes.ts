/** Shortens the routes in sentences. Routes of one API begin alike, so their middle goes. */

const ROUTE_PATH = /(?<=\b(?:GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS) )\/[^\s,]*/g;
const PATH_MAX = 32;

/**
 * Makes a function that cuts one of these sentences to about `max` characters. It keeps the routes, and two
 * paths that differ still do.
 */
export function routeShortener(sentences: readonly string[]): (sentence: string, max: number) => string {
  const paths = [...new Set(sentences.flatMap((sentence) => sentence.match(ROUTE_PATH) ?? []))];
  return (sentence, max) => {
    const short =
      sentence.length <= max ? sentence : sentence.replaceAll(ROUTE_PATH, (path) => shortPath(path, paths));
    const last = [...short.matchAll(ROUTE_PATH)].slice(0, 2).at(-1);
    const end = last === undefined || last.index > max ? 0 : last.index + last[0].length + 2;
    const length = Math.max(max, end);
    return short.length <= length ? short : `${short.slice(0, length - 1)}…`;
  };
}

function shortPath(path: string, all: readonly string[]): string {
  const [, first, ...rest] = path.split('/');
  const forms = rest.slice(1).map((_, i) => rest.slice(i + 1).join('/'));
  const isOwn = (end: string): boolean =>
    !all.some((other) => other !== path && other.startsWith(`/${first}/`) && other.endsWith(`/${end}`));
  const telling = [path, ...forms.filter(isOwn).map((end) => `/${first}/…/${end}`)];
  return telling.find(({ length }) => length <= PATH_MAX) ?? telling.at(-1) ?? path;
}
