/** Describes the tables of a database: the types of their columns, and what those allow. */
import type { Column, Table } from '../../../../store.ts';
import { ROWS_MAX } from '../../../../store.ts';
import { parsed } from '../../changes.ts';
import { comparisonsIn } from '../comparisons.ts';
import type { Query } from '../own-session.ts';
import { DEFAULT_NAME } from '../processes/login.ts';
import type { Item } from '../sql-tree.ts';
import { is, split, treeOf, unwrapped } from '../sql-tree.ts';
import { ask, FIRST_OWN_OID } from './tables.ts';

/** A row of `pg_type`. */
interface Type {
  readonly name: string;
  readonly category: string;
  readonly modifier: number;
  readonly isNotNull: boolean;
  readonly hasDefault: boolean;
  readonly labels: readonly string[] | null;
  readonly checks: readonly string[] | null;
}

interface Attribute extends Pick<Type, 'name' | 'isNotNull' | 'hasDefault' | 'checks'> {
  /** Its own type, then the base of each domain and the item of each array. */
  readonly types: readonly Type[];
  readonly isKey: boolean;
  readonly isUnique: boolean;
  readonly references: NonNullable<Column['references']> | null;
}

/** `VARHDRSZ`, which the modifier of a `varchar` includes. */
const HEADER = 4;
const TYPES: readonly (readonly [RegExp, Column['type']])[] = [
  [/^int[248]$/, 'integer'],
  [/^(float[48]|numeric|money)$/, 'number'],
  [/^bool$/, 'boolean'],
  [/^date$/, 'date'],
  [/^timestamp(tz)?$/, 'timestamp'],
  [/^time(tz)?$/, 'time'],
  [/^uuid$/, 'uuid'],
  [/^jsonb?$/, 'json'],
];

/** SQL for the name of a table in its database. @param table the alias of a row of `pg_class` */
export const localNameOf = (table: string): string => `concat_ws('.',
  (SELECT nullif(nspname, 'public') FROM pg_namespace WHERE oid = ${table}.relnamespace), ${table}.relname)`;

/** SQL for `Change.place`. */
const placeOf = (table: string): string =>
  `concat_ws('.', nullif(current_database(), '${DEFAULT_NAME}'), ${localNameOf(table)})`;

const TYPES_OF_ATTRIBUTE = `
  WITH RECURSIVE chain (id, modifier, depth) AS (
    SELECT a.atttypid, a.atttypmod, 0
    UNION ALL SELECT CASE typtype WHEN 'd' THEN typbasetype ELSE typelem END, greatest(modifier, typtypmod), depth + 1
      FROM chain JOIN pg_type ON oid = id WHERE typtype = 'd' OR typcategory = 'A')
  SELECT json_agg((SELECT json_build_object(
    'name', typname, 'category', typcategory, 'modifier', modifier,
    'isNotNull', typnotnull, 'hasDefault', typdefault IS NOT NULL,
    'labels', (SELECT json_agg(enumlabel ORDER BY enumsortorder) FROM pg_enum WHERE enumtypid = id),
    'checks', (SELECT json_agg(pg_get_expr(conbin, 0) ORDER BY oid) FROM pg_constraint
      WHERE contypid = id AND contype = 'c')
  ) FROM pg_type WHERE oid = id) ORDER BY depth) FROM chain`;

const ATTRIBUTE = `json_build_object(
  'name', a.attname, 'isNotNull', a.attnotnull, 'hasDefault', a.atthasdef OR a.attidentity <> '',
  'types', (${TYPES_OF_ATTRIBUTE}),
  'checks', (SELECT json_agg(pg_get_expr(conbin, conrelid) ORDER BY oid) FROM pg_constraint
    WHERE conrelid = c.oid AND contype = 'c' AND conkey = ARRAY[a.attnum]),
  'isKey', EXISTS (SELECT FROM pg_constraint WHERE conrelid = c.oid AND contype = 'p' AND conkey = ARRAY[a.attnum]),
  'isUnique', EXISTS (SELECT FROM pg_index
    WHERE indrelid = c.oid AND indisunique AND indnkeyatts = 1 AND indkey[0] = a.attnum),
  'references', (SELECT json_build_object('place', ${placeOf('other')}, 'column', target.attname)
    FROM pg_constraint k JOIN pg_class other ON other.oid = confrelid
      JOIN pg_attribute target ON target.attrelid = confrelid AND target.attnum = confkey[array_position(conkey, a.attnum)]
    WHERE conrelid = c.oid AND contype = 'f' ORDER BY cardinality(conkey), k.oid LIMIT 1))`;

