/** Proposes to send a request as another kind of user, such as an admin, who may first have to be created. */
import type { Json } from '../../../../../core/observe-requests.ts';
import { firstOfEach } from '../../../../../properties/map-entries.ts';
import { isSharedEdit } from '../../../../programs/services/clients/linked-calls.ts';
import type { Catalog, Column } from '../../play/catalog.ts';
import { cellsOfRow, fieldOf, isSame, tableOf, type Cell } from '../../play/cells.ts';
import {
  isSafe,
  type Book,
  type Edit,
  type Field,
  type Role,
  type Source,
  type Step,
} from '../../play/recipe.ts';
import { FIRST_ROLE, isAboutRoles, sharedEditOf, sharedKeyFor, shownKey } from '../../play/role-rows.ts';
import { doorsOf } from '../doors.ts';
import { isUnwelcome, type Attempt } from '../attempt.ts';
import type { Facts } from '../first-guess.ts';
import { fieldsWith, isWord, preparing, type Change } from './change.ts';
import { wantedIn } from './preparations.ts';

const ROLES_MAX = 8;
const STEPS_MAX = 3;
const EDITS_MAX = 16;
/** A longer list has permissions. */
const CHOICES_OF_ROLES = 5;
const MISSING_ROLES_MAX = 4;

/** A value that a column of an account may get. */
interface Choice {
  readonly key: Json;
  /** What the code may ask for. */
  readonly name: Json;
  /** For people. */
  readonly shown: string;
}

/** The calls that have prepared a request. The row of a role and a CSRF token are no part of an account. */
export function preparationsOf({ earlier }: Attempt): Attempt['earlier'] {
  return earlier.filter(({ op }) => !isSharedEdit(op) && !op.f.startsWith('GET '));
}

/** Some programs refuse a user with 400, 404 or 500. A comparison with the account shows that. */
function refusesUser(best: Attempt): boolean {
  return isUnwelcome(best) || (!best.sent.isSuccess && wantedOfAccount(best).length > 0);
}

/** A refusal that has looked at no data and at no field can only be about the user, whatever its status. */
function isStoppedAtOnce({ sent, observed, recipe }: Attempt): boolean {
  const hasLooked = [...observed.read, ...observed.missing].some(
    ([part]) => part === 'body' || part === 'path',
  );
  return (
    recipe.role !== null &&
    !sent.isSuccess &&
    sent.steps.length === 0 &&
    !hasLooked &&
    observed.validations.length === 0
  );
}

/** Whether a request without a login has looked for an account, as a login does. */
export function namesAccount(best: Attempt, { book, catalog }: Facts): boolean {
  return doorsOf(best, catalog).some(({ column }) =>
    book.logins.some(({ table }) => table === tableOf(column)),
  );
}

export function* knownRoleChanges(best: Attempt, facts: Facts): Generator<Change> {
  const { book } = facts;
  const { recipe } = best;
  const isOptional =
    recipe.role === null && best.sent.isSuccess && best.observed.missing.some(([part]) => part === 'headers');
  const givesToken = book.logins.some(({ route }) => route === best.sent.op.f);
  if (!refusesUser(best) && !isStoppedAtOnce(best) && !(isOptional && !givesToken)) return;
  if (namesAccount(best, facts)) return;
  // Only a login justifies an edit, and a login has no user.
  const before = recipe.before.filter(({ edit }) => edit === undefined);
  for (const role of book.roles.keys())
    if (role !== recipe.role) yield { recipe: { ...recipe, role, before }, places: [] };
}

/**
 * A route without a guard may still need a login: a checkout that reads the user from the session fails in
 * some other way for a stranger, or stores an order of nobody.
 */
export function* loginChanges(best: Attempt, facts: Facts): Generator<Change> {
  const { book, route } = facts;
  const { recipe, observed } = best;
  const readsLogin = observed.missing.some(([part]) => part === 'headers' || part === 'cookies');
  const isEntrance =
    book.logins.some((login) => login.route === route.name || login.signUp?.route === route.name) ||
    namesAccount(best, facts);
  if (recipe.role !== null || book.roles.length === 0 || !readsLogin || isEntrance || isSafe(route)) return;
  const before = recipe.before.filter(({ edit }) => edit === undefined);
  yield {
    recipe: { ...recipe, role: 0, before },
    places: [],
    mustStoreMore: true,
    winsTie: true,
    isGuess: true,
  };
}

