/** Proposes to add the fields to a request that the program has read, or that its validators demand. */
import { firstOfEach } from '../../../../../properties/map-entries.ts';
import { fieldOf, isSame, plainName, tableOf, type Cell } from '../../play/cells.ts';
import { isWithin, keyOf, nameAt, type Field } from '../../play/recipe.ts';
import type { Place } from '../../watch/observed.ts';
import { isUnwelcome, lookupsOfFields, type Attempt } from '../attempt.ts';
import { wordsIn } from '../complaint.ts';
import { columnsNamed, tablesOf, withGuesses, type Facts } from '../first-guess.ts';
import { overlaps, placesIn, shapeAt } from '../shapes.ts';
import { fieldAt, fieldsWith, setting, type Change } from './change.ts';

const FIELDS_MAX = 60;
const DEPTH_MAX = 6;
const OFFERED_COLUMNS = 2;
const OFFERED_WORDS = 8;
/** The name of a made-up field. See `markerChanges`. */
export const MARKER = 'stormglass';

/** @param offered the keys of the demands that were met before. It adds to them */
export function demandedChange(best: Attempt, facts: Facts, offered: Set<string>): Change | undefined {
  const { recipe, observed } = best;
  const isNew = (at: Place): boolean => {
    const key = JSON.stringify([at, shapeAt(facts.shape, at)]);
    const isKnown = offered.has(key);
    offered.add(key);
    return !isKnown && at.length <= DEPTH_MAX;
  };
  const isAbsent = (at: Place): boolean => !recipe.fields.some((one) => isWithin(one.at, at));
  const expanded = (at: Place): readonly Place[] => {
    const isList = columnsNamed(at, facts, best)[0]?.isList === true && nameAt(at) === at.at(-1);
    return placesIn(shapeAt(facts.shape, at) ?? (isList && at[0] === 'body' ? { type: 'array' } : {}), at);
  };
  const failed = observed.validations.flatMap((one) => one.failed);
  const required = placesIn(facts.shape, []).filter((at) => isAbsent(at) && at[0] !== 'headers');
  const read = observed.missing.filter(
    (at) =>
      at.length > 1 &&
      isAbsent(at) &&
      isWanted(at, best, facts) &&
      !isOptional(at, facts) &&
      !isElsewhere(at, observed.missing, facts),
  );
  // A loop over a text gives no error.
  const items = observed.lists.map((at) => [...at, '0']).filter(isAbsent);
  const places = [
    ...required,
    ...[...failed.filter((at) => at.length > 1 || isAbsent(at)), ...read].flatMap(expanded),
    ...items,
  ]
    .filter((at) => !facts.given.some((one) => overlaps(one.at, at)))
    .filter((at, _, all) => !isElsewhere(at, [...all, ...recipe.fields.map((one) => one.at)], facts))
    .filter(isNew);
  const innermost = places.filter(
    (at) => !places.some((other) => other.length > at.length && isWithin(other, at)),
  );
  const fields = withGuesses(
    recipe.fields,
    firstOfEach(innermost, keyOf).slice(0, FIELDS_MAX),
    facts,
    best,
  ).filter((one) => !keepsLink(one, best));
  if (fields.length === 0) return undefined;
  const isReplaced = ({ at: [part, name] }: Field): boolean =>
    name === MARKER && fields.some(({ at }) => at[0] === part);
  const unmarked = { ...recipe, fields: recipe.fields.filter((one) => !isReplaced(one)) };
  return { ...setting({ ...best, recipe: unmarked }, fields), isDemanded: true };
}

/**
 * Only a value shows that an object is a copy of the body or of the query. The marker is such a value, until
 * real fields come.
 */
