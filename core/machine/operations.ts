/**
 * All operations of requests: on registers, siblings, locks and barriers. Their checks, bytes, digests and
 * texts are here. Registers have code of their own, because most requests are theirs; the others follow from
 * tables.
 */
import type { ByteReader, ByteWriter } from '../bytes.ts';
import { defined } from '../assert.ts';
import { callWords } from '../text/machine-words.ts';
import { barrierOperations } from './barriers/operations.ts';
import type { BarrierOperation } from './barriers/operations.ts';
import { mixInteger, mixText, mixWord } from './digest.ts';
import { lockOperations } from './locks/operations.ts';
import type { Guard, LockOperation } from './locks/operations.ts';
import {
  describeFields,
  fitsShape,
  isCount,
  mixFields,
  readFields,
  shapesOf,
  writeFields,
} from './operation-table.ts';
import { mixPlain, readPlain, readText, writePlain, writeText } from './plain-data.ts';
import { isQuery, queryShapes } from './queries.ts';
import type { Query } from './queries.ts';
import { ephemeralOperations } from './registers/ephemeral-keys.ts';
import type { EphemeralWrite } from './registers/ephemeral-keys.ts';
import { isRegisterValue } from './registers/registers.ts';
import type { RegisterOperation, RegisterValue } from './registers/registers.ts';
import { settingsOperations } from './settings/operations.ts';
import type { SettingsOperation } from './settings/operations.ts';
import { siblingOperations } from './siblings/operations.ts';
import type { SiblingOperation } from './siblings/operations.ts';
import { userOperations } from './user/operations.ts';
import type { UserOperation } from './user/operations.ts';
import { outcomeIn } from './user/outcome.ts';

/**
 * The operation of a request: on registers, siblings, locks or barriers, or the end of its session. With a
 * guard, it is carried out only while the guard's token is the lock's.
 */
export type Operation = (
  | RegisterOperation
  | EphemeralWrite
  | SiblingOperation
  | LockOperation
  | BarrierOperation
  | SettingsOperation
  | UserOperation
  | { readonly f: 'close' }
) & {
  readonly guard?: Guard | undefined;
};

/** An operation that changes nothing, so it may be asked outside the log. */
export type ReadOperation = Extract<
  RegisterOperation | SiblingOperation,
  { readonly f: 'get' | 'getSiblings' }
> & {
  readonly guard?: Guard | undefined;
};

const shapes = shapesOf({
  ...lockOperations,
  ...barrierOperations,
  ...siblingOperations,
  ...ephemeralOperations,
  ...settingsOperations,
  ...userOperations,
});
const shapeOf = (f: string) => defined(shapes.get(f), 'a checked operation is in a table');
const queryShapeOf = (f: string) => defined(queryShapes.get(f), 'a checked query is in the table');
const names = new Map([...shapes].map(([f, { tag }]) => [tag, f]));
const queryNames = new Map([...queryShapes].map(([f, { tag }]) => [tag, f]));

const opTag = { malformed: 0, get: 1, put: 2, delete: 3, cas: 4, close: 5 } as const;
/** Added to an operation's byte if a guard follows. */
const guarded = 0x80;

/** A command or read that cannot be decoded. It is answered, and changes nothing. */
export const malformed = { kind: 'malformed' } as const;

function isGuard(value: unknown): value is Guard | undefined {
  if (value === undefined) return true;
  if (typeof value !== 'object' || value === null) return false;
  const guard = value as Guard;
  return (
    typeof guard.lock === 'string' &&
    isCount(guard.token) &&
    (guard.group === undefined || isCount(guard.group))
  );
}

/** Whether a value is an operation in every field. */
export function isOperation(value: unknown): value is Operation {
  if (typeof value !== 'object' || value === null) return false;
  const op = value as Operation;
  if (!isGuard(op.guard)) return false;
  switch (op.f) {
    case 'get':
    case 'delete':
      return typeof op.key === 'string';
    case 'put':
      return typeof op.key === 'string' && isRegisterValue(op.value);
    case 'cas':
      return typeof op.key === 'string' && isRegisterValue(op.value) && isCount(op.version);
    case 'close':
      return true;
    default: {
      const shape = shapes.get((op as { readonly f: string }).f);
      return shape !== undefined && fitsShape(shape, op);
    }
  }
}

export function isReadOperation(value: unknown): value is ReadOperation {
  return isOperation(value) && (value.f === 'get' || value.f === 'getSiblings');
}

/** Whether an operation frees resources, so that a full log or window must still take it. */
export function frees(op: Operation): boolean {
  switch (op.f) {
    case 'get':
    case 'put':
    case 'delete':
    case 'cas':
      return false;
    case 'close':
      return true;
    default:
      return shapes.get(op.f)?.frees === true;
  }
}

