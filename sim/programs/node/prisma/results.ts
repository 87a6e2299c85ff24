/** Turns an answer of PostgreSQL into what Prisma's engine expects of an adapter. */
import { errorField, rowsOf } from '../../wire/postgres-messages.ts';
import type { Answer } from './connection.ts';
import type { Formats } from './formats.ts';

export type Result =
  | { readonly ok: true; readonly value: unknown }
  | { readonly ok: false; readonly error: object };

type Parse = (text: string, formats: Formats) => unknown;

const asText: Parse = (text) => text;
const asMoney: Parse = (text) => text.replace(/[^\d.-]/g, '');
const asTime: Parse = (text) => text.replace(/[+-].*/, '');
const asBytes: Parse = (text) => [...Buffer.from(text.slice(2), 'hex')];
const asJson: Parse = (text, { wantsParsedJson }) =>
  wantsParsedJson ? (JSON.parse(text) ?? '$__prisma_null') : text;
const asTimestamp: Parse = (text, { wantsIsoTimes }) => {
  const [, day, time, hours = '+00', minutes = ':00'] = /^(\S+) ([\d:.]+)([+-]\d+)?(:\d+)?/.exec(text) ?? [];
  const date = new Date(`${day}T${time}${hours}${minutes}`);
  if (Number.isNaN(date.getTime())) return text;
  const utc = date.toISOString().slice(0, -1);
  return wantsIsoTimes ? `${utc}+00:00` : utc.replace('T', ' ');
};

/** Prisma's numbers for a type and for its list; and those of PostgreSQL, from a type to its array. */
const TYPES = {
  int32: { one: 0, list: 64, parse: Number, oids: { 21: 1005, 23: 1007 } },
  int64: { one: 1, list: 65, parse: asText, oids: { 20: 1016, 26: 1028 } },
  float: { one: 2, list: 66, parse: Number, oids: { 700: 1021 } },
  double: { one: 3, list: 67, parse: Number, oids: { 701: 1022 } },
  numeric: { one: 4, list: 68, parse: asText, oids: { 1700: 1231 } },
  money: { one: 4, list: 68, parse: asMoney, oids: { 790: 791 } },
  boolean: { one: 5, list: 69, parse: (text: string) => text === 't', oids: { 16: 1000 } },
  text: { one: 7, list: 71, parse: asText, oids: { 19: 1003, 25: 1009, 1042: 1014, 1043: 1015 } },
  xml: { one: 7, list: 71, parse: asText, oids: { 142: 143 } },
  address: { one: 7, list: 71, parse: asText, oids: { 869: 1041 } },
  bits: { one: 7, list: 71, parse: asText, oids: { 1560: 1561, 1562: 1563 } },
  date: { one: 8, list: 72, parse: asText, oids: { 1082: 1182 } },
  time: { one: 9, list: 73, parse: asTime, oids: { 1083: 1183, 1266: 1270 } },
  timestamp: { one: 10, list: 74, parse: asTimestamp, oids: { 1114: 1115, 1184: 1185 } },
  json: { one: 11, list: 75, parse: asJson, oids: { 114: 199, 3802: 3807 } },
  bytes: { one: 13, list: 77, parse: asBytes, oids: { 17: 1001 } },
  uuid: { one: 15, list: 78, parse: asText, oids: { 2950: 2951 } },
};

interface ColumnType {
  readonly type: number;
  readonly parse: Parse;
}

const byOid = new Map(
  Object.values(TYPES).flatMap(({ one, list, parse, oids }) =>
    Object.entries(oids).flatMap(([oid, arrayOid]): [number, ColumnType][] => [
      [Number(oid), { type: one, parse }],
      [arrayOid, { type: list, parse: listOf(parse) }],
    ]),
  ),
);
// The engine reads a `"char"`, but no array of them.
byOid.set(18, { type: TYPES.text.one, parse: asText });
/** For enums, and for the types of extensions that `raw-columns.ts` accepts. */
const OTHER = { type: TYPES.text.one, parse: asText };
const OTHER_LIST = { type: TYPES.text.list, parse: listOf(asText) };

export function ok(value?: unknown): Result {
  return { ok: true, value };
}

/** The engine gives these errors their codes, such as P2002. */
export function errorIn(answer: Answer, { errorKind }: Formats): Result | null {
  if (errorField(answer, 'C') === '') return null;
  const letters = { code: 'C', severity: 'S', message: 'M', detail: 'D', column: 'c', hint: 'H' };
  const fields = Object.entries(letters).map(([name, letter]) => [
    name,
    errorField(answer, letter) || undefined,
  ]);
  return { ok: false, error: { kind: errorKind, ...Object.fromEntries(fields) } };
}

export function countIn(answer: Answer): number {
  const tag = answer.find(({ type }) => type === 'C')?.bytes.toString('utf8', 5) ?? '';
  return Number(/(\d+)\0/.exec(tag)?.[1] ?? 0);
}

/** Whether the type is one of PostgreSQL's own, and the native engine reads it. */
export function isBuiltInType(oid: number): boolean {
  return byOid.has(oid);
}

export function isBuiltInList(oid: number): boolean {
  return (byOid.get(oid)?.type ?? 0) >= TYPES.int32.list;
}

/** @param isList says it of the other types, such as an array of enums */
export function tableIn(answer: Answer, formats: Formats, isList: (oid: number) => boolean): object {
  const rows = rowsOf(answer);
  const columns = columnsIn(answer).map(({ name, oid }) => ({
    name,
    ...(byOid.get(oid) ?? (isList(oid) ? OTHER_LIST : OTHER)),
  }));
  return {
    columnNames: columns.map(({ name }) => name),
    columnTypes: columns.map(({ type }) => type),
    rows: rows.map((row) =>
      row.map((text, at) => (text === null ? null : columns[at]?.parse(text, formats))),
    ),
  };
}

/** In a `RowDescription`, 18 bytes follow each name. The type begins at the seventh. */
export function columnsIn(answer: Answer): { readonly name: string; readonly oid: number }[] {
  const bytes = answer.find(({ type }) => type === 'T')?.bytes ?? Buffer.alloc(0);
  const columns = [];
  for (let at = 7; at < bytes.length;) {
    const end = bytes.indexOf(0, at);
    columns.push({ name: bytes.toString('utf8', at, end), oid: bytes.readUInt32BE(end + 7) });
    at = end + 19;
  }
  return columns;
}

function listOf(parse: Parse): Parse {
  return (text, formats) =>
    [...text.slice(text.indexOf('{')).matchAll(/"((?:[^"\\]|\\.)*)"|[^{},]+/gs)].map(([item, quoted]) =>
      item === 'NULL' ? null : parse(quoted?.replace(/\\(.)/gs, '$1') ?? item, formats),
    );
}
