/** Sends the calls of `openApi()` and `discovered()` with the `fetch` of a client's program. */
import type { Json } from '../../../../core/observe-requests.ts';
import { jsonIn } from '../../../../core/text/plain-data.ts';
import type { Guest } from '../../../../sim/programs/index.ts';
import { FROM_LOGIN, hasGuess, KnownValues, ownersOf } from './known-values.ts';
import { EarlierWrites, type Limits } from './same-values.ts';
import type { Signer } from './signing.ts';
import { UPLOADS, type Upload } from './uploads.ts';
import { wholeResult } from './whole-result.ts';

interface Fields {
  readonly [name: string]: unknown;
}

/** The argument of a call whose name is a route. Any value may be a `Known`. */
export interface HttpCall {
  /** The part of the URL before the path of the route. */
  readonly base: string;
  readonly path?: Fields;
  readonly query?: Fields;
  readonly headers?: Fields;
  readonly cookies?: Fields;
  /** The media type of the body. Default: JSON. */
  readonly type?: string;
  readonly body?: unknown;
  /** The fields of the body that are sent as JSON in a text. */
  readonly jsonTexts?: readonly string[];
  /**
   * By the name of a field: a name for its schema. Fields of one kind may take each other's values. Without
   * it, a call keeps its values.
   */
  readonly kinds?: { readonly [field: string]: string };
  /** By the name of a field: what its schema asks of a value that it takes from another. */
  readonly limits?: { readonly [field: string]: Limits };
  /** The call returns an `HttpResponse`, whatever its status. Default: it returns a status, or throws. */
  readonly returnsResponse?: true;
  /** The `data` of that response is a `WholeResult`. */
  readonly returnsAll?: true;
}

export interface HttpResponse {
  readonly status: number;
  /** The parsed body. The id in a `location` header, or a bare one, becomes its field `id`. */
  readonly data: Json;
}

/** A list that a query or a header holds as one value. */
export interface Joined {
  readonly $joined: readonly unknown[];
  readonly separator: string;
}

/** The name of a call that returns the status and the text of a `url`. */
export const DOWNLOAD = 'download a document';

/** The service has answered with an error, or the call was not made. */
export class RouteError extends Error {
  /** 0: the call was not made. -1: it had several requests. */
  readonly status: number;
  /** After a 4xx, the call had no effect. */
  readonly outcome: 'fail' | undefined;

  constructor(status: number, message: string) {
    super(message);
    this.name = 'Error';
    this.status = status;
    this.outcome = status === 0 || (status >= 400 && status < 500) ? 'fail' : undefined;
  }
}

const SHOWN_MAX = 200;
/** Fewer than the failures from which `healthy()` takes a route for broken. */
const GUESSES_MAX = 3;

export class HttpCalls {
  readonly #client: Guest;
  readonly #signer: Signer;
  readonly #known = new KnownValues();
  readonly #writes = new EarlierWrites();
  /** The filled requests, by the planned ones. A fault that repeats a call must send the same values. */
  readonly #filled = new Map<string, { readonly own: HttpCall; readonly call: HttpCall }>();
  /** Counts for each route how many calls in a row have found nothing at a path that no answer had given. */
  readonly #badGuesses = new Map<string, number>();
  #headers: Record<string, string> = {};

  constructor(client: Guest, signer: Signer) {
    this.#client = client;
    this.#signer = signer;
  }

