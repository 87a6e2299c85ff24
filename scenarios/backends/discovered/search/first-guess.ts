/** Guesses the first value to try for a request field, for example an order's id for a field `orderId`. */
import { shownArea } from '../../../../properties/backends/atomic/areas.ts';
import { wordsInName } from '../../../programs/services/clients/known-values.ts';
import { LOGIN_VALUES } from '../../../programs/services/clients/linked-calls.ts';
import { singular } from '../../../programs/services/clients/response-values.ts';
import type { Catalog, Column } from '../play/catalog.ts';
import { isOpaque, plainName, tableOf } from '../play/cells.ts';
import { isNumber } from '../play/player.ts';
import {
  firstAccountsWith,
  isSafe,
  keyOf,
  nameAt,
  type Book,
  type Field,
  type Fresh,
  type Route,
  type Source,
} from '../play/recipe.ts';
import type { Format, Place, Shape } from '../watch/observed.ts';
import type { Attempt } from './attempt.ts';
import { joined, shapeAt } from './shapes.ts';
import { giversByPath, valueOfLogin } from './things.ts';

/** All that is known about one route. */
export interface Facts {
  readonly route: Route;
  /** The shape of its whole request. */
  readonly shape: Shape;
  readonly catalog: Catalog;
  readonly book: Book;
  /** The owner has given these. They never change. */
  readonly given: readonly Field[];
  /** Guesses take nothing from earlier requests. */
  readonly hasNoLinks?: true;
}

const text = (format: Format, style?: Fresh['style']): Fresh => ({
  shape: { type: 'string', format },
  ...(style && { style }),
});

/** Tried on a name in snake case. */
const USUAL: readonly (readonly [RegExp, Fresh])[] = [
  [/^(is|has|can|allow|enable)_|^(active|enabled|published|verified)$/, { shape: { type: 'boolean' } }],
  [/e_?mail(_address)?$/, text('email')],
  [/pass(word|wd|phrase)|(^|_)pass$|pwd/, text('password')],
  [/birth|^dob$/, text('date', 'birth')],
  [/(^|_)(date|day)(_|$)|check_?(in|out)/, text('date')],
  [/_at$|(^|_)(timestamp|deadline|datetime|time|start|end)$/, text('date-time')],
  [/(^|_)(url|uri|link|website|avatar|image|photo|logo)$/, text('url')],
  [/phone|mobile/, text('phone')],
  [/(^|_)(otp|pin|zip|postal)(_?code)?$/, text('digits')],
  [/colou?r$/, text('color')],
  [
    /(^|_)(price|amount|qty|quantity|stock|total|capacity|count|rating|balance|duration|limit|page|fee|cost)$/,
    { shape: { type: 'integer' } },
  ],
];
const USUAL_VALUES: readonly (readonly [RegExp, string])[] = [
  [/(^|_)country(_code)?$/, 'US'],
  [/(^|_)currency(_code)?$/, 'USD'],
  [/time_?zone$/, 'UTC'],
];
const ID = /^(uu|gu)?id$/;

/** Adds fields to others, each with its first value. @param last shows which tables the route uses */
export function withGuesses(
  fields: readonly Field[],
  places: readonly Place[],
  facts: Facts,
  last?: Attempt,
): readonly Field[] {
  const added: Field[] = [];
  // A server of GraphQL reads further fields of its protocol.
  const isOfProtocol = ([part, name]: Place): boolean =>
    facts.route.operation !== undefined &&
    (part === 'query' || (part === 'body' && name !== 'query' && name !== 'variables'));
  for (const at of places.filter((one) => !isOfProtocol(one))) {
    const others = [...fields.filter((one) => keyOf(one.at) !== keyOf(at)), ...added];
    added.push({ at, source: placed(guessOf(at, facts, last), at, others, facts) });
  }
  return added;
}

/** Makes a source differ from those of the other fields, and fit the type that the route wants. */
export function placed(source: Source, at: Place, others: readonly Field[], { shape }: Facts): Source {
  if (source.type === 'fresh') {
    const kind = kindOf(source);
    const offsets = others.flatMap(({ source: one }) =>
      one.type === 'fresh' && kindOf(one) === kind ? [one.offset ?? 0] : [],
    );
    return kind === null ? source : { ...source, offset: Math.max(-1, ...offsets) + 1 };
  }
  if (source.type === 'result') {
    const isSameResult = (one: Field): boolean => JSON.stringify(one.source) === JSON.stringify(source);
    const isSecond =
      source.route !== LOGIN_VALUES &&
      others.some((one) => isSameResult(one) && nameAt(one.at) !== nameAt(at));
    return isSecond ? { ...source, side: 'second' } : source;
  }
  if (source.type !== 'row') return source;
  const isRival = (one: Field): boolean =>
    one.source.type === 'row' &&
    one.source.column === source.column &&
    one.source.side === undefined &&
    keyOf(one.at) !== keyOf(at) &&
    (one.at[0] === at[0] ||
      !ID.test(
        wordsInName(nameAt(at))
          .join('')
          .replace(singular(tableOf(source.column)), ''),
      ));
  const { type } = shapeAt(shape, at) ?? {};
  const as = type === 'string' ? type : type === 'integer' || type === 'number' ? 'number' : undefined;
  return { ...source, ...(others.some(isRival) && { side: 'second' }), ...(as && { as }) };
}

