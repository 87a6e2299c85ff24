/** Assembles an HTTP request for `discovered()` from the values that were planned for its fields. */
import type { HttpCall, Joined } from '../../../programs/services/clients/http-calls.ts';
import {
  LOGIN_VALUES,
  type LoginValuesCall,
  type PreparationCall,
} from '../../../programs/services/clients/linked-calls.ts';
import { inQuery } from '../../../programs/services/clients/query-styles.ts';
import type { Reference } from '../../../programs/services/clients/references.ts';
import type { Place } from '../watch/observed.ts';
import type { Call, Planned } from './call-log.ts';
import type { Carrier, Recipe, Route } from './recipe.ts';

export interface PlannedField {
  readonly at: Place;
  readonly planned: unknown;
}

export interface Parts {
  readonly fields: readonly PlannedField[];
  /** The calls that must come before it. It sends the cookies of `cookieGivers`. */
  readonly after: readonly Call[];
  readonly cookieGivers: readonly Call[];
  readonly credential: { readonly carrier: Carrier; readonly login: Call; readonly serial: number } | null;
}

type Tree = Record<string, unknown>;

const TYPES = {
  json: 'application/json',
  form: 'application/x-www-form-urlencoded',
  multipart: 'multipart/form-data',
};

/** It shows how a guard refuses a token that it has not given. A logout may remember one, so each differs. */
export function unknownToken(serial: number): string {
  return `not0a0token0of0this0application${serial}`;
}

export function referenceTo({ index }: Call, at: Place): Reference {
  return { $from: index, at };
}

export function requestOf(
  route: Route,
  { encoding, jsonTexts }: Recipe,
  base: string,
  parts: Parts,
): Planned['op'] {
  const { name, method, document } = route;
  if (name === LOGIN_VALUES) return { f: name, ...({ $login: true } satisfies LoginValuesCall) };
  const { path, query, headers, cookies, body, files } = treeOf(parts.fields) as Record<string, Tree>;
  const hasBody =
    (body ?? files ?? document?.type) !== undefined || !['GET', 'HEAD', 'DELETE'].includes(method);
  const type = document?.type ?? TYPES[encoding];
  // The cookies of the scenario's own login join only those in the field `cookies`.
  const all = { ...headers, ...headersOf(parts, document === undefined ? (cookies ?? {}) : {}) };
  if (route.isFunction === true)
    return {
      f: name,
      ...({ $prepare: { url: base, headers: all } } satisfies PreparationCall),
      ...orderOf(parts.after),
    };
  const call: HttpCall = {
    base: document?.base ?? base,
    ...(path && { path }),
    ...(query && { query: inStyles(query, route) }),
    ...(Object.keys(all).length > 0 && { headers: all }),
    ...(document && cookies && { cookies }),
    ...(hasBody && type !== TYPES.json && { type }),
    ...(hasBody && { body: files === undefined ? (body ?? {}) : { ...body, ...files } }),
    ...(jsonTexts && { jsonTexts }),
    returnsResponse: true,
    returnsAll: true,
  };
  return { f: name, ...call, ...orderOf(parts.after) };
}

function inStyles(query: Tree, { document }: Route): Tree {
  const pairs = Object.entries(query).flatMap(([name, value]) => {
    const style = document?.styles[name];
    return style === undefined ? [[name, value] as const] : inQuery(name, value, style);
  });
  return Object.fromEntries(pairs);
}

/** Only the references count, so that a shorter walk keeps those calls. */
export function orderOf(after: readonly Call[]): object {
  return after.length === 0 ? {} : { after: [...new Set(after)].map((call) => referenceTo(call, ['none'])) };
}

function headersOf({ credential, cookieGivers }: Parts, own: Tree): Tree {
  const jar = new Map<string, unknown>(Object.entries(own));
  for (const call of cookieGivers.toSorted((a, b) => a.index - b.index))
    for (const [name, value] of Object.entries(call.result.cookies ?? {}))
      if (value !== '') jar.set(name, referenceTo(call, ['cookies', name]));
  const headers: Tree = {};
  if (credential !== null) {
    const { header, prefix, at } = credential.carrier;
    const token = at === null ? unknownToken(credential.serial) : referenceTo(credential.login, at);
    if (header === 'cookie') jar.set(prefix, token);
    else headers[header] = joined([prefix, token], '');
  }
  const pairs = [...jar].map((pair) => joined(pair, '='));
  return pairs.length === 0 ? headers : { ...headers, cookie: joined(pairs, '; ') };
}

function joined(items: readonly unknown[], separator: string): Joined {
  return { $joined: items, separator };
}

export function treeOf(fields: readonly PlannedField[]): Tree {
  const root: Tree = {};
  for (const { at, planned } of fields) {
    let holder = root;
    for (const [i, name] of at.slice(0, -1).entries()) {
      if (!Object.hasOwn(holder, name)) holder[name] = /^\d+$/.test(at[i + 1] ?? '') ? [] : {};
      holder = holder[name] as Tree;
    }
    holder[at.at(-1) ?? ''] = planned;
  }
  return root;
}
