/** Lists the commands that change keys. They are refused while the append-only file cannot be written. */
import type { Command } from './command.ts';

/** The writes that do not enlarge values. */
const others = new Set([
  ...['del', 'unlink', 'getdel', 'getex', 'expire', 'pexpire', 'expireat', 'pexpireat', 'persist', 'rename'],
  ...['renamenx', 'move', 'flushdb', 'flushall', 'swapdb', 'hdel', 'lpop', 'rpop', 'lrem', 'ltrim'],
  ...['rpoplpush'],
  ...['lmove', 'lmpop', 'blpop', 'brpop', 'brpoplpush', 'blmove', 'blmpop', 'srem', 'smove', 'spop', 'zrem'],
  ...['zremrangebyscore', 'zremrangebyrank', 'zremrangebylex', 'zpopmin', 'zpopmax', 'bzpopmin', 'bzpopmax'],
  ...['zmpop', 'bzmpop', 'xdel', 'xtrim', 'xsetid', 'xreadgroup', 'xack', 'xgroup'],
]);

export function isWrite(command: Command, name: string): boolean {
  return command.grows === true || others.has(name);
}
