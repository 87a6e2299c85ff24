/** Plans the calls of `discovered()` that bypass the API: editing an account's row, and reading a mailbox. */
import type { Json } from '../../../../core/observe-requests.ts';
import type { Column } from '../../../../sim/store.ts';
import type { ClientEdit } from '../../../programs/services/clients/edit-row.ts';
import type { Call, Planned } from './call-log.ts';
import type { Catalog } from './catalog.ts';
import { fieldOf, isDistinct, tableOf } from './cells.ts';
import { linkTo } from './links.ts';
import type { Edit } from './recipe.ts';
import { orderOf, type PlannedField } from './request.ts';
import { isSharedKey, sharedRowIn, type SharedRow } from './role-rows.ts';

const TYPES: Readonly<Record<string, Column['type']>> = { objectId: 'objectId', 'date-time': 'timestamp' };

/**
 * Null: no client has seen a value that names the row.
 * @param maker has inserted the row that an update is for
 * @param calls may have such a value
 */
export function editOf(
  edit: Edit,
  fields: readonly PlannedField[],
  maker: Call | undefined,
  catalog: Catalog,
  calls: readonly Call[],
): Planned['op'] | null {
  const { table, isInsert, title } = edit;
  const { host, place = table } = catalog.tables.get(table) ?? {};
  const rank = (column: string): number => {
    const { isKey, isUnique } = catalog.columns.get(column) ?? {};
    return Number(isKey !== true && isUnique !== true);
  };
  const [where] = (isInsert ? [] : (maker?.cells ?? []))
    .filter(
      ({ column, value }) => tableOf(column) === table && isDistinct(value) && !fieldOf(column).includes('.'),
    )
    .filter(({ value }) => !/^\d{4}-\d\d-/.test(String(value)))
    .sort((a, b) => rank(a.column) - rank(b.column))
    .flatMap(({ column, value }) =>
      calls.flatMap((call) => linkTo(call, value, column) ?? []).map((link) => ({ [fieldOf(column)]: link })),
    );
  if (host === undefined || (!isInsert && where === undefined)) return null;
  const shared = sharedRowIn(edit);
  const set = Object.fromEntries(
    fields.map(({ at, planned }) => [at.join('.'), withRows(planned, place, catalog)]),
  );
  const own = { place, ...(where && { where }), set, types: typesOf(table, { ...where, ...set }, catalog) };
  const $edit = { host, ...(shared === undefined ? own : sharedEdit(shared, place, catalog)) };
  const op = { f: 'change an account in the database', title, $edit, ...orderOf(maker ? [maker] : []) };
  return op;
}

function typesOf(table: string, values: object, catalog: Catalog): NonNullable<ClientEdit['types']> {
  const types = Object.keys(values).flatMap((name) => {
    const type = TYPES[catalog.columns.get(`${table}.${name}`)?.shape.format ?? ''];
    return type === undefined ? [] : [[name, type] as const];
  });
  return Object.fromEntries(types);
}

/** @param beside the place of a table in the same database. A collection may not exist yet */
function sharedEdit({ table, label, set }: SharedRow, beside: string, catalog: Catalog): ClientEdit {
  const place = catalog.tables.get(table)?.place ?? beside.replace(/[^.]*$/, () => table);
  const values = Object.entries(set).map(([name, value]) => [name, withRows(value, place, catalog)]);
  return {
    place,
    isShared: true,
    where: { [label]: set[label] ?? null },
    set: Object.fromEntries(values) as ClientEdit['set'],
    types: typesOf(table, set, catalog),
  };
}

/** Spells the keys of shared rows as a client takes them. */
function withRows(value: unknown, beside: string, catalog: Catalog): unknown {
  if (Array.isArray(value)) return value.map((item) => withRows(item, beside, catalog));
  return isSharedKey(value) ? { $row: sharedEdit(value.$shared, beside, catalog), key: value.key } : value;
}

/** Null: the call has sent no mail. @param calls one of them has the address */
export function mailOf(call: Call, calls: readonly Call[]): Planned['op'] | null {
  const mail = call.changes.findLast(({ kind }) => kind === 'mail');
  const [address] = (mail?.after as { readonly to?: readonly Json[] } | undefined)?.to ?? [];
  if (mail === undefined || typeof address !== 'string') return null;
  const [to = address] = [call, ...calls].flatMap((one) => linkTo(one, address, 'mails.to') ?? []);
  const $mail = { host: mail.area.slice(0, mail.area.indexOf('/')), to };
  const op = { f: 'read a mail', $mail, ...orderOf([call]) };
  return op;
}
