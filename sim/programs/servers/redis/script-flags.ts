/** The first line of a script can name its engine and its flags: `#!lua flags=no-writes`. */
import { RedisError } from './errors.ts';

const known = new Set(['no-writes', 'allow-oom', 'allow-stale', 'no-cluster', 'allow-cross-slot-keys']);

/**
 * @returns the flags, null without such a line; and the script without it. Its lines keep their numbers
 * @throws RedisError
 */
export function readFlags(text: string): { flags: ReadonlySet<string> | null; code: string } {
  if (!text.startsWith('#!')) return { flags: null, code: text };
  const end = text.indexOf('\n');
  if (end < 0) throw new RedisError('ERR Invalid script shebang');
  const [engine, ...options] = text.slice(0, end).trim().split(/\s+/);
  if (engine !== '#!lua') throw new RedisError(`ERR Unexpected engine in script shebang: ${engine}`);
  const flags = new Set<string>();
  for (const option of options) {
    if (!option.startsWith('flags=')) throw new RedisError(`ERR Unknown lua shebang option: ${option}`);
    for (const flag of option.slice('flags='.length).split(',')) {
      if (!known.has(flag)) throw new RedisError(`ERR Unexpected flag in script shebang: ${flag}`);
      flags.add(flag);
    }
  }
  return { flags, code: text.slice(end) };
}
