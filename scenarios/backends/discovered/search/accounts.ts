/** Ways for `discovered()` to log in without a sign-up: with a given, a seeded or an inserted account. */
import { createHash } from 'node:crypto';
import type { Json } from '../../../../core/observe-requests.ts';
import type { Catalog, Column } from '../play/catalog.ts';
import { cellsOfRow, fieldOf, isOpaque, tableOf } from '../play/cells.ts';
import { PASSWORD } from '../play/fresh.ts';
import { nameAt, withFields, type Edit, type Field, type Recipe, type Source } from '../play/recipe.ts';
import { FIRST_ROLE, isSharedKey, sharedKeyFor, shownKey } from '../play/role-rows.ts';
import type { Shape } from '../watch/observed.ts';
import { cellsAround, type Attempt } from './attempt.ts';
import { fieldsWith } from './changes/change.ts';
import { editsOf } from './changes/roles.ts';
import type { Door } from './doors.ts';
import { sourceOf } from './first-guess.ts';

export interface Account {
  readonly [field: string]: Json;
}

const SEEDED_ACCOUNTS_MAX = 4;

/** `PASSWORD`, as programs store it. The two hashes have the lowest cost. */
const STORED_PASSWORDS = [
  '$2a$04$bwpBSiR6rpqHkN3qgR/AAeHWwdST2QXf6cGgqmW7tdqAlWoLE5aKe',
  '$argon2id$v=19$m=8,t=1,p=1$c3Rvcm1nbGFzcy1zYWx0IQ$oMBgAT53zBKtorwYIhiaJiI3ZWocxxp28MauAHfT1VI',
  PASSWORD,
  createHash('sha256').update(PASSWORD).digest('hex'),
];

/** Undefined: the request lacks a field of the account. */
export function fieldsFor(account: Account, { recipe }: Attempt): readonly Field[] | undefined {
  const fields = Object.entries(account).flatMap(([name, value]) =>
    recipe.fields
      .filter(({ at }) => nameAt(at) === name)
      .map(({ at }): Field => ({ at, source: { type: 'fixed', value } })),
  );
  return fields.length === Object.keys(account).length ? fields : undefined;
}

/** The names of the first accounts of the set-up. */
export function seededNames({ column }: Door, catalog: Catalog): readonly Json[] {
  return catalog.valuesOf(column).slice(0, SEEDED_ACCOUNTS_MAX);
}

export function fieldsWithPassword(
  { name, secrets }: Door,
  account: Source,
  password: string,
): readonly Field[] {
  const secret: Source = { type: 'fixed', value: password };
  const named = secrets.filter(({ source }) => source.type === 'fresh' && source.shape.format === 'password');
  return [
    { at: name.at, source: account },
    ...(named.length > 0 ? named : secrets).map(({ at }) => ({ at, source: secret })),
  ];
}

/** Recipes that first insert an account. The program checks its password as it does any other. */
export function withFirstAccount(door: Door, { recipe }: Attempt, catalog: Catalog): readonly Recipe[] {
  const table = tableOf(door.column);
  const columns = catalog.columnsOf(table);
  const [seeded] = catalog.tables.get(table)?.rows ?? [];
  const cells = cellsOfRow(table, seeded);
  const mayHoldHash = ({ name, shape, references, isKey }: Column): boolean =>
    name !== door.column &&
    !isKey &&
    !references &&
    (shape.type ?? 'string') === 'string' &&
    !shape.format &&
    !shape.enum;
  const isLikely = ({ name }: Column): boolean =>
    /pass|hash/i.test(fieldOf(name)) ||
    cells.some(({ column, value }) => column === name && /^\$\w+\$/.test(String(value)));
  const possible = columns.filter(mayHoldHash).filter(({ shape }) => (shape.maxLength ?? Infinity) >= 60);
  const holders = (possible.some(isLikely) ? possible.filter(isLikely) : possible).map(({ name }) =>
    fieldOf(name),
  );
  const others = columns.flatMap((column): Field[] => {
    const source = column.name === door.column ? nameOf(door) : valueFor(column, cells, catalog);
    return source === undefined ? [] : [{ at: [fieldOf(column.name)], source }];
  });
  const own: Field = { at: [fieldOf(door.column)], source: nameOf(door) };
  const fields = withFields(
    recipe.fields,
    fieldsWithPassword(door, { type: 'row', column: door.column }, PASSWORD),
  );
  return STORED_PASSWORDS.map((value) => {
    const stored = (holders.length > 0 ? holders : ['password']).map((name): Field => ({
      at: [name],
      source: { type: 'fixed', value },
    }));
    const all = withFields(others, [own, ...stored]);
    const edit: Edit = { table, isInsert: true, fields: all, title: titleOf(table, all, []) };
    return { ...recipe, fields, before: [{ edit }] };
  });
}

