/** Writes BSON (bsonspec.org). */
import type { Binary, BSONRegExp, Code, Decimal128, Int32, ObjectId, Timestamp } from 'bson';
import { MongoError } from '../errors.ts';
import type { Type } from './types.ts';
import { typeCodes, typeOf } from './types.ts';
import type { Doc, Value } from './value.ts';

type Fields = Doc | readonly Value[];

interface Format<T> {
  size(value: T): number;
  /** @returns where the value ends */
  write(bytes: Buffer, at: number, value: T): number;
}

const empty: Format<unknown> = { size: () => 0, write: (_, at) => at };

const name: Format<string> = {
  size: (value) => Buffer.byteLength(value) + 1,
  write(bytes, at, value) {
    if (value.includes('\0')) throw new MongoError('BadValue', 'Key must not contain an embedded null byte');
    return at + bytes.write(value, at) + 1;
  },
};

const text: Format<string> = {
  size: (value) => Buffer.byteLength(value) + 5,
  write(bytes, at, value) {
    const size = bytes.write(value, at + 4) + 1;
    return bytes.writeInt32LE(size, at) + size;
  },
};

const fields: Format<Fields> = {
  size(values) {
    let size = 5;
    for (const [key, value] of values.entries())
      size += 1 + name.size(String(key)) + formats[typeOf(value)].size(value as never);
    return size;
  },
  write(bytes, start, values) {
    let at = start + 4;
    for (const [key, value] of values.entries()) {
      const type = typeOf(value);
      at = name.write(bytes, bytes.writeInt8(typeCodes[type], at), String(key));
      at = formats[type].write(bytes, at, value as never);
    }
    bytes.writeInt32LE(at + 1 - start, start);
    return at + 1;
  },
};

function copy(bytes: Buffer, at: number, source: Uint8Array): number {
  bytes.set(source, at);
  return at + source.length;
}

const formats: Record<Type, Format<never>> = {
  missing: empty,
  null: empty,
  minKey: empty,
  maxKey: empty,
  string: text,
  object: fields,
  array: fields,
  double: { size: () => 8, write: (bytes, at, value: number) => bytes.writeDoubleLE(value, at) },
  int: { size: () => 4, write: (bytes, at, { value }: Int32) => bytes.writeInt32LE(value, at) },
  long: { size: () => 8, write: (bytes, at, value: bigint) => bytes.writeBigInt64LE(value, at) },
  decimal: { size: () => 16, write: (bytes, at, value: Decimal128) => copy(bytes, at, value.bytes) },
  bool: { size: () => 1, write: (bytes, at, value: boolean) => bytes.writeInt8(Number(value), at) },
  objectId: { size: () => 12, write: (bytes, at, value: ObjectId) => copy(bytes, at, value.id) },
  date: { size: () => 8, write: (bytes, at, value: Date) => bytes.writeBigInt64LE(BigInt(+value), at) },
  timestamp: {
    size: () => 8,
    write: (bytes, at, { t, i }: Timestamp) => bytes.writeUInt32LE(t, bytes.writeUInt32LE(i, at)),
  },
  binData: {
    size: (value: Binary) => 5 + value.length(),
    write: (bytes, at, value: Binary) =>
      copy(bytes, bytes.writeUInt8(value.sub_type, bytes.writeInt32LE(value.length(), at)), value.value()),
  },
  regex: {
    size: ({ pattern, options }: BSONRegExp) => name.size(pattern) + name.size(options),
    write: (bytes, at, { pattern, options }: BSONRegExp) =>
      name.write(bytes, name.write(bytes, at, pattern), options),
  },
  javascript: {
    size: ({ code }: Code) => text.size(code),
    write: (bytes, at, { code }: Code) => text.write(bytes, at, code),
  },
  javascriptWithScope: {
    size: ({ code, scope }: Code) => 4 + text.size(code) + fields.size(scope as Doc),
    write(bytes, at, { code, scope }: Code) {
      const end = fields.write(bytes, text.write(bytes, at + 4, code), scope as Doc);
      bytes.writeInt32LE(end - at, at);
      return end;
    },
  },
};

export function sizeOf(doc: Doc): number {
  return fields.size(doc);
}

export function encode(doc: Doc): Uint8Array {
  const bytes = Buffer.alloc(sizeOf(doc));
  fields.write(bytes, 0, doc);
  return bytes;
}
