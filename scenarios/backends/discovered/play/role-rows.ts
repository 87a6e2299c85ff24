/**
 * An account may need the row of a role that nothing has made. All accounts share such a row, so an
 * edit finds it by its name, and inserts it only if it is missing.
 */
import { createHash } from 'node:crypto';
import type { Json } from '../../../../core/observe-requests.ts';
import type { Catalog, Column } from './catalog.ts';
import { fieldOf, tableOf } from './cells.ts';
import type { Edit } from './recipe.ts';

export type SharedRow = {
  readonly table: string;
  /** The field that has its name. */
  readonly label: string;
  readonly set: { readonly [field: string]: Json };
};

/** Stands in the fields of an edit for the key of a shared row. */
export type SharedKey = { readonly $shared: SharedRow; readonly key: string };

/** An edit that only makes a shared row. */
interface SharedEdit extends Edit {
  readonly shared: SharedRow;
}

/** The name of a row that the program has not named. */
export const FIRST_ROLE = 'admin';
const LONG_AGO = '2000-01-01T00:00:00.000Z';

/** Only its name tells a role from other things that an account may have, and those come from requests. */
export function isAboutRoles({ name, references = '' }: Pick<Column, 'name' | 'references'>): boolean {
  return /role/i.test(`${name} ${references}`);
}

/** A value for this foreign key. Undefined: no row with this name can be made. */
export function sharedKeyFor({ references }: Column, name: string, catalog: Catalog): SharedKey | undefined {
  if (references === undefined) return undefined;
  const label = labelOf(tableOf(references), catalog);
  const $shared = label && sharedRowOf(label, name, catalog);
  return $shared && { $shared, key: fieldOf(references) };
}

/** @param column the program has looked for this name there */
export function sharedEditOf(column: string, name: string, catalog: Catalog): Edit | undefined {
  const label = catalog.columns.get(column) ?? { name: column, shape: {} };
  const shared = sharedRowOf(label, name, catalog);
  if (shared === undefined) return undefined;
  const title = `a row with ${column} = ${JSON.stringify(shared.set[shared.label])}`;
  const edit: SharedEdit = { table: shared.table, isInsert: true, fields: [], title, shared };
  return edit;
}

export function sharedRowIn(edit: Edit | undefined): SharedRow | undefined {
  return (edit as Partial<SharedEdit> | undefined)?.shared;
}

export function isSharedKey(value: unknown): value is SharedKey {
  return '$shared' in Object(value);
}

/** For people: `"admin" (with its row in roles)`. */
export function shownKey({ $shared: { table, label, set } }: SharedKey): string {
  return `${JSON.stringify(set[label])} (with its row in ${table})`;
}

/** The column that names the rows of a table. The key may be the name. */
function labelOf(table: string, catalog: Catalog): Column | undefined {
  const rank = ({ name, shape, isKey, isUnique, isRequired }: Column): number =>
    8 * Number(isKey === true) +
    4 * Number(shape.enum === undefined && isUnique !== true) +
    2 * Number(isRequired !== true) +
    Number(!/name/i.test(fieldOf(name)));
  return catalog
    .columnsOf(table)
    .filter(isPlainText)
    .sort((a, b) => rank(a) - rank(b))[0];
}

function isPlainText({ name, shape, references, isList }: Column): boolean {
  return shape.type === 'string' && !shape.format && !references && !isList && !fieldOf(name).includes('.');
}

function sharedRowOf(label: Column, wanted: string, catalog: Catalog): SharedRow | undefined {
  const table = tableOf(label.name);
  const choices = label.shape.enum ?? [wanted];
  const name =
    choices.find((one) => String(one).toLowerCase() === wanted.toLowerCase()) ?? choices[0] ?? wanted;
  const others = catalog
    .columnsOf(table)
    .filter((one) => one.name !== label.name && !fieldOf(one.name).includes('.'))
    .filter(({ isRequired, isGenerated }) => isRequired === true || isGenerated === true)
    .map((one) => [fieldOf(one.name), valueOf(one, String(name))] as const);
  if (others.some(([, value]) => value === undefined)) return undefined;
  const set = { ...Object.fromEntries(others), [fieldOf(label.name)]: name } as SharedRow['set'];
  return { table, label: fieldOf(label.name), set };
}

/** Each name gives other values, because a column may be unique. */
function valueOf(column: Column, name: string): Json | undefined {
  const { shape, references, isList, isKey, isUnique } = column;
  const hex = createHash('sha256').update(name).digest('hex');
  if (isList === true) return [];
  // A row that needs another one is more than a role.
  if (references !== undefined) return undefined;
  if (shape.enum !== undefined) return shape.enum[0];
  if (shape.type === 'boolean') return true;
  if (shape.type === 'object') return {};
  if (shape.type === 'integer' || shape.type === 'number')
    return isKey === true || isUnique === true ? parseInt(hex.slice(0, 3), 16) + 1 : 1;
  if (shape.format === 'date-time' || shape.format === 'date') return LONG_AGO;
  if (shape.format === 'objectId') return hex.slice(0, 24);
  // Programs mostly check that a key of the type text is a UUID.
  if (shape.format === 'uuid' || isKey === true)
    return hex.replace(/^(.{8})(.{4})(.{3})(.{3})(.{12}).*/, '$1-$2-4$3-8$4-$5').slice(0, shape.maxLength);
  return name.slice(0, shape.maxLength);
}