  /** @param session what the login has returned */
  logIn(session: unknown): void {
    const { headers = {}, ...values } = (session ?? {}) as { readonly headers?: Fields };
    // The headers may also be `Headers`, or a list of pairs.
    this.#headers = lowerCased(
      Symbol.iterator in headers ? Object.fromEntries(headers as Headers & Fields) : headers,
    );
    this.#known.learn(values, [FROM_LOGIN], false);
  }

  /** All but the headers. */
  get valuesOfLogin(): Json {
    return this.#known.ofLogin() as Json;
  }

  async download(url: string): Promise<{ status: number; text: string }> {
    const answer = await this.#web.fetch(url, { headers: this.#headers });
    return { status: answer.status, text: await answer.text() };
  }

  /** @param route `POST /links/{id}`, or `POST /graphql addLink`. @throws RouteError */
  async send(route: string, planned: HttpCall): Promise<{ status: number } | HttpResponse> {
    const [method, template] = route.replace(/(?<= \S+) \w+$/, '').split(/ (.*)/) as [string, string];
    const key = JSON.stringify([route, planned]);
    const thing = ownersOf(template).at(-1) ?? '';
    const earlier = this.#filled.get(key);
    const own = earlier?.own ?? (this.#known.filled(planned, method === 'DELETE') as HttpCall);
    const call = earlier?.call ?? (own.kinds === undefined ? own : this.#writes.fill(route, own, thing));
    this.#filled.set(key, { own, call });
    const isGuess = call.returnsResponse !== true && hasGuess(planned.path ?? {}, call.path ?? {});
    if (isGuess && (this.#badGuesses.get(route) ?? 0) >= GUESSES_MAX)
      throw new RouteError(0, 'not sent, because no response has given an id for its path');
    const { type = 'application/json' } = call;
    const body = call.body === undefined ? null : this.#encoded(bodyOf(call), type);
    const headers = {
      accept: 'application/json, */*;q=0.8',
      // `fetch` adds the boundary of a form itself.
      ...(body !== null && !type.startsWith('multipart/') && { 'content-type': type }),
      ...lowerCased(call.headers ?? {}),
      ...this.#headers,
      ...(call.cookies !== undefined && { cookie: cookieOf(call.cookies, this.#headers['cookie']) }),
    };
    const url = urlOf(template, call);
    const signed = this.#signer.headersOf({
      method,
      target: url.replace(/^\w+:\/\/[^/]+/, ''),
      headers: Object.entries(headers),
      body: Buffer.from(typeof body === 'string' ? body : ''),
    });
    const answer = await this.#web.fetch(url, {
      method,
      headers: Object.fromEntries(signed),
      body,
      redirect: 'manual',
    });
    const text = await bodyText(answer);
    // Another client may have deleted the thing. Many services answer that with a 500.
    const mayBeGone = answer.status === 404 || answer.status >= 500;
    if (mayBeGone) this.#known.forget(Object.values(call.path ?? {}).at(-1), ownersOf(template));
    if (isGuess) this.#badGuesses.set(route, mayBeGone ? (this.#badGuesses.get(route) ?? 0) + 1 : 0);
    if (call.kinds !== undefined) this.#writes.learn(route, call, thing, answer.status, call === own);
    // A redirect is no success: it may lead to the page of a login.
    const location = answer.headers.get('location');
    if (answer.status < 300 && call.returnsAll !== true)
      this.#learn(method, ownersOf(template), call, location, text);
    if (call.returnsResponse === true) {
      const data = dataOf(text, location);
      const sent = {
        path: call.path ?? {},
        query: call.query ?? {},
        body: call.body ?? {},
      } as unknown as Json;
      return {
        status: answer.status,
        data: call.returnsAll ? wholeResult(answer.headers, data, sent) : data,
      };
    }
    if (answer.status >= 300)
      throw new RouteError(
        answer.status,
        `status ${answer.status} ${text.replace(/\s+/g, ' ').slice(0, SHOWN_MAX)}`.trim(),
      );
    return { status: answer.status };
  }

  #learn(
    method: string,
    owners: readonly string[],
    call: HttpCall,
    location: string | null,
    text: string,
  ): void {
    if (method === 'DELETE') return this.#known.forget(Object.values(call.path ?? {}).at(-1), owners);
    const isMade = method === 'POST';
    const data = parsed(text);
    this.#known.learn(withoutIds(call.body), owners, isMade);
    if (isMade && location !== null) this.#known.learn({ id: location.split('/').at(-1) }, owners, true);
    this.#known.learn(isMade && isBareId(data, text) ? { id: data } : data, owners, isMade);
  }

  #encoded(body: unknown, type: string): NonNullable<RequestInit['body']> {
    const { Blob, FormData } = this.#web;
    const blobOf = (file: Upload): Blob => new Blob([file.bytes], { type: file.type });
    if (type.includes('json')) return JSON.stringify(body);
    const whole = UPLOADS.get(body);
    if (whole !== undefined) return blobOf(whole);
    if (typeof body !== 'object' || body === null) return String(body);
    if (!type.startsWith('multipart/')) return String(new URLSearchParams(pairsOf(body as Fields)));
    const form = new FormData();
    for (const [name, value] of pairsOf(body as Fields)) {
      const file = UPLOADS.get(value);
      if (file === undefined) form.append(name, value);
      else form.append(name, blobOf(file), file.name);
    }
    return form;
  }

  get #web(): typeof globalThis {
    return this.#client.globals['globalThis'] as typeof globalThis;
  }
}