/**
 * A program may answer 404 or 400 to the wrong user. So the user who has made the thing gets a turn, and so
 * does one whose account is in a table where the program has looked in vain.
 */
export function* ownerRoleChanges({ recipe, earlier, lookups }: Attempt, { book }: Facts): Generator<Change> {
  const makers = earlier.flatMap(({ op, changes }) => (changes.length > 0 && book.known.get(op.f)) || []);
  const missed = lookups.filter(({ hasResult }) => !hasResult).map(({ column }) => tableOf(column));
  const tableOfRole = (role: number | null): string =>
    book.logins[book.roles[role ?? -1]?.login ?? -1]?.table ?? '';
  const ofTables = [...book.roles.keys()].filter(
    (role) => missed.includes(tableOfRole(role)) && tableOfRole(role) !== tableOfRole(recipe.role),
  );
  for (const role of new Set([...ofTables, ...makers.map((one) => one.recipe.role).reverse()]))
    if (recipe.role !== null && role !== null && role !== recipe.role)
      yield { recipe: { ...recipe, role }, places: [] };
}

/** A refusal with any status may be about the kind of user, as in "Renters need no verification". */
export function* otherRoleChanges({ recipe }: Attempt, { book }: Facts): Generator<Change> {
  for (const role of recipe.role === null ? [] : book.roles.keys())
    if (role !== recipe.role) yield { recipe: { ...recipe, role }, places: [] };
}

/** The owner's function shows no guard and no status, so each kind of user gets a turn until it works. */
export function* everyRoleChanges({ recipe, works }: Attempt, { book }: Facts): Generator<Change> {
  if (works && recipe.role !== null) return;
  for (const role of book.roles.keys()) yield { recipe: { ...recipe, role }, places: [] };
}

/** By a field of the sign-up, or by a route that changes the account. */
export function* requestedRoleChanges(best: Attempt, { book, route }: Facts): Generator<Change> {
  const role = roleOf(best, book);
  const login = role && book.logins[role.login];
  if (role === undefined || login === undefined) return;
  const wanted = wantedOfAccount(best);
  const settingOf = (name: string | undefined): readonly (readonly Field[])[] =>
    wanted.flatMap(({ column, value }) =>
      (book.known.get(name ?? '')?.lands ?? [])
        .filter((one) => one.column === column)
        .map(({ at }) => [{ at, source: { type: 'fixed', value } as const }]),
    );
  for (const fields of settingOf(login.signUp?.route))
    yield asRole(best, { ...role, fields: [...role.fields, ...fields] });
  const others = [...book.known.values()].filter(
    (one) =>
      one.route.name !== route.name &&
      one.route.name !== login.route &&
      (one.recipe.role ?? best.recipe.role) === best.recipe.role,
  );
  const isFlag = (column: string): boolean =>
    accountOf(best).some((cell) => cell.column === column && (cell.value === false || cell.value === null));
  const steps = others.flatMap(({ route: { name }, updates, inserts }): Step[] => {
    const isWanted = wanted.some(({ column }) => updates.includes(column));
    const confirms =
      wanted.length === 0 && updates.some((column) => tableOf(column) === login.table && isFlag(column));
    // A seller may be a user who has a shop.
    const joins = best.lookups.some(({ column, hasResult }) => !hasResult && inserts.includes(column));
    const settings = isWanted ? settingOf(name).map((fields) => ({ route: name, fields })) : [];
    return [...settings, ...(isWanted || confirms || joins ? [{ route: name }] : [])];
  });
  for (const step of steps.slice(0, 4)) yield asRole(best, { ...role, steps: [...role.steps, step] });
}

export function* editedRoleChanges(best: Attempt, { book, catalog }: Facts): Generator<Change> {
  yield* missingRoleChanges(best, catalog);
  const role = roleOf(best, book);
  if (role === undefined) return;
  yield* otherLoginChanges(best, role, book, catalog);
  const { table = null, signUp = null } = book.logins[role.login] ?? {};
  if (table === null || signUp === null) return;
  for (const edit of editsOf(table, accountOf(best), best, catalog))
    yield asRole(best, {
      ...role,
      steps: [...role.steps.filter((step) => !isReplacedBy(step, edit)), { edit }],
    });
}