export function writeOperation(writer: ByteWriter, op: Operation): void {
  const { guard } = op;
  const flag = guard === undefined ? 0 : guarded;
  switch (op.f) {
    case 'close':
      writer.u8(opTag.close | flag);
      break;
    case 'get':
    case 'put':
    case 'delete':
    case 'cas':
      writer.u8(opTag[op.f] | flag);
      writeText(writer, op.key);
      if (op.f === 'cas') writer.u53(op.version);
      if (op.f === 'put' || op.f === 'cas') writePlain(writer, op.value);
      break;
    default: {
      const shape = shapeOf(op.f);
      writer.u8(shape.tag | flag);
      writeFields(writer, shape, op);
    }
  }
  if (guard === undefined) return;
  writeText(writer, guard.lock);
  writer.u53(guard.token);
  writePlain(writer, guard.group ?? null);
}

function readGuard(reader: ByteReader): Guard {
  const lock = readText(reader);
  const token = reader.u53();
  const group = readPlain(reader);
  if (group === null) return { lock, token };
  if (!isCount(group)) throw new RangeError('a guard names no group');
  return { lock, token, group };
}

export function readOperation(reader: ByteReader, tag: number = reader.u8()): Operation {
  const op = readUnguarded(reader, tag & ~guarded);
  return (tag & guarded) === 0 ? op : { ...op, guard: readGuard(reader) };
}

function readUnguarded(reader: ByteReader, tag: number): Operation {
  switch (tag) {
    case opTag.close:
      return { f: 'close' };
    case opTag.get:
      return { f: 'get', key: readText(reader) };
    case opTag.put:
      return { f: 'put', key: readText(reader), value: readValue(reader) };
    case opTag.delete:
      return { f: 'delete', key: readText(reader) };
    case opTag.cas:
      return { f: 'cas', key: readText(reader), version: reader.u53(), value: readValue(reader) };
    default: {
      const f = names.get(tag);
      if (f === undefined) throw new RangeError(`no such operation: ${tag}`);
      return readFields(reader, f, shapeOf(f)) as Operation;
    }
  }
}

function readValue(reader: ByteReader): RegisterValue {
  const value = readPlain(reader);
  if (!isRegisterValue(value)) throw new RangeError('a value is neither an integer nor a text');
  return value;
}

export function mixOperation(hash: number, op: Operation): number {
  const { guard } = op;
  const h =
    guard === undefined
      ? hash
      : mixInteger(mixInteger(mixText(hash ^ guarded, guard.lock), guard.token), guard.group ?? -1);
  switch (op.f) {
    case 'close':
      return mixWord(h, opTag.close);
    case 'get':
    case 'delete':
      return mixText(mixWord(h, opTag[op.f]), op.key);
    case 'put':
      return mixPlain(mixText(mixWord(h, opTag.put), op.key), op.value);
    case 'cas':
      return mixPlain(mixInteger(mixText(mixWord(h, opTag.cas), op.key), op.version), op.value);
    default:
      return mixFields(h, shapeOf(op.f), op);
  }
}

export function writeRead(writer: ByteWriter, op: unknown): void {
  if (isReadOperation(op)) return writeOperation(writer, op);
  if (!isQuery(op)) return writer.u8(opTag.malformed);
  const shape = queryShapeOf(op.f);
  writer.u8(shape.tag);
  writeFields(writer, shape, op);
}

/** Reads what `writeRead` wrote. @throws RangeError for anything else. */
export function readRead(reader: ByteReader): ReadOperation | Query | typeof malformed {
  const tag = reader.u8();
  if (tag === opTag.malformed) return malformed;
  const query = queryNames.get(tag);
  if (query !== undefined) return readFields(reader, query, queryShapeOf(query)) as Query;
  const read = readOperation(reader, tag);
  if (!isReadOperation(read)) throw new RangeError(`no such read: ${tag}`);
  return read;
}

export function mixRead(hash: number, op: unknown): number {
  if (isReadOperation(op)) return mixOperation(hash, op);
  return isQuery(op) ? mixFields(hash, queryShapeOf(op.f), op) : mixWord(hash, opTag.malformed);
}

/** A short text for people: `get k7`. */
export function describeRead(op: unknown): string {
  if (isReadOperation(op)) return describeOperation(op);
  if (!isQuery(op)) return 'malformed read';
  return op.f === 'query' ? callWords(op) : describeFields(op.f, queryShapeOf(op.f), op);
}

export function describeOperation(op: Operation): string {
  const { guard } = op;
  const asked = describeUnguarded(op);
  return guard === undefined
    ? asked
    : `${asked} under ${guard.lock}#${guard.token}${guard.group === undefined ? '' : ` of group ${guard.group}`}`;
}

function describeUnguarded(op: Operation): string {
  switch (op.f) {
    case 'get':
      return `get ${op.key}`;
    case 'put':
      return `put ${op.key} = ${op.value}`;
    case 'delete':
      return `delete ${op.key}`;
    case 'cas':
      return `cas ${op.key} @${op.version} = ${op.value}`;
    case 'close':
      return 'close session';
    case 'command':
      return callWords(op);
    case 'outcome':
      return callWords({ name: op.name, args: outcomeIn(op.text).args });
    default:
      return describeFields(op.f, shapeOf(op.f), op);
  }
}
