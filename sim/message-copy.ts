/**
 * Copies the messages of a user's protocol, as a real network does. If hosts shared a message's memory, a
 * later change at one would reach the other without being sent.
 */
import type { Codec } from '../core/ports.ts';
import { isPlain } from '../core/text/realms.ts';
import { isByteCodec } from './streams/message-codec.ts';

export type CopyMessage = (message: unknown) => unknown;

/** A deeper message may have a cycle. */
const DEPTH_MAX = 64;
const NOT_PLAIN = Symbol('not plain');

/** The function throws an error with the code `NOT_DATA` for what no network can carry, such as a function. */
export function copierOf(codec: Codec): CopyMessage {
  return (message) => {
    // `structuredClone` takes longer than the rest of a delivery.
    const copy = plainCopyOf(message, 0);
    if (copy !== NOT_PLAIN) return copy;
    // Only the protocol's own codec knows its classes.
    return isByteCodec(codec) ? codec.decode(codec.encode(message)) : cloned(message);
  };
}

function plainCopyOf(value: unknown, depth: number): unknown {
  if (typeof value !== 'object' || value === null) return typeof value === 'function' ? NOT_PLAIN : value;
  if (depth === DEPTH_MAX) return NOT_PLAIN;
  if (Array.isArray(value)) {
    const items: unknown[] = value.slice();
    for (let i = 0; i < items.length; i += 1) {
      items[i] = plainCopyOf(items[i], depth + 1);
      if (items[i] === NOT_PLAIN) return NOT_PLAIN;
    }
    return items;
  }
  // A `Buffer` stays one, and its own `slice` would not copy.
  if (value instanceof Uint8Array) return Uint8Array.prototype.slice.call(value);
  if (!isPlain(value)) return NOT_PLAIN;
  const fields: Record<string, unknown> = { ...value };
  for (const name in fields) {
    const field = fields[name];
    const copy = plainCopyOf(field, depth + 1);
    if (copy === NOT_PLAIN) return NOT_PLAIN;
    if (copy !== field) fields[name] = copy;
  }
  return fields;
}

function cloned(message: unknown): unknown {
  try {
    return structuredClone(message);
  } catch (cause) {
    const text = `NOT_DATA: a message is not plain data, so no network could carry it: ${(cause as Error).message} Send only its data.`;
    throw Object.assign(new Error(text, { cause }), { code: 'NOT_DATA' });
  }
}