/** The role that a guard asks for may need another login: one of another table, or one with new accounts. */
function* otherLoginChanges(
  best: Attempt,
  role: Role,
  { logins }: Book,
  catalog: Catalog,
): Generator<Change> {
  const words = wordsComparedIn(best);
  const isAsked = ({ fields }: Edit): boolean =>
    fields.some(({ source }) => source.type === 'fixed' && words.some((word) => isSame(word, source.value)));
  for (const [login, { table, signUp }] of logins.entries()) {
    if (table === null || signUp === null || login === role.login) continue;
    // An account of the set-up gets no edits. A new one shows which of its columns the guard compares.
    if (logins[role.login]?.signUp === null)
      yield { ...asRole(best, { login, fields: [], steps: [] }), winsTie: true };
    // The guard has let this user as far as the role. So the other one needs the same confirmation.
    const steps = role.steps.slice(0, 1).flatMap(({ edit }) => (edit && inTable(table, edit, catalog)) ?? []);
    for (const edit of editsOf(table, [], best, catalog).filter(isAsked).slice(0, 2))
      yield asRole(best, { login, fields: [], steps: [...steps, { edit }] });
  }
}

/** Undefined: this table lacks a column of the edit. */
function inTable(table: string, edit: Edit, catalog: Catalog): Step | undefined {
  const fits = !edit.isInsert && edit.fields.every(({ at }) => catalog.columns.has([table, ...at].join('.')));
  return fits ? { edit: { ...edit, table, title: edit.title.replace(edit.table, table) } } : undefined;
}

/** The latest first. */
function wordsComparedIn({ observed }: Attempt): readonly string[] {
  return observed.comparisons
    .toReversed()
    .flatMap(({ kind, left, right }) => (kind === 'equal' ? [left, right].filter(isWord) : []));
}

/** A sign-up may look for the role of new users in vain. The edit stays only if an account comes of it. */
function* missingRoleChanges(best: Attempt, catalog: Catalog): Generator<Change> {
  if (best.recipe.role !== null || best.recipe.before.length >= STEPS_MAX) return;
  for (const { column, value, hasResult } of best.lookups) {
    const isOfCode = isWord(value) && fieldsWith(best, value).length === 0;
    const isRole = !hasResult && isOfCode && isAboutRoles({ name: tableOf(column) });
    const edit = isRole ? sharedEditOf(column, value, catalog) : undefined;
    if (edit !== undefined) yield preparing(best, { edit });
  }
}

/** A login may refuse an account that no request can confirm. The edit stays only if it leads to a login. */
export function* confirmationChanges(best: Attempt, { catalog }: Facts): Generator<Change> {
  const found = best.lookups.find(
    ({ hasResult, column }) => hasResult && catalog.columns.get(column)?.isKey !== true,
  );
  if (best.recipe.role !== null || found === undefined || best.recipe.before.length >= STEPS_MAX) return;
  const table = tableOf(found.column);
  const [signUp] = preparationsOf(best);
  if (signUp === undefined || signUp.hasSession === true) return;
  const first = best.recipe.before.length === 0 ? [{ route: signUp.op.f }] : [];
  const prepared = { ...best, recipe: { ...best.recipe, before: [...first, ...best.recipe.before] } };
  for (const edit of editsOf(table, best.earlier.flatMap(({ cells }) => cells).reverse(), best, catalog))
    yield preparing(prepared, { edit });
}

function roleOf(best: Attempt, { roles }: Book): Role | undefined {
  const role = roles[best.recipe.role ?? -1];
  return refusesUser(best) && roles.length < ROLES_MAX && (role?.steps.length ?? 0) < STEPS_MAX
    ? role
    : undefined;
}

function asRole({ recipe }: Attempt, role: Role): Change {
  return { recipe, places: [], role };
}

/** The latest first. */
function accountOf({ session }: Attempt): readonly Cell[] {
  return session.flatMap(({ cells }) => cells).reverse();
}

function wantedOfAccount(best: Attempt): ReturnType<typeof wantedIn> {
  const own = new Set(accountOf(best).map(({ column }) => column));
  const last = { ...best.observed, comparisons: best.observed.comparisons.slice(isUnwelcome(best) ? 0 : -6) };
  return wantedIn({ ...best, observed: last }).filter(({ column }) => own.has(column));
}

