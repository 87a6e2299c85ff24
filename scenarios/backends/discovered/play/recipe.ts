/**
 * The plain data in which `discovered()` keeps what it learns. A *recipe* says how to make a working request
 * of one route: as which user, after which other requests, and with which fields.
 */
import type { Json } from '../../../../core/observe-requests.ts';
import type { QueryStyle } from '../../../programs/services/clients/query-styles.ts';
import type { Place, SeenRoute, Shape } from '../watch/observed.ts';

export interface Route extends SeenRoute {
  /** `POST /users/{id}`, or `POST /graphql addUser`. */
  readonly name: string;
  /** It is no route, but the owner's function of the option `prepare`. The search calls it like one. */
  readonly isFunction?: true;
  /** Only for a route of an OpenAPI document. */
  readonly document?: {
    /** The part of the URL before the path. */
    readonly base: string;
    /** The media type of the body, if it has one. */
    readonly type?: string;
    /** The shapes of the whole request, with other alternatives of its body. */
    readonly otherShapes: readonly Shape[];
    /** By the name of a parameter of the query. */
    readonly styles: Readonly<Record<string, QueryStyle>>;
  };
}

/** A made-up value. Each request gets another one. */
export interface Fresh {
  readonly shape: Shape;
  readonly style?: 'past' | 'birth' | 'today' | 'upper' | 'long' | 'local' | 'large';
  /** It orders the numbers and the dates of one request. */
  readonly offset?: number;
}

/** `second`: another thing of the same user. `other`: a thing of another user. */
export type Side = 'second' | 'other';

/** Where the value of a field comes from. */
export type Source =
  | ({ readonly type: 'fresh' } & Fresh)
  | { readonly type: 'fixed'; readonly value: Json }
  /** The owner has said that the request must not have this field. */
  | { readonly type: 'absent' }
  | { readonly type: 'copy'; readonly of: Place }
  /** A value that an earlier request has stored in this column: `orders.id`. */
  | { readonly type: 'row'; readonly column: string; readonly side?: Side; readonly as?: 'string' | 'number' }
  /** A place in the `WholeResult` of an earlier request. `['mail', '0']` is the first code in its mail. */
  | { readonly type: 'result'; readonly route: string; readonly at: Place; readonly side?: Side };

export interface Field {
  readonly at: Place;
  readonly source: Source;
}

/** A change of an account in the database. Its fields are at `[column]`. */
export interface Edit {
  readonly table: string;
  readonly isInsert: boolean;
  readonly fields: readonly Field[];
  /** For people: `users.role = "admin"`. */
  readonly title: string;
}

/** A request of another route, with these fields in place of its own. Or an edit. */
export type Step =
  | {
      readonly route: string;
      readonly fields?: readonly Field[];
      /** Another user sends it, and so owns what it makes. */
      readonly isOfOther?: true;
      readonly edit?: undefined;
    }
  | { readonly route?: undefined; readonly edit: Edit };

export interface Recipe {
  /** Its place in `Book.roles`. Null: nobody is logged in. */
  readonly role: number | null;
  readonly encoding: 'json' | 'form' | 'multipart';
  readonly fields: readonly Field[];
  /** They bring the data into the state that the request needs. */
  readonly before: readonly Step[];
  /** The fields of the body whose value is sent as JSON in a text, as forms with uploads often do. */
  readonly jsonTexts?: readonly string[];
  /** A request without a login normally sends the cookies of the requests whose values it uses. */
  readonly hasNoCookies?: true;
}

/** A route that has succeeded, and what it did then. */
export interface Known {
  readonly route: Route;
  readonly recipe: Recipe;
  readonly hasWritten: boolean;
  /** The columns of its new rows, and those that it has changed in older rows. */
  readonly inserts: readonly string[];
  readonly updates: readonly string[];
  /** The columns of its new rows whose values its result has. */
  readonly shows: readonly string[];
  /** The states that it has given to older rows. */
  readonly sets: readonly { readonly column: string; readonly value: Json }[];
  /** The areas that it has read, and changed. */
  readonly reads: readonly string[];
  readonly commits: readonly string[];
  /** The columns that its fields have reached. */
  readonly lands: readonly { readonly at: Place; readonly column: string }[];
  /** The optional fields of its validator that it was sent without, and that take a flag or a choice. */
  readonly unsent?: readonly { readonly at: Place; readonly shape: Shape }[];
  /** The values in its result. */
  readonly gives: readonly { readonly at: Place; readonly value: string }[];
  /** It may log its user out, or change the account. */
  readonly mayEndSession: boolean;
  /** Guesses for its optional fields, which nobody has tried yet: all, and those that name other things. */
  readonly optional?: { readonly all: readonly Field[]; readonly links: readonly Field[] };
}

/** How a request shows a value that the login has given. Cookies go back by themselves. */
export interface Carrier {
  readonly header: string;
  readonly prefix: string;
  /** In the result of the login. Null: a value that no login has given. */
  readonly at: Place | null;
}

export interface Login {
  /** Null: the account is there already. */
  readonly signUp: Step | null;
  /** It may be the route of the sign-up. */
  readonly route: string;
  /** They name an account that is there already, and its password. */
  readonly fields: readonly Field[];
  readonly carrier: Carrier | null;
  /** The table of the accounts, if it is known. */
  readonly table: string | null;
}

/** A kind of user. */
export interface Role {
  /** Its place in `Book.logins`. */
  readonly login: number;
  /** In place of the usual fields of the sign-up. */
  readonly fields: readonly Field[];
  /** Between the sign-up and the login. */
  readonly steps: readonly Step[];
}

/** A value that each write must send, together with the cookies that came with it. */
export interface CsrfToken {
  /** The route that gives it: a read, or a login. */
  readonly route: string;
  /** Its place in the result of that route. Null: a made-up value, to see whether any value would do. */
  readonly at: Place | null;
  /** Its place in a write. Null: the write gets only the cookies, to see where it then looks. */
  readonly to: Place | null;
}

export interface Book {
  /** By name, in the order in which they have first succeeded. */
  readonly known: Map<string, Known>;
  readonly logins: Login[];
  readonly roles: Role[];
  csrfToken?: CsrfToken | undefined;
}

/** The edits that insert an account with a value in this column. */
export function firstAccountsWith(column: string, { logins }: Book): readonly Step[] {
  return logins.flatMap(({ signUp }) => {
    const { table, fields = [] } = signUp?.edit ?? {};
    const columns = ['id', '_id', ...fields.map(({ at }) => at.join('.'))];
    return signUp !== null && columns.some((one) => `${table}.${one}` === column) ? [signUp] : [];
  });
}

export function isSafe({ method, isQuery }: SeenRoute): boolean {
  return method === 'GET' || method === 'HEAD' || isQuery === true;
}

export function keyOf(at: Place): string {
  return at.join('\n');
}

export function isWithin(at: Place, outer: Place): boolean {
  return outer.every((name, i) => at[i] === name);
}

/** A new field replaces those around it and those inside it. */
export function withFields(fields: readonly Field[], given: readonly Field[]): readonly Field[] {
  const kept = fields.flatMap((old) => {
    const same = given.find(({ at }) => keyOf(at) === keyOf(old.at));
    if (same !== undefined) return [same];
    return given.some(({ at }) => isWithin(at, old.at) || isWithin(old.at, at)) ? [] : [old];
  });
  return [...kept, ...given.filter((one) => !kept.includes(one))];
}

/** The name of a field. The item of a list has that of the list. */
export function nameAt(at: Place): string {
  return at.findLast((name) => !/^\d+$/.test(name)) ?? '';
}
