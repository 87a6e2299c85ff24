/** Leaves out the requests of a recording that test nothing. */
import { greatest, group, sum } from 'd3-array';
import type { Exchange, Unrecorded } from './har.ts';
import { writes } from './operations.ts';

export type Reason =
  | Unrecorded
  | 'without a response'
  | 'with a server error'
  | 'for static files'
  | 'to other origins'
  | 'repeated';

export interface Selection {
  readonly kept: readonly Exchange[];
  /** The number of requests that are left out. */
  readonly leftOut: ReadonlyMap<Reason, number>;
}

const staticPath =
  /\.(m?js|jsx|tsx?|vue|css|map|png|jpe?g|gif|webp|avif|svg|ico|woff2?|ttf|otf|wasm|webmanifest)$/i;
const staticType = /^(image|font|audio|video)\/|css|javascript/;
/** A development server of the frontend may be on the same host, and third parties are on others. */
const points = { write: 5, data: 3, page: 1, sameHost: 10 };

/** @param origin that of the application. Default: the one with the most work */
export function selected(all: readonly Exchange[], origin?: string): Selection {
  const leftOut = new Map<Reason, number>();
  const without = (
    some: readonly Exchange[],
    reason: Reason,
    isOut: (one: Exchange) => boolean,
  ): Exchange[] => {
    const rest = some.filter((one) => !isOut(one));
    if (rest.length < some.length) leftOut.set(reason, some.length - rest.length);
    return rest;
  };
  for (const { leftOut: reason } of all)
    if (reason !== undefined) leftOut.set(reason, (leftOut.get(reason) ?? 0) + 1);
  const whole = all.filter((one) => one.leftOut === undefined);
  const answered = without(whole, 'without a response', ({ status }) => status < 200);
  const dynamic = without(answered, 'for static files', isStatic);
  const own = origin ?? mainOrigin(dynamic);
  const ofApplication = without(dynamic, 'to other origins', (one) => one.origin !== own);
  const working = without(ofApplication, 'with a server error', ({ status }) => status >= 500);
  return { kept: without(working, 'repeated', repeatFinder()), leftOut };
}

function typeOf({ response }: Exchange): string {
  return response.headers.find(([name]) => name === 'content-type')?.[1] ?? '';
}

/** A browser sends OPTIONS by itself. */
function isStatic(exchange: Exchange): boolean {
  const isFile = staticPath.test(exchange.request.target.split('?')[0]!) || staticType.test(typeOf(exchange));
  return exchange.method === 'OPTIONS' || (isFile && !writes(exchange) && !typeOf(exchange).includes('json'));
}

function mainOrigin(exchanges: readonly Exchange[]): string | undefined {
  const hostOf = (origin: string): string => new URL(origin).hostname.split('.').slice(-2).join('.');
  const worth = (one: Exchange): number =>
    writes(one) ? points.write : typeOf(one).includes('json') ? points.data : points.page;
  const score = ([origin, some]: readonly [string, readonly Exchange[]]): number =>
    sum(some, worth) * (hostOf(origin) === hostOf(exchanges[0]!.origin) ? points.sameHost : 1);
  return greatest(
    group(exchanges, ({ origin }) => origin),
    score,
  )?.[0];
}

/** A read is a repeat if it and its response are the same as before, and nothing was written in between. */
function repeatFinder(): (exchange: Exchange) => boolean {
  const seen = new Set<string>();
  return (exchange) => {
    if (writes(exchange)) {
      seen.clear();
      return false;
    }
    const { source, method, request, response } = exchange;
    const cookies = response.headers.filter(([name]) => name === 'set-cookie');
    const key = JSON.stringify([source, method, request, response.body, cookies]);
    const wasSeen = seen.has(key);
    seen.add(key);
    return wasSeen;
  };
}
