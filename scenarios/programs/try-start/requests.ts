/** The requests with which a trial start of a user's backend tests whether it serves, and their client. */
import type { SeenResponse, TriedRoute } from './contract.ts';

export interface TriedRequest {
  readonly method: string;
  readonly path: string;
  readonly body?: string;
}

const MAX_OF_METHOD = 10;
/** These need no login, so they are the likeliest to reach the database. */
const OPEN = /log[-_]?in|sign[-_]?(in|up)|register/i;
const MAX_OPEN = 3;
/** A login may also be the POST of a thing. */
const OF_ACCOUNTS = /\/(auth\w*|sessions?|tokens?|users?|accounts?)\/?$/i;
const MAX_ENTRANCES = 5;
const MAX_GUARDED = 3;
const ACCOUNT = JSON.stringify({ email: 'ann@example.com', password: 'Long-enough-1' });

/** A few requests that are likely to need the database. @param paths get a GET in any case */
export function requestsFor(paths: readonly string[], routes: readonly TriedRoute[]): TriedRequest[] {
  const pathsOf = (wanted: string): string[] => [
    ...new Set(routes.filter(({ method }) => method === wanted).map(({ path }) => path)),
  ];
  const posts = pathsOf('POST');
  const open = posts.filter((path) => OPEN.test(path)).slice(0, MAX_OPEN);
  const others = posts.filter((path) => !open.includes(path));
  const reads = new Set([...paths, ...spread(pathsOf('GET'), MAX_OF_METHOD)]);
  const writes = [...open, ...spread(others, MAX_OF_METHOD - open.length)];
  // A made-up id may crash the program, so the requests that have one come last.
  return [
    ...[...reads].map((path) => ({ method: 'GET', path })),
    ...writes.map((path) => ({ method: 'POST', path, body: ACCOUNT })),
  ]
    .sort((a, b) => Number(a.path.includes('{')) - Number(b.path.includes('{')))
    .map((request) => ({ ...request, path: request.path.replace(/\{[^}]*\}/g, '1') }));
}

/** @param route `POST /login` */
export function isNamedAsEntrance(route: string): boolean {
  return OPEN.test(route) || OF_ACCOUNTS.test(route);
}

/** The routes for a try of the login, by their names in `discovered()`. Empty: none looks like a login. */
export function routesOfLogin(routes: readonly TriedRoute[], responses: readonly SeenResponse[]): string[] {
  const plain = routes.filter(({ path }) => !/[{*]/.test(path));
  const isRefused = ({ path }: TriedRoute): boolean =>
    responses.some((one) => one.path === path && (one.status === 401 || one.status === 403));
  const namesOf = (some: readonly TriedRoute[]): string[] =>
    some.map(({ method, path }) => `${method} ${path}`);
  const having = (name: RegExp): TriedRoute[] =>
    plain
      .filter(({ method, path }) => method === 'POST' && name.test(path))
      .sort((a, b) => a.path.length - b.path.length);
  const entrances = [...new Set(namesOf([...having(OPEN), ...having(OF_ACCOUNTS)]))].slice(0, MAX_ENTRANCES);
  // A login counts only if a refused request gets further with it. A read needs nothing else.
  const reads = plain.filter(({ method }) => method === 'GET');
  const guarded = [reads.filter(isRefused), plain.filter(isRefused), reads, plain]
    .map((some) => namesOf(some).filter((name) => !entrances.includes(name)))
    .find(({ length }) => length > 0);
  return entrances.length === 0 || guarded === undefined
    ? []
    : [...entrances, ...spread(guarded, MAX_GUARDED)];
}

/** Neighbours use the same tables, so it takes some from all over the list. */
function spread(all: readonly string[], most: number): readonly string[] {
  const count = Math.min(most, all.length);
  return Array.from({ length: count }, (_, at) => all[Math.floor((at * all.length) / count)]!);
}

/**
 * The text of a program that sends each request to each port. It gives each `SeenResponse` to
 * `process.noteResponse`, as JSON.
 */
export function clientText(
  host: string,
  ports: readonly number[],
  requests: readonly TriedRequest[],
): string {
  return `(async ({ host, ports, requests }) => {
    for (const port of ports)
      for (const { method, path, body } of requests) {
        const headers = { connection: 'close', ...(body && { 'content-type': 'application/json' }) };
        const options = { method, headers, body, redirect: 'manual', signal: AbortSignal.timeout(3000) };
        const seen = { port, path, status: 'none', text: '' };
        try {
          const response = await fetch('http://' + host + ':' + port + path, options);
          seen.status = response.status;
          seen.text = (await response.text()).slice(0, 400);
        } catch (error) {
          if (error.cause?.code === 'ECONNREFUSED') seen.status = 'refused';
        }
        process.noteResponse(JSON.stringify(seen));
      }
    process.exit(0);
  })(${JSON.stringify({ host, ports, requests })});`;
}