/** The tables of an extension are not the application's. */
const TABLES = `
  SELECT ${placeOf('c')}, c.oid::regclass,
    (SELECT string_agg(format('t.%I', attname), ', ' ORDER BY attnum)
      FROM pg_constraint JOIN pg_attribute ON attrelid = conrelid AND attnum = ANY (conkey)
      WHERE conrelid = c.oid AND contype = 'p'),
    (SELECT json_agg(${ATTRIBUTE} ORDER BY a.attnum)
      FROM pg_attribute a WHERE a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped)
  FROM pg_class c
  WHERE c.oid >= ${FIRST_OWN_OID} AND c.relkind IN ('r', 'p') AND NOT c.relispartition AND c.relpersistence <> 't'
    AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'e')
  ORDER BY c.oid`;

export function describeTables(run: Query): Table[] {
  return ask(run, TABLES).map(([place, source, key, attributes]) => {
    const order = key ?? 't.tableoid, t.ctid';
    const rows = ask(run, `SELECT row_to_json(t.*) FROM ${source} t ORDER BY ${order} LIMIT ${ROWS_MAX}`);
    return {
      place: place!,
      columns: (JSON.parse(attributes ?? '[]') as readonly Attribute[]).map(columnOf),
      rows: rows.map(([json]) => parsed(json!)),
    };
  });
}

function columnOf(attribute: Attribute): Column {
  const { name, types, isKey, isUnique, references } = attribute;
  const base = types.at(-1)!;
  const levels = [attribute, ...types];
  const isText = base.category === 'S' || base.category === 'E';
  const isRequired = levels.some((one) => one.isNotNull) && !levels.some((one) => one.hasDefault);
  const checks = levels.flatMap((one) => one.checks ?? []);
  const choices = checks.map((check) => choicesIn(treeOf(check))).find((one) => one !== null) ?? base.labels;
  const hasLength = /^(varchar|bpchar)$/.test(base.name) && base.modifier > HEADER;
  return {
    name,
    type: isText ? 'text' : (TYPES.find(([pattern]) => pattern.test(base.name))?.[1] ?? 'other'),
    ...(types.some(({ category }) => category === 'A') && { isList: true }),
    ...(isRequired && { isRequired }),
    ...(isKey && { isKey }),
    ...(isUnique && { isUnique }),
    ...(choices !== null && { choices }),
    ...(hasLength && { maxLength: base.modifier - HEADER }),
    ...(references !== null && { references }),
  };
}

/** @returns null if the check allows values that it does not list */
function choicesIn(check: readonly Item[]): readonly string[] | null {
  const items = unwrapped(check);
  const all = split(items, 'and');
  if (all.length > 1) return all.map(choicesIn).find((one) => one !== null && one.length > 0) ?? null;
  const some = split(items, 'or');
  if (some.length > 1) {
    const lists = some.filter((one) => !isTestForNull(unwrapped(one))).map(choicesIn);
    return lists.every((one) => one !== null) ? lists.flat() : null;
  }
  // These ask for an item of a list, and allow any other.
  if (is(items.at(1), '@', '&')) return null;
  const values = comparisonsIn(items, []).map(({ value }) => value);
  return values.length === 0 ? null : values;
}

function isTestForNull(items: readonly Item[]): boolean {
  return is(items.at(-2), 'is') && is(items.at(-1), 'null');
}
