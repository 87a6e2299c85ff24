/** Finds responses by method and path, such as `'GET /charges/:id'`. */
import { unescape } from 'node:querystring';

/** A request that a route of an HTTP stub has received. */
export interface StubRequest {
  readonly method: string;
  readonly path: string;
  readonly query: { readonly [name: string]: string };
  readonly headers: { readonly [name: string]: string | readonly string[] | undefined };
  /** Parsed if it is JSON, otherwise its text. */
  readonly body: unknown;
}

/**
 * Gets the request, and all earlier ones that were carried out.
 * @returns a `Response`, or data to send as JSON
 */
export type StubAnswer = (
  request: StubRequest & {
    readonly params: { readonly [name: string]: string };
    readonly requests: readonly StubRequest[];
  },
) => unknown;

/**
 * The responses of a stub by method and path: `'POST /charges'`, `'GET /charges/:number'`. `'*'` answers all
 * other requests.
 */
export interface Answers {
  readonly [route: string]: StubAnswer;
}

export function findRoute(
  answers: Answers,
  method: string,
  path: string,
): { answer: StubAnswer; params: Record<string, string> } | null {
  const asked = path.split('/');
  for (const [route, answer] of Object.entries(answers)) {
    const [verb, pattern = ''] = route.split(' ');
    const wanted = pattern.split('/');
    if (verb !== method || wanted.length !== asked.length) continue;
    const params: Record<string, string> = {};
    const fits = wanted.every((part, i) => {
      if (!part.startsWith(':')) return part === asked[i];
      // decodeURIComponent() would throw for a path such as /discounts/100%.
      params[part.slice(1)] = unescape(asked[i]!);
      return true;
    });
    if (fits) return { answer, params };
  }
  const other = answers['*'];
  return other === undefined ? null : { answer: other, params: {} };
}