/** The body as it is encoded, with its JSON texts. */
export function bodyOf({ body, jsonTexts = [] }: HttpCall): unknown {
  const fields = (body ?? {}) as Fields;
  const texts = jsonTexts
    .filter((name) => name in fields)
    .map((name) => [name, JSON.stringify(fields[name])]);
  return texts.length === 0 ? body : { ...fields, ...Object.fromEntries(texts) };
}

export function urlOf(template: string, { base, path = {}, query = {} }: HttpCall): string {
  const filled = template.replace(/\{([^}]+)\}/g, (_, name: string) =>
    encodeURIComponent(String(path[name])),
  );
  const search = String(new URLSearchParams(pairsOf(query)));
  return `${base}${filled}${search === '' ? '' : `?${search}`}`;
}

/** A list repeats its name. */
function pairsOf(fields: Fields): [string, string][] {
  return Object.entries(fields).flatMap(([name, value]) =>
    [value].flat().map((one): [string, string] => [name, asText(one)]),
  );
}

function isJoined(value: unknown): boolean {
  return '$joined' in Object(value);
}

function asText(value: unknown): string {
  if (typeof value !== 'object' || value === null) return String(value);
  const { $joined: items, separator } = value as Partial<Joined>;
  return items?.map(asText).join(separator) ?? JSON.stringify(value);
}

/** The cookies of the login go before drawn ones of the same name. */
function cookieOf(drawn: Fields, ofLogin = ''): string {
  const kept = ofLogin.split(/; */).filter((one) => one !== '');
  const added = Object.entries(drawn)
    .filter(([name]) => !kept.some((one) => one.startsWith(`${name}=`)))
    .map(([name, value]) => `${name}=${encodeURIComponent(asText(value))}`);
  return [...kept, ...added].join('; ');
}

/** The ids in a request are of older things. */
function withoutIds(body: unknown): Fields {
  const fields = typeof body === 'object' && body !== null ? Object.entries(body) : [];
  return Object.fromEntries(fields.filter(([name]) => !/ids?$/i.test(name)));
}

/** A stream of events has no end. */
async function bodyText(answer: Response): Promise<string> {
  if (answer.headers.get('content-type')?.startsWith('text/event-stream') !== true) return answer.text();
  await answer.body?.cancel();
  return '';
}

export function lowerCased(headers: Fields): Record<string, string> {
  return Object.fromEntries(
    Object.entries(headers).map(([name, value]) => [
      name.toLowerCase(),
      isJoined(value) ? asText(value) : String(value),
    ]),
  );
}

function isBareId(data: Json, text: string): boolean {
  return typeof data !== 'object' && /\d/.test(text) && !/\s/.test(text);
}

function dataOf(text: string, location: string | null): Json {
  const data = parsed(text);
  if (isBareId(data, text)) return { id: data };
  if (location === null || Array.isArray(data)) return data;
  return { id: location.split('/').at(-1)!, ...(typeof data === 'object' && data) };
}

function parsed(text: string): Json {
  const json = jsonIn(text) as Json | undefined;
  return json === undefined ? text : json;
}
