/**
 * The answers of commands, and their encoding in both versions of the protocol. Strings are bytes, one
 * character each.
 */
import { RedisError } from './errors.ts';
import { general } from './numbers.ts';

/** A value of a type that the protocol distinguishes. */
class Typed<T> {
  readonly value: T;
  constructor(value: T) {
    this.value = value;
  }
}
export class Status extends Typed<string> {}
export class Verbatim extends Typed<string> {
  /** Three letters. */
  readonly format: string;
  constructor(value: string, format = 'txt') {
    super(value);
    this.format = format;
  }
}
export class BigNumber extends Typed<string> {}
export class Bool extends Typed<boolean> {}
export class Double extends Typed<number> {}
/** An answer that tells more than the client has asked for. The old protocol leaves that out. */
export class Attributed extends Typed<Reply> {
  readonly attributes: Pairs;
  constructor(attributes: Pairs, value: Reply) {
    super(value);
    this.attributes = attributes;
  }
}
/** A flat list of names and values. */
export class Pairs extends Typed<readonly Reply[]> {}
export class Members extends Typed<readonly Reply[]> {}
/** A message that the client did not request. */
export class Push extends Typed<readonly Reply[]> {}
/** Members with their scores. */
export class Scored extends Typed<readonly (readonly [member: string, score: number])[]> {}

/** Null in place of a list. The old protocol distinguishes it from other nulls. */
export const noList = Symbol('no list');
export const OK = new Status('OK');
export const QUEUED = new Status('QUEUED');

type Listed = readonly Reply[] | Pairs | Members | Push | Scored;
export type Reply =
  | string
  | number
  | bigint
  | null
  | typeof noList
  | RedisError
  | Status
  | Verbatim
  | BigNumber
  | Bool
  | Attributed
  | Double
  | Listed;

/** A list as in the old protocol. */
export function flat(reply: Listed | Verbatim): readonly Reply[] {
  if (reply instanceof Scored) return reply.value.flatMap(([member, score]) => [member, new Double(score)]);
  if (reply instanceof Verbatim) return [reply.value];
  return reply instanceof Typed ? reply.value : reply;
}

export type Protocol = 2 | 3;

export function encode(reply: Reply, protocol: Protocol): string {
  if (typeof reply === 'string') return `$${reply.length}\r\n${reply}\r\n`;
  if (typeof reply === 'number' || typeof reply === 'bigint') return `:${reply}\r\n`;
  const isNew = protocol === 3;
  if (reply === null) return isNew ? '_\r\n' : '$-1\r\n';
  if (reply === noList) return isNew ? '_\r\n' : '*-1\r\n';
  if (reply instanceof Status) return `+${reply.value}\r\n`;
  if (Array.isArray(reply)) return list('*', reply as readonly Reply[], protocol);
  if (reply instanceof RedisError) return `-${reply.message.replace(/[\r\n]/g, ' ')}\r\n`;
  if (reply instanceof Double) {
    const text = general(reply.value);
    return isNew ? `,${text}\r\n` : encode(text, protocol);
  }
  if (reply instanceof Verbatim) {
    const { value: text } = reply as Verbatim;
    const format = (reply as Verbatim).format.slice(0, 3).padEnd(3);
    return isNew ? `=${text.length + 4}\r\n${format}:${text}\r\n` : encode(text, protocol);
  }
  if (reply instanceof Attributed) {
    const { attributes, value } = reply as Attributed;
    return (isNew ? `|${encode(attributes, protocol).slice(1)}` : '') + encode(value, protocol);
  }
  if (reply instanceof BigNumber)
    return isNew ? `(${reply.value}\r\n` : encode((reply as BigNumber).value, protocol);
  if (reply instanceof Bool) {
    const { value } = reply as Bool;
    return isNew ? `#${value ? 't' : 'f'}\r\n` : encode(value ? 1 : 0, protocol);
  }
  if (!isNew) return list('*', flat(reply as Listed), protocol);
  if (reply instanceof Scored) {
    const items = reply.value.map(([member, score]) => [member, new Double(score)]);
    return list('*', items, protocol);
  }
  const { value: items } = reply as Pairs;
  if (reply instanceof Pairs) return `%${items.length / 2}\r\n${joined(items, protocol)}`;
  return list(reply instanceof Members ? '~' : '>', items, protocol);
}

function list(sign: string, items: readonly Reply[], protocol: Protocol): string {
  return `${sign}${items.length}\r\n${joined(items, protocol)}`;
}

function joined(items: readonly Reply[], protocol: Protocol): string {
  let text = '';
  for (const item of items) text += encode(item, protocol);
  return text;
}