function isReplacedBy({ edit: old }: Step, edit: Edit): boolean {
  return old?.table === edit.table && String(old.fields.at(-1)?.at) === String(edit.fields.at(-1)?.at);
}

/** What the code has asked for comes first. Then the roles that the database lists, and its switches. */
export function editsOf(
  table: string,
  cells: readonly Cell[],
  best: Attempt,
  catalog: Catalog,
): readonly Edit[] {
  const columns = catalog.columnsOf(table).filter(({ isKey }) => isKey !== true);
  const valueIn = ({ name }: Column): unknown => cells.find(({ column }) => column === name)?.value ?? null;
  const to = (column: Column, value: Json, shown = JSON.stringify(value)): Edit => ({
    table,
    isInsert: false,
    fields: [
      {
        at: [fieldOf(column.name)],
        source: { type: 'fixed', value: isList(column, best) ? [value] : value },
      },
    ],
    title: `${column.name} = ${shown}`,
  });
  const words = wordsComparedIn(best);
  const isAsked = (value: unknown): boolean => words.some((word) => isSame(word, value));
  const wanted = wantedIn(best).flatMap(({ column, value }) =>
    columns
      .filter(({ name }) => name === column)
      .map((one) => to(one, one.shape.enum?.find((choice) => isSame(choice, value)) ?? value)),
  );
  const plain = columns.filter(({ name }) => !fieldOf(name).includes('.'));
  // A list of permissions gets them all.
  const allOf = ({ name, shape: { enum: all = [] } }: Column): Edit => ({
    table,
    isInsert: false,
    fields: [{ at: [fieldOf(name)], source: { type: 'fixed', value: all } }],
    title: `${name} = all its choices`,
  });
  const lists = plain
    .filter((one) => isList(one, best) && (one.shape.enum?.length ?? 0) > CHOICES_OF_ROLES)
    .map(allOf);
  const choices = plain
    .filter((one) => !isList(one, best) || (one.shape.enum?.length ?? 0) <= CHOICES_OF_ROLES)
    .flatMap((column) =>
      (column.shape.enum ?? [])
        .filter((value) => !isSame(value, valueIn(column)))
        .map((value) => ({ edit: to(column, value), name: value })),
    );
  const referred = columns.flatMap((column) =>
    rowsBehind(column, best, catalog)
      .filter(({ key }) => !isSame(key, valueIn(column)))
      .map(({ key, name, shown }) => ({ edit: to(column, key, shown), name })),
  );
  // A row that has to fit a value of the request is a purchase or the like, and no role.
  const isAboutThing = best.lookups.some(({ value }) => fieldsWith(best, value).length > 0);
  const links = linksOf(table, cells, best, catalog).filter(({ name }) => !isAboutThing || isAsked(name));
  const listed = [...choices, ...referred, ...links];
  // A guard compares an absent role with the one that it wants.
  const lacking = best.observed.comparisons
    .toReversed()
    .flatMap(({ kind, left, right }) =>
      kind === 'equal' && (left === null || right === null) ? [left, right].filter(isWord) : [],
    );
  const empty = columns.filter(
    (one) => valueIn(one) === null && one.shape.type === 'string' && !one.shape.format && !one.references,
  );
  const filled = empty.sort((a, b) => Number(/role/i.test(b.name)) - Number(/role/i.test(a.name)));
  const flags = columns.filter((one) => one.shape.type === 'boolean');
  const switches = flags.map((one) => to(one, valueIn(one) !== true));
  const switchedOn = switches.filter((_, i) => valueIn(flags[i]!) !== true);
  const dates = plain
    .filter((one) => one.shape.format === 'date-time' && valueIn(one) === null)
    .map((one) => dateEdit(table, one));
  const numbers = columns.flatMap((column) =>
    best.observed.comparisons
      .slice(-4)
      .flatMap(({ kind, left, right }) =>
        kind === 'equal' &&
        typeof right === 'number' &&
        left === valueIn(column) &&
        left !== right &&
        !column.references
          ? [to(column, right)]
          : [],
      ),
  );
  const all = [
    ...wanted,
    ...listed.filter(({ name }) => isAsked(name)).map(({ edit }) => edit),
    ...switchedOn,
    ...numbers,
    ...lists,
    ...listed.map(({ edit }) => edit),
    ...filled.slice(0, 2).flatMap((column) => lacking.slice(0, 2).map((word) => to(column, word))),
    ...dates,
    ...switches,
  ];
  return firstOfEach(all, ({ title }) => title).slice(0, EDITS_MAX);
}

