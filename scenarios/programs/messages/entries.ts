/** Reads the entries of an AppendEntries. */
import { types } from 'node:util';
import type { CommandFacts } from '../../../core/observe-notes.ts';
import { isObject, isRecord } from '../../../core/text/plain-data.ts';
import { isMapOrSet } from '../../../core/text/realms.ts';
import { anyOf, exactData } from '../../../sim/programs/wire/exact-data.ts';
import { packedValueIn } from '../../../sim/programs/wire/message-pack.ts';
import { bytesAsText, flat, unwrapped, whole } from './fields.ts';

export interface WireEntry extends Readonly<CommandFacts> {
  readonly term: number | null;
  /** Only if the entry states it. */
  readonly index: number | null;
}

type Field = readonly [name: string, value: unknown];

const commandName = /^(command|cmd|data|value|op|operation|payload|msg|message|action|content|args|key)$/;
/** The first character is that of a JSON object or array, or of a map or an array of MessagePack. */
const base64OfData = /^[eWg-n3][\w+/]{5,}={0,2}$/;

export function entriesOf(given: unknown): WireEntry[] {
  if (given === null || given === undefined) return [];
  return (Array.isArray(given) ? given : [given]).map(entryOf);
}

function entryOf(given: unknown): WireEntry {
  const entry = withoutTypeName(unwrapped(given));
  const fields: Field[] = [];
  let term = null;
  let index = null;
  for (const [name, value] of Object.entries(isObject(entry) ? entry : {})) {
    if (/^(log|entry)?term(received|number|no|id)?$/.test(flat(name))) term = whole(value);
    else if (/^(log|entry)?(index|idx)$/.test(flat(name))) index = whole(value);
    // Other fields, such as `committed`, may differ between two copies of an entry.
    else if (commandName.test(flat(name))) fields.push([name, value]);
  }
  const [first, second] = fields;
  if (first === undefined) return { term, index, command: null };
  const shown = second === undefined ? unwrapped(first[1]) : Object.fromEntries(fields);
  const exact = Object.fromEntries(fields.map(([name, value]) => [flat(name), exactField(value)]));
  return { term, index, command: JSON.stringify(readable(shown) ?? null), exact: JSON.stringify(exact) };
}

/**
 * If the entries of a Go program have an interface as their type, each comes as `{ KvEntry: { Term: 1 } }`.
 */
function withoutTypeName(entry: unknown): unknown {
  const [[name, inner] = ['', null], other] = isRecord(entry) ? Object.entries(entry) : [];
  const isType = other === undefined && /^[A-Z]/.test(name) && !commandName.test(flat(name));
  return isType && isRecord(inner) && 'Term' in inner ? inner : entry;
}

/** A replica may encode a command anew for each message, so its content counts, and not its encoding. */
function exactField(value: unknown): unknown {
  const bytes = bytesIn(value);
  if (bytes === null) return exactData(unwrapped(value));
  const content = packedValueIn(bytes) ?? unwrapped(bytes);
  return isObject(content) ? anyOf(exactData(content), exactData(value)) : exactData(value);
}

/** Null unless the value may be bytes that hold data. The decoder of gRPC gives bytes as base64. */
function bytesIn(value: unknown): Uint8Array | null {
  if (value instanceof Uint8Array) return value;
  if (typeof value === 'string')
    return value.length % 4 === 0 && base64OfData.test(value) ? Buffer.from(value, 'base64') : null;
  const isBuffer = isRecord(value) && value['type'] === 'Buffer' && Array.isArray(value['data']);
  return isBuffer ? Uint8Array.from(value['data'] as number[]) : null;
}

/** With sorted keys, and with texts for bytes and bigints. */
function readable(given: unknown): unknown {
  const value = bytesAsText(given);
  if (!isObject(value) || types.isDate(value)) return typeof value === 'bigint' ? String(value) : value;
  if (Array.isArray(value) || isMapOrSet(value)) return [...value].map(readable);
  return Object.fromEntries(
    Object.keys(value)
      .sort()
      .map((name) => [name, readable(value[name])]),
  );
}