function kindOf(fresh: Fresh): string | null {
  if (isNumber(fresh)) return 'number';
  return /date|time/.test(fresh.shape.format ?? '') && fresh.style === undefined ? 'date' : null;
}

function guessOf(at: Place, facts: Facts, last: Attempt | undefined): Source {
  if (at[0] === 'files') return { type: 'fresh', ...text('file') };
  const own = shapeAt(facts.shape, at) ?? {};
  if (own.enum !== undefined) return sourceOf(own);
  if (own.repeats !== undefined) return { type: 'copy', of: at.with(-1, own.repeats) };
  if (at[0] === 'headers' && facts.route.document === undefined) return { type: 'fresh', ...text('uuid') };
  const links = linksByName(at, facts, last);
  const available = facts.hasNoLinks === true ? undefined : links.find((one) => isAvailable(one, facts));
  if (available !== undefined) return available;
  const [linked] = links;
  const words = wordsInName(nameAt(at));
  const isId = linked?.type === 'row' || at[0] === 'path' || ID.test(words.at(-1) ?? '');
  if (isId && own.format === undefined) {
    const key = linked?.type === 'row' ? facts.catalog.columns.get(linked.column) : usualKey(facts.catalog);
    const shape = { ...key?.shape, ...own };
    return { type: 'fresh', shape, ...(isNumber({ shape }) && { style: 'large' }) };
  }
  const [column] = columnsNamed(at, facts, last).filter(
    ({ shape }) => own.type === undefined || isAlike(shape, own),
  );
  const { example: _, ...ofColumn } = column?.shape ?? {};
  const shape = joined(ofColumn, own);
  const name = snakeCase(nameAt(at));
  const [, value] = USUAL_VALUES.find(([pattern]) => pattern.test(name)) ?? [];
  if (value !== undefined && shape.enum === undefined && isAlike(shape, { type: 'string' }))
    return { type: 'fixed', value };
  const [, usual] = USUAL.find(([pattern, one]) => pattern.test(name) && isAlike(shape, one.shape)) ?? [];
  const source = sourceOf({ ...usual?.shape, ...shape });
  return source.type === 'fresh' && usual?.style ? { ...source, style: usual.style } : source;
}

export function sourceOf({
  enum: choices,
  example,
  properties,
  items: _,
  required: __,
  ...shape
}: Shape): Source {
  const [first] = choices ?? [];
  if (first !== undefined)
    return { type: 'fixed', value: example != null && choices?.includes(example) ? example : first };
  if (shape.type === 'object' || properties !== undefined) return { type: 'fixed', value: {} };
  return shape.type === 'array' ? { type: 'fixed', value: [] } : { type: 'fresh', shape };
}

function isAlike(one: Shape, other: Shape): boolean {
  const types = [one, other].map(({ type }) => (type === 'integer' ? 'number' : type));
  return types.includes(undefined) || types[0] === types[1];
}

function usualKey({ keys }: Catalog): Column | undefined {
  const count = ({ shape }: Column): number =>
    keys.filter((one) => one.shape.type === shape.type && one.shape.format === shape.format).length;
  return keys.toSorted((a, b) => count(b) - count(a))[0];
}

/** Whether a request or the set-up makes it. */
export function isAvailable(source: Source, facts: Facts): boolean {
  if (source.type !== 'row') return true;
  const { column } = source;
  const { book, catalog } = facts;
  return (
    hasMaker(column, facts) || catalog.valuesOf(column).length + firstAccountsWith(column, book).length > 0
  );
}

function hasMaker(column: string, { book, route }: Facts): boolean {
  return [...book.known.values()].some(
    (one) => one.route.name !== route.name && [...one.inserts, ...one.updates].includes(column),
  );
}

/** The columns with the name of a field. Those of tables that the route uses or names come first. */
export function columnsNamed(at: Place, facts: Facts, last: Attempt | undefined): readonly Column[] {
  const columns = facts.catalog.columnsNamed(nameAt(at));
  const tables = columns.length > 1 ? tablesOf(facts, last) : [];
  const rank = (column: Column): number => tables.indexOf(tableOf(column.name)) + 1 || Infinity;
  return columns.toSorted((a, b) => (rank(a) === rank(b) ? 0 : rank(a) - rank(b)));
}

