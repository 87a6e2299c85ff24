/** Works out which missing row keeps a route from working, and which other route would create that row. */
import { shownArea } from '../../../../properties/backends/atomic/areas.ts';
import type { Catalog } from '../play/catalog.ts';
import { plainName, tableOf } from '../play/cells.ts';
import { isSafe, nameAt, type Book } from '../play/recipe.ts';
import { isUnwelcome, lookupsOfFields, type Attempt } from './attempt.ts';
import type { Climb } from './climb.ts';
import { tablesInName } from './first-guess.ts';
import { tablesMadeBy } from './known.ts';

export interface Dependency {
  /** No request has made a row of it, and the set-up has none. Undefined: the route needs a response. */
  readonly table: string | undefined;
  /** The route that would make the row or give the response, and does not work itself. */
  readonly maker: Climb | undefined;
}

/** @returns the need of each write that does not work and has one */
export function needsAmong(
  climbs: readonly Climb[],
  book: Book,
  catalog: Catalog,
): ReadonlyMap<Climb, Dependency> {
  const made = new Set([...book.known.values()].flatMap(tablesMadeBy));
  const isEmpty = (table: string): boolean =>
    !made.has(table) &&
    (catalog.tables.get(table)?.rows.length ?? 0) === 0 &&
    book.logins.every((login) => login.table !== table);
  const open = climbs.filter(({ route, working }) => !isSafe(route) && working === null);
  // A middleware may look for the user's cart in each request, and go on without one.
  const harmless = new Set(
    climbs.flatMap(
      ({ working }) => working?.lookups.filter((one) => !one.hasResult).map((one) => one.column) ?? [],
    ),
  );
  const needs = new Map<Climb, Dependency>();
  for (const climb of open) {
    const source = climb.lacks?.source;
    if (climb.best === null && source?.type === 'result' && !book.known.has(source.route))
      needs.set(climb, { table: undefined, maker: climbs.find(({ route }) => route.name === source.route) });
    const table = missedTables(climb, harmless, catalog).find(isEmpty);
    if (table === undefined || needs.has(climb)) continue;
    const makers = open.map((one) => ({ one, signs: signsOfMaking(one, table, catalog) }));
    const [likeliest] = makers.filter(({ signs }) => signs > 0).sort((a, b) => b.signs - a.signs);
    // A route that makes a row often looks first whether there is one.
    if (likeliest?.one !== climb) needs.set(climb, { table, maker: likeliest?.one });
  }
  return needs;
}

/** The tables in which the route has looked in vain, the likeliest obstacle first. */
function missedTables(
  { best, lacks }: Climb,
  harmless: ReadonlySet<string>,
  { columns }: Catalog,
): readonly string[] {
  const last = best?.lookups.at(-1);
  const hasMissed =
    best !== null &&
    last?.hasResult === false &&
    best.sent.steps.at(-1)?.error === undefined &&
    (lookupsOfFields(best).includes(last) || stopsAtMiss(best, harmless));
  if (best !== null && isUnwelcome(best) && !hasMissed) return [];
  const lacked = lacks?.source?.type === 'row' ? [lacks.source.column] : [];
  const missed = hasMissed ? [columns.get(last.column)?.references ?? last.column, last.column] : [];
  return [...lacked, ...missed].map(tableOf);
}

/**
 * A route that has gone on after another miss only gathers what there is, and may have failed for any reason.
 */
function stopsAtMiss({ lookups, sent }: Attempt, harmless: ReadonlySet<string>): boolean {
  const misses = lookups.filter(({ hasResult, column }) => !hasResult && !harmless.has(column));
  const tables = new Set(misses.map(({ column }) => tableOf(column)));
  return !sent.isSuccess && tables.size === 1 && misses.at(-1) === lookups.at(-1);
}

/** How much speaks for the route inserting into this table, once it works. */
function signsOfMaking({ route, best }: Climb, table: string, catalog: Catalog): number {
  if (route.method !== 'POST' || best === null) return 0;
  const hasTried = best.sent.steps.some(
    ({ facts }) => facts.rows?.kind === 'insert' && facts.touches?.some(({ name }) => name === table),
  );
  const sameFields = best.recipe.fields.filter(
    ({ at }) =>
      at[0] === 'body' && catalog.columnsNamed(nameAt(at)).some(({ name }) => tableOf(name) === table),
  );
  // `/products/{id}/variants` makes a variant, and `/variants/{id}/stock` does not.
  const path = route.path.replace(/\/$/, '').replace(/.*\}/, '');
  const endsWithTable = tablesInName({ ...route, path: path.replace(/.*\//, '') }, catalog)[0] === table;
  const isLikely =
    endsWithTable || (tablesInName({ ...route, path }, catalog)[0] === table && sameFields.length > 1);
  if (!hasTried && !isLikely) return 0;
  return 1 + 1_000 * Number(hasTried) + 100 * Number(endsWithTable) + sameFields.length;
}

/** The tables that an attempt has used or named, apart from those that only its login has touched. */
export function tablesUsedBy({ sent, recipe, session }: Attempt): ReadonlySet<string> {
  const ofLogin = new Set(session.flatMap(({ changes }) => changes.map(({ name }) => plainName(name))));
  const used = sent.steps.flatMap(({ reads, writes }) => [...reads, ...writes].map(shownArea));
  const named = recipe.fields.flatMap(({ source }) => (source.type === 'row' ? tableOf(source.column) : []));
  return new Set([...used, ...named].map(plainName).filter((table) => !ofLogin.has(table)));
}