function isList({ name, isList: known }: Column, { session, earlier }: Attempt): boolean {
  const rows = [...session, ...earlier]
    .flatMap(({ changes }) => changes)
    .filter((one) => one.name === tableOf(name));
  return (
    known === true ||
    rows.some(({ after }) => Array.isArray((after as Record<string, Json> | undefined)?.[fieldOf(name)]))
  );
}

function dateEdit(table: string, { name }: Column): Edit {
  const source: Source = { type: 'fresh', shape: { type: 'string', format: 'date-time' }, style: 'past' };
  return {
    table,
    isInsert: false,
    fields: [{ at: [fieldOf(name)], source }],
    title: `${name} = a past date`,
  };
}

/** The rows of the set-up that a foreign key may name, each with its first word. */
function rowsBehind(column: Column, best: Attempt, catalog: Catalog): readonly Choice[] {
  const { references } = column;
  const table = tableOf(references ?? '');
  const { rows = [] } = catalog.tables.get(table) ?? {};
  if (rows.length === 0) return missingRowsBehind(column, best, catalog);
  return rows.slice(0, ROLES_MAX).flatMap((row) => {
    const cells = cellsOfRow(table, row);
    const key = cells.find(({ column }) => column === references)?.value ?? null;
    return key === null ? [] : [choiceOf(key, cells.find(({ value }) => isWord(value))?.value ?? key)];
  });
}

function choiceOf(key: Json, name: Json = key): Choice {
  return { key, name, shown: JSON.stringify(name) };
}

/** In an empty table of roles: those that the program has asked for. Any role lets a guard compare it. */
function missingRowsBehind(column: Column, best: Attempt, catalog: Catalog): readonly Choice[] {
  const { references } = column;
  if (references === undefined || !isAboutRoles({ name: fieldOf(column.name), references })) return [];
  const sought = best.lookups
    .filter((one) => !one.hasResult && tableOf(one.column) === tableOf(references))
    .map(({ value }) => value);
  const compared = best.observed.comparisons
    .toReversed()
    .flatMap(({ kind, left, right }) => (kind === 'equal' && left !== right ? [right, left] : []));
  const asked = [...new Set([...sought, ...compared].filter(isWord))].slice(0, MISSING_ROLES_MAX);
  return [...asked, FIRST_ROLE].flatMap((name) => {
    const key = sharedKeyFor(column, name, catalog);
    return key === undefined ? [] : [{ key, name, shown: shownKey(key) }];
  });
}

/** A table of its own may join accounts with roles. */
function linksOf(
  table: string,
  cells: readonly Cell[],
  best: Attempt,
  catalog: Catalog,
): readonly { edit: Edit; name: Json }[] {
  const owners = [...catalog.columns.values()].filter(
    ({ references }) => tableOf(references ?? '') === table,
  );
  return owners.flatMap(({ name: owner, references = '' }) => {
    const link = tableOf(owner);
    const others = catalog.columnsOf(link).filter(({ name, isKey }) => name !== owner && isKey !== true);
    const required = others.filter(({ isRequired }) => isRequired);
    const [target] = required;
    if (target === undefined || required.length > 1 || link === table) return [];
    const isInsert = !cells.some(({ column }) => column === owner);
    const own: Field = { at: [fieldOf(owner)], source: { type: 'row', column: references } };
    const choices = target.shape.enum?.map((key) => choiceOf(key)) ?? rowsBehind(target, best, catalog);
    return choices.map(({ key, name, shown }) => {
      const fields: Field[] = [
        ...(isInsert ? [own] : []),
        { at: [fieldOf(target.name)], source: { type: 'fixed', value: key } },
      ];
      const title = `${isInsert ? 'a further row with ' : ''}${target.name} = ${shown}`;
      return { name, edit: { table: link, isInsert, fields, title } };
    });
  });
}