/** The tables that a route has written, that its path names, and that it has read. */
export function tablesOf({ route, catalog }: Facts, last: Attempt | undefined): readonly string[] {
  const steps = last?.sent.steps.toReversed() ?? [];
  const used = (areas: readonly string[]): string[] =>
    [...new Set(areas)].flatMap((area) => catalog.tablesNamed(shownArea(area)));
  return [
    ...new Set([
      ...used(steps.flatMap(({ writes }) => writes)),
      ...tablesInName(route, catalog),
      ...used(steps.flatMap(({ reads }) => reads)),
    ]),
  ];
}

/** The tables that the path of a route names, the last one first, or its operation of GraphQL. */
export function tablesInName(
  { path, operation = '' }: Pick<Route, 'path' | 'operation'>,
  catalog: Catalog,
): readonly string[] {
  // `add-to-cart` and `createOrderItem` have the name of their table at the end.
  const endingsOf = (name: string): readonly string[] =>
    wordsInName(name).map((_, i, words) => words.slice(i).join(''));
  const parts = path.split('/').filter((part) => !part.startsWith('{'));
  return [...parts.reverse(), operation]
    .flatMap((name) => [...endingsOf(name), ...wordsInName(name)])
    .flatMap((word) => catalog.tablesOfThing(word));
}

/** The rows and the results that the name of a field points to, the likeliest first. */
export function linksByName(at: Place, facts: Facts, last: Attempt | undefined): readonly Source[] {
  const { catalog, route, book } = facts;
  const name = nameAt(at);
  const words = wordsInName(name).filter((word) => word !== '');
  const isId = ID.test(words.at(-1) ?? '');
  const thing = (isId ? words.slice(0, -1) : words).join('');
  const before = route.path.split(`{${name}}`)[0]?.split('/').reverse() ?? [];
  const holders =
    at[0] === 'path'
      ? before
      : [...at.slice(1, -1).reverse(), ...wordsInName(route.operation ?? '').toReversed()];
  const isKeyOf = (wanted: string, exactly: boolean) => (key: Column) => {
    const table = singular(tableOf(key.name));
    return wanted !== '' && (exactly ? table === wanted : wanted.endsWith(table) || table.endsWith(wanted));
  };
  const isLikeId = mayBeId(at, facts);
  const ofThing = [
    ...catalog.keys.filter(isKeyOf(thing, true)),
    ...catalog.keys.filter(isKeyOf(thing, false)),
  ];
  const ofHolders =
    thing === '' && isId ? holders.flatMap((one) => catalog.keys.filter(isKeyOf(singular(one), true))) : [];
  const [own] = columnsNamed(at, facts, last);
  const references = columnsNamed(at, facts, last).flatMap((column) =>
    thing !== '' && (isLikeId || column === own) ? (column.references ?? []) : [],
  );
  const columns = [...references, ...[...(isLikeId ? ofThing : []), ...ofHolders].map((key) => key.name)];
  const results = [...book.known.values()].flatMap(({ route: other, gives }) =>
    gives
      .filter(() => !isLikeId && other.name !== route.name && (own === undefined || !isSafe(other)))
      .filter(
        (one) => one.at[0] !== 'sent' && isOpaque(one.value) && plainName(nameAt(one.at)) === plainName(name),
      )
      .map((one): Source => ({ type: 'result', route: other.name, at: one.at })),
  );
  if (shapeAt(facts.shape, at)?.type === 'boolean') return [];
  const rows = [...new Set(columns)].map((column): Source => ({ type: 'row', column }));
  if (route.document === undefined) return [...rows, ...results];
  const { made, listed } = giversByPath(at, route, book);
  const ofLogin = valueOfLogin(at, route, book);
  const isMade = (one: Source): boolean => one.type === 'row' && hasMaker(one.column, facts);
  const ofMakers = [...rows.filter(isMade), ...made];
  return [
    ...new Set([
      ...(made.length === 0 ? ofLogin : []),
      ...ofMakers,
      ...ofLogin,
      ...rows,
      ...listed,
      ...results,
    ]),
  ];
}

export function mayBeId(at: Place, { shape }: Facts): boolean {
  const { format } = shapeAt(shape, at) ?? {};
  const isId = ID.test(wordsInName(nameAt(at)).findLast((word) => word !== '') ?? '');
  return isId || at[0] === 'path' || format === 'objectId' || format === 'uuid';
}

function snakeCase(name: string): string {
  return name
    .replace(/([a-z\d])([A-Z])/g, '$1_$2')
    .replaceAll('-', '_')
    .toLowerCase();
}
