/** Converts answers of commands to Lua values, and results of scripts to answers. */
import { RedisError } from '../errors.ts';
import { general } from '../numbers.ts';
import type { Protocol, Reply } from '../reply.ts';
import {
  Attributed,
  BigNumber,
  Bool,
  Double,
  flat,
  Members,
  noList,
  Pairs,
  Scored,
  Status,
  Verbatim,
} from '../reply.ts';
import type { Value } from './values.ts';
import { Table } from './values.ts';

export function tableOf(values: { readonly [name: string]: Value }): Table {
  const table = new Table();
  for (const [name, value] of Object.entries(values)) table.set(name, value);
  return table;
}

/** @param protocol the one that the script has chosen. The new one has more types */
export function valueOf(reply: Reply, protocol: Protocol): Value {
  if (typeof reply === 'string' || typeof reply === 'number') return reply;
  if (reply === null || reply === noList) return protocol === 3 ? undefined : false;
  if (typeof reply === 'bigint') return Number(reply);
  if (reply instanceof Status) return tableOf({ ok: reply.value });
  if (reply instanceof RedisError) return problem(reply.message);
  if (reply instanceof Attributed) return valueOf((reply as Attributed).value, protocol);
  if (reply instanceof Bool) return protocol === 3 ? reply.value : Number(reply.value);
  const inner = (item: Reply): Value => valueOf(item, protocol);
  if (protocol === 2) {
    if (reply instanceof Double) return general(reply.value);
    if (reply instanceof Verbatim || reply instanceof BigNumber) return (reply as Verbatim).value;
    return Table.of(flat(reply as Parameters<typeof flat>[0]).map(inner));
  }
  if (reply instanceof Double) return tableOf({ double: reply.value });
  if (reply instanceof BigNumber) return tableOf({ big_number: (reply as BigNumber).value });
  if (reply instanceof Verbatim)
    return tableOf({ verbatim_string: tableOf({ format: reply.format, string: reply.value }) });
  if (reply instanceof Scored)
    return Table.of(reply.value.map(([member, score]) => Table.of([member, inner(new Double(score))])));
  if (reply instanceof Pairs) {
    const map = new Table();
    const items = reply.value;
    for (let i = 0; i < items.length; i += 2) map.set(inner(items[i]!), inner(items[i + 1]!));
    return tableOf({ map });
  }
  if (reply instanceof Members) {
    const set = new Table();
    for (const item of reply.value) set.set(inner(item), true);
    return tableOf({ set });
  }
  return Table.of(flat(reply as Parameters<typeof flat>[0]).map(inner));
}

/** An error answer as a table. */
export function problem(message: string): Table {
  return tableOf({ err: message, ignore_error_stats_update: true });
}

const INT64_MIN = -(2n ** 63n);

/** C's conversion of a float to a 64-bit integer. */
function wholeOf(value: number): number | bigint {
  if (Number.isSafeInteger(Math.trunc(value))) return Math.trunc(value) + 0;
  if (!Number.isFinite(value) || Math.abs(value) >= 2 ** 63) return INT64_MIN;
  return BigInt(Math.trunc(value));
}

/** Lists within lists, as many as Lua's stack can hold. */
const DEPTH_MAX = 1000;
const tooDeep = new RedisError('ERR reached lua stack limit');

export function replyOf(value: Value, protocol: Protocol, depth = 0): Reply {
  if (depth > DEPTH_MAX) return tooDeep;
  if (typeof value === 'string') return value;
  if (typeof value === 'number') return wholeOf(value);
  if (typeof value === 'boolean') return protocol === 3 ? new Bool(value) : value ? 1 : null;
  return value instanceof Table
    ? (typedReply(value, protocol, depth + 1) ?? listOf(value, protocol, depth + 1))
    : null;
}

/** A table with one of these fields stands for a type of the protocol. */
function typedReply(table: Table, protocol: Protocol, depth: number): Reply | undefined {
  const inner = (item: Value): Reply => replyOf(item, protocol, depth);
  const [err, ok, double, big] = ['err', 'ok', 'double', 'big_number'].map((name) => table.get(name));
  if (typeof err === 'string') return new RedisError(err);
  if (typeof ok === 'string') return new Status(ok.replace(/[\r\n]/g, ' '));
  if (typeof double === 'number') return new Double(double);
  if (typeof big === 'string') return new BigNumber(big.replace(/[\r\n]/g, ' '));
  const [verbatim, map, set] = ['verbatim_string', 'map', 'set'].map((name) => table.get(name));
  if (verbatim instanceof Table) {
    const [format, text] = [verbatim.get('format'), verbatim.get('string')];
    if (typeof format === 'string' && typeof text === 'string') return new Verbatim(text, format);
  }
  if (map instanceof Table) return new Pairs([...map.entries()].flatMap((pair) => pair.map(inner)));
  if (set instanceof Table) return new Members([...set.entries()].map(([item]) => inner(item)));
  return undefined;
}

function listOf({ list }: Table, protocol: Protocol, depth: number): Reply {
  const end = list.indexOf(undefined);
  return (end < 0 ? list : list.slice(0, end)).map((item) => replyOf(item, protocol, depth));
}
