/** The result of `OBJECT ENCODING`. Redis chooses the encoding by size. */
import { Hash, Members } from './data/hash.ts';
import { Sequence } from './data/sequence.ts';
import { Stream } from './data/stream.ts';
import type { Value } from './keyspace.ts';
import { readInteger } from './numbers.ts';

const EMBEDDED_MAX = 44;

export function encodingOf(value: Value): string {
  if (typeof value === 'string') {
    if (readInteger(value) !== undefined) return 'int';
    return value.length <= EMBEDDED_MAX ? 'embstr' : 'raw';
  }
  if (value instanceof Sequence) return 'quicklist';
  if (value instanceof Stream) return 'stream';
  if (value instanceof Members) return value.isCompact ? 'intset' : 'hashtable';
  if (value.isCompact) return 'listpack';
  return value instanceof Hash ? 'hashtable' : 'skiplist';
}
