/**
 * Many Go programs put the term into a struct that all of their messages have, as in
 * `{ Header: { Term: 3 }, Entries: [] }`. That struct alone is no message, so its term is copied outwards.
 */
import { isRecord } from '../../../core/text/plain-data.ts';
import { entriesName, flat, termName } from './fields.ts';
import { meaningOf, type Meaning } from './paper-form.ts';

type Struct = { readonly [name: string]: unknown };

/** A struct with one of these is a message, and no header. */
const ofMessages: ReadonlySet<Meaning | undefined> = new Set<Meaning>([
  'entries',
  'prevIndex',
  'lastIndex',
  'snapshotIndex',
  'granted',
  'success',
  'rejected',
]);
/** The term within such a field is that of an entry. */
const entryName = /entry|^(last|prev|meta)|metadata$/;

export function withTermOfHeader(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withTermOfHeader);
  if (!isStruct(value) || termOf(value) !== undefined) return value;
  const inner = Object.entries(value).filter(
    (field): field is [string, Struct] => isStruct(field[1]) && termOf(field[1]) !== undefined,
  );
  const [header, other] = inner.filter(([name]) => !entryName.test(flat(name))).map(([, one]) => one);
  const isHeader = header !== undefined && other === undefined && !hasFieldsOfMessage(header);
  if (isHeader && (hasFieldsOfMessage(value) || inner.length > 1)) return { ...value, term: termOf(header) };
  return Object.fromEntries(
    Object.entries(value).map(([name, one]) => [
      name,
      entriesName.test(flat(name)) ? one : withTermOfHeader(one),
    ]),
  );
}

function isStruct(value: unknown): value is Struct {
  return isRecord(value) && !(value instanceof Uint8Array);
}

function termOf(struct: Struct): unknown {
  return Object.entries(struct).find(([name]) => termName.test(flat(name)))?.[1];
}

function hasFieldsOfMessage(struct: Struct): boolean {
  return Object.keys(struct).some((name) => ofMessages.has(meaningOf(flat(name))));
}
