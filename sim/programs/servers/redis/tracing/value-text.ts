/** Values of keys in words, for people who read a run. */
import { Members } from '../data/hash.ts';
import { Sequence } from '../data/sequence.ts';
import { SortedSet } from '../data/sorted-set.ts';
import { textOfId } from '../data/stream-id.ts';
import { Stream } from '../data/stream.ts';
import type { Value } from '../keyspace.ts';
import type { Server } from '../server.ts';
import type { Use } from './use-of-keys.ts';
import { inOneStep } from './use-of-keys.ts';

/** Longer values are cut. */
const VALUE_MAX = 400;

/**
 * A value in a few words; null: there is none.
 * @param use by a command
 * @param max longer texts are cut
 */
export function formatStoredValue(
  value: Value | undefined,
  use: Use = inOneStep,
  max = VALUE_MAX,
): string | null {
  if (value === undefined) return null;
  const text = typeof value === 'string' ? value : JSON.stringify(plain(value, use));
  return text.length > max ? `${text.slice(0, max)}…` : text;
}

/** The fields that the command uses. Of other long values, the latest part. */
function plain(value: Exclude<Value, string>, { how, fields }: Use): unknown {
  if (value instanceof Sequence) return latest(value);
  if (value instanceof SortedSet) return latest(value.order);
  if (value instanceof Stream)
    return { entries: latest(value.entries).map(({ fields }) => fields), last: textOfId(value.lastId) };
  if (value instanceof Members) return [...value].slice(-ITEMS_MAX);
  if (fields === null) return Object.fromEntries(how === undefined ? [...value].slice(-ITEMS_MAX) : value);
  return Object.fromEntries(fields.flatMap((field) => (value.has(field) ? [[field, value.get(field)]] : [])));
}
export const ITEMS_MAX = 20;

function latest<T>(list: Pick<Sequence<T>, 'length' | 'slice'>): readonly T[] {
  return list.slice(Math.max(0, list.length - ITEMS_MAX));
}

/** All keys with their values, and when they end, seen from the last command. */
export function keysIn(
  { databases, nowMs }: Server,
  isWanted = (_: string): boolean => true,
): readonly string[] {
  return databases.flatMap((db) =>
    db
      .stored()
      .filter(([key]) => isWanted(key))
      .map(([key, value, endsAtMs]) => {
        const name = db.index === 0 ? key : `${db.index}:${key}`;
        const ends =
          endsAtMs === null ? '' : endsAtMs <= nowMs ? ' (ended)' : ` (ends in ${endsAtMs - nowMs} ms)`;
        return `${name} = ${formatStoredValue(value)}${ends}`;
      }),
  );
}