/** The request of a login that works, for an account that nobody has. */
export function withUnknownName(login: Attempt): Recipe {
  const names = login.lookups.flatMap(({ value }) => {
    const shape: Shape = { type: 'string', ...(value.includes('@') && { format: 'email' }) };
    return fieldsWith(login, value).map(({ at }): Field => ({ at, source: { type: 'fresh', shape } }));
  });
  const password: Source = { type: 'fresh', shape: { type: 'string', format: 'password' } };
  const own = login.recipe.fields.map((one) =>
    one.source.type === 'fresh' ? one : { ...one, source: password },
  );
  return { ...login.recipe, fields: withFields(own, names), before: [] };
}

export function withWrongPassword(door: Door, recipe: Recipe): Recipe {
  const [, ...wrong] = fieldsWithPassword(door, door.name.source, `Not-${PASSWORD}`);
  return { ...recipe, fields: withFields(recipe.fields, wrong) };
}

/** The same first account, each with one other role or switch. @param refused its login */
export function otherFirstAccounts(refused: Attempt, catalog: Catalog): readonly Recipe[] {
  const { recipe } = refused;
  const first = recipe.before[0]?.edit;
  if (first === undefined) return [];
  return editsOf(first.table, cellsAround(refused), refused, catalog)
    .filter(({ table }) => table === first.table)
    .map(({ fields, title }) => {
      const all = withFields(first.fields, fields);
      const kept = all.filter((one) => !fields.includes(one));
      const edit = { ...first, fields: all, title: titleOf(first.table, kept, [title]) };
      return { ...recipe, before: [{ edit }] };
    });
}

/** It names each row that the account brings along. */
function titleOf(table: string, fields: readonly Field[], more: readonly string[]): string {
  const shared = fields.flatMap(({ at, source }) =>
    (source.type === 'fixed' ? [source.value].flat() : [])
      .filter(isSharedKey)
      .map((key) => `${table}.${at.join('.')} = ${shownKey(key)}`),
  );
  const traits = [...shared, ...more].join(' and ');
  return `a new row in ${table}${traits === '' ? '' : ` with ${traits}`}`;
}

function nameOf({ name: { source } }: Door): Source {
  return source.type === 'fresh' ? source : { type: 'fresh', shape: { format: 'email' } };
}

/** It is like the first account of the set-up, if there is one. Undefined: the column keeps its default. */
function valueFor(
  column: Column,
  seeded: ReturnType<typeof cellsOfRow>,
  catalog: Catalog,
): Source | undefined {
  const { name, shape, isUnique = false, isKey = false, isList = false, references } = column;
  const isRequired = column.isRequired === true || column.isGenerated === true;
  const like = seeded.find((cell) => cell.column === name)?.value ?? null;
  const fixed = (value: Json): Source => ({ type: 'fixed', value: isList ? [value] : value });
  if (fieldOf(name).includes('.') || (isKey && !isRequired)) return undefined;
  if (like !== null && !isUnique && !isKey && (references !== undefined || !isOpaque(like)))
    return fixed(like);
  // A model has defaults that its database lacks.
  if (shape.example !== undefined && shape.example !== null) return fixed(shape.example);
  if (!isRequired) return undefined;
  if (references !== undefined) {
    // No request can make that row before anybody has logged in.
    const key = catalog.valuesOf(references)[0] ?? sharedKeyFor(column, FIRST_ROLE, catalog);
    return key === undefined ? undefined : fixed(key);
  }
  if (shape.type === 'boolean') return fixed(false);
  if (isKey && shape.type === 'string') return sourceOf({ format: 'uuid', ...shape });
  return isList ? { type: 'fixed', value: [] } : sourceOf(/mail/i.test(name) ? { format: 'email' } : shape);
}
