/** Values as text. */
import type { Binary, BSONRegExp, Code, Timestamp } from 'bson';
import type { Type } from './types.ts';
import { typeOf } from './types.ts';
import type { Doc, Value } from './value.ts';
import { isArray, isDoc } from './value.ts';

type Printers = Partial<Record<Type, (value: never) => string>>;

const isUuid = (value: Binary): boolean => value.sub_type === 4 && value.length() === 16;
const listed = (items: readonly string[], open: string, close: string): string =>
  items.length === 0 ? open + close : `${open} ${items.join(', ')} ${close}`;

const shown: Printers = {
  string: (value: string) => `"${value}"`,
  double(value: number) {
    if (!Number.isFinite(value))
      return String(value)
        .slice(0, value < 0 ? 4 : 3)
        .toLowerCase();
    return /^-?\d+$/.test(String(value)) ? `${value}.0` : String(value);
  },
  object: (doc: Doc) =>
    listed(
      [...doc].map(([name, value]) => `${name}: ${show(value)}`),
      '{',
      '}',
    ),
  array: (values: readonly Value[]) => listed(values.map(show), '[', ']'),
  objectId: (value) => `ObjectId('${String(value)}')`,
  date: (value: Date) => `new Date(${value.getTime()})`,
  binData: (value: Binary) =>
    isUuid(value)
      ? `UUID("${value.toUUID().toHexString()}")`
      : `BinData(${value.sub_type}, ${value.toString('hex').toUpperCase()})`,
  regex: ({ pattern, options }: BSONRegExp) => `/${pattern}/${options}`,
  timestamp: ({ t, i }: Timestamp) => `Timestamp(${t}, ${i})`,
  javascript: ({ code }: Code) => `Code(${JSON.stringify(code)})`,
  javascriptWithScope: ({ code, scope }: Code) => `CodeWScope( ${code}, ${show(scope as Doc)})`,
  minKey: () => 'MinKey',
  maxKey: () => 'MaxKey',
};

/** As the real server prints values in its errors. */
export function show(value: Value): string {
  return (shown[typeOf(value)] ?? String)(value as never);
}

/** The types that JSON lacks become text. */
const plain: Printers = {
  string: String,
  objectId: String,
  date: (value: Date) => value.toISOString(),
  binData: (value: Binary) => (isUuid(value) ? value.toUUID().toHexString() : value.toString('base64')),
};

/** Compact JSON without types, for people and for checkers. */
export function toJson(value: Value): string {
  if (isArray(value)) return `[${value.map(toJson).join()}]`;
  if (isDoc(value))
    return `{${[...value].map(([name, field]) => `${JSON.stringify(name)}:${toJson(field)}`).join()}}`;
  const type = typeOf(value);
  if (!['null', 'bool', 'int', 'long', 'double', 'decimal'].includes(type))
    return JSON.stringify((plain[type] ?? show)(value as never));
  const text = String(value);
  return /NaN|Infinity/.test(text) ? `"${text}"` : text;
}