export function* markerChanges(best: Attempt, { route }: Facts, part: 'body' | 'query'): Generator<Change> {
  const { recipe, sent, observed } = best;
  const isAtGuard =
    [301, 302, 303, 307, 401, 403].includes(sent.status) && (recipe.role !== null || sent.steps.length === 0);
  // A copy may leave out the few fields that are known.
  const isEmpty =
    recipe.fields.filter(({ at }) => at[0] === part).length <= 2 && observed.validations.length === 0;
  const fits =
    part === 'body'
      ? route.document?.type === undefined &&
        route.method !== 'GET' &&
        (route.method !== 'DELETE' || mayLackField(best))
      : route.document === undefined && route.operation === undefined && mayLackField(best);
  const at = [part, MARKER];
  if (fits && isEmpty && !isAtGuard && fieldAt(best, at) === undefined)
    yield {
      ...setting(best, [{ at, source: { type: 'fresh', shape: { type: 'string' } } }]),
      isMarker: true,
    };
}

/** A route that has looked in vain for the value of one of its fields lacks a row instead. */
function mayLackField(best: Attempt): boolean {
  return !isUnwelcome(best) && lookupsOfFields(best).every(({ hasResult }) => hasResult);
}

/** A validator may look for one field in all parts of a request. */
function isElsewhere([part = '', name = '']: Place, all: readonly Place[], { route }: Facts): boolean {
  const parts = route.method === 'GET' ? ['path', 'query'] : ['path', 'body', 'files', 'query'];
  const rank = (one: string): number => (parts.includes(one) ? parts.indexOf(one) : parts.length);
  const isUseless = part === 'cookies' || (part === 'body' && route.method === 'GET');
  const mayRepeat = (other: string): boolean => other === 'path' && part === 'body';
  return (
    isUseless ||
    all.some(
      ([other = '', same = '']) =>
        rank(other) < rank(part) &&
        !mayRepeat(other) &&
        plainName(same) === plainName(name) &&
        part !== 'files',
    )
  );
}

/** A reader of the query mostly has defaults, and a guard reads its own headers. */
function isWanted([part]: Place, best: Attempt, { route }: Facts): boolean {
  if (part === 'body' || part === 'files') return !best.works || part === 'body';
  return part === 'query' && route.document === undefined && !best.works && !isUnwelcome(best);
}

function isOptional(at: Place, { shape }: Facts): boolean {
  const holder = shapeAt(shape, at.slice(0, -1));
  return shapeAt(shape, at) !== undefined && holder?.required?.includes(at.at(-1) ?? '') !== true;
}

/** A link that a lookup has shown is better than a new guess. */
function keepsLink({ at, source }: Field, best: Attempt): boolean {
  const own = fieldAt(best, at)?.source;
  const hasFailed = best.observed.validations.some(({ failed }) => failed.some((one) => overlaps(one, at)));
  return JSON.stringify(own) === JSON.stringify(source) || (own !== undefined && !hasFailed);
}

/** A write has checked that a default value is free. A second one needs a value of its own. */
export function* uniqueChanges(best: Attempt, facts: Facts): Generator<Change> {
  const { lookups, sent, recipe } = best;
  const stored = sent.cells.filter(
    ({ isInsert, value }) => isInsert && value !== null && fieldsWith(best, value).length === 0,
  );
  const isChecked = ({ column, value }: Cell): boolean =>
    lookups.some((one) => !one.hasResult && one.column === column && isSame(one.value, value));
  const names = stored.filter(isChecked).map(({ column }) => plainName(fieldOf(column)));
  const places = placesIn(shapeAt(facts.shape, ['body']) ?? {}, ['body'], true).filter(
    (at) => names.includes(plainName(nameAt(at))) && fieldAt(best, at) === undefined,
  );
  if (places.length > 0) yield setting(best, withGuesses(recipe.fields, places, facts, best));
}

/** The required columns that a failed statement has named. */
function columnsInErrors({ sent }: Attempt, { catalog }: Facts): readonly string[] {
  return sent.steps.flatMap(({ error, facts }) =>
    (error === undefined ? [] : (facts.touches ?? []))
      .flatMap(({ name }) => catalog.columnsOf(name))
      .filter(({ name, isRequired }) => isRequired && wordsIn([error ?? '']).includes(fieldOf(name)))
      .map(({ name }) => fieldOf(name)),
  );
}

