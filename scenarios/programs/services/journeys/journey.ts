/** A call of `recorded()`. It is plain data, so a repro replays without the recording. */
import { errorResult, listedError, saysNo } from '../clients/graphql-errors.ts';
import { parsed, type Field, type Message } from './fields.ts';

export interface JourneyCall {
  readonly $journey: readonly JourneyStep[];
  /** `http://api:3000`, or the name of a service: then its first port counts. */
  readonly to: string;
  readonly fresh: readonly Fresh[];
}

/** A recorded value, and its new one from this step on. */
export type Fresh = readonly [recorded: string, fresh: string, step?: number];

export interface JourneyStep {
  /** `POST /orders/{id}/items` */
  readonly name: string;
  readonly method: string;
  readonly request: Message;
  readonly links: readonly Link[];
  /** The keys of the fields that never get a new value. */
  readonly settings?: readonly string[];
  readonly status: number;
  /** Whether the recorded response had `errors`, as one of GraphQL may. */
  readonly hasErrors: boolean;
  /** Whether the recorded response redirected to a login page. */
  readonly leadsToLogin?: boolean;
  /** Whether the recorded response refused in its body, as with `success: false`. */
  readonly refusesInBody?: boolean;
  /** It belongs to a login. A client keeps the response under this number, for its later journeys. */
  readonly session?: number;
  /** It cannot be repeated. All clients of a run share its response, under this number. */
  readonly once?: number;
}

/** The key of a link whose value stands inside a text of its request. */
export const IN_TEXT = 'text';

/** A field of a request that takes its value from an earlier response. */
export interface Link {
  /** The key of the field in the request, and its recorded value. */
  readonly key: string;
  readonly value: string;
  /** The position of the earlier step, the key of its field, and the position among fields with that key. */
  readonly from: { readonly step: number; readonly key: string; readonly index: number };
}

export function isJourney(op: unknown): op is JourneyCall {
  return typeof op === 'object' && op !== null && '$journey' in op;
}

/** The same in a recorded and a live message. In a path, the name of a field may itself be an id. */
export function fieldKey({ place, names }: Field): string {
  return `${place} ${names.map((name) => (/\d/.test(name) ? '*' : name)).join('.')}`;
}

/** The first error of GraphQL in a response; undefined: there is none. */
export function firstError(request: Message, { body }: Message): string | undefined {
  // Parsing a long response costs much more than this search.
  if (!/error/i.test(body)) return undefined;
  const [result] = [parsed(body)].flat();
  // A row of a REST API may have an `errorCode`, too.
  const isGraphQl = /graphql|operationName|"query":\s*"[^"]*\{/.test(request.target + request.body);
  return listedError(result) ?? (isGraphQl ? errorResult(result) : undefined);
}

export function refusesInBody({ body }: Message): boolean {
  return /"(ok|success|err\w+)"/.test(body) && saysNo(parsed(body));
}

/** The address to which a response redirects, without its query. Empty: it is no redirect. */
export function redirectOf(status: number, { headers }: Message): string {
  const location = status >= 300 ? headers.find(([name]) => name === 'location') : undefined;
  return location?.[1].split('?')[0] ?? '';
}

/** A form responds with a redirect both if it works, and if nobody is logged in. */
export function leadsToLogin(status: number, response: Message): boolean {
  return /(log|sign)[_-]?in\b/i.test(redirectOf(status, response));
}
