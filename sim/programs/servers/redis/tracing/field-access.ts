/** Says which fields of a hash, or whether a string, the commands of one request read and write. */
import type { FieldAccess } from '../../../../../core/observe-requests.ts';
import { Hash } from '../data/hash.ts';
import type { Value } from '../keyspace.ts';
import { useBy } from './use-of-keys.ts';

type Access = { readonly [how in 'read' | 'written' | 'incremented']?: readonly string[] };

const KEY = [''];

/**
 * @param commands all that have used one key, also within a transaction or a script
 * @returns undefined if one of them may have read the whole value
 */
export function fieldAccessOf(
  commands: Iterable<readonly string[]>,
  after: Value | undefined,
): FieldAccess | undefined {
  const all = [...commands].map(accessBy);
  if (all.includes(null)) return undefined;
  const fields = (how: keyof Access): readonly string[] => all.flatMap((access) => access?.[how] ?? []);
  const results = fields('incremented').flatMap((field) => {
    const result = after instanceof Hash ? after.get(field) : after;
    return typeof result === 'string' ? [[field, result] as const] : [];
  });
  return {
    read: fields('read'),
    written: [...fields('written'), ...fields('incremented')],
    results: Object.fromEntries(results),
  };
}

function accessBy(words: readonly string[]): Access | null {
  const [name = '', , ...rest] = words;
  if (name === '') return null;
  const { how, fields } = useBy(words);
  if (how === 'replaced' || /^APPEND$/i.test(name)) return { written: fields ?? KEY };
  if (how === 'looked') return { read: KEY };
  if (fields !== null || /^(HEXISTS|HSTRLEN)$/i.test(name)) return { read: rest };
  if (/^(INCR|DECR)/i.test(name)) return { incremented: KEY };
  if (/^HINCRBY/i.test(name)) return { incremented: rest.slice(0, 1) };
  if (/^HSETNX$/i.test(name)) return { read: rest.slice(0, 1), written: rest.slice(0, 1) };
  if (/^HDEL$/i.test(name)) return { read: rest, written: rest };
  return /^(DEL|UNLINK|P?EXPIRE(AT)?|PERSIST)$/i.test(name) ? {} : null;
}