/** Fields that the program may want, although it has not insisted. */
export function* offeredChanges(best: Attempt, facts: Facts): Generator<Change> {
  const { recipe, observed, sent, complaint } = best;
  const { catalog, shape } = facts;
  const isAbsent = (at: Place): boolean =>
    !recipe.fields.some((one) => isWithin(one.at, at) && one.at.length >= at.length);
  const adding = (places: readonly Place[]): Change[] => {
    const absent = firstOfEach(places.filter(isAbsent), keyOf);
    return absent.length === 0 ? [] : [setting(best, withGuesses(recipe.fields, absent, facts, best))];
  };
  const body = facts.route.operation === undefined ? ['body'] : ['body', 'variables'];
  const holders = [
    body,
    ...recipe.fields.filter(({ at }) => at[0] === 'body').map(({ at }) => at.slice(0, -1)),
  ];
  const inShapes = recipe.fields.map(({ at }) => at).filter(([part]) => part === 'body');
  const optional = firstOfEach([...holders, ...inShapes], keyOf)
    .flatMap((at) => (shapeAt(shape, at)?.properties ? placesIn(shapeAt(shape, at) ?? {}, at, true) : []))
    .filter(isAbsent);
  const words = new Set(wordsIn(complaint).map(plainName));
  const named = optional.filter((at) => words.has(plainName(nameAt(at))));
  const read = optional.filter((at) => observed.missing.some((one) => isWithin(at, one)));
  // The database may demand a column that the validator does not, and then names it in its error.
  for (const change of adding(columnsInErrors(best, facts).map((name) => [...body, name])))
    yield { ...change, winsTie: true };
  yield* [named, optional.slice(0, 1), read, optional].flatMap(adding);
  for (const at of optional.slice(1, 4)) yield* adding([at]);
  // The same name may mean one thing in the body and another in the query.
  const twins = observed.missing.filter(
    (at) =>
      at[0] === 'query' &&
      isElsewhere(
        at,
        recipe.fields.map((one) => one.at),
        facts,
      ),
  );
  yield* adding(twins);
  yield* observed.missing
    .filter(([part, name]) => part === 'headers' && name !== 'authorization' && name !== 'cookie')
    .filter((at) => !isElsewhere(at, [...observed.missing, ...recipe.fields.map((one) => one.at)], facts))
    .flatMap((at) => (recipe.role !== null || !isUnwelcome(best) ? adding([at]) : []));
  if (shapeAt(shape, body)?.properties !== undefined && observed.validations.length > 0) return;
  if (['GET', 'DELETE'].includes(facts.route.method) || isUnwelcome(best)) return;
  // Without watchers, only the words of a refusal such as "name is required" can tell a field.
  const isUnseen = observed.blocks.size + observed.read.length + observed.missing.length === 0;
  if (isUnseen && facts.route.document === undefined && [400, 422].includes(sent.status)) {
    const places = wordsIn(complaint).map((word) => [...body, word]);
    yield* adding(places.slice(0, OFFERED_WORDS)).map((change) => ({ ...change, isDemanded: true as const }));
  }
  // A handler that hands the body to its model reads no field.
  const tables = tablesOf(facts, best).slice(0, 2);
  for (const table of tables) {
    const columns = catalog
      .columnsOf(table)
      .filter(({ isKey, name }) => !isKey && !fieldOf(name).includes('.'));
    const placeOf = ({ name }: { name: string }): Place => [...body, fieldOf(name)];
    const isNamed = ({ name }: { name: string }): boolean => words.has(plainName(fieldOf(name)));
    const hasError = sent.status >= 500 || sent.steps.some(({ error }) => error !== undefined);
    yield* adding(columns.filter(isNamed).map(placeOf));
    if (hasError)
      yield* adding(
        columns.filter(({ isRequired, shape: own }) => isRequired && own.format !== 'date-time').map(placeOf),
      );
    const plain = columns.filter(
      ({ references, name }) => references === undefined && tableOf(name) === table,
    );
    const isUnread =
      recipe.fields.every(({ at }) => at[0] !== 'body') &&
      (sent.isSuccess || hasError || table === tables[0]);
    for (const column of isUnread ? plain.slice(0, OFFERED_COLUMNS) : []) yield* adding([placeOf(column)]);
  }
}
