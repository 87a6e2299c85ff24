/**
 * Guesses from the paths which route gives the value of a field: `POST /users` gives that of `/users/{id}`.
 * That serves where no column shows it. Like all names, it only decides what is tried first.
 */
import { least } from 'd3-array';
import { keysOf, ownersOf, wordsInName } from '../../../programs/services/clients/known-values.ts';
import { LOGIN_VALUES } from '../../../programs/services/clients/linked-calls.ts';
import { singular, thingNamesIn } from '../../../programs/services/clients/response-values.ts';
import { isSafe, nameAt, type Book, type Known, type Route, type Source } from '../play/recipe.ts';
import type { Place } from '../watch/observed.ts';

/** The usual fields that name a thing, the likeliest first. */
const NAMES = ['id', 'uuid', 'objectid', 'slug', 'name', 'username', 'key', 'code'];
const CREATES = /\/(create|new|add)\/?$/;

export interface Givers {
  /** Values of the routes that make the thing, and of those that list it. */
  readonly made: readonly Source[];
  readonly listed: readonly Source[];
}

export function giversByPath(at: Place, route: Route, book: Book): Givers {
  const others = [...book.known.values()].filter((one) => one.route.name !== route.name);
  const thing = thingsNamedBy(at, route).find((name) => others.some((one) => thingOf(one.route) === name));
  if (thing === undefined) return { made: [], listed: [] };
  const own = others
    .filter((one) => thingOf(one.route) === thing)
    .toSorted((a, b) => sharedLength(b.route, route) - sharedLength(a.route, route));
  const endsWithName = ({ route: { path } }: Known): boolean => path.endsWith('}');
  const posts = own.filter((one) => one.route.method === 'POST' && !endsWithName(one));
  // A client chooses the name of such a thing.
  const puts = own.filter((one) => one.route.method === 'PUT' && endsWithName(one) && hasOwnName(one));
  const lists = own.filter((one) => isSafe(one.route) && !endsWithName(one));
  const sourcesOf = (givers: readonly Known[]): readonly Source[] =>
    givers.flatMap((giver) => {
      const place = nameIn(giver, thing, fieldIn(nameAt(at), thing));
      return place === undefined ? [] : [{ type: 'result', route: giver.route.name, at: place }];
    });
  return { made: sourcesOf([...posts, ...puts]), listed: sourcesOf(lists) };
}

/** The value with the name of a field, among those that the scenario's own login returns. */
export function valueOfLogin(at: Place, route: Route, book: Book): readonly Source[] {
  const holder = at[0] === 'path' ? ownerOfParameter(nameAt(at), route) : '';
  const given = book.known.get(LOGIN_VALUES)?.gives ?? [];
  return keysOf(nameAt(at), holder)
    .filter((key) => key !== 'id')
    .flatMap((key) => given.filter((one) => one.at.join() === `body,${key}`))
    .map((one) => ({ type: 'result', route: LOGIN_VALUES, at: one.at }));
}

/** `post` for `/users/{id}/posts` and for `/posts/{id}`. */
function thingOf({ path }: Route): string {
  return ownersOf(path.replace(CREATES, '')).at(-1) ?? '';
}

function ownerOfParameter(name: string, { path }: Route): string {
  return ownersOf(path.split(`{${name}}`)[0] ?? '').at(-1) ?? '';
}

/** `segment` for `segments`, `segmentIds` and `parentSegment`. The likeliest comes first. */
function thingsNamedBy(at: Place, route: Route): readonly string[] {
  const words = wordsInName(nameAt(at));
  const named = NAMES.includes(words.at(-1) ?? '') ? words.slice(0, -1) : words;
  const endings = named.map((_, i) => named.slice(i).join(''));
  if (at[0] === 'path') return [ownerOfParameter(nameAt(at), route), ...endings].filter((one) => one !== '');
  const holders = thingNamesIn(at.slice(1, -1)).filter((name) => !/^\d+$/.test(name));
  const things = words.join() === 'id' ? holders.map(singular).reverse() : endings;
  return things.filter((one) => one !== '' && (one !== thingOf(route) || named.length > 1));
}

/** `id` for the field `userId` of a user; empty for the field `user`. */
function fieldIn(name: string, thing: string): string {
  const own = singular(name);
  return own.includes(thing) && !NAMES.includes(own) ? (own.split(thing).at(-1) ?? '') : own;
}

/** A response may wrap the thing, and may have ids of other things inside it. */
function nameIn({ gives, route }: Known, thing: string, wanted: string): Place | undefined {
  const isOwn = (at: Place): boolean =>
    thingNamesIn(at.slice(1, -1)).every((name) => /^\d+$/.test(name) || singular(name) === thing);
  const returned = gives.map(({ at }) => at).filter((at) => at[0] === 'body' && isOwn(at));
  const sent = gives.map(({ at }) => at).filter((at) => at[0] === 'sent' && at[1] === 'body');
  if (route.method === 'PUT') return gives.findLast(({ at }) => at[0] === 'sent' && at[1] === 'path')?.at;
  for (const field of [wanted, ...NAMES]) {
    const named = [...returned, ...sent.filter(({ length }) => length === 3)].filter(
      (at) => fieldIn(nameAt(at), thing) === field && field !== '',
    );
    const place = least(named, ({ length }) => length);
    if (place !== undefined) return place;
  }
  return undefined;
}

function hasOwnName({ recipe }: Known): boolean {
  return recipe.fields.findLast(({ at }) => at[0] === 'path')?.source.type === 'fresh';
}

function sharedLength(one: Route, other: Route): number {
  const [own = '', longer = ''] = [one, other].map(({ path }) => path.replace(/\{[^}]*\}/g, '{}'));
  return longer.startsWith(own) ? own.length : 0;
}
